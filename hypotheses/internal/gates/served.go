package gates

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// commitsShown notes, for each episode that held up no write, a line after its beginning by
// which the commit index rises.
func (j *judgement) commitsShown() {
	for _, e := range j.episodes {
		if e.Impact == raftdiag.NoImpact {
			e.Served = where(j.findCommitSince(e.at))
		}
	}
}

// findCommitSince is the first place at which a commit index rises after a line, in the
// line's own log if it rises there. Other logs are compared by their times.
func (j *judgement) findCommitSince(at timeline.Proof) timeline.Proof {
	if !at.OK() {
		return timeline.Proof{}
	}
	rise := func(l *timeline.Lane, from int) timeline.Proof {
		_, hi := l.Bounds()
		before, known := l.CommitAt(from)
		if after, ok := l.CommitAt(hi); !known || !ok || after <= before {
			return timeline.Proof{}
		}
		return l.Proof(from + sort.Search(hi-from-1, func(i int) bool { now, _ := l.CommitAt(from + i + 1); return now > before }))
	}
	if p := rise(at.Lane, at.I); p.OK() {
		return p
	}
	when := at.Lane.StampNear(at.I)
	for _, l := range slices.DeleteFunc(slices.Clone(j.t.Lanes), func(l *timeline.Lane) bool { return l == at.Lane }) {
		lo, hi := l.Bounds()
		from := lo
		if when != raftdiag.NoStamp {
			from += sort.Search(hi-lo, func(i int) bool { return l.StampNear(lo+i) >= when })
		}
		if from < hi {
			if p := rise(l, from); p.OK() {
				return p
			}
		}
	}
	return timeline.Proof{}
}
