package decision

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The conditions and the results of the rows of precedence that weigh metrics.

// isSlowdown reports whether the cluster is slow and not down, and the claim says more about why than the logs do.
func isSlowdown(p *pair) bool {
	a := &p.best.Answer
	c := &p.claim.Answer
	mayBeSlow := a.State == model.Impaired || a.State == model.Open
	if !mayBeSlow || c.Cause != nil && c.State != model.Impaired {
		return false
	}

	if answer.IsProven(a) {
		// Metrics may cover only some members, and must not clear one that the logs prove slow.
		isOmitted := func(n string) bool { return !slices.Contains(c.CauseNodes, n) }
		return answer.IsProven(c) && *c.Cause == *a.Cause && !slices.ContainsFunc(answer.CauseNodes(a), isOmitted)
	}

	isLed := slices.ContainsFunc(p.group.Members, func(m model.MemberState) bool { return generic.Deref(m.Role) == "leader" })
	isGuess := a.Cause == nil || a.Certainty == model.Possible
	isUnlocated := a.State == model.Open && a.FailurePoint == nil
	isVague := p.best.Basis == check.LogEnd && isUnlocated && isGuess
	isOnlyEvidence := isVague && isLed && answer.IsProven(c)
	return answer.IsUnexplainedDelay(a) || causes.Has(p.cause(), causes.MayBeLatency) || isOnlyEvidence
}

// hasNoFinding reports whether the claim is the only evidence of a fault. A mean since the process started does not outrank
// a recovery, because it includes the incident.
func hasNoFinding(p *pair) bool {
	a := &p.best
	switch {
	case p.claim.State != model.Impaired:
		return isFine(p) || isStatusUndecided(p)
	case a.State == model.Recovered:
		return answer.IsProven(&p.claim.Answer)
	case a.Basis == check.LogEnd && a.State == model.Open:
		return a.Cause == nil && (len(a.Proof) == 0 || answer.HasNote(p.group, "writes-commit"))
	}
	return isFine(p) || isStatusUndecided(p)
}

// isStatusUndecided reports whether status outputs without logs show neither a fault nor health.
func isStatusUndecided(p *pair) bool {
	hasLogs := slices.ContainsFunc(p.group.Nodes, func(n model.NodeState) bool { return n.Logged })
	hasFault := slices.ContainsFunc(p.group.Episodes, func(e model.Episode) bool { return e.FailurePoint != nil || e.Index != nil })
	saysNothing := p.best.Basis == check.Episodes && p.best.State == model.Open && p.best.Cause == nil
	return saysNothing && !hasLogs && !hasFault
}

func isExplainedByLatency(p *pair) bool {
	isGuess := causes.Has(p.cause(), causes.MayBeLatency) && !answer.IsProven(&p.best.Answer)
	isIncidentInLogs := p.best.Basis == check.LogEnd && !isAllClear(p)
	return isIncidentInLogs && isGuess && answer.IsProven(&p.claim.Answer)
}

// isOfMetricsAlone reports whether the claim, which has a state only without other input, would be hidden by an empty answer.
func isOfMetricsAlone(p *pair) bool {
	return p.claim.State == model.Open && (isFine(p) || isStatusUndecided(p))
}

// replaceSlowdown takes the claim, and keeps the symptom that the logs show beside it.
func replaceSlowdown(p pair) adapted {
	a, logs := p.claim, p.best
	hasUnexplainedLines := logs.Cause == nil && len(logs.Proof) > 0
	hasCurrentClaim := logs.Claim != nil && logs.Claim.Kind != model.ClaimCeased
	isSymptom := logs.State == model.Impaired || hasCurrentClaim || hasUnexplainedLines
	a.Also = slices.Concat(a.Also, logs.Also)
	if isSymptom && !(answer.IsProven(&logs.Answer) && *logs.Cause == *a.Cause) {
		a.Also = slices.Insert(a.Also, 0, logs.Headline)
	}
	return a
}

// explainByLatency keeps the state. The cause is only likely, since the metrics do not show what the latency led to.
func explainByLatency(p pair) adapted {
	p.claim.Because, p.claim.Certainty = p.claim.Headline, model.Likely
	return explain(p)
}

// narrowSlowdown adds the figures, and drops a guess at a disk that was measured. The claim's nodes are those with a normal disk.
func narrowSlowdown(p pair) adapted {
	a, c := p.best, p.claim
	isUnmeasured := func(n string) bool { return !slices.Contains(c.Nodes, n) }
	if nodes := answer.CauseNodes(&a.Answer); p.cause() == causes.SlowDisk && len(nodes) > 0 && !slices.ContainsFunc(nodes, isUnmeasured) {
		dropCause(&a.Answer)
		a.Certainty = model.Proven
	}

	a.Also = append(slices.Clip(a.Also), strings.TrimSpace(c.Headline+" "+c.Detail))
	a.Unknown = c.Unknown
	if len(c.Unknown) == 0 {
		a.Claim = nil
		if a.Cause == nil { // more scrapes would add nothing
			a.Steps = c.Steps
		}
	}
	return a
}
