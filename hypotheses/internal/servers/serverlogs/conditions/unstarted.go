package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// A voter whose process waits to be unsealed or to join keeps logging, but its Raft port is closed and it does not vote.

// isWaitingToStart reports whether a condition keeps a running process from opening its Raft port.
func (c *condition) isWaitingToStart() bool {
	return c.isConfirmedDown() && (c.Cause == causes.JoinIncomplete || c.Cause == causes.Sealed)
}

// explainByUnstarted makes a lost quorum the cause if a node without a leader misses a voter that waits to join, and lacks a
// majority only together with other missing voters. It reports whether it did.
func (v *view) explainByUnstarted(a *raftdiag.Answer, worst *condition) bool {
	isUnjoined := func(c *condition) bool { return c.isWaitingToStart() && c.Cause == causes.JoinIncomplete }
	var waiting, missing []*history.Member
	var lines []*history.Fact
	for _, link := range v.openBy[worst.node] {
		if !link.missesKnownPeer() || slices.Contains(waiting, link.peer) || slices.Contains(missing, link.peer) {
			continue
		}

		if c := v.find(link.peer, isUnjoined); c != nil {
			waiting, lines = append(waiting, link.peer), append(lines, c.best)
		} else if v.Table.IsAbsent(link.peer) {
			missing, lines = append(missing, link.peer), append(lines, link.best)
		}
	}

	hasBoth := len(waiting) > 0 && len(missing) > 0
	if worst.Effect != leaderless || !hasBoth || !v.Table.LacksQuorumWithout(v.group, slices.Concat(waiting, missing)) {
		return false
	}

	v.setMeaning(a, v.Unstarted, values{nodes: v.nameNodes(waiting), peers: v.nameNodes(missing)})
	v.suspects, a.Proof = slices.Concat(waiting, missing), nil
	v.addProof(a, lines...)
	return true
}
