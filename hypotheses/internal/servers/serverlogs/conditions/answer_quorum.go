package conditions

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// answerVotersDown answers that too many voters are down for a quorum.
func (v *view) answerVotersDown(dead []*history.Member) *model.Answer {
	a := v.newAnswer(model.Down, "voters-down", dead)
	size := v.Table.OfGroup(v.group).CountVoters()
	a.Scope = model.ClusterScope
	sentence := "voters-down"
	if !v.HasVoterList(v.group) {
		sentence = "named-voters-down"
	}

	a.Claim.Count = len(dead)
	a.Headline = values{nodes: v.nameNodes(dead), count: len(dead), voters: size}.fill(v.States[sentence])
	isDead := func(m *history.Member) bool { return slices.Contains(dead, m) }
	var root *condition
	if c := findWorst(generic.Filter(v.open, func(c *condition) bool { return isDead(c.node) && c.Effect == stopped })); c != nil {
		root = v.findRoot(c, v.open)
	}

	missed := generic.Filter(v.open, func(c *condition) bool { return c.CostsVote && isDead(c.peer) })
	if len(missed) > 0 && root == nil {
		root = v.findRoot(slices.MaxFunc(missed, compareRanks), v.open)
	}

	if root != nil && v.explainsDeath(root) {
		v.setCause(a, root)
	} else if !slices.ContainsFunc(dead, v.mayHaveAddress) {
		v.setMeaning(a, meaningOf(causes.NoAddress), values{nodes: v.nameNodes(dead)})
	} else {
		v.setMeaning(a, meaningOf(causes.DeadVoters), values{nodes: v.nameNodes(dead)})
	}

	v.setSince(a, v.present.LostAt)
	isProven := true
	for _, m := range dead {
		isProven = isProven && v.Table.HasExited(m) && (v.IsTested() && v.wasSeenRunning(m) || v.Table.LoggedExit(m))
		v.addProof(a, v.findEnd(m))
	}

	switch {
	case generic.Deref(a.Cause) != causes.DeadVoters:
	case isProven:
		a.Certainty = model.Proven
		a.Headline = values{nodes: v.nameNodes(dead), count: len(dead), voters: size}.fill(v.States[sentence+"-proven"])
	default:
		a.Certainty = lower(a.Certainty, model.Likely)
	}

	return a
}

// mayHaveAddress is false if the newest line about m says that its address is unknown, which does not show that m is down.
func (v *view) mayHaveAddress(m *history.Member) bool {
	end := v.findEnd(m)
	return end == nil || end.Trouble != model.AddressUnknown || v.wasSeenRunning(m)
}

// wasSeenRunning reports whether any line shows m running. Otherwise a wrong port explains its refusals as well as an exit.
func (v *view) wasSeenRunning(m *history.Member) bool {
	return m.HasLog() || slices.ContainsFunc(v.FactsAbout[m.Index], func(f *history.Fact) bool {
		return f.Trouble == model.Closed ||
			f.HasSign(model.LinkUp, model.LeaderKnown, model.LeaderLost, model.VoteGot, model.VoteGranted)
	})
}

// explainsDeath reports whether a condition shows why voters are down, and not merely that they are.
func (v *view) explainsDeath(c *condition) bool {
	isStorageOrIdentity := c.depth() < processDepth
	hasSpecificError := c.isStated() || c.reason == v.reasons["name_unknown"]
	return isStorageOrIdentity || hasSpecificError || c.is("stop-loop")
}

// findEnd returns the line that shows that m is down: its own exit, or a connection to it that is refused or closed after
// its last line. Otherwise it is the last failure to reach m.
func (v *view) findEnd(m *history.Member) *history.Fact {
	if c := cmp.Or(v.find(m, func(c *condition) bool { return c.Effect == stopped }), v.findStop(m)); c != nil {
		return c.best
	}
	facts := history.Between(v.FactsAbout[m.Index], v.Table.AbsentSince(m), history.Forever)
	for _, class := range []model.Trouble{model.Refused, model.Closed} {
		if i := slices.IndexFunc(facts, func(f *history.Fact) bool { return f.Trouble == class && !v.IsConnectedSince(m, f.End) }); i >= 0 {
			return facts[i]
		}
	}
	return v.Table.EvidenceOf(m)
}
