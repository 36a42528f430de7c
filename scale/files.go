package scale

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem"
	_ "github.com/apache/beam/sdks/v2/go/pkg/beam/io/filesystem/local" // paths without a scheme
	"github.com/apache/beam/sdks/v2/go/pkg/beam/register"

	"github.com/raftdiag/raftdiag/parser"
)

func init() {
	beam.RegisterType(reflect.TypeFor[logFiles]())
	register.DoFn3x1[context.Context, logFiles, func(chunk), error](&scanFilesFn{})
}

// logFiles are the files of one log.
type logFiles struct{ Pieces []piece }

// A piece is a file as it was when it was listed. What is appended later is not read, so
// that a repeated task gives the same output.
type piece struct {
	Name     string
	Size     int64
	Modified int64 // Unix nanoseconds; supplies the year for timestamps without one
}

// list returns the logs that inputs name. Local files are grouped as analyze groups them; objects are not opened, so their names decide.
func list(ctx context.Context, inputs []string) ([]logFiles, error) {
	var paths, objects []string
	for _, in := range inputs {
		if !strings.Contains(in, "://") {
			paths = append(paths, in)
			continue
		}
		names, err := listObjects(ctx, in)
		if err != nil {
			return nil, fmt.Errorf("list %s: %w", in, err)
		}
		objects = append(objects, names...)
	}

	slices.Sort(objects)
	groups := parser.Pieces(slices.Compact(objects))
	for _, u := range parser.Units(paths) {
		if u.Err != nil {
			return nil, fmt.Errorf("no readable log at %s", u.Inputs[0])
		}
		if u.Pipe {
			return nil, fmt.Errorf("list %s: workers cannot read a pipe (hint: save it as a file)", u.Inputs[0])
		}
		groups = append(groups, u.Inputs)
	}

	var logs []logFiles
	for _, names := range groups {
		pieces, err := statPieces(ctx, names)
		if err != nil {
			return nil, fmt.Errorf("list %s: %w", names[0], err)
		}
		logs = append(logs, logFiles{pieces})
	}
	return logs, nil
}

func listObjects(ctx context.Context, pattern string) ([]string, error) {
	store, err := filesystem.New(ctx, pattern)
	if err != nil {
		return nil, err
	}
	defer store.Close()

	names, err := store.List(ctx, pattern)
	if err != nil {
		return nil, err
	}

	names = slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "/") })
	if len(names) == 0 {
		return nil, errors.New("no object matches (hint: use a pattern with a * for each level, such as s3://logs/prod/*/*.log)")
	}
	return names, nil
}

// statPieces returns the sizes and dates of the files of one log.
func statPieces(ctx context.Context, names []string) ([]piece, error) {
	store, err := filesystem.New(ctx, names[0])
	if err != nil {
		return nil, err
	}
	defer store.Close()

	var pieces []piece
	for _, name := range names {
		p := piece{Name: name}
		if p.Size, err = store.Size(ctx, name); err != nil {
			return nil, err
		}
		if dated, ok := store.(filesystem.LastModifiedGetter); ok {
			t, err := dated.LastModified(ctx, name)
			if err != nil {
				return nil, err
			}
			p.Modified = t.UnixNano()
		}
		pieces = append(pieces, p)
	}
	return pieces, nil
}

// mostWaits is how often settled waits before it gives up.
const mostWaits = 30

// settled calls list until two results, wait apart, are equal. A log that is missing or
// ends early looks like a node that died.
func settled(ctx context.Context, wait time.Duration, list func() ([]logFiles, error)) ([]logFiles, error) {
	logs, err := list()
	if err != nil || wait <= 0 {
		return logs, err
	}

	for range mostWaits {
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(wait):
		}
		before := logs
		if logs, err = list(); err != nil || reflect.DeepEqual(logs, before) {
			return logs, err
		}
	}
	return nil, fmt.Errorf("the files are still changing after %s (hint: pass only files that are no longer written)", mostWaits*wait)
}

// scanFilesFn copies the pieces of a log to its worker and scans them.
type scanFilesFn struct{ Options Options }

func (f *scanFilesFn) ProcessElement(ctx context.Context, l logFiles, emit func(chunk)) error {
	return inTempDir(func(dir string) error {
		originals := map[string]string{}
		for _, p := range l.Pieces {
			// The whole path determines which files are pieces of one log, as in /var/log/pods.
			name := strings.ReplaceAll(filepath.ToSlash(p.Name), ":", "_")
			local := filepath.Join(dir, "logs", path.Clean("/"+name))
			if err := p.copyTo(ctx, local); err != nil {
				return fmt.Errorf("read %s: %w", p.Name, err)
			}
			originals[local] = p.Name
		}
		return f.Options.scan(ctx, dir, originals, emit)
	})
}

func (p piece) copyTo(ctx context.Context, local string) error {
	store, err := filesystem.New(ctx, p.Name)
	if err != nil {
		return err
	}
	defer store.Close()

	in, err := store.OpenRead(ctx, p.Name)
	if err != nil {
		return err
	}
	defer in.Close()

	if err := os.MkdirAll(filepath.Dir(local), 0o700); err != nil {
		return err
	}

	out, err := os.Create(local)
	if err != nil {
		return err
	}

	n, err := io.CopyN(out, in, p.Size)
	if errors.Is(err, io.EOF) {
		err = fmt.Errorf("it ends after %d of the %d bytes that it had when the job began", n, p.Size)
	}
	if err := errors.Join(err, out.Close()); err != nil {
		return err
	}

	modified := time.Unix(0, p.Modified)
	return os.Chtimes(local, modified, modified)
}
