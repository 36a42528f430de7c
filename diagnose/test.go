package diagnose

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser"
)

// Test returns the test run that wrote the logs. given is what the caller knows, as in Options.Test. If that is nothing, or
// only an outcome with which the logs agree, the result is the run that the logs record.
func (l *Logs) Test(given raftdiag.TestRun) raftdiag.TestRun {
	recorded := l.Tests()
	if len(recorded) == 0 || given != (raftdiag.TestRun{Outcome: given.Outcome}) {
		return given
	}

	run := recorded[0].TestRun
	if len(recorded) > 1 {
		run = raftdiag.TestRun{Outcome: worstOutcome(recorded)}
	}
	if given.Outcome != raftdiag.NoTest && given.Outcome != run.Outcome {
		return given
	}
	return run
}

func worstOutcome(tests []parser.RecordedTest) raftdiag.TestOutcome {
	for _, o := range []raftdiag.TestOutcome{raftdiag.TestFailed, raftdiag.TestUnfinished} {
		if slices.ContainsFunc(tests, func(t parser.RecordedTest) bool { return t.Outcome == o }) {
			return o
		}
	}
	return raftdiag.TestPassed
}

const severalTestsNote = "the input has the traces of several test runs, which were read as one run (hint: pass one trace at a time)"
