package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// Faults of several nodes at once, and what a repair leaves of them.

// listAlike returns the node of a condition, and then the others that have the same fault of their own.
func (v *view) listAlike(c *condition) []*history.Member {
	if c.depth() >= 3 || !slices.Contains(v.open, c) {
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
	return root.depth() < 3 && c.CostsVote && c.peer != nil && c.reason != nil && v.holds(c) &&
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
	return c.peer != nil && c.Layer == "link" && v.isRestarted(c) && v.isDropped(c.peer)
}

// isRemovalSuperseded reports whether a removed node was started again, and that start failed for another reason.
func (v *view) isRemovalSuperseded(c *condition) bool {
	return c.Cause == "member-removed" && c.About == "" && v.isRestarted(c) && slices.ContainsFunc(v.Judge.open[c.scope], func(o *condition) bool {
		return o.EndsProcess && o.Cause != c.Cause && o.last.Sign == raftdiag.Died && !v.isRestarted(o)
	})
}

// isDropped reports whether the newest list of voters lacks a member, and a voter has started since that member's last line without missing it.
func (v *view) isDropped(m *history.Member) bool {
	voters, size := v.Voters(v.group)
	return v.HasVoterList(v.group) && len(voters) == size && !slices.Contains(voters, m) && slices.ContainsFunc(voters, func(n *history.Member) bool {
		runs := v.Runs[n.Index]
		return len(runs) > 0 && runs[len(runs)-1].At > m.LastLineAt() && !slices.ContainsFunc(history.Between(v.FactsAbout[m.Index], runs[len(runs)-1].At+v.Timeouts(history.Quiet), history.Forever), history.IsUnreachable)
	})
}

// haveStartedAgain reports whether each of the nodes has been restarted, and has a leader or keeps campaigning.
func (v *view) haveStartedAgain(nodes []*history.Member) bool {
	return len(nodes) > 0 && !slices.ContainsFunc(nodes, func(m *history.Member) bool {
		if len(v.Runs[m.Index]) < 2 {
			return true
		}
		campaigns := v.runsAtEnd(m) && len(history.Between(v.Campaigns[m.Index], v.lastStart(m).At, history.Forever)) >= history.Repeated
		return !v.isBack(m) && !campaigns || v.End-m.LastLineAt() > v.Timeouts(history.Quiet)
	})
}

// findCutLink returns the conditions in which the connections of a node to a peer time out or find no route, and those of that peer to it.
func (v *view) findCutLink(m *history.Member) (from, to *condition) {
	timesOut := func(c *condition) bool {
		isBlocked := c.reason == v.reasons["timed_out"] || c.reason == v.reasons["no_route"]
		isOfVoter := c.CostsVote && c.peer != nil
		return isBlocked && isOfVoter && c.counts()
	}
	for _, c := range generic.Filter(v.open, func(c *condition) bool { return c.node == m && timesOut(c) }) {
		if back := v.find(c.peer, func(o *condition) bool { return o.peer == m && timesOut(o) }); back != nil {
			return c, back
		}
	}
	return nil, nil
}

// isHandshakeMended reports whether failed handshakes ceased when a peer connected. A peer that is turned away tries again at once.
func (v *view) isHandshakeMended(c *condition) bool {
	if !c.is("handshake-fails") || !v.HasStamps || len(v.LostLinks[c.node.Index]) > 0 {
		return false
	}
	// Idle members stop logging as soon as all of them have a leader again.
	voters, size := v.Voters(v.group)
	areAllBack := size > 1 && len(voters) == size && !slices.ContainsFunc(voters, func(m *history.Member) bool {
		return !v.KnowsLeaderSince(m, c.best.End-v.Timeouts(history.Around)) || !v.IsConnectedSince(m, c.best.End-v.Timeouts(history.Around))
	})
	return (areAllBack || v.End-c.best.End > v.Timeouts(2*history.Around)) &&
		slices.ContainsFunc(history.Between(v.FactsBy[c.node.Index], max(c.first.At, c.best.End-v.Timeouts(history.Missed)), history.Forever), history.WithSign(raftdiag.LinkUp))
}

// isQuotaUnsettled reports whether only refused requests tell of a quota, and they have ceased or the node was
// restarted or defragmented after the last. etcd 3.6 logs neither that it raises its alarm nor that it clears it.
func (v *view) isQuotaUnsettled(c *condition) bool {
	said := v.FactsBy[c.node.Index]
	silence := min(v.End, v.ShutdownAt) - c.last.End
	hasCeased := v.HasStamps && c.events >= history.Repeated && silence > max(missedPeriods*c.longestGap, v.Timeouts(history.Retried))
	return c.is("quota") && slices.Contains(c.Until, "alarm-off") && !slices.ContainsFunc(said, func(f *history.Fact) bool { return f.Sign == raftdiag.QuotaExceeded && f.Text == "" }) &&
		(hasCeased || v.isRestarted(c) || v.isDefragmentedAfter(c))
}

func (v *view) isDefragmentedAfter(c *condition) bool {
	return slices.ContainsFunc(history.Between(v.FactsBy[c.node.Index], c.last.End+v.Timeouts(history.Around), history.Forever), func(f *history.Fact) bool {
		return f.What() == "defragmentation"
	})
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
	return len(c.parts) > 0 && v.missOnlyUnlogged()
}

// missOnlyUnlogged reports whether there are several logs, and every failing link leads to a node without one.
func (v *view) missOnlyUnlogged() bool {
	return v.countLogs() > 1 && !slices.ContainsFunc(v.open, func(o *condition) bool {
		return o.CostsVote && (o.peer == nil || o.peer.HasLog())
	})
}

// hasRejoined reports whether a node that belonged to another cluster than a peer was restarted, and then connected to it.
func (v *view) hasRejoined(c *condition) bool {
	if !c.is("other-cluster") || !v.isRestarted(c) {
		return false
	}
	return v.isBack(c.node) && v.IsConnectedSince(c.node, v.lastStart(c.node).At)
}
