package testrun

import (
	"io"
	"os"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// A test that hangs or is killed prints no failure, and often no Raft line. Its missing result must reach the report all the same.

// findCutOff returns the innermost of the first runs during which the output ends, or nil. A timeout has failed such a run.
func findCutOff(runs []*gotest.Run) *gotest.Run {
	for _, r := range runs {
		if sub := findCutOff(r.Subtests); sub != nil {
			return sub
		}
		if r.Aborted && r.Outcome != model.TestPassed {
			return r
		}
	}
	return nil
}

// addCutOff adds a report on a test without a result, if the other reports do not show that there is one.
func (d *Diagnosis) addCutOff() {
	isShown := slices.ContainsFunc(d.runs, func(run judgedRun) bool { return run.IsCutOff() })
	hasEndedEarly := d.cutOff != nil && !d.q.IsLive
	wouldPass := len(d.runs) > 0 && len(d.failed) == 0
	if !hasEndedEarly || !wouldPass || isShown {
		return
	}

	run := d.cutOff.TestRun
	report := openReport(run, "the output ends before its tests do", "find out why, such as a hang or a killed job, and run them to their end")
	d.runs = append(d.runs, judgedRun{TestRun: run, name: d.name(run), report: report})
}

// takeCutOff makes the logs of q those of a run that was cut off, unless it knows their test. r may be nil.
func takeCutOff(q *analysis.Query, r *gotest.Run) {
	if r != nil && q.Test == (model.TestRun{}) {
		q.Test = r.TestRun
	}
}

// findCutOffAmong returns a run that is cut off in an output of tests among some logs, or nil. The reader of the logs
// finds a failure that such an output reports.
func findCutOffAmong(inputs []string) *gotest.Run {
	files := parser.Find(inputs)
	outputs := slices.DeleteFunc(slices.Clone(files), func(f parser.File) bool { return !isUnlabelledFile(f) || !beginsLikeTests(f.Name) })
	if len(outputs) == len(files) { // each of their runs is judged on its own
		return nil
	}

	var runs []*gotest.Run
	for _, f := range outputs {
		if text, release, err := spool.OpenUnpacked(f.Name); err == nil { // the normal read reports any error
			read, _ := gotest.Read(io.NewSectionReader(text, 0, text.Size()))
			runs = append(runs, read...)
			release()
		}
	}

	if slices.ContainsFunc(gotest.Failed(runs), func(r *gotest.Run) bool { return !r.Aborted }) {
		return nil
	}
	return findCutOff(runs)
}

// beginsLikeTests reports whether a file begins as a console of tests does. Unlike sniff, it unpacks no more than that beginning.
func beginsLikeTests(name string) bool {
	f, err := os.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()

	var text io.Reader = io.NewSectionReader(f, 0, sniffSize)
	if decoded, err := spool.Decode(f); err == nil && decoded != nil {
		defer decoded.Close()
		text = decoded
	}

	head, _ := io.ReadAll(io.LimitReader(text, sniffSize)) // an error shows when the file is read in full
	return gotest.Begins(head) && !gotest.IsJUnit(head)
}
