package testrun

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/locktrace"
	"github.com/raftdiag/raftdiag/model"
)

// explainFailure returns why a run failed, or nil. trace is the path of its trace, and may be empty.
func explainFailure(q *analysis.Query, o analysis.Output, r *gotest.Run, trace string) *model.TestFailure {
	source := func(at model.Location) (path string, text []byte) {
		at.File = q.Module.Relative(at.File)
		return filepath.Join(q.Module.Root, at.File), q.Module.Source(&at, q.TracedAt(model.Quote{Source: o.Name}))
	}

	p := stacks.Program{
		Sections: func(at model.Location) []stacks.Section {
			_, text := source(at)
			return locktrace.Sections(at.File, text)
		},
		Channel: func(at model.Location) *stacks.Channel {
			if path, text := source(at); text != nil {
				return locktrace.Channel(path, at.Line)
			}
			return nil
		},
		Refuse: func(err error) {
			q.Refusals = append(q.Refusals, "the stacks in the test's output were ignored: "+err.Error())
		},
	}
	readStacks(q, &p, r, trace)

	f := r.ExplainFailure(o.Text, o.Name, p)
	if f != nil && f.Location != nil {
		f.Location.File = q.Module.Relative(f.Location.File)
	}
	if f == nil || f.Context == nil {
		return f
	}

	// The report shows the paths of the module under test relative to its root.
	c := f.Context
	if dir := q.Module.Relative(c.Package + "/"); dir != c.Package+"/" {
		c.Package = strings.TrimSuffix("./"+dir, "/")
	}
	for i := range c.Deviations {
		q.ShortenPaths(&c.Deviations[i])
	}
	q.ShortenPaths(&model.Deviation{Stacks: c.Goroutines})
	return f
}

// readStacks adds what run --trace has recorded about a failed run. A failed subtest has the stacks of the earlier moment.
func readStacks(q *analysis.Query, p *stacks.Program, r *gotest.Run, trace string) {
	var dirs []string
	for _, run := range append(gotest.Failed(r.Subtests), r) {
		if run.StacksDir != "" {
			dirs = append(dirs, run.StacksDir)
		}
	}
	if trace != "" {
		dirs = append(dirs, filepath.Dir(trace))
	}

	path, text, err := readFirst(dirs, stacks.RecordFile)
	if text != "" {
		p.Record, err = stacks.ParseRecord(path, text)
	}
	if err != nil {
		q.Notes = append(q.Notes, "the record of held mutexes was ignored: "+err.Error())
	}

	path, text, err = readFirst(dirs, stacks.FailureFile)
	if text != "" {
		p.AtFailure, err = stacks.ParseFailure(path, text)
	}
	if err != nil {
		q.Notes = append(q.Notes, "the stacks of the failed test were ignored: "+err.Error())
	}
}

// readFirst returns a file from the first directory that has it. Its absence is no error.
func readFirst(dirs []string, name string) (path, text string, err error) {
	for _, dir := range dirs {
		path = filepath.Join(dir, name)
		if content, err := os.ReadFile(path); !errors.Is(err, fs.ErrNotExist) {
			return path, string(content), err
		}
	}
	return "", "", nil
}

// hasStacks reports whether a test failed, and its directory has stacks. These can explain the failure without a trace.
func hasStacks(t *goshim.Test) bool {
	return t.Outcome == model.TestFailed && t.Dir != "" &&
		(isPresent(filepath.Join(t.Dir, stacks.RecordFile)) || isPresent(filepath.Join(t.Dir, stacks.FailureFile)))
}

// attachFailures tells the runs of a test and its subtests what the tracer has seen of their failures.
func attachFailures(top *goshim.Test, runs []*gotest.Run) {
	for _, t := range top.All() {
		if i := slices.IndexFunc(runs, func(r *gotest.Run) bool { return r.Name == t.Name }); i >= 0 {
			attachFailure(t, runs[i])
		}
	}
}

func attachFailure(t *goshim.Test, r *gotest.Run) {
	if hasStacks(t) {
		r.StacksDir = t.Dir
	}
	if t.HasOwnFailure() {
		r.Witness = &t.Failure
	}
}
