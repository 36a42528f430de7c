package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// The nodes of a cluster start and stop one after another. Neither is a fault.

// isStaggeredStart reports whether the first election was long only because a majority had not started yet. A voter's start
// is measured back from its first leader, so that no clocks are compared.
func (in *input) isStaggeredStart(vacs []timeline.Vacancy, voters timeline.Voters) bool {
	for _, v := range vacs {
		late := map[raftdiag.NodeID]timeline.Proof{}
		for _, l := range in.timeline.Lanes {
			if wait, ok := l.WaitForFirstLeader(); ok {
				since, _ := v.Lane.PlaceAt(v.Lane.StampNear(v.To) - raftdiag.Stamp(wait))
				if n := v.Lane.Elections(since, v.To); since > v.From && n < manyRounds*in.patience.Rounds && 2*n <= v.Campaigns {
					late[l.Node] = l.End()
				}
			}
		}
		if lacksQuorum(late, &voters) {
			return true
		}
	}
	return false
}

// dropFinalShutdown drops what begins once the shutdown of the whole cluster has begun, except for panics.
func dropFinalShutdown(c *combiner) {
	if len(c.results) == 0 {
		return
	}

	begins := c.timeline.ShutdownBegins()
	c.results = slices.DeleteFunc(c.results, func(r *result) bool {
		if !r.At.OK() || r.At.Event().Kind == raftdiag.Panicked {
			return false
		}

		l := r.At.Lane
		begin, isShutDown := begins[l]
		if !isShutDown || l.Outlasts(r.At.I, c.in.patience.Clock) { // that is too long for a shutdown, whatever the other nodes' clocks say
			return false
		}
		if r.At.I >= begin {
			return true
		}

		// An entry or a heartbeat that was in flight at the first stop is not stuck either.
		isRequest := r.Stall != nil || r.At.Event().Kind == raftdiag.Sent
		return isRequest && !l.Passed(c.in.patience, 1, r.At.I, begin) && l.Committed()
	})
}
