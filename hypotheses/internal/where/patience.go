package where

import (
	"slices"
	"strings"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// hadTimeToCommit reports whether the leader's loop kept running for the length of the patience after a majority matched. A
// receipt is logged before Raft processes it, so it proves nothing if the loop is blocked.
func (e *Entry) hadTimeToCommit() bool {
	if e.Stall.Tenure.Lane == nil {
		return false
	}
	if e.Patience.Complete {
		return true
	}

	at, ok := e.MajorityAt()
	return ok && !e.isLeaderSlow() && e.keepsRunningAfter(at)
}

// isLeaderSlow reports whether the leader repeatedly logs slow operations during the stall. Incoming messages queue behind them.
func (e *Entry) isLeaderSlow() bool {
	storage, other := e.CountSlowOperations()
	return storage+other >= e.Patience.Rounds
}

// keepsRunningAfter reports whether the leader's loop runs for the length of the patience after a position in its lane.
func (e *Entry) keepsRunningAfter(at int) bool {
	l := e.Stall.Tenure.Lane
	row, _ := l.LoopRow(at, e.Stall.To) // without one, the range is empty
	return l.Passed(e.Patience, 1, at, row.I+1)
}

// hadTimeToStep reports whether the quorum is lost even without the voters whose acknowledgements the leader may not have
// processed yet. An acknowledgement counts as processed once the loop has run for the length of the patience after it.
// Rejections, and responses that do not cover the entry, need no such wait.
func (e *Entry) hadTimeToStep() bool {
	if e.Patience.Complete || !e.Stall.Open {
		return true
	}
	return e.LacksQuorumWithout(e.stoppedExcept(timeline.Matched, e.findUnprocessed(e.isLeaderSlow())))
}

// waitsForStorage reports whether acknowledgements queue behind the leader's writes: it repeatedly reports slow storage
// during the stall, and its loop runs for the length of the patience after each of them.
func (e *Entry) waitsForStorage() bool {
	storage, _ := e.CountSlowOperations()
	return storage >= e.Patience.Rounds && len(e.findUnprocessed(false)) == 0
}

// findUnprocessed returns the voters whose acknowledgement of the entry has arrived, is not counted, and may still be queued.
// That is any of them if isSlow, and otherwise those after which the loop does not run for the length of the patience.
func (e *Entry) findUnprocessed(isSlow bool) []*timeline.Place {
	return generic.Filter(e.StoppedAt(timeline.Matched), func(p *timeline.Place) bool {
		at := e.Stall.Tenure.FirstAccept(p.Node, e.Stall.Index)
		return at < e.Stall.To && (isSlow || !e.keepsRunningAfter(at))
	})
}

// isCommitLate reports whether a majority matched long before the entry finally committed.
func (e *Entry) isCommitLate() bool {
	if e.Stall.Open {
		return false
	}
	if e.isLeaderSlow() {
		return false // a slow disk makes commits late
	}

	at, ok := e.MajorityAt()
	return ok && e.Stall.Tenure.Lane.Passed(e.Patience, 3, at, e.Stall.To)
}

// MajorityAt returns the first position in the leader's lane at which a majority is known to match.
func (e *Entry) MajorityAt() (int, bool) {
	var places []int
	for _, p := range e.Places {
		if p.MatchAt >= 0 {
			places = append(places, p.MatchAt)
		}
	}

	slices.Sort(places)
	for _, at := range places {
		votes := map[model.NodeID]bool{}
		for _, p := range e.Places {
			votes[p.Node] = p.MatchAt >= 0 && p.MatchAt <= at
		}
		if e.Voters.Vote(votes) == quorum.VoteWon {
			return at, true
		}
	}
	return 0, false
}

// CountSlowOperations counts the leader's reports of slow operations while the entry waits.
func (e *Entry) CountSlowOperations() (storage, other int) {
	l := e.Stall.Tenure.Lane
	if l == nil {
		return 0, 0
	}

	for _, q := range l.All(model.Slow, e.Stall.From, e.Stall.To) {
		if IsAboutStorage(q.Event().Text) {
			storage++
		} else {
			other++
		}
	}
	return storage, other
}

// IsAboutStorage reports whether the name of a slow operation is that of a write to the disk.
func IsAboutStorage(operation string) bool {
	operation = strings.ToLower(operation)
	return slices.ContainsFunc([]string{"storage", "disk", "sync", "i/o", "append", "wal", "save"},
		func(word string) bool { return strings.Contains(operation, word) })
}
