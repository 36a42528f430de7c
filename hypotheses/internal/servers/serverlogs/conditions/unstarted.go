package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

// A voter whose process waits to be unsealed or to join keeps logging, but its Raft port is closed and it does not vote.

// isWaitingToStart reports whether a condition keeps a running process from opening its Raft port.
func (c *condition) isWaitingToStart() bool {
	return c.isConfirmedDown() && (c.Cause == causes.JoinIncomplete || c.Cause == causes.Sealed)
}

// missedVoters are the peers that one node cannot reach and that other evidence shows to be unavailable.
type missedVoters struct {
	waiting, absent []*history.Member
	lines           []*history.Fact
}

func (m *missedVoters) all() []*history.Member { return slices.Concat(m.waiting, m.absent) }

// listMissedVoters returns the peers that node cannot reach and that are absent, or have a condition that isWaiting accepts.
func (v *view) listMissedVoters(node *history.Member, isWaiting func(*condition) bool) *missedVoters {
	m := &missedVoters{}
	for _, link := range v.openBy[node] {
		if !link.missesKnownPeer() || slices.Contains(m.all(), link.peer) {
			continue
		}

		if c := v.find(link.peer, isWaiting); c != nil {
			m.waiting, m.lines = append(m.waiting, link.peer), append(m.lines, c.best)
		} else if v.Table.IsAbsent(link.peer) {
			m.absent, m.lines = append(m.absent, link.peer), append(m.lines, link.best)
		}
	}
	return m
}

// lacksStartedQuorum reports whether a node without a leader misses voters that wait to start, and no majority is left without
// them. Without their own logs they would count as absent, so adding those logs must not withdraw the verdict.
func (v *view) lacksStartedQuorum() bool {
	return slices.ContainsFunc(v.open, func(c *condition) bool {
		if c.Effect != leaderless {
			return false
		}
		missed := v.listMissedVoters(c.node, (*condition).isWaitingToStart)
		return len(missed.waiting) > 0 && v.Table.LacksQuorumWithout(v.group, missed.all())
	})
}

// blameUnstarted returns a lost quorum as the cause if a node without a leader misses a voter that waits to join, and lacks a
// majority only together with other missing voters.
func (v *view) blameUnstarted(worst *condition) (candidate, bool) {
	isUnjoined := func(c *condition) bool { return c.isWaitingToStart() && c.Cause == causes.JoinIncomplete }
	missed := v.listMissedVoters(worst.node, isUnjoined)
	hasBoth := len(missed.waiting) > 0 && len(missed.absent) > 0
	if worst.Effect != leaderless || !hasBoth || !v.Table.LacksQuorumWithout(v.group, missed.all()) {
		return candidate{}, false
	}

	x := values{nodes: v.nameNodes(missed.waiting), peers: v.nameNodes(missed.absent)}
	return v.newCandidate(v.Unstarted, x, missed.all(), v.quote(missed.lines...)), true
}
