package replay

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// An Ending is the state in which a test left its cluster.
type Ending struct {
	committed   entry    // the highest commit index, and the term in which a node first reached it
	faulted     []string // the nodes that the test is recorded to have disconnected or stopped
	hasMajority bool     // without those
}

func (r *replay) ending() Ending {
	isFaulted := func(n *node) bool {
		isStoppedEarly := n.starts > 0 && !n.isUp && r.now-n.stoppedAt > r.patience() // the cleanup stops the others
		return n.isDisconnected || n.isCrashed || isStoppedEarly
	}
	others := r.nodesWhere(func(n *node) bool { return !isFaulted(n) })
	return Ending{r.newestCommit, r.names(r.nodesWhere(isFaulted)),
		slices.ContainsFunc(r.nodes, func(n *node) bool { return others.has(n) && r.isMajority(n, others) })}
}

// HasHealed reports whether a later leader committed after the stall e.
func (end Ending) HasHealed(e *raftdiag.Episode) bool {
	return e.Leader != nil && e.Term != nil && end.committed.term > term(*e.Term)
}

// IsInjected reports whether the faults that the test recorded suffice to explain the stall e.
func (end Ending) IsInjected(e *raftdiag.Episode) bool {
	return !end.hasMajority || e.Leader != nil && slices.Contains(end.faulted, *e.Leader)
}
