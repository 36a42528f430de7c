package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"os"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/testfail"
	"github.com/raftdiag/raftdiag/parser"
)

// A testRecord is the last line of a trace that run --trace has kept for a Go test.
type testRecord struct {
	Test    raftdiag.TestRun `json:"raftdiag_test"`
	Process int              `json:"process"`

	// The context of its failure, which a report's JSON omits.
	Folder string               `json:"folder,omitempty"`
	Stacks []raftdiag.Deviation `json:"stacks,omitempty"`
}

func (r testRecord) appendTo(trace string) error {
	if f := r.Test.Failure; f != nil && f.Context != nil {
		r.Folder, r.Stacks = f.Context.Package, f.Context.Deviations
	}
	f, err := os.OpenFile(trace, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	return errors.Join(json.NewEncoder(f).Encode(r), f.Close())
}

// readTestRecord returns nil if a file does not end with one.
func readTestRecord(trace string) (r *testRecord) {
	const longest = 1 << 20 // a failure may have stacks
	f, err := os.Open(trace)
	if err != nil {
		return nil
	}
	defer f.Close()
	size, _ := f.Seek(0, io.SeekEnd) // an unreadable file has no record
	end, _ := io.ReadAll(io.NewSectionReader(f, max(size-longest, 0), longest))
	if i := bytes.LastIndex(end, []byte("\n"+`{"raftdiag_test":`)); i < 0 || json.Unmarshal(end[i:], &r) != nil {
		return nil
	}
	if f := r.Test.Failure; f != nil {
		f.Context = &raftdiag.FailureContext{Package: r.Folder}
		for _, d := range r.Stacks {
			for _, at := range d.Locations() { // source is never taken from a trace
				*at = raftdiag.Location{File: at.File, Line: at.Line, Function: at.Function}
			}
			if testfail.IsFromStacks(d) {
				f.Context.Deviations = append(f.Context.Deviations, d)
			}
		}
	}
	return r
}

// takeTestRecord sets the test of a single input that has a record. --test-outcome overrides it.
func (q *query) takeTestRecord() {
	if files := parser.Find(q.inputs); len(files) == 1 && isUnlabelledFile(files[0]) {
		if r := readTestRecord(files[0].Name); r != nil && cmp.Or(q.test.Outcome, r.Test.Outcome) == r.Test.Outcome {
			q.test = r.Test
		}
	}
}
