package main

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/gotest"
	"github.com/raftdiag/raftdiag/internal/locktrace"
	"github.com/raftdiag/raftdiag/internal/stacks"
	"github.com/raftdiag/raftdiag/internal/testfail"
)

// readFailure returns why a run failed, or nil. trace is the path of its trace, and may be empty.
func (q *query) readFailure(o commandOutput, r *gotest.Run, trace string) *raftdiag.TestFailure {
	p := stacks.Program{Sections: func(at raftdiag.Location) []stacks.Section {
		file := at.File
		at.File = q.module.Relative(file)
		return locktrace.Sections(file, q.module.Source(&at, q.tracedAt(raftdiag.Quote{Source: o.name})))
	}}
	if trace != "" {
		path := filepath.Join(filepath.Dir(trace), stacks.RecordFile)
		text, err := os.ReadFile(path)
		if err == nil {
			p.Record, err = stacks.ParseRecord(path, string(text))
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			q.notes = append(q.notes, "the record of held mutexes was ignored: "+err.Error())
		}
	}
	f := r.ExplainFailure(o.text, o.name, p)
	if f != nil && f.Location != nil {
		f.Location.File = q.module.Relative(f.Location.File)
	}
	if f == nil || f.Context == nil {
		return f
	}
	c := f.Context
	if dir := q.module.Relative(c.Package + "/"); dir != c.Package+"/" {
		c.Package = strings.TrimSuffix("./"+dir, "/")
	}
	for i := range c.Deviations {
		q.shortenPaths(&c.Deviations[i])
	}
	return f
}

// shortenPaths makes the paths of stack frames relative to the module.
func (q query) shortenPaths(d *raftdiag.Deviation) {
	for _, at := range d.Locations() {
		at.File = q.module.Relative(at.File)
	}
}

// dependsOnOutput reports whether the diagnosis needs more of a test's output than its Raft logs. f may be nil.
func dependsOnOutput(f *raftdiag.TestFailure) bool {
	kind, _ := testfail.Classify(f)
	return kind != testfail.Unknown && kind != testfail.Hang || len(testfail.Deviations(f)) > 0
}
