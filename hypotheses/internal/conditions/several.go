package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
)

// Faults of several nodes at once, and what a repair leaves of them.

// listAlike returns the node of a condition, and then the others that have the same fault of their own.
func (v *view) listAlike(c *condition) []*history.Member {
	if c.depth() >= 3 || c.About == "peer" || !slices.Contains(v.open, c) {
		return []*history.Member{c.node}
	}
	return append([]*history.Member{c.node}, v.listNodes(func(o *condition) bool {
		return o.node != c.node && o.name == c.name && o.reason == c.reason && o.counts()
	})...)
}

// waitsFor reports whether one of the nodes is among the peers that a combined condition misses.
func (c *condition) waitsFor(nodes []*history.Member) bool {
	return slices.ContainsFunc(c.parts, func(p *condition) bool { return slices.Contains(nodes, p.peer) })
}

// isSecondLinkFault reports whether two nodes do not reach each other, of which neither has the fault that is the root.
func (v *view) isSecondLinkFault(c, root *condition) bool {
	return root.depth() < 3 && root.About != "peer" && c.CostsVote && c.peer != nil && c.reason != nil && v.holds(c) &&
		!slices.Contains(v.suspects, c.node) && !slices.Contains(v.suspects, c.peer)
}

// areNewAndConnected reports whether some nodes have never known a leader, and are connected with the
// others without an error. They wait to be let in, and the network is not what keeps them out.
func (v *view) areNewAndConnected(nodes []*history.Member) bool {
	return len(nodes) > 0 && !slices.ContainsFunc(nodes, func(m *history.Member) bool {
		said := v.FactsBy[m.Index]
		i := generic.LastIndex(said, func(f *history.Fact) bool {
			return history.IsAboutLink(f) && f.About != nil && f.About.HasLog() && !slices.Contains(nodes, f.About)
		})
		return len(v.Runs[m.Index]) == 0 || len(v.KnewLeaderAt[m.Index]) > 0 || i < 0 || said[i].Sign != raftdiag.LinkUp ||
			slices.ContainsFunc(history.Between(v.FactsAbout[m.Index], said[i].At, history.Forever), history.WithSign(history.LinkSigns...))
	})
}

// isOfFormerMember reports whether a condition is about a peer that its node has dropped from the members at a later start.
func (v *view) isOfFormerMember(c *condition) bool {
	voters, _ := v.Voters(c.group)
	return c.peer != nil && c.Layer == "link" && v.isRestarted(c) && v.HasVoterList(c.group) && !slices.Contains(voters, c.peer)
}

// isForceOver reports whether a forced start was the way out of an outage, and a leader has followed it.
// One that repeats, or that nothing called for, is a flag that was left on.
func (v *view) isForceOver(c *condition) bool {
	if !c.is("forced-new-cluster") || !v.KnowsLeaderSince(c.node, c.last.At) {
		return false
	}
	return v.isRestarted(c) || c.events == 1 && slices.ContainsFunc(v.Facts[:c.first.Seq], func(f *history.Fact) bool {
		return history.IsFatal[f.Sign] || f.View == history.Leaderless && f.At > v.FirstLeaderAt
	})
}

// lackMajorityTogether reports whether a node lacks a majority although it reaches every other
// node that has a log. Then the links between those logs are not what fails.
func (v *view) lackMajorityTogether(c *condition) bool {
	return len(c.parts) > 0 && v.countLogs() > 1 && !slices.ContainsFunc(v.open, func(o *condition) bool {
		return o.CostsVote && o.counts() && (o.peer == nil || o.peer.HasLog())
	})
}
