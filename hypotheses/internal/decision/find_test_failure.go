package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/traced"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// isStagedStop reports whether the findings of a failed test are only that nodes have stopped. Tests stop nodes on purpose, and all of them
// when they end. A stuck write is a fault even then.
func isStagedStop(g *model.Group, found *model.Findings) bool {
	hasCrashed := func(m model.MemberAccount) bool { return m.Standing == model.StandingCrashed }
	isStop := found.Point() == "" && causes.Has(found.CauseName(), causes.EndsProcess)
	return g.Test != "" && isStop && !slices.ContainsFunc(generic.Deref(g.Accounts).Members, hasCrashed)
}

// findStagedStop returns the findings of a test whose failure a stop does not explain.
func findStagedStop(g *model.Group, stop *model.Findings) model.Findings {
	fact := model.Finding{Basis: model.InferredBasis, Nodes: stop.Symptom.Nodes, Lines: stop.Lines()}
	symptom := answer.NewSymptom(answer.Headline{State: model.Open, Says: answer.Say("test-open", phrase.Values{})}, fact)
	symptom.Scope = stop.Scope()
	if len(fact.Nodes) == 0 {
		return model.Findings{Symptom: symptom, Others: stop.Others}
	}

	fact.Basis, fact.Summary = model.ObservedBasis, answer.Say("test-stops-node", answer.About(g, fact.Nodes))
	return model.Findings{Symptom: symptom, Others: slices.Concat([]model.Finding{fact}, stop.Others)}
}

// comesAfterPanic reports whether the panic that ended a test precedes the findings of its logs. In a program's exactly read logs it
// precedes any stall. Other inputs must show no fault.
func comesAfterPanic(g *model.Group, logs *model.Findings) bool {
	isUnexplained := logs.State() == model.Open && logs.Point() == ""
	return generic.Deref(g.TestRun.Failure).IsPanic && !logs.Symptom.IsUnsafe && (isUnexplained || g.Accounts != nil)
}

// findInPanic returns the panic that ended a test, and the invariants that its logs break.
func findInPanic(g *model.Group, logs *model.Findings) model.Findings {
	f := g.TestRun.Failure
	says := "The program panicked."
	if at := f.Location; at != nil && at.Function == "" { // Rust names no function without a backtrace
		says = "The program panicked at " + namePlace(at.File, int64(at.Line)) + "."
	} else if at != nil {
		says = "The program panicked in " + at.Function + ", at " + namePlace(at.File, int64(at.Line)) + "."
	}

	var others []model.Finding
	if breaches := g.Breaches(); len(breaches) > 0 {
		others = []model.Finding{answer.FindingOfDeviation(&breaches[0])}
	}
	invariants := generic.Filter(logs.Deviations, func(d model.Deviation) bool { return d.IsInvariant })
	for i := range invariants {
		invariants[i].Explains = false
	}

	lines := []model.Quote{f.Shown}
	return model.Findings{Others: others, Deviations: invariants,
		Symptom: answer.NewSymptom(answer.Headline{State: answer.StateAfterPanic(g), Says: says},
			model.Finding{Rule: "panic", Basis: model.ObservedBasis, Lines: lines}),
		Cause: &model.CauseFinding{Finding: model.Finding{Basis: model.ObservedBasis, Lines: lines}, Certainty: model.Proven,
			Steps: []model.AnswerStep{{Says: "Read the stack trace below the quoted line, and fix the panic first."}}}}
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

// hasNoLineOfTest reports whether a runner's output has no Raft line that is known to be the failed test's.
func hasNoLineOfTest(g *model.Group) bool {
	return g.Replay == nil && g.TestRun.Runner != "" && g.Test != "" && len(g.Nodes) == 0
}

// listLimitsOfTest returns why the findings in a failed test's exactly read logs may not be the reason for the failure.
func listLimitsOfTest(g *model.Group, first lead, found *model.Findings) []string {
	switch e := first.episode; {
	case !isJudgedByFailure(g):
	case first.breach != nil && !traced.CanCause(&found.Deviations[0], g.TestRun.Failure):
		return []string{answer.Say("test-other-cause", phrase.Values{})}
	case e != nil && isLoss(*e) && generic.Deref(e.Explanation).Deviation == nil:
		return []string{answer.Say("test-drops", phrase.Values{})}
	}
	return nil
}

// findNoReason returns the symptom of a failed test whose exactly read logs have no finding.
func (dc *Decider) findNoReason(g *model.Group) model.Findings {
	kind, _ := testfail.Classify(g.TestRun.Failure)
	key, step := "test-open", kind.NextStep()
	if testfail.IsTimeout(g.TestRun.Failure) {
		key, step = "test-timeout", answer.Say("read-stacks", phrase.Values{})
	}

	symptom := answer.Undecided(answer.Say(key, phrase.Values{}))
	if step != "" {
		symptom.Steps = []model.AnswerStep{{Says: step}}
	}

	symptom.Detail = answer.Say("test-stalls", phrase.Values{})
	if g.Verdict == model.Healthy {
		symptom.Detail, _ = dc.sayNoFault(g, answer.TestHasFailed)
	}
	return model.Findings{Symptom: symptom}
}
