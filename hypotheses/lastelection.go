package hypotheses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// lastElection returns that the logs end within an election, though no node says that it
// lacks a leader, or nil.
func (r *rows) lastElection(name string) *outcome {
	if l := r.history.groups[name]; l != nil && l.yielded != nil && min(r.end, r.over)-l.yielded.at <= r.times(missed) {
		// It may have given way to another candidate. Only a quiet time after it shows heartbeats.
		return &outcome{open: true, unsure: true, first: l.yielded, words: fmt.Sprintf("%s stops campaigning where the logs end, and no line names a leader", l.yielded.by)}
	}
	if f := r.lastVote(name); f != nil {
		return &outcome{open: true, unsure: true, first: f, words: fmt.Sprintf("%s votes where the logs end, and no line names a leader after that", f.by)}
	}
	if f := r.newerTerm(name); f != nil {
		o := &outcome{open: true, unsure: true, first: f, words: fmt.Sprintf("%s learns of term %d where the logs end, and no line names a leader of it", f.by, f.Term)}
		if f.of != nil && (f.Type == raftdiag.MsgAppResp || f.Type == raftdiag.MsgHeartbeatResp) {
			o.causes = []raftdiag.Cause{perhaps("disruptive-node", []*member{f.of}, r.quote(f, f.of.name+" answers the leader in a higher term"))}
		}
		return o
	}
	return r.unaware(name)
}

// unaware returns that the log of the last leader but one goes on and does not tell of its
// successor, though followers do so in this system; or nil.
func (r *rows) unaware(group string) *outcome {
	l := r.history.groups[group]
	if l == nil || l.mixed || len(l.changes) == 0 || !r.timed {
		return nil
	}
	c := l.changes[len(l.changes)-1]
	if c.old == nil || c.old == c.new || c.forced || r.wanted(l, c.at) || l.views[c.old] >= c.at-r.times(around) || c.old.lastWord() <= c.at+r.times(missed) {
		return nil
	}
	named := slices.ContainsFunc(between(r.facts, c.at, c.at+r.times(around)), func(f *fact) bool {
		return f.Group == group && f.sign == raftdiag.LeaderKnown && f.view == knows && f.of == c.new
	})
	if !named {
		return nil
	}
	line, who := r.quote(c.by, c.new.name+" is elected"), []*member{c.old}
	return &outcome{open: true, unsure: true, first: c.by, causes: []raftdiag.Cause{perhaps("partition", who, line), perhaps("one-way-partition", who, line)},
		words: fmt.Sprintf("%s replaced %s as the leader, whose log goes on and does not say so", c.new, c.old)}
}

// lastRequest returns that a request for votes is turned down just before the logs end, which
// is no part of the last election or of an incident, or nil. Who asks has missed its leader
// for an election timeout.
func (r *rows) lastRequest(group string) *outcome {
	l := r.history.groups[group]
	if l == nil || !r.aligned {
		return nil
	}
	from := min(r.end, r.over) - r.times(around)
	if n := len(l.changes); n > 0 {
		from = max(from, l.changes[n-1].at+r.times(atOnce)+1)
	}
	if n := len(r.trials); n > 0 {
		from = max(from, r.trials[n-1].to+1)
	}
	for _, f := range between(l.turns, from, r.over-1) {
		if f.sign == raftdiag.VoteIgnored && f.of == nil && !r.excused(f) {
			return &outcome{open: true, unsure: true, first: f, words: fmt.Sprintf("a node asks %s for its vote where the logs end, so it does not hear the leader", f.by)}
		}
		if f.is(raftdiag.VoteIgnored, raftdiag.VoteRefused) && f.of != nil && f.of != f.by && !r.excused(f) && !r.knowsSince(f.of, f.at-r.times(atOnce)) {
			return &outcome{open: true, unsure: true, first: f, words: fmt.Sprintf("%s asks for votes where the logs end, and no line shows that it hears a leader", f.of)}
		}
	}
	return nil
}

// lastWait returns that the log of a member ends with a line which says that it has no leader,
// and no incident covers that line, or nil. The followers of its group say when they have one.
func (r *rows) lastWait(group string) *outcome {
	l := r.history.groups[group]
	if l == nil || l.named == nil || l.named.sign != raftdiag.LeaderKnown {
		return nil
	}
	for _, m := range r.members {
		s := l.lost[m]
		if s == nil || s.first.sign != raftdiag.NoLeaderKnown || r.stopped[m.no] != nil || m.lastWord()-l.said[m] > r.times(around) {
			continue
		}
		if n := len(r.trials); n == 0 || r.trials[n-1].to < s.from {
			return &outcome{open: true, unsure: true, first: s.first, words: fmt.Sprintf("the log of %s ends without a leader, though another log names one", m)}
		}
	}
	return nil
}

// knowsSince reports whether the log of a member tells of a leader since a moment.
func (h *history) knowsSince(m *member, at raftdiag.Stamp) bool {
	knows := h.knows[m.no]
	return len(knows) > 0 && knows[len(knows)-1] >= at
}

// newerTerm is the line with which a node learns of a term after that of every leader that
// is known, if no line tells of a leader since.
func (h *history) newerTerm(group string) *fact {
	l := h.groups[group]
	if l == nil || l.higher == nil || l.named == nil || !l.named.Has(raftdiag.HasTerm) {
		return nil
	}
	if f := l.higher; f.no > l.named.no && f.Term > l.named.Term && l.terms[f.Term] == nil && !h.excused(f) {
		return f
	}
	return nil
}

// lastVote is a vote that is granted just before the logs end, and after the last line that
// tells of a leader.
func (h *history) lastVote(group string) *fact {
	l := h.groups[group]
	if l == nil || l.named == nil || !h.aligned {
		return nil
	}
	end := min(h.end, h.over)
	for _, f := range between(l.turns, max(l.named.until+h.times(atOnce)+1, end-h.times(around)), h.over-1) {
		if f.sign == raftdiag.VoteGranted && !h.excused(f) && (f.Type == raftdiag.MsgPreVote || l.terms[f.Term] == nil) {
			return f
		}
	}
	return nil
}
