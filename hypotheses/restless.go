package hypotheses

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
)

// One new leader is what Raft is for. A leader that is lost or replaced again, before
// it led as long as the one before it, is none that a group can work with.

// A break is a time from when the leader of a group is missed, or another is elected,
// until one is known again.
type leaderBreak struct {
	from, to raftdiag.Stamp
	first    *fact
	by       *member // who says so, or asks for votes; nil if another was elected
	missed   bool    // a line says that the leader was missed; else it may have handed over
}

// breaks are the times in which the leadership of a group broke, in order, and when
// the leader before the first one was elected: forever if the logs do not show that.
// Starts, orderly stops and transfers are left out, and a member that misses a leader
// whom another log knows all the while.
func (h *history) breaks(l *leadership) (list []leaderBreak, elected raftdiag.Stamp) {
	elected = forever
	var given []raftdiag.Stamp // when leadership was given away
	for _, f := range l.turns {
		if f.is(raftdiag.TransferBegun, raftdiag.TransferDone) {
			given = append(given, f.at)
		}
	}
	expected := func(f *fact, of *member) bool {
		runs := h.runs[f.by.no]
		return f.at >= h.over || len(runs) > 0 && runs[len(runs)-1].at > f.at || // before the last start
			h.booting(f.by, f.at) || h.meant(of, f.at) || near(given, f.at, h.times(missed))
	}
	own := false // the group, or a node whose log is here, missed its leader
	for m, gaps := range l.gaps {
		for _, s := range gaps {
			if s.open() || !slices.ContainsFunc(h.knows[m.no], func(at raftdiag.Stamp) bool { return at <= s.from }) {
				continue // who still knows none is judged apart, and who knew none before lost none
			}
			if expected(s.first, m) || h.knownElsewhere(l, m, s) {
				continue
			}
			// Who learns of the next leader at once, and did not campaign, missed none.
			missed := s.to-s.from > h.times(atOnce) || len(between(h.campaigns[m.no], s.from-h.times(atOnce), s.to)) > 0
			list, own = append(list, leaderBreak{s.from, s.to, s.first, m, missed}), true
		}
	}
	for i, c := range l.changes {
		switch {
		case expected(c.by, c.old):
		case c.old != nil && c.old != c.new:
			list, own = append(list, leaderBreak{c.at, c.at, c.by, nil, false}), true
		case i == 0 && c.old == nil:
			elected = c.at // who does not start says so when it changes
		}
	}
	for _, f := range l.turns { // who asks for votes misses its leader
		if f.of != nil && !f.of.logged() && f.is(raftdiag.VoteGranted, raftdiag.VoteRefused, raftdiag.VoteIgnored) && !expected(f, f.of) {
			list = append(list, leaderBreak{f.at, f.at, f, f.of, false})
		}
	}
	if !own && !slices.ContainsFunc(list, func(b leaderBreak) bool { return b.by != list[0].by }) {
		return nil, forever // one member alone may be cut off
	}
	slices.SortFunc(list, func(a, b leaderBreak) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.first.no, b.first.no))
	})
	var out []leaderBreak
	for _, b := range list {
		if n := len(out); n > 0 && b.from-out[n-1].to <= h.times(around) {
			out[n-1].to, out[n-1].missed = max(out[n-1].to, b.to), out[n-1].missed || b.missed
			continue
		}
		out = append(out, b)
	}
	return out, elected
}

// knownElsewhere reports whether another log runs on with a leader while a member knows
// none: then the group has one.
func (h *history) knownElsewhere(l *leadership, m *member, s *span) bool {
	return slices.ContainsFunc(h.members, func(n *member) bool {
		return n != m && n.logged() && n.firstWord() <= s.from && n.lastWord()+h.times(missed) >= s.to && len(h.knows[n.no]) > 0 && h.knows[n.no][0] <= s.from &&
			len(l.gapsTouching(n, s.from-h.times(around), s.to)) == 0
	})
}

// restless finds that a group's leader is lost or replaced again and again where the
// logs end: the last one has not led for as long as the one before it.
func (r *rows) restless(group string) *outcome {
	l := r.history.groups[group]
	if l == nil {
		return nil
	}
	list, since := r.breaks(l)
	n := len(list)
	if n == 0 {
		return r.barelyElected(l)
	}
	last := list[n-1]
	enough := again // changes alone may be wanted: some systems do not log that leadership is given away
	if slices.ContainsFunc(list, func(b leaderBreak) bool { return b.missed }) {
		enough = 2
	}
	switch {
	case n >= enough:
		since = list[n-2].to
	case n != 1 || !last.missed:
		return nil
	}
	led, now := last.from-since, min(r.end, r.over)-last.to
	if since >= last.from || now >= led || r.separates(led) || !r.unquiet(last.to) {
		return nil
	}
	from := n - 1 // of those that follow one another as closely
	for from > 0 && list[from].from-list[from-1].to <= max(led, r.times(quiet)) {
		from--
	}
	first := list[from].first
	words := fmt.Sprintf("the leader was lost or replaced %d times", n-from)
	if n == 1 {
		words = "a leader was elected and lost again"
	}
	if d := time.Duration(last.to - min(list[from].from, since)); r.timed && d > 0 {
		words += " within " + lasting(d)
	}
	o := &outcome{open: true, unsure: true, first: first, words: words + ", and the logs end too soon after that to show that one stays"}
	if n-from >= again {
		o.behind = []raftdiag.Cause{perhaps("leader-flapping", nil, r.quote(first, "the first of these changes"), r.quote(last.first, "the last one"))}
	}
	return o
}

// barelyElected returns that the logs begin within an election that takes several rounds, and end sooner
// after it is won than it lasted; or nil.
func (r *rows) barelyElected(l *leadership) *outcome {
	if len(l.changes) != 1 || !r.timed {
		return nil
	}
	c := l.changes[0]
	said := between(l.turns, 0, c.at)
	rival := slices.IndexFunc(said, func(f *fact) bool { return f.by == c.by.by && f.what() == raftdiag.VotedAlready })
	if rival < 0 || len(r.runs[c.by.by.no]) > 0 || len(between(r.campaigns[c.by.by.no], said[rival].at, c.at)) == 0 || min(r.end, r.over)-c.at >= c.at-said[rival].at {
		return nil
	}
	return &outcome{open: true, unsure: true, first: said[rival], words: "an election took several rounds, and the logs end too soon after it to show that the leader stays"}
}

// unquiet reports whether the logs end soon after a moment, or in trouble.
func (r *rows) unquiet(at raftdiag.Stamp) bool {
	return r.troubled || min(r.end, r.over)-at <= r.times(missed)
}
