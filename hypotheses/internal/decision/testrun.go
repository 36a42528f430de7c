package decision

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/replay"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// excuseStoppedNodes keeps a node that stops from being the answer for a failed test: tests
// stop nodes on purpose, and all of them when they end.
func excuseStoppedNodes(a *model.Answer, g *model.Group) {
	// A stuck write is a fault even if the test stopped the node.
	if g.Test == "" || a.FailurePoint != nil || !causes.Has(generic.Deref(a.Cause), causes.EndsProcess) {
		return
	}
	hasCrashed := func(m model.MemberAccount) bool { return m.Standing == model.StandingCrashed }
	if slices.ContainsFunc(generic.Deref(g.Accounts).Members, hasCrashed) {
		return
	}

	also := a.Also
	if len(a.Nodes) > 0 {
		also = slices.Insert(slices.Clone(also), 0, answer.Say("test-stops-node", answer.About(g, a.Nodes)))
	}
	*a = model.Answer{Scope: a.Scope, Certainty: model.Proven, Group: a.Group, Nodes: a.Nodes,
		Also: also, Proof: a.Proof, Harmless: a.Harmless}
	leaveOpen(a, g, answer.Say("test-open", phrase.Values{}))
}

// reportPanic makes the panic that ended a test the answer. In a program's exactly read logs it precedes any stall. Other
// inputs must show no fault.
func reportPanic(a *model.Answer, g *model.Group) {
	f := g.TestRun.Failure
	isUnexplained := a.State == model.Open && a.FailurePoint == nil
	comesFirst := !a.Unsafe && (isUnexplained || g.Accounts != nil)
	if f == nil || !f.IsPanic || !comesFirst {
		return
	}

	headline := "The program panicked."
	if at := f.Location; at != nil && at.Function == "" { // Rust names no function without a backtrace
		headline = fmt.Sprintf("The program panicked at %s:%d.", path.Base(at.File), at.Line)
	} else if at != nil {
		headline = fmt.Sprintf("The program panicked in %s, at %s:%d.", at.Function, path.Base(at.File), at.Line)
	}

	var also []string
	if breaches := g.Breaches(); len(breaches) > 0 {
		also = []string{answer.SayDeviation(&breaches[0])}
	}
	invariants := generic.Filter(a.Deviations, func(d model.Deviation) bool { return d.IsInvariant })
	for i := range invariants {
		invariants[i].Explains = false
	}

	*a = model.Answer{Scope: model.NodeScope, Certainty: model.Proven, Group: a.Group,
		CauseKind: model.StatedCause, Proof: []model.Quote{f.Shown}, Harmless: a.Harmless, Members: a.Members,
		Also: also, Deviations: invariants,
		Steps: []model.AnswerStep{{Says: "Read the stack trace below the quoted line, and fix the panic first."}}}
	answer.Conclude(a, g, answer.Subject{Topic: answer.Panic, Says: headline})
}

// isJudgedByFailure reports whether combineFailure has made a group.
func isJudgedByFailure(g *model.Group) bool {
	return g.Accounts != nil && g.TestRun.Outcome == model.TestFailed
}

// findSubject is [answer.MainFinding], except that the stall of a failed test precedes a breach which cannot have caused it.
func findSubject(g *model.Group) (*model.Violation, *model.Episode) {
	if isJudgedByFailure(g) && len(g.Episodes) > 0 && areBreachesAside(g, g.TestRun.Failure) {
		return nil, answer.MainEpisode(g)
	}
	return answer.MainFinding(g)
}

// relateToTest says how the answer on a failed test's exactly read logs relates to the failure.
func relateToTest(a *model.Answer, g *model.Group) {
	switch {
	case g.TestRun.Runner != "" && g.Test != "" && len(g.Nodes) == 0: // no line is known to be the test's
		leaveOpen(a, g, answer.Say("test-open", phrase.Values{}))
	case !isJudgedByFailure(g):
	case len(a.Deviations) > 0 && a.Deviations[0].IsInvariant && a.Episode == nil:
		if !replay.CanCause(&a.Deviations[0], g.TestRun.Failure) {
			a.Detail = strings.TrimSpace(a.Detail + " " + answer.Say("test-other-cause", phrase.Values{}))
		}
	case a.Episode != nil:
		if e := g.Episodes[*a.Episode]; isLoss(e) && generic.Deref(e.Explanation).Deviation == nil {
			a.Detail = strings.TrimSpace(a.Detail + " " + answer.Say("test-drops", phrase.Values{}))
		}
	case a.State == model.Open:
		sayUnexplained(a, g)
	}
}

func sayUnexplained(a *model.Answer, g *model.Group) {
	a.Steps = nil
	if g.Verdict != model.Healthy {
		a.Detail = answer.Say("test-stalls", phrase.Values{})
	}

	kind, _ := testfail.Classify(g.TestRun.Failure)
	key, step := "test-open", kind.NextStep()
	if testfail.IsTimeout(g.TestRun.Failure) {
		key, step = "test-timeout", answer.Say("read-stacks", phrase.Values{})
	}

	leaveOpen(a, g, answer.Say(key, phrase.Values{}))
	if step != "" {
		a.Steps = []model.AnswerStep{{Says: step}}
	}
}
