package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Ready row counts its messages and committed entries. These functions compare the counts with the rows that follow.

// Unlisted returns the first Ready in [lo, hi) with persisted messages, if there are several and the lane lists no more than
// the immediate messages from there on. raft-rs hands out the two kinds through different calls.
func (l *Lane) Unlisted(lo, hi int, p Patience) (Proof, bool) {
	var first Proof
	readies, immediate := 0, 0
	for _, i := range l.positionsOf(model.Ready, lo, hi) {
		e := l.Event(int(i))
		if e.Persisted > 0 {
			first, readies = cmp.Or(first, Proof{l, int(i)}), readies+1
		}
		if first.OK() {
			immediate += int(e.Immediate)
		}
	}

	if readies < p.Rounds {
		return Proof{}, false
	}

	listed := l.Count(model.Sent, first.I, hi)
	sendsUnlisted := listed == 0 && l.Count(model.HandedOver, first.I, hi)+l.Count(model.SendFailed, first.I, hi) > int(l.emptyHandOvers)
	return first, listed <= immediate && !sendsUnlisted
}

// A Skip is a committed entry that Raft counts as applied, although no Ready and no row has handed it to the application.
type Skip struct {
	Index   model.Index
	Pending Proof // the log row in which the entry is not yet persisted
	Applied Proof // the first log row whose applied index covers it
}

// Skips returns the skipped entries, in order. It considers only those that are committed by the time they are persisted,
// which raft-rs hands out in the LightReady. Any other gap between the rows is more likely a line that the log has lost.
func (l *Lane) Skips(isSoleVoter bool) []Skip { return l.findSkips(isSoleVoter, l.hasEveryReady) }

// PossibleSkips is like Skips, but includes entries that a missing Ready may have handed out.
func (l *Lane) PossibleSkips() []Skip { return l.findSkips(false, func(int, int) bool { return true }) }

func (l *Lane) findSkips(isSoleVoter bool, isComplete func(lo, hi int) bool) (skips []Skip) {
	rows := l.byKind[model.LogRow]
	const needed = model.HasLast | model.HasCommit | model.HasApplied | model.HasUnstable
	for k := 0; k < len(rows); k++ {
		r := l.rec(int(rows[k]))
		if !r.shows(model.LogRow, needed) || r.d == 0 || r.d > r.a {
			continue
		}
		index := r.a - r.d + 1 // the first unstable entry
		if r.b < index && !isSoleVoter {
			continue
		}
		later := rows[k+1 : min(len(rows), k+blockRows)] // the applied index follows within a Ready or two
		n := slices.IndexFunc(later, func(i int32) bool { o := l.rec(int(i)); return o.shows(model.LogRow, needed) && o.c >= index })
		if n >= 0 && l.omitsEntry(model.Index(index), int(rows[k]), int(later[n])) && isComplete(int(rows[k]), int(later[n])) {
			skips = append(skips, Skip{model.Index(index), Proof{l, int(rows[k])}, Proof{l, int(later[n])}})
		}
	}
	return skips
}

// omitsEntry reports whether the lines between two log rows account for neither the entry nor the whole rise of the applied index.
func (l *Lane) omitsEntry(index model.Index, lo, hi int) bool {
	var counted uint64
	for i := lo; i < hi; i++ {
		switch e := l.Event(i); e.Kind {
		case model.Ready:
			counted += e.Count
			if !e.Has(model.HasCount) {
				return false
			}
		case model.Committed:
			if e.First <= index && (index <= e.Last || !e.Has(model.HasLast)) {
				return false
			}
		case model.EntryCommitted, model.Applied, model.Replied:
			if e.Kind == model.Replied && e.Has(model.InferredOrder) {
				continue
			}
			if e.Index == index || e.Kind == model.Applied && e.Index > index && l.kinds[model.EntryCommitted] == 0 {
				return false
			}
		case model.SnapshotReceived, model.SnapshotInstalled, model.Garbled:
			return false
		}
	}

	// In etcd's raft, and with asynchronous writes, a Ready hands out the entry.
	first, _ := l.First(model.Ready, lo, hi)
	if !first.OK() || l.rec(lo).c+first.Event().Count >= uint64(index) || l.RestartBetween(lo, hi) {
		return false
	}
	return l.rec(lo).c+counted < l.rec(hi).c
}

// hasEveryReady reports whether each log row and each message in [lo, hi) has its Ready.
func (l *Lane) hasEveryReady(lo, hi int) bool {
	return l.Count(model.Ready, lo, hi) == l.Count(model.LogRow, lo, hi) && l.ReadyMessages(lo, hi) == l.Count(model.Sent, lo, hi)
}
