package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The conditions of the rows of precedence that weigh metrics.

// isSlowdown reports whether the cluster is slow and not down, and the claim says more about why than the logs do.
func isSlowdown(p *pair) bool {
	a := &p.best.Findings
	c := &p.claim.Findings
	mayBeSlow := a.State() == model.Impaired || a.State() == model.Open
	if !mayBeSlow || c.CauseName() != "" && c.State() != model.Impaired {
		return false
	}

	if a.IsProven() {
		// Metrics may cover only some members, and must not clear one that the logs prove slow.
		isOmitted := func(n string) bool { return !slices.Contains(c.Cause.Nodes, n) }
		return c.IsProven() && c.CauseName() == a.CauseName() && !slices.ContainsFunc(a.Suspects(), isOmitted)
	}

	isLed := slices.ContainsFunc(p.group.Members, func(m model.MemberState) bool { return generic.Deref(m.Role) == "leader" })
	isGuess := a.CauseName() == "" || a.Certainty() == model.Possible
	isUnlocated := a.State() == model.Open && a.Point() == ""
	isVague := p.best.Source == check.LogEnd && isUnlocated && isGuess
	isOnlyEvidence := isVague && isLed && c.IsProven()
	return answer.IsUnexplainedDelay(a) || causes.Has(p.cause(), causes.MayBeLatency) || isOnlyEvidence
}

// hasNoFinding reports whether the claim is the only evidence of a fault. A mean since the process started does not outrank
// a recovery, because it includes the incident.
func hasNoFinding(p *pair) bool {
	a := &p.best
	switch {
	case p.claim.State() != model.Impaired:
		return isFine(p) || isStatusUndecided(p)
	case a.State() == model.Recovered:
		return p.claim.IsProven()
	case a.Source == check.LogEnd && a.State() == model.Open:
		return a.CauseName() == "" && (len(a.Lines()) == 0 || answer.HasNote(p.group, "writes-commit"))
	}
	return isFine(p) || isStatusUndecided(p)
}

// isStatusUndecided reports whether status outputs without logs show neither a fault nor health.
func isStatusUndecided(p *pair) bool {
	hasLogs := slices.ContainsFunc(p.group.Nodes, func(n model.NodeState) bool { return n.Logged })
	hasFault := slices.ContainsFunc(p.group.Episodes, func(e model.Episode) bool { return e.FailurePoint != nil || e.Index != nil })
	saysNothing := p.best.Source == check.Episodes && p.best.State() == model.Open && p.best.CauseName() == ""
	return saysNothing && !hasLogs && !hasFault
}

func isExplainedByLatency(p *pair) bool {
	isGuess := causes.Has(p.cause(), causes.MayBeLatency) && !p.best.IsProven()
	isIncidentInLogs := p.best.Source == check.LogEnd && !isAllClear(p)
	return isIncidentInLogs && isGuess && p.claim.IsProven()
}

// isOfMetricsAlone reports whether the claim, which has a state only without other input, would be hidden by an empty answer.
func isOfMetricsAlone(p *pair) bool {
	return p.claim.State() == model.Open && (isFine(p) || isStatusUndecided(p))
}
