package conditions

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// listDeadVoters returns the voters that are still down where the logs end, if the others are no quorum.
func (v *view) listDeadVoters() []*history.Member {
	if v.finding == nil {
		return nil
	}
	dead := slices.DeleteFunc(slices.Clone(v.finding.Dead), v.runsAtEnd)
	if _, size := v.Voters(v.group); size-len(dead) >= v.Quorum(v.group) {
		return nil
	}
	return dead
}

// excuseRunningNodes withdraws a cause by which nodes are down, if later lines show that they run.
func (v *view) excuseRunningNodes(a *raftdiag.Answer) {
	running := generic.Filter(v.suspects, v.runsAtEnd)
	if !causes.Has(generic.Deref(a.Cause), causes.NodeIsDown) || len(running) == 0 {
		return
	}
	if down := generic.Filter(v.suspects, func(m *history.Member) bool { return !slices.Contains(running, m) }); len(down) > 0 {
		v.suspects = down
		for _, f := range v.quoted {
			if history.IsLink[f.Sign] && slices.Contains(running, f.About) && len(a.Proof) > 1 {
				a.Proof = slices.DeleteFunc(a.Proof, func(q raftdiag.Quote) bool { return q.Position() == f.Pos })
			}
		}
		m := meaningOf("node-down")
		m.Certainty = lower(a.Certainty, raftdiag.Likely)
		v.setMeaning(a, m, values{nodes: v.nameNodes(down)})
		return
	}
	v.setMeaning(a, v.Returned, values{nodes: v.nameNodes(running)})
}

// runsAtEnd reports whether the member table has a member as running. m may be nil.
func (v *view) runsAtEnd(m *history.Member) bool {
	return m != nil && v.Table.StatusOf(m) == raftdiag.MemberRunning
}

// hasExited reports whether the member table has a member as down or stopped.
func (v *view) hasExited(m *history.Member) bool {
	return v.Table.StatusOf(m) == raftdiag.MemberDown || v.Table.StatusOf(m) == raftdiag.MemberStopped
}

// failsAfterStop reports whether a process exits with an error after its clean shutdown. It may have been restarted, and
// have failed before it logged its start.
func (v *view) failsAfterStop(c *condition) bool {
	return c.Effect == stopped && c.last.Seq > v.FinalStop[c.node.Index].Seq
}

// blamePeers lays a cause by which a node is down on the peers that the condition's node misses, and never on that node,
// which logs. It reports whether the cause is such. Where no line names a peer, the condition's own cause is taken.
func (v *view) blamePeers(a *raftdiag.Answer, c *condition) bool {
	if !causes.Has(generic.Deref(a.Cause), causes.NodeIsDown) || c.Effect == stopped {
		return false
	}
	for _, o := range v.open {
		if o.node == c.node && o.peer != nil && o.CostsVote && !slices.Contains(v.suspects, o.peer) {
			v.suspects = append(v.suspects, o.peer)
		}
	}
	if peer := c.best.About; len(v.suspects) == 0 && peer != nil && peer != c.node {
		v.suspects = append(v.suspects, peer)
	}
	if len(v.suspects) == 0 && c.Cause != "" {
		a.Cause = new(c.Cause)
	}
	return causes.Has(*a.Cause, causes.NodeIsDown)
}

// isOutvoted reports whether a majority of the voters is in another cluster than the node of a condition.
func (v *view) isOutvoted(c *condition) bool {
	voters, _ := v.Voters(v.group)
	others := generic.Filter(voters, func(m *history.Member) bool {
		return v.find(c.node, func(o *condition) bool { return o.name == c.name && o.peer == m }) != nil
	})
	return c.is("other-cluster") && len(others) >= max(v.Quorum(v.group), 2)
}

// findLastQuorum returns until when the logs of dead voters show enough of them at work for a quorum, or 0.
// The last run of a member counts only if it knew a leader, which that of a crash loop does not.
func (v *view) findLastQuorum(dead []*history.Member) raftdiag.Stamp {
	var ends []raftdiag.Stamp
	for _, m := range dead {
		if m.HasLog() && v.hasExited(m) && (len(v.Runs[m.Index]) == 0 || v.KnowsLeaderSince(m, v.lastStart(m).At)) {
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
	if c := cmp.Or(v.find(m, (*condition).isOut), v.findStop(m)); c != nil {
		return c.first.At
	}
	return m.LastLineAt()
}

// findFirstFailedRun returns the first line like the last of a condition since its node last knew a leader.
func (v *view) findFirstFailedRun(c *condition) *history.Fact {
	first := c.last
	for _, f := range slices.Backward(history.Between(v.FactsBy[c.node.Index], 0, c.last.At)) {
		if f.ShowsLeader() || f.Sign == raftdiag.Serving {
			break
		}
		if f.Sign == first.Sign && f.Text == first.Text && f.Text != "" {
			first = f
		}
	}
	return first
}

// areAllRunning reports whether the lines show several members, and each of them running.
func (v *view) areAllRunning() bool {
	return len(v.Members) >= usualVoters && len(generic.Filter(v.Members, v.runsAtEnd)) == len(v.Members)
}
