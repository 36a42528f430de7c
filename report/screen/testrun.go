package screen

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A testOutcome has the parts of the line on a test. Any may be empty.
type testOutcome struct {
	subject string // with the verb
	place   string // see describePackage
	message string // of its failure
}

func (o testOutcome) String() string {
	switch {
	case o.subject == "":
		return ""
	case o.message == "":
		return o.subject + o.place + "."
	}
	return o.subject + o.place + ": " + o.message
}

// describeTest names the run of a test that the group's lines come from, and its outcome.
func (b *builder) describeTest() testOutcome {
	g := b.group
	if !g.IsOfTest() {
		return testOutcome{}
	}

	run, runs := g.TestRun, b.testRuns()
	if len(runs) > 1 && b.answer.State == model.Fine {
		return testOutcome{subject: b.countPasses(runs)}
	}

	outcome := "failed"
	switch run.Outcome {
	case model.TestPassed:
		outcome = "passed"
	case model.TestUnfinished:
		outcome = b.describeUnfinished()
	}

	text := cmp.Or(g.Test, run.Name, run.Package, "The test") + " " + outcome
	if b.isOfCalls() && run.Name+run.Package == "" { // it may be a server or a script
		text = "The run " + outcome
	}
	if run.Runner != "" && run.Name == "" {
		text = nameUnnamed(run) + " " + outcome
	}
	if run.Runs > 1 {
		text += fmt.Sprintf(" in run %d of %d", run.Number, run.Runs)
	}
	if run.Failures > 1 {
		text += fmt.Sprintf(" (%d of its runs failed)", run.Failures)
	}

	o := testOutcome{subject: text, place: describePackage(run)}
	isOfDeviation := b.deviation != nil && b.deviation.Summary == b.answer.Headline && !b.isOfCalls()
	if f := run.Failure; f != nil && !(f.IsPanic && isOfDeviation) { // a panic is in the headline
		o.message = f.Message
	}
	return o
}

// describeUnfinished returns the predicate for a run without a result.
func (b *builder) describeUnfinished() string {
	switch g := b.group; {
	case g.TestRun.IsSkipped:
		return "was skipped"
	case g.TestRun.IsRunning:
		return "is still running"
	case !g.IsInstrumented && g.Replay == nil && g.TestRun.Failure == nil: // the lines may be an excerpt of its output
		return "has no result in these lines"
	}
	return "did not finish"
}

// countPasses describes several runs of which none has failed, without the last full stop.
func (b *builder) countPasses(runs []model.TestRun) string {
	switch {
	case slices.ContainsFunc(runs, func(r model.TestRun) bool { return r.Unsplit != "" }): // a test may start several
		return fmt.Sprintf("No test failed. Each of their %s clusters was analysed separately", phrase.Count(len(b.report.Groups)))
	case slices.ContainsFunc(runs, func(r model.TestRun) bool { return r.Outcome != model.TestPassed }):
		return fmt.Sprintf("%s test runs, each analysed separately. Not all of them finished", phrase.Count(len(runs)))
	}
	return fmt.Sprintf("%s test runs passed, each analysed separately", phrase.Count(len(runs)))
}

// nameUnnamed returns the subject for a run whose runner has not named its test.
func nameUnnamed(run model.TestRun) string {
	switch {
	case run.Runner == model.PlainCommand:
		return "The command"
	case run.Outcome == model.TestFailed:
		return "A test"
	}
	return "The tests"
}

// describeUnsplit is the caveat on a fault that the lines of any of several tests may show.
func (b *builder) describeUnsplit() string {
	step := b.group.TestRun.Unsplit
	if step == "" || b.answer.State == model.Fine || len(b.group.Nodes) == 0 {
		return ""
	}
	return "The output does not show which test printed these lines. To find out, " + step + "."
}

// describeTestRuns counts the report's test runs that have the same finding.
func (b *builder) describeTestRuns() string {
	a := b.answer
	if a.State == model.Fine {
		return ""
	}

	alike := map[model.TestRun]bool{}
	for i := range b.report.Groups {
		g := &b.report.Groups[i]
		if g.Short() {
			continue
		}
		o := deref(g.Answer)
		hasSameCause := deref(o.Cause) == deref(a.Cause) && deref(o.FailurePoint) == deref(a.FailurePoint)
		if o.State == a.State && o.Unsafe == a.Unsafe && hasSameCause {
			alike[runKey(g.TestRun)] = true
		}
	}

	runs := "test runs"
	if slices.ContainsFunc(b.testRuns(), func(r model.TestRun) bool { return r.Unsplit != "" }) { // a test may start several
		runs = "clusters"
	} else if b.group.Test != "" {
		runs = "failed runs with Raft logs"
	}
	if slices.ContainsFunc(b.report.Groups,
		func(g model.Group) bool { return g.TestRun.Failure != nil && !g.Short() && len(g.Nodes) == 0 }) {
		return fmt.Sprintf("Group %s; --full lists all failed tests.", b.group.Group) // some have no logs to compare
	}
	return fmt.Sprintf("Group %s. Same result in %d of %d %s.", b.group.Group, len(alike), len(b.testRuns()), runs)
}

// runKey makes runs comparable: in a redacted report, each group has its own copy of the failure.
func runKey(r model.TestRun) model.TestRun {
	r.Failure = nil
	return r
}

// testRuns returns the distinct runs that the report's groups come from.
func (b *builder) testRuns() []model.TestRun {
	var runs []model.TestRun
	for i := range b.report.Groups {
		runs = append(runs, runKey(b.report.Groups[i].TestRun))
	}
	return slices.Compact(runs)
}
