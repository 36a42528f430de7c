package scale

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"sync"

	"github.com/apache/beam/sdks/v2/go/pkg/beam/register"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/command/steps"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

func init() {
	register.DoFn5x1[context.Context, int, func(*chunk) bool, func(*chunk) bool, func(chunk), error](&judgeFn{})
	register.DoFn3x2[context.Context, int, func(*chunk) bool, int, error](&rankFn{})
	register.DoFn3x1[context.Context, int, func(*chunk) bool, error](&mergeFn{})
}

// slots holds a semaphore for each value of Options.Tasks. Engines start more bundles in
// a process than it has memory for.
var slots sync.Map

// task waits for a free slot and calls do, which should use one processor. do must not wait for the engine: a task that
// waits for a slot may block the engine's connection.
func (o Options) task(ctx context.Context, do func(*parser.Described) error) error {
	formats, err := o.formats()
	if err != nil {
		return err
	}

	n := cmp.Or(o.Tasks, runtime.GOMAXPROCS(0))
	v, _ := slots.LoadOrStore(n, make(chan struct{}, n))
	taken := v.(chan struct{})
	select {
	case taken <- struct{}{}:
		defer func() { <-taken }()
		return do(formats)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// inTempDir calls do with a new directory that holds the files of inputs, and removes it.
func inTempDir(do func(dir string) error, inputs ...func(*chunk) bool) (err error) {
	dir, err := os.MkdirTemp("", "raftdiag-scale-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()

	for _, next := range inputs {
		if err := receive(dir, next); err != nil {
			return err
		}
	}
	return do(dir)
}

// scan scans the pieces of one log and emits the files. originals has the names of the
// pieces by their paths on this machine; dir is temporary.
func (o Options) scan(ctx context.Context, dir string, originals map[string]string, emit func(chunk)) error {
	var paths []string
	for path := range originals {
		paths = append(paths, path)
	}

	out := filepath.Join(dir, "scan")
	err := o.task(ctx, func(formats *parser.Described) error {
		return steps.Scan(ctx, paths, steps.Dir(out), steps.ScanOptions{Parts: o.Parts, Originals: originals, Formats: formats, Workers: 1})
	})
	if err != nil {
		return err
	}
	return eachFile(out, "*", func(name string, content io.Reader) error { return send(name, content, emit) })
}

const partialEnd = ".partial"

// judgeFn judges one part and emits its partial report.
type judgeFn struct{ Options Options }

func (f *judgeFn) ProcessElement(ctx context.Context, part int, events, facts func(*chunk) bool, emit func(chunk)) error {
	o := f.Options
	var partial bytes.Buffer
	err := inTempDir(func(dir string) error {
		return o.task(ctx, func(formats *parser.Described) error {
			return steps.Judge(ctx, []fs.FS{os.DirFS(dir)}, part, &partial, steps.JudgeOptions{Patience: o.Patience, Complete: o.Complete, Formats: formats, Workers: 1})
		})
	}, events, facts)

	if err != nil {
		return err
	}
	return send(fmt.Sprint(part, partialEnd), &partial, emit)
}

// merge merges the partial reports among files and calls then with the result.
func (o Options) merge(ctx context.Context, files func(*chunk) bool, then func(*steps.Merged) error) error {
	formats, err := o.formats()
	if err != nil {
		return err
	}

	return inTempDir(func(dir string) error {
		var partials []*steps.Partial
		err := eachFile(dir, "*"+partialEnd, func(name string, content io.Reader) error {
			p, err := steps.ReadPartial(content, name)
			partials = append(partials, p)
			return err
		})

		if err != nil {
			return err
		}

		m, err := steps.Merge(ctx, []fs.FS{os.DirFS(dir)}, partials, steps.MergeOptions{Formats: formats, Workers: o.Tasks})
		if err != nil && !errors.Is(err, diagnose.ErrNothingRead) { // the report already states that
			return err
		}
		return errors.Join(then(m), m.Close())
	}, files)
}

// rankFn returns the part of the worst group.
type rankFn struct{ Options Options }

func (f *rankFn) ProcessElement(ctx context.Context, _ int, files func(*chunk) bool) (part int, err error) {
	err = f.Options.merge(ctx, files, func(m *steps.Merged) error {
		part = m.DrawnPart()
		return nil
	})
	return part, err
}

// mergeFn writes the report.
type mergeFn struct {
	Options Options
	Output  string
}

func (f *mergeFn) ProcessElement(ctx context.Context, _ int, files func(*chunk) bool) error {
	return f.Options.merge(ctx, files, func(m *steps.Merged) error {
		if f.Options.ShowsPayloads {
			report.ShowPayloads(m.Report)
		}
		return writeOutput(ctx, f.Output, m)
	})
}
