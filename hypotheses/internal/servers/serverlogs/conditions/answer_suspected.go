package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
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

// answerSuspected builds an open answer for logs that end with errors too few or too recent to prove a fault.
func (v *view) answerSuspected(worst *condition) *model.Answer {
	root := v.findRoot(worst, v.open)
	if others := generic.Filter(v.open, func(c *condition) bool {
		suggestsCause := c.reason != nil || c.isGuessed
		return suggestsCause && c.node == worst.node && c.rank() > root.rank()
	}); len(others) > 0 {
		root = slices.MaxFunc(others, compareRanks)
	}

	a := v.newAnswer(model.Open, "leader-just-lost", []*history.Member{worst.node})
	v.isAtStart = v.Table.IsStillStarting(worst.node) && len(v.Runs[worst.node.Index]) == 1
	v.setCause(a, root)
	usesPattern := v.preferFinding(a, root)
	switch {
	case worst.Effect == stopped:
		a.Headline, a.Claim.Kind = v.valuesOf(worst).fill(v.States["restarted"]), model.ClaimRestarted
	case v.isQuotaUnsettled(worst):
		a.Headline, a.Claim, a.Because = v.States["quota-unsettled"], nil, ""
	case !worst.is("no-leader"):
		v.setHeadline(a, worst)
		if root == worst && !usesPattern {
			a.Because = v.valuesOf(root).fill(root.reasonText())
		}
		a.Unknown = append(a.Unknown, v.Unknown["lasts"])
	case root == worst && !usesPattern && worst.last.Sign != model.NoLeaderKnown: // every election begins like this
		a.Cause, a.Because, a.Certainty, a.Unknown = nil, "", model.Proven, []string{}
	case root == worst && !usesPattern:
		a.Because = v.States["few-votes"]
	}

	v.setSince(a, worst.first.At)
	if a.Cause != nil && worst.Effect != stopped && !v.isCauseEstablished(a, root, usesPattern) {
		a.Certainty = model.Possible
	}

	restatesHeadline := a.Certainty == model.Possible || v.Table.IsRefusedByPeers(worst.node, v.group) || v.Table.AreAllRunning()
	if generic.Deref(a.Cause) == causes.QuorumLost && restatesHeadline {
		v.setMeaning(a, systems.Meaning{}, values{})
		a.Certainty = model.Proven
	}
	if v.IsUndatedTail(worst.first) {
		a.Since = nil
	}

	v.addProof(a, worst.best)
	if root == worst {
		v.addSecondFault(a, worst, root)
	}
	return a
}

// isCauseEstablished reports whether the cause of an open answer has enough evidence of its own to keep its certainty.
func (v *view) isCauseEstablished(a *model.Answer, root *condition, usesPattern bool) bool {
	if !usesPattern {
		return root.Effect == noEffect && root.Certainty == model.Proven
	}
	isNetworkGuess := causes.Has(*a.Cause, causes.NeedsBothEnds) && a.Certainty != model.Proven
	return v.countLogs() != 1 && !isNetworkGuess
}
