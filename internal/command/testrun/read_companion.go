package testrun

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// TakeTestOutput handles inputs that consist of traces and one output of go test. The output is not a node's log, so it is
// removed from the inputs and supplies only the test's name, outcome and failure.
// It first handles JUnit reports: see takeJUnit.
func TakeTestOutput(q *analysis.Query) error {
	if err := takeJUnit(q); err != nil {
		return err
	}

	traces, output, own := splitTestOutput(q.Inputs)
	if len(traces) == 0 || output == "" {
		takeCutOff(q, findCutOffAmong(q.Inputs))
		return nil
	}

	text, release, err := spool.OpenUnpacked(output)
	if err != nil {
		return nil // the normal read reports the error
	}
	defer release()

	runs, err := gotest.Read(io.NewSectionReader(text, 0, text.Size()))
	if err != nil && !errors.Is(err, gotest.ErrBuildFailed) {
		return fmt.Errorf("read %s: %w", output, err)
	}

	q.Inputs, q.TestOutput = slices.Concat(traces, own), output
	r := runOfTrace(runs, traces[0])
	if r == nil {
		q.Notes = append(q.Notes, output+" was ignored: it does not show which test run wrote the trace (hint: pass the output of that run only)")
		if cutOff := findCutOff(runs); cutOff != nil && q.Test.Outcome == model.NoTest { // it may be any of those that were running
			q.Test.Outcome = model.TestUnfinished
		}
		return nil
	}

	q.Test = model.TestRun{Name: r.Name, Outcome: cmp.Or(q.Test.Outcome, r.Outcome), IsSkipped: r.IsSkipped}
	if q.Test.Outcome == model.TestFailed && r.Outcome != model.TestPassed {
		q.Test.Failure = explainFailure(q, analysis.Output{Name: output, Text: text}, r, traces[0])
	}
	return nil
}

// splitTestOutput returns nothing unless each input is a trace, the only output of go test, or an output of raftdiag.
func splitTestOutput(inputs []string) (traces []string, output string, own []string) {
	files := slices.DeleteFunc(parser.Find(inputs), func(f parser.File) bool {
		return filepath.Base(f.Name) == stacks.RecordFile || filepath.Base(f.Name) == stacks.FailureFile
	})
	if len(files) < 2 {
		return nil, "", nil
	}

	slices.SortStableFunc(files, func(a, b parser.File) int { return a.Place - b.Place })
	for _, f := range files {
		if isOwnOutput(f) {
			own = append(own, f.Name)
			continue
		}
		if !isUnlabelledFile(f) {
			return nil, "", nil
		}
		head, tail := sniff(f.Name)
		switch isOutput, hasEvents := isTestOutput(head, tail), hasEventLine(head); {
		case hasEvents && !isOutput:
			traces = append(traces, f.Name)
		case isOutput && !hasEvents && output == "":
			output = f.Name
		default:
			return nil, "", nil
		}
	}
	return traces, output, own
}

func isUnlabelledFile(f parser.File) bool { return f.Err == nil && !f.Pipe && f.Label == "" }

func hasEventLine(text []byte) bool {
	for line := range bytes.Lines(text) {
		if line[0] == '{' && new(model.Event).UnmarshalJSON(line) == nil {
			return true
		}
	}
	return false
}

// runOfTrace returns the run that wrote a trace, or nil if that is not clear.
func runOfTrace(runs []*gotest.Run, trace string) *gotest.Run {
	dirOf := func(path string) string { return filepath.Base(filepath.Dir(path)) } // it may have been moved
	for _, r := range gotest.All(runs) {
		if slices.ContainsFunc(r.Logs, func(path string) bool { return dirOf(path) == dirOf(trace) }) {
			return r
		}
	}

	if dir, ok := parseTraceDir(filepath.Dir(trace)); ok {
		runs = slices.DeleteFunc(gotest.All(runs), func(r *gotest.Run) bool { return !dir.mayBelongTo(r) })
	}
	if len(runs) > 1 {
		runs = slices.DeleteFunc(runs, func(r *gotest.Run) bool { return r.Outcome != model.TestFailed && !r.Aborted })
	}
	if len(runs) != 1 {
		return nil
	}
	return runs[0]
}
