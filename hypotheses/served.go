package hypotheses

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// Whether writes went on is a claim of its own: a leader that is known, or a line that
// is missing, does not prove it. It takes a line that only a commit brings.

// served is a line from a moment on that tells of an applied write or change of members.
func (h *history) served(from raftdiag.Stamp) *raftdiag.Where {
	if later := between(h.applied, from, h.over); len(later) > 0 {
		return &raftdiag.Where{Source: later[0].Pos.Source, Line: later[0].Pos.Line}
	}
	return nil
}

// isApplied reports whether a line tells of an applied write or change of members.
func (h *history) isApplied(f *fact) bool {
	return f.sign == raftdiag.ApplySlow && f.trouble == raftdiag.NoTrouble || f.is(raftdiag.MemberAdded, raftdiag.MemberPromoted) && !h.booting(f.by, f.at)
}

// commitsShown notes, for each episode that held up no write, a line after its beginning by
// which the commit index rises.
func (j *judgement) commitsShown() {
	for _, e := range j.episodes {
		if e.Impact == raftdiag.NoImpact {
			e.Served = where(j.commitsSince(e.at))
		}
	}
}

// commitsSince is the first place at which a commit index rises after a line, in the
// line's own log if it rises there. Other logs are compared by their times.
func (j *judgement) commitsSince(at timeline.Proof) timeline.Proof {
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

// givenUp reports whether a line tells of a write whose client stopped waiting for it.
func (f *fact) givenUp() bool {
	return f.sign == raftdiag.RequestSlow && f.what() == raftdiag.Unconfirmed
}

// unanswered reports whether clients give up their writes again and again at a majority of the
// voters. Trouble of a minority does not explain that.
func (t *trial) unanswered(group string) bool {
	voters, _ := t.voters(group)
	return len(voters) > 0 && len(filter(voters, func(m *member) bool {
		return moments(t.own(m, (*fact).givenUp), t.times(atOnce)) >= again
	})) >= t.quorum(group)
}

// lastGivenUp returns that a client gave up a write shortly before the logs end, and no leader was elected
// since; or nil. Clients wait far longer than an election takes, so a few quiet timeouts do not show that it is over.
func (r *rows) lastGivenUp() *outcome {
	facts := between(r.facts, 0, r.over-1)
	i := lastIndex(facts, (*fact).givenUp)
	if i < 0 {
		return nil
	}
	f, end := facts[i], min(r.end, r.over)
	if r.excused(f) || r.explains(f.until) || end-f.until > r.times(retried) ||
		slices.ContainsFunc(r.changesIn(f.until, end), func(c *change) bool { return c.old != nil }) {
		return nil
	}
	return &outcome{open: true, unsure: true, first: f, words: "a client gave up a write, and no later line shows that writes pass"}
}
