package replay

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// An Ending is the state in which a test left its cluster.
type Ending struct {
	committed   entry    // the highest commit index, and the term in which a node first reached it
	faulted     []string // the nodes that the test is recorded to have disconnected or stopped
	hasMajority bool     // without those
	replaceable []string // the leaders that a connected majority has left behind
}

// isFaulted reports whether the test is recorded to have disconnected or stopped n.
func (r *replay) isFaulted(n *node) bool {
	isStoppedEarly := n.starts > 0 && !n.isUp && r.now-n.stoppedAt > r.patience() // the cleanup stops the others
	return n.isDisconnected || n.isCrashed || isStoppedEarly
}

func (r *replay) ending() Ending {
	others := r.nodesWhere(func(n *node) bool { return !r.isFaulted(n) })
	return Ending{
		committed:   r.newestCommit,
		faulted:     r.names(r.nodesWhere(r.isFaulted)),
		hasMajority: slices.ContainsFunc(r.nodes, func(n *node) bool { return others.has(n) && r.isMajority(n, others) }),
		replaceable: r.names(r.nodesWhere(r.isReplaceable)),
	}
}

// isReplaceable reports whether n still leads, while a majority in later terms keeps exchanging requests and responses without it.
func (r *replay) isReplaceable(n *node) bool {
	return n.leads != nil && slices.ContainsFunc(r.nodes, func(candidate *node) bool {
		responders := r.nodesWhere(func(peer *node) bool {
			return slices.ContainsFunc(peer.link(candidate).sent, func(m *message) bool {
				return m.isDelivered && m.request != nil && m.term > n.term && r.now-m.time < 2*r.patience()
			})
		})
		return candidate != n && r.isMajority(candidate, responders.with(candidate))
	})
}

// NeedsElection reports whether the stall e would end if the connected majority elected a leader, as it should.
func (end Ending) NeedsElection(e *model.Episode) bool {
	return e.Leader != nil && slices.Contains(end.replaceable, *e.Leader)
}

// HasHealed reports whether a later leader committed after the stall e.
func (end Ending) HasHealed(e *model.Episode) bool {
	return e.Leader != nil && e.Term != nil && end.committed.term > term(*e.Term)
}

// IsInjected reports whether the faults that the test recorded suffice to explain the stall e.
func (end Ending) IsInjected(e *model.Episode) bool {
	return !end.hasMajority || e.Leader != nil && slices.Contains(end.faulted, *e.Leader)
}
