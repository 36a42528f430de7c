// Package testrecord writes and decodes the line that ends a trace of run --trace. It names the test that owns the trace, and
// gives that test's outcome.
package testrecord

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"os"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// Key is the first key of a record, with its quotes.
const Key = `"raftdiag_test"`

// A record is the stored form.
type record struct {
	Test    model.TestRun `json:"raftdiag_test"`
	Process int           `json:"process"`

	// The context of the failure, which a report's JSON omits.
	Folder     string            `json:"folder,omitempty"`
	Stacks     []model.Deviation `json:"stacks,omitempty"`
	Goroutines []model.Stack     `json:"goroutines,omitempty"`
}

// Append ends the trace at path with the record of a test that ran in a process.
func Append(path string, test model.TestRun, process int) error {
	r := record{Test: test, Process: process}
	if f := test.Failure; f != nil && f.Context != nil {
		r.Folder = f.Context.Package
		r.Stacks = f.Context.Deviations
		r.Goroutines = f.Context.Goroutines
	}

	f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	return errors.Join(json.NewEncoder(f).Encode(r), f.Close())
}

// IsAppended reports whether the plain file at path ends with a record.
func IsAppended(path string) bool {
	const longest = 1 << 20 // a failure may have stacks

	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()

	size, _ := f.Seek(0, io.SeekEnd) // an unreadable file has no record
	end, _ := io.ReadAll(io.NewSectionReader(f, max(size-longest, 0), longest))
	return bytes.Contains(end, []byte("\n{"+Key))
}

// Decode returns the test of a record, and false if the line states no outcome.
func Decode(line string) (model.TestRun, bool) {
	var r record
	if json.Unmarshal([]byte(line), &r) != nil {
		// The end of a long line can be cut off. Its start still says that the test failed.
		head := gjson.GetMany(line, "raftdiag_test.outcome", "raftdiag_test.package", "raftdiag_test.name")
		r = record{Test: model.TestRun{Outcome: model.TestOutcome(head[0].Str), Package: head[1].Str, Name: head[2].Str}}
	}
	if o := r.Test.Outcome; !o.IsFinished() && o != model.TestUnfinished {
		return model.TestRun{}, false
	}

	f := r.Test.Failure
	if f == nil {
		return r.Test, true
	}
	f.Context = &model.FailureContext{Package: r.Folder, Goroutines: r.Goroutines}
	dropSource(&model.Deviation{Stacks: r.Goroutines})
	for _, d := range r.Stacks {
		dropSource(&d)
		if testfail.IsFromStacks(d) {
			f.Context.Deviations = append(f.Context.Deviations, d)
		}
	}
	return r.Test, true
}

// dropSource reduces the locations of d to their positions, because source is never taken from a trace.
func dropSource(d *model.Deviation) {
	for _, at := range d.Locations() {
		*at = model.Location{File: at.File, Line: at.Line, Function: at.Function}
	}
}
