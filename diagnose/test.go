package diagnose

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// Test returns the test run that wrote the logs. given is what the caller knows, as in Options.Test. If that is nothing, or
// only an outcome with which the logs agree, the result is the run that the logs record. Without such a record, a test
// runner's line about a failure makes it a failed run.
func (l *Logs) Test(given model.TestRun) model.TestRun {
	recorded := l.Tests()
	if at, hasFailed := l.FailedTest(); hasFailed && len(recorded) == 0 && isOutcomeOpen(given) {
		given.Outcome = model.TestFailed
		given.Failure = cmp.Or(given.Failure, l.findPanic(at))
		return given
	}
	if len(recorded) == 0 || given != (model.TestRun{Outcome: given.Outcome}) {
		return given
	}

	run := recorded[0].TestRun
	if len(recorded) > 1 {
		run = model.TestRun{Outcome: worstOutcome(recorded)}
	}
	if given.Outcome != model.NoTest && given.Outcome != run.Outcome {
		return given
	}
	return run
}

// findPanic returns the panic that follows the line which reports a failed test among the logs, or nil.
func (l *Logs) findPanic(failed model.Position) *model.TestFailure {
	const reach = 100 // lines; the stack of the goroutine that panics comes first

	var output strings.Builder
	for line := failed.Line; line < failed.Line+reach; line++ {
		output.WriteString(l.Text(model.Position{Source: failed.Source, Line: line}) + "\n")
	}

	text := strings.NewReader(output.String())
	runs, _ := gotest.Read(text) // a string has no read errors
	for _, run := range gotest.Failed(runs) {
		if f := run.ExplainFailure(text, failed.Source, stacks.Program{}); f != nil && f.IsPanic {
			f.Shown.Line += failed.Line - 1
			return f
		}
	}
	return nil
}

// isOutcomeOpen reports whether the caller does not know how a run ended. One with a name is unfinished if its result was not
// recognised, and one without because the user says so.
func isOutcomeOpen(run model.TestRun) bool {
	return run.Outcome == model.NoTest || run.Outcome == model.TestUnfinished && run.Name != ""
}

func worstOutcome(tests []parser.RecordedTest) model.TestOutcome {
	for _, o := range []model.TestOutcome{model.TestFailed, model.TestUnfinished} {
		if slices.ContainsFunc(tests, func(t parser.RecordedTest) bool { return t.Outcome == o }) {
			return o
		}
	}
	return model.TestPassed
}

// testNotes says where the logs may hold more than the run that they are judged as.
func (l *Logs) testNotes(run model.TestRun) []string {
	if len(l.Tests()) > 1 {
		return []string{"the input has the traces of several test runs, which were read as one run (hint: pass one trace at a time)"}
	}

	at, hasFailed := l.FailedTest()
	if !hasFailed || run != (model.TestRun{Outcome: model.TestFailed}) {
		return nil
	}
	return []string{fmt.Sprintf("%s:%d reports a failed test, and all lines were read as that run "+
		"(hint: pass only the output of the test runner, without prefixes)", at.Source, at.Line)}
}
