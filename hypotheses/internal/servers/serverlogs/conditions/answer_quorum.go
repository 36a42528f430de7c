package conditions

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// answerVotersDown answers that too many voters are down for a quorum.
func (v *view) answerVotersDown(dead []*history.Member) *raftdiag.Answer {
	a := v.newAnswer(raftdiag.Down, "voters-down", dead)
	size := v.Table.OfGroup(v.group).CountVoters()
	a.Scope = raftdiag.ClusterScope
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
	} else {
		v.setMeaning(a, meaningOf("dead-voters"), values{nodes: v.nameNodes(dead)})
	}

	since := max(v.finding.First.At, v.findLastQuorum(dead))
	for _, c := range v.open {
		if c.is("no-leader") {
			since = min(since, v.findSince(c))
		}
	}

	v.setSince(a, since)
	isProven := true
	for _, m := range dead {
		isProven = isProven && v.hasExited(m) && (v.IsTested() && v.wasSeenRunning(m) || v.Table.LoggedExit(m))
		if f := v.findEnd(m); f != nil {
			v.addProof(a, f)
		} else if len(missed) > 0 {
			v.addProof(a, findWorst(missed).best)
		}
	}

	switch {
	case generic.Deref(a.Cause) != "dead-voters":
	case isProven:
		a.Certainty = raftdiag.Proven
		a.Headline = values{nodes: v.nameNodes(dead), count: len(dead), voters: size}.fill(v.States[sentence+"-proven"])
	default:
		a.Certainty = lower(a.Certainty, raftdiag.Likely)
	}

	if len(a.Proof) < len(dead) {
		v.addProof(a, v.finding.First)
	}
	return a
}

// wasSeenRunning reports whether any line shows m running. Otherwise a wrong port explains its refusals as well as an exit.
func (v *view) wasSeenRunning(m *history.Member) bool {
	return m.HasLog() || slices.ContainsFunc(v.FactsAbout[m.Index], func(f *history.Fact) bool {
		return f.Trouble == raftdiag.Closed ||
			f.HasSign(raftdiag.LinkUp, raftdiag.LeaderKnown, raftdiag.LeaderLost, raftdiag.VoteGot, raftdiag.VoteGranted)
	})
}

// hasFailed reports whether the member table has m as down, or as stopped while the cluster kept running. m may be nil.
func (v *view) hasFailed(m *history.Member) bool {
	if m == nil || !v.hasExited(m) || v.IsRetired(m, history.Forever) {
		return false
	}
	return v.Table.StatusOf(m) == raftdiag.MemberDown || v.isLongAgo(m.LastLineAt(), history.Missed)
}

// listDeadVoters returns the voters that are still down at the end of the logs, if that leaves no quorum.
func (v *view) listDeadVoters() []*history.Member {
	if v.finding == nil {
		return nil
	}

	dead := slices.DeleteFunc(slices.Clone(v.finding.Dead), v.runsAtEnd)
	voters, size := v.Voters(v.group)
	if len(dead) == 0 && causes.Has(v.finding.Cause, causes.BlamesNetwork) && size >= assumedVoters {
		dead = generic.Filter(voters, v.hasFailed) // they produce the timeouts that suggest a network fault
	}
	if size-len(dead) >= v.Quorum(v.group) {
		return nil
	}

	// An unread log may add a voter, or show one at work. It cannot refute a list of the voters and their exits.
	isProven := v.HasVoterList(v.group) && len(generic.Filter(dead, v.hasExited)) == len(dead)
	if v.Options.HasUnreadMember && !isProven {
		return nil
	}
	return dead
}

// explainsDeath reports whether a condition shows why voters are down, and not merely that they are.
func (v *view) explainsDeath(c *condition) bool {
	isStorageOrIdentity := c.depth() < processDepth
	hasSpecificError := c.isStated() || c.reason == v.reasons["name_unknown"]
	return isStorageOrIdentity || hasSpecificError || c.is("stop-loop")
}

// findEnd returns the line that shows that m is down: its own exit, or a connection to it that is refused or closed after
// its last line. It returns nil if there is none.
func (v *view) findEnd(m *history.Member) *history.Fact {
	if c := cmp.Or(v.find(m, func(c *condition) bool { return c.Effect == stopped }), v.findStop(m)); c != nil {
		return c.best
	}
	facts := history.Between(v.FactsAbout[m.Index], max(v.finding.First.At, m.LastLineAt()-v.Timeouts(history.AtOnce)), history.Forever)
	for _, class := range []raftdiag.Trouble{raftdiag.Refused, raftdiag.Closed} {
		if i := slices.IndexFunc(facts, func(f *history.Fact) bool { return f.Trouble == class && !v.IsConnectedSince(m, f.End) }); i >= 0 {
			return facts[i]
		}
	}
	return nil
}

// findLastQuorum returns the last time at which enough of the dead voters were still working to form a quorum, or 0. A
// member's last run counts only if it had a leader, which excludes crash loops.
func (v *view) findLastQuorum(dead []*history.Member) raftdiag.Stamp {
	var ends []raftdiag.Stamp
	for _, m := range dead {
		hasWorked := m.HasLog() && (!v.hasStart(m) || v.KnowsLeaderSince(m, v.lastStart(m).At))
		if hasWorked && v.hasExited(m) {
			ends = append(ends, v.findWorkEnd(m))
		}
	}

	slices.Sort(ends)
	_, size := v.Voters(v.group)
	if needed := v.Quorum(v.group) - (size - len(dead)); v.IsAligned && needed <= len(ends) {
		return ends[len(ends)-needed]
	}
	return 0
}

// findWorkEnd returns when the last run of a member that has exited began to fail or to shut down, or else its last line.
func (v *view) findWorkEnd(m *history.Member) raftdiag.Stamp {
	if c := cmp.Or(v.find(m, (*condition).isConfirmedDown), v.findStop(m)); c != nil {
		return c.first.At
	}
	return m.LastLineAt()
}
