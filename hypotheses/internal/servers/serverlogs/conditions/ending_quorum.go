package conditions

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// endWithoutQuorum returns the ending in which too many voters are down for a quorum.
func (v *view) endWithoutQuorum() ending {
	var ends []*history.Fact
	areProvenDown := true
	for _, m := range v.dead {
		ends = append(ends, v.findEnd(m))
		isExitCertain := v.IsTested() && v.wasSeenRunning(m) || v.Table.LoggedExit(m)
		areProvenDown = areProvenDown && v.Table.HasExited(m) && isExitCertain
	}

	key := "voters-down"
	if !v.HasVoterList(v.group) {
		key = "named-voters-down"
	}

	cause := v.explainDeaths(ends)
	switch {
	case cause.name != causes.DeadVoters:
	case areProvenDown:
		cause.certainty, key = model.Proven, key+"-proven"
	default:
		cause.certainty = lower(cause.certainty, model.Likely)
	}

	x := values{nodes: v.nameNodes(v.dead), count: len(v.dead), voters: v.Table.OfGroup(v.group).CountVoters()}
	claim := &model.Claim{Kind: model.ClaimMajorityDown, Nodes: listMemberNames(v.dead), Count: len(v.dead)}
	s := symptom{headline: headline{x.clause(v.States[key]), v.dead, claim}, state: model.Down, scope: model.ClusterScope,
		basis: model.ProvenBasis, since: v.present.LostAt, lines: ends}
	return ending{symptom: s, offered: cause, first: ends[0]}
}

// explainDeaths chooses the cause for the voters that are down. ends are the lines that show that they are.
func (v *view) explainDeaths(ends []*history.Fact) candidate {
	isDead := func(m *history.Member) bool { return slices.Contains(v.dead, m) }
	c := findWorst(generic.Filter(v.open, func(c *condition) bool { return isDead(c.node) && c.Effect == stopped }))
	if missed := generic.Filter(v.open, func(c *condition) bool { return c.CostsVote && isDead(c.peer) }); c == nil && len(missed) > 0 {
		c = slices.MaxFunc(missed, compareRanks)
	}

	if c != nil {
		if root := v.findRoot(c, v.open); v.explainsDeath(root) {
			return v.blame(root)
		}
	}

	name := causes.DeadVoters
	if !slices.ContainsFunc(v.dead, v.mayHaveAddress) {
		name = causes.NoAddress
	}
	return v.newCandidate(meaningOf(name), values{nodes: v.nameNodes(v.dead)}, nil, v.quote(ends...))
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
