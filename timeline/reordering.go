package timeline

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// A transport that reorders messages produces states that look broken. They are faults only while the follower makes no
// progress.

// StuckBelowMatch returns the first Progress row of a series in which peer has next <= match and waits too long for an
// entry. raft-rs has such rows after a stale rejection, until it sends the next append.
func (ten *Tenure) StuckBelowMatch(peer raftdiag.NodeID, p Patience) (Proof, bool) {
	l := ten.Lane
	for from := ten.Begin; ; {
		first, ok := l.NextBehind(peer, from, ten.End)
		if !ok {
			return Proof{}, false
		}
		match, end := raftdiag.Index(l.rec(first.I).a), ten.End
		for _, i := range positionsIn(l.progressRows(peer), first.I, ten.End) {
			if r := l.rec(int(i)); r.b > r.a || raftdiag.Index(r.a) > match {
				end = int(i)
				break
			}
		}
		if ten.waitsAt(match, first.I, end, p) {
			return first, true
		}
		from = max(end, first.I+1)
	}
}

// waitsAt reports whether a follower that stays at match in [lo, hi) holds up an entry for longer than the patience.
func (ten *Tenure) waitsAt(match raftdiag.Index, lo, hi int, p Patience) bool {
	l := ten.Lane
	if commit, ok := l.CommitAt(hi); !ok || commit >= match { // otherwise the matched entry itself is pending
		lo += sort.Search(hi-lo, func(k int) bool { last, _ := l.LastAt(lo + k + 1); return last > match })
	}
	switch {
	case lo == hi:
		return false
	case hi < ten.End:
		return l.Passed(p, healedFactor, lo, hi) && !l.atOnce(lo, hi)
	}
	return p.Complete || l.Passed(p, 1, lo, hi) && !l.atOnce(lo, hi)
}

// MayBeReordered reports whether the rejections from first to last, which are the end of responses, may belong to appends
// that overtook each other. Such rejections come in one burst. Either an accept of that term already covers them, or the
// log ends before the leader has had time to retry.
func (l *Lane) MayBeReordered(responses []int32, first, last int, p Patience) bool {
	beats := func(i, j int) int {
		return max(countBetween(l.rounds[beatRound], i, j), countBetween(l.rounds[heardRound], i, j))
	}
	if beats(l.lo, l.hi) == 0 || beats(first, last) >= p.Rounds {
		return false
	}
	rejection := l.rec(last)
	return beats(first, l.hi) < p.Rounds && !p.Complete || slices.ContainsFunc(responses, func(i int32) bool {
		r := l.rec(int(i))
		return r.accepts(rejection.index()) && r.mayHaveTerm(rejection.term())
	})
}
