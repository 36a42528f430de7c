package hypotheses

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// How the logs end: with a leader, without one, or too soon to tell.

// ending is that nobody is known to lead where the logs end, nil if somebody is.
func (r *rows) ending(name string) *outcome {
	if voters, size := r.voters(name); size == 1 && len(voters) == 1 && len(r.members) == 1 && r.lists(name) {
		if f := r.death(voters[0]); f != nil {
			return &outcome{point: noLeader, open: true, held: true, first: f, words: fmt.Sprintf("%s, the only voter, died", f.by)}
		}
	}
	if o := r.ownClusters(name); o != nil {
		return o
	}
	stuck, stale := r.stuck(name)
	switch {
	case len(stuck) > 0:
		o := &outcome{outs: stuck, open: true, held: true, first: stuck[0].first, words: "no leader is known where the logs end"}
		o.unsure = stale
		if r.refusedAlone(stuck) {
			o.held, o.unsure = false, true
			o.words = fmt.Sprintf("%s knows no leader, and the others answer it and refuse their votes: they may have one", stuck[0].first.by)
		} else if !stale && r.proven(stuck) {
			o.point = noLeader
		}
		return o
	case !r.told(name):
		if o := r.lastErrors(name); o != nil {
			return o
		}
		return &outcome{unsure: true, words: "no line names a leader"}
	}
	if f := r.leaderDied(name); f != nil {
		return &outcome{open: true, unsure: true, first: f, words: fmt.Sprintf("%s, the last leader that is known, died, and no line names another", f.by)}
	}
	return cmp.Or(r.leaderStopped(name), r.lastLinks(name), r.restless(name), r.lastElection(name))
}

// refusedAlone reports whether one node alone knows no leader, and others refuse it again and
// again: they do so while they hear one.
func (r *rows) refusedAlone(stuck []*span) bool {
	m := stuck[0].first.by
	if len(r.trials) == 0 || slices.ContainsFunc(stuck, func(s *span) bool { return s.first.by != m || s.first.sign == raftdiag.QuorumLost }) {
		return false
	}
	t := r.trials[len(r.trials)-1]
	others := t.own(m, func(f *fact) bool { return isLink[f.sign] || f.sign == raftdiag.VoteRefused }) // they are down, or campaign too
	return len(t.observe(onlyRefused, m)) > 0 && len(others) == 0
}

// proven reports whether nodes that know no leader where the logs end have gone
// without one for longer than an election takes. Where no campaign shows how long
// that is, they are not just starting, and lose a leader at different times, or one says so more than once.
func (r *rows) proven(stuck []*span) bool {
	end := min(r.end, r.over)
	var lost []*fact
	for _, s := range stuck {
		var said []*fact
		lasts := end-s.from > r.times(missed)
		if r.measured && lasts {
			return true
		}
		if r.measured && r.wanted(r.history.groups[s.group], s.from) {
			continue // the leader was stopped on purpose, and an election has not had its time yet
		}
		runs := r.runs[s.first.by.no]
		starts := len(runs) > 0 && runs[len(runs)-1].at <= s.from && s.from-runs[len(runs)-1].at < r.times(missed) && !lasts
		for _, f := range between(r.said[s.first.by.no], s.from, end) {
			if f.Group == s.group && (barren(f) || r.vain(f) || f.sign == raftdiag.QuorumLost) {
				return true // who says that a quorum does not answer has waited for it
			}
			if !starts && isTrouble[f.sign] && (f.Group == s.group || f.Group == "" || f.view == without) {
				said = append(said, f)
			}
		}
		// To lose the leader and to campaign is one event.
		lost = append(lost, filter(said, signs(raftdiag.LeaderLost))...)
		if moments(filter(said, func(f *fact) bool { return f.sign != raftdiag.LeaderLost }), r.timeout/4) >= 2 {
			return true
		}
	}
	slices.SortFunc(lost, func(a, b *fact) int { return a.no - b.no })
	return moments(lost, r.timeout/4) >= 2
}

// vain reports whether a node campaigns several terms after the last one that had a
// leader, as far as any log tells.
func (h *history) vain(f *fact) bool {
	l := h.groups[f.Group]
	if l == nil || len(l.changes) == 0 || f.sign != raftdiag.CampaignBegun || !f.Has(raftdiag.HasTerm) {
		return false
	}
	last := l.changes[len(l.changes)-1].term
	return last > 0 && f.Term > last+again
}

// leaderDied is the line with which the last known leader's process dies, if no log goes
// on long enough to tell whether another was elected.
func (h *history) leaderDied(group string) *fact {
	l := h.groups[group]
	if l == nil || l.leader == nil {
		return nil
	}
	f := h.death(l.leader)
	if f == nil || slices.ContainsFunc(h.members, func(m *member) bool { return m != l.leader && m.lastWord() > f.at+h.times(missed) }) {
		return nil
	}
	return f
}

// death is the line with which a member's last run dies, if no line tells of a leader after it.
func (h *history) death(m *member) *fact {
	said := h.said[m.no]
	i := lastIndex(said, func(f *fact) bool { return f.sign == raftdiag.Died || f.begins })
	if i < 0 || said[i].sign != raftdiag.Died {
		return nil
	}
	f := said[i]
	if slices.ContainsFunc(between(h.facts, f.at, forever), func(x *fact) bool { return x.no > f.no && (x.view == leads || x.view == knows) }) {
		return nil
	}
	return f
}

// seemsToLead reports whether a node, since it last took a role, said what only leaders
// say: that followers do not answer, or answer in a newer term.
func (h *history) seemsToLead(f *fact) bool {
	said := h.said[f.by.no]
	at, _ := slices.BinarySearchFunc(said, f, func(a, b *fact) int { return a.no - b.no })
	for _, x := range slices.Backward(said[:at]) {
		switch {
		case x.Group != f.Group:
		case x.sign == raftdiag.ContactLost && x.what() == "", x.sign == raftdiag.HigherTermSeen && (x.Type == raftdiag.MsgAppResp || x.Type == raftdiag.MsgHeartbeatResp):
			return true
		case x.is(raftdiag.RoleTaken, raftdiag.LeaderKnown, raftdiag.CampaignBegun) || x.begins:
			return false
		}
	}
	return false
}

// justLost reports whether a leader was lost so shortly before the logs end that they
// cannot show whether another was elected.
func (h *history) justLost(s *span) bool {
	end := min(h.end, h.over)
	return s.open() && s.first.sign != raftdiag.QuorumLost && end-s.from < h.times(missed) &&
		!slices.ContainsFunc(between(h.said[s.first.by.no], s.from, end), func(f *fact) bool { return barren(f) || h.vain(f) })
}

func lastIndex[T any](list []T, take func(T) bool) int {
	for i, x := range slices.Backward(list) {
		if take(x) {
			return i
		}
	}
	return -1
}
