package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A change of leader that takes less than two election timeouts is no fault by itself,
// and proves no partition: one node waited a little too long, or the stamps of two logs
// do not agree.

// before reports whether a line of an election comes from before the leader that is
// known already: the clocks of two logs are never quite equal. A leader does not
// campaign for its own term or an older one, and who loses the leader before it when
// the next one's term arrives has lost nothing since.
func (l *leadership) before(f *fact) bool {
	n := len(l.changes)
	if n == 0 || l.out != nil || !f.Has(raftdiag.HasTerm) || f.Term == 0 {
		return false
	}
	c := l.changes[n-1]
	if c.term == 0 || f.Term > c.term || f.Term == c.term && f.Role == raftdiag.PreCandidate {
		return false // a pre-vote is for the term after the one that it prints
	}
	return c.new == f.by && f.is(raftdiag.CampaignBegun, raftdiag.RoleTaken, raftdiag.VoteAsked) || f.lostLeader() && f.of != c.new
}

// outdated reports whether a line names the leader of a term that is over: it comes
// from before the last change. Long after that, the terms of a new cluster begin anew.
func (h *history) outdated(l *leadership, f *fact) bool {
	n := len(l.changes)
	return n > 0 && f.Has(raftdiag.HasTerm) && f.Term != 0 && f.Term < l.changes[n-1].term && f.at-l.changes[n-1].at < h.times(missed)
}

// ordinary finds the changes of leader that are no trouble, though one node missed the
// leader: they took less than two election timeouts, the old leader learned of its
// successor at once, and no line tells of trouble with it then or soon after.
func (h *history) ordinary(l *leadership) {
	type ending struct {
		at  raftdiag.Stamp
		old *member
	}
	ended := map[ending]*span{}
	for _, o := range slices.Backward(l.outages) {
		ended[ending{o.to, o.old}] = o
	}
	for i, c := range l.changes {
		o := ended[ending{c.at, c.old}]
		if !c.forced || c.late || o == nil || c.old == nil || c.old == c.new || c.old.lastWord() < c.at {
			continue
		}
		if o.to-o.from >= 2*h.timeout || o.first.sign == raftdiag.QuorumLost || h.troubled(c.old, o.from, c.at) ||
			!slices.ContainsFunc(between(h.said[c.old.no], o.from, c.at+h.times(atOnce)), func(f *fact) bool { return f.view == knows || f.view == yields }) {
			continue
		}
		o.forced, c.forced = false, false
		c.hasty = i > 0 && l.changes[i-1].old != nil && c.at-l.changes[i-1].at < h.times(missed)
	}
}

// troubled reports whether a line tells of trouble with a member from a moment on,
// until soon after its successor was elected: its links, its storage, its own work, that
// it loses the next leader too, or that the others never got its last entries.
func (h *history) troubled(m *member, from, elected raftdiag.Stamp) bool {
	until := elected + h.times(missed)
	return slices.ContainsFunc(between(h.about[m.no], from, until), func(f *fact) bool { return isLink[f.sign] }) ||
		slices.ContainsFunc(between(h.said[m.no], from, until), func(f *fact) bool {
			return isLink[f.sign] || isFatal[f.sign] || isOwn[f.sign] || f.begins || f.sign == raftdiag.LogConflict || f.at > elected+h.times(atOnce) && f.view == without
		})
}

// unproven reports whether nothing but the election tells of an outage that took less
// than two election timeouts, or may have: the old leader ran on and learned of its
// successor, no connection failed, and no log prints how long the timeout is.
func (t *trial) unproven(s *span) bool {
	end := min(s.to, t.end, t.over)
	if s.old == nil || end-s.from-t.tick >= 2*t.timeout || !s.old.logged() || s.old.lastWord() <= min(end, t.end-1) || t.isPrinted {
		return false
	}
	if t.stillApart(s.old) && len(between(t.unreached[s.old.no], s.from, forever)) > 0 {
		return false // its connections time out later
	}
	if slices.ContainsFunc(t.causes, func(x *explanation) bool { return x.proven && slices.Contains(x.nodes, s.old) }) ||
		slices.ContainsFunc(t.changesIn(s.to, s.to), func(c *change) bool { return c.late }) {
		return false
	}
	from, to := s.from-t.times(around), end+t.times(missed)
	if !slices.ContainsFunc(between(t.said[s.old.no], s.from, end+t.times(missed)), func(f *fact) bool { return f.view != noView && f.view != leads }) {
		return false
	}
	failed := func(f *fact) bool { return isLink[f.sign] && f.trouble != raftdiag.NoTrouble }
	return !slices.ContainsFunc(between(t.evidence.about[s.old.no], from, to), failed) && !slices.ContainsFunc(between(t.said[s.old.no], from, to), func(f *fact) bool {
		return failed(f) || isFatal[f.sign] || isOwn[f.sign] || f.begins
	})
}

// ledThrough reports whether the leader that its followers missed led all the while: they
// follow it again in its old term, and its own log covers that time and shows no step down.
func (h *history) ledThrough(s *span) bool {
	if s.open() || s.old == nil || !s.last.Has(raftdiag.HasTerm) || !s.first.Has(raftdiag.HasTerm) || s.last.Term != s.first.Term || s.last.of != s.old {
		return false
	}
	return s.old.firstWord() < s.from && s.old.lastWord() >= s.to &&
		!slices.ContainsFunc(between(h.said[s.old.no], s.from, s.to), func(f *fact) bool { return f.Group == s.group && f.view != noView })
}
