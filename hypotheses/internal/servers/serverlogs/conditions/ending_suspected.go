package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// isSuspected reports whether an open condition suggests a fault without being enough to establish it.
func (v *view) isSuspected(c *condition) bool {
	if c.Effect == noEffect || c.isGuessed || c.isRecurrence {
		return false
	}
	isOver := v.finding != nil && !v.finding.IsOngoing && c.last.End <= v.finding.To && c.Layer == "link"
	isExcused := c.mayBeHarmless() && c.last.At < v.ShutdownAt
	return !isOver && !isExcused && !v.holds(c)
}

// endInSuspicion returns the open ending for errors that are too few or too recent to prove a fault.
func (v *view) endInSuspicion(worst *condition) ending {
	root := v.findRoot(worst, v.open)
	if others := generic.Filter(v.open, func(c *condition) bool {
		suggestsCause := c.reason != nil || c.isGuessed
		return suggestsCause && c.node == worst.node && c.rank() > root.rank()
	}); len(others) > 0 {
		root = slices.MaxFunc(others, compareRanks)
	}

	e := ending{symptom: v.describeSuspicion(worst), offered: v.explainSuspicion(worst, root), first: worst.first}
	if root == worst {
		e.others = v.findSecondFault(worst, root, e.offered)
	}
	return e
}

func (v *view) describeSuspicion(worst *condition) symptom {
	s := newSymptom(model.Open, v.say("leader-just-lost", worst.node), worst.best)
	s.since, s.isUndated = worst.first.At, v.IsUndatedTail(worst.first)
	s.isAtStart = v.Table.IsStillStarting(worst.node) && len(v.Runs[worst.node.Index]) == 1

	switch {
	case worst.Effect == stopped:
		s.headline = v.say("restarted", worst.node)
		s.says = v.valuesOf(worst).clause(v.States["restarted"]) // it also names the nodes that failed in the same way
	case v.isQuotaUnsettled(worst):
		s.headline = v.say("quota-unsettled", worst.node)
	case !worst.is("no-leader"):
		s.headline, s.limits = v.sayCondition(worst, worst.node), []string{v.Unknown["lasts"]}
	}
	return s
}

// explainSuspicion chooses the cause of a suspected fault.
func (v *view) explainSuspicion(worst, root *condition) candidate {
	cause := v.blame(root)
	pattern, usesPattern := v.preferPattern(root, cause)
	if usesPattern {
		cause = pattern
	}

	// Where the headline describes the same condition, the cause says only what that leaves out.
	switch {
	case worst.Effect == stopped:
	case v.isQuotaUnsettled(worst):
		cause.says = ""
	case root != worst || usesPattern:
	case !worst.is("no-leader"):
		cause.says = v.sayReason(worst)
	case worst.last.Sign != model.NoLeaderKnown: // every election begins like this
		return candidate{certainty: model.Proven, source: root, lines: cause.lines, steps: cause.steps}
	default:
		cause.says = v.say("few-votes").says
	}

	if cause.name != "" && worst.Effect != stopped && !v.isCauseEstablished(cause, root, usesPattern) {
		cause.certainty = model.Possible
	}

	restatesHeadline := cause.certainty == model.Possible || v.Table.IsRefusedByPeers(worst.node, v.group) || v.Table.AreAllRunning()
	if cause.name == causes.QuorumLost && restatesHeadline {
		return v.newCandidate(systems.Meaning{}, values{}, nil, cause.lines)
	}
	return cause
}

// isCauseEstablished reports whether the cause of an open symptom has enough evidence of its own to keep its certainty.
func (v *view) isCauseEstablished(c candidate, root *condition, usesPattern bool) bool {
	if !usesPattern {
		return root.Effect == noEffect && root.Certainty == model.Proven
	}
	isNetworkGuess := causes.Has(c.name, causes.NeedsBothEnds) && c.certainty != model.Proven
	return v.countLogs() != 1 && !isNetworkGuess
}
