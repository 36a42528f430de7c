package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// rank returns the claim that leads a group, and the indexes of the claims that decide its state or its cause.
//
// It starts from the claim about the end of the logs, or else from the episodes. Each further claim is weighed against the
// best so far by the first row of precedence that fits it, and is ignored if none does.
func (dc *Decider) rank(g *model.Group, claims []check.Claim) (best check.Claim, deciding []int) {
	best, deciding = dc.findFirst(g, claims)

	for source := check.UnknownError; source <= check.CutLines; source++ {
		i := slices.IndexFunc(claims, func(c check.Claim) bool { return c.Source == source })
		if i < 0 {
			continue
		}
		p := pair{g, best, claims[i]}
		if r := findRule(&p); r != nil {
			best = r.then(p)
			if r.decides {
				deciding = append(deciding, i)
			}
		}
	}

	if best.Source == check.Episodes { // their cause is limited already
		return best, deciding
	}

	cause := answer.LimitCause(g, &best.Findings)
	if cause == nil && best.Cause != nil {
		return withFindings(best, withoutCause(&best.Findings)), deciding
	}
	return withFindings(best, withCause(&best.Findings, cause)), deciding
}

// findFirst returns the claim against which the others are weighed, and its index if it is one of them.
func (dc *Decider) findFirst(g *model.Group, claims []check.Claim) (check.Claim, []int) {
	i := slices.IndexFunc(claims, func(c check.Claim) bool { return c.Source <= check.Directories && fitsVerdict(&c.Findings, g.Verdict) })

	switch {
	case i < 0:
		return check.Claim{Findings: dc.find(g)}, nil
	case hidesBlockedWrites(&claims[i].Findings, g):
		return mention(pair{g, check.Claim{Findings: dc.find(g), Source: check.LogEnd}, claims[i]}), nil
	}

	// Quiet server logs show no commit, but two status outputs may.
	first := claims[i]
	if first.Source == check.LogEnd && first.State() == model.Fine && !answer.HasNote(g, "writes-commit") {
		return withLimits(first, []string{answer.CommitsUnknown}), []int{i}
	}
	return first, []int{i}
}

// hidesBlockedWrites reports whether findings are about single nodes, while the leader rejects all writes for another reason.
func hidesBlockedWrites(found *model.Findings, g *model.Group) bool {
	e := answer.MainEpisode(g)
	if e == nil || !e.IsOngoing() {
		return false
	}

	// Failing requests are the effect of the stall that a status output shows.
	if e.Index != nil && found.State() == model.Impaired && found.CauseName() == "" {
		return answer.OngoingStateOf(g, e) == model.Down
	}

	isRejecting := generic.Deref(e.FailurePoint) == causes.ProposalDropped
	hasOtherCause := len(e.Causes) > 0 && e.Causes[0].Name != found.CauseName()
	isClusterDown := found.State() == model.Down && found.Scope() == model.ClusterScope
	return isRejecting && hasOtherCause && found.IsFailing() && !isClusterDown
}

// A pair is the best claim so far, and one that is weighed against it.
type pair struct {
	group       *model.Group
	best, claim check.Claim
}

// A rule says what becomes of the best claim so far if one of a source meets it.
type rule struct {
	source  check.ClaimSource
	name    string
	when    func(*pair) bool
	then    func(pair) check.Claim
	decides bool // the claim gives the answer its state or its cause
}

var precedence = []rule{
	{check.UnknownError, "an unrecognised error forbids an all-clear", isFine, replace, true},
	{check.UnknownError, "errors that go on forbid a recovery", isRecoveredAmidErrors, replace, true},
	{check.UnknownError, "an unrecognised error is all that is known", isUnexplained, replace, true},
	{check.FatalLine, "a fatal last line says more than lines that decide nothing", isUndecided, replace, true},
	{check.Sealed, "a line states why members are sealed", hasProven(causes.Sealed), mention, true},
	{check.Sealed, "a line proves another cause", hasProvenFault, mention, false},
	{check.Sealed, "sealed members explain their absence", always, seal, true},
	{check.NoLeaderStatus, "a later status output outranks an all-clear, and outputs that decide nothing",
		isClearOrUndecided, replace, true},
	{check.NeverJoined, "the missing voter has never started", missesClaimedNodes, explain, true},
	{check.AllLed, "the logs end during a start that has since finished", isAtStart, finishStart, true},
	{check.AllLed, "every voter has a leader after the incident", isAboutAbsence, recovery, true},
	{check.Responding, "a member that responds is not down", blamesOnlyClaimedNodes, explain, true},
	{check.SlowMetrics, "metrics tell why requests are slow", isSlowdown, replaceSlowdown, true},
	{check.SlowMetrics, "a slow disk or link is the only finding", hasNoFinding, replace, true},
	{check.SlowMetrics, "a slow disk or link explains unstable leadership", isExplainedByLatency, explainByLatency, true},
	{check.SlowMetrics, "the logs show another fault", always, mention, false},
	{check.NormalMetrics, "metrics narrow down a slowdown", isSlowdown, narrowSlowdown, false},
	{check.NormalMetrics, "partial metrics are no all-clear", isOfMetricsAlone, replace, true},
	{check.DataRisk, "lost or diverged data comes first", always, putRiskFirst, true},
	{check.Forced, "a forced start explains removed members", hasCause(causes.MemberRemoved), explain, true},
	{check.Reverted, "the writes made after the reset are left behind", always, mention, false},
	{check.Damage, "the logs prove another cause", hasCauseBesideDamage, mention, false},
	{check.Damage, "damaged data explains the incident", isFailing, explain, true},
	{check.Damage, "damaged data is the only finding", always, replace, true},
	{check.Unread, "an unread log forbids an all-clear", isHealthy, replace, true},
	{check.CutLines, "truncated lines forbid an all-clear", isFine, doubtHealth, true},
	{check.CutLines, "truncated lines may hide the cause", always, doubtCause, false},
}

func findRule(p *pair) *rule {
	if i := slices.IndexFunc(precedence, func(r rule) bool { return r.source == p.claim.Source && r.when(p) }); i >= 0 {
		return &precedence[i]
	}
	return nil
}
