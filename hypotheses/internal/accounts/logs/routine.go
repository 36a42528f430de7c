package logs

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The nodes of a cluster start and stop one after another. Neither is a fault.

// isStaggeredStart reports whether the first election was long only because a majority had not started yet. A voter's start
// is measured back from its first leader, so that no clocks are compared.
func (in *input) isStaggeredStart(vacs []timeline.Vacancy, voters timeline.Voters) bool {
	for _, v := range vacs {
		late := map[model.NodeID]timeline.Proof{}
		for _, l := range in.timeline.Lanes {
			if wait, ok := l.WaitForFirstLeader(); ok {
				since, _ := v.Lane.PlaceAt(v.Lane.StampNear(v.To) - model.Stamp(wait))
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

// timesOutBeforeShutdown reports whether several proposals time out on a node between its last commit and the shutdown.
// Writes had then stalled before it, even if a node whose clock is ahead seems to show the stall later.
func (in *input) timesOutBeforeShutdown() bool {
	for l, begin := range in.shutdown() {
		lo, hi := l.Bounds()
		timeouts := l.All(model.ProposalTimedOut, lo, min(begin, hi))
		if len(timeouts) < in.patience.Rounds {
			continue
		}

		before, _ := l.CommitAt(timeouts[len(timeouts)-in.patience.Rounds].I)
		if after, isKnown := l.CommitAt(hi); isKnown && after == before {
			return true
		}
	}
	return false
}

// isInShutdown reports whether a span opens once the shutdown of the whole cluster has begun. A panic counts even then.
func (in *input) isInShutdown(s *span) bool {
	at := in.inLife(s.At)
	if !at.OK() || at.Event().Kind == model.Panicked || s.Overdue != nil || s.Mistake != "" {
		return false
	}

	l := at.Lane
	begin, isShutDown := in.shutdown()[l]
	if !isShutDown || l.Outlasts(at.I, in.patience.Clock) { // that is too long for a shutdown, whatever the other nodes' clocks say
		return false
	}

	if s.Stall != nil && in.timesOutBeforeShutdown() {
		return false
	}

	// An entry or a heartbeat that was in flight at the first stop is not stuck either.
	isRequest := s.Stall != nil || at.Event().Kind == model.Sent
	return at.I >= begin || isRequest && !l.Passed(in.patience, 1, at.I, begin) && l.Committed()
}
