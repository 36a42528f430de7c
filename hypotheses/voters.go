package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// Who has a vote, in logs without messages.

// countVoters takes the newest configuration that a line prints, or else the
// members that speak or are spoken of as members.
func (h *history) countVoters() {
	seen := map[*member]bool{}
	var later []*member // who is spoken of as a member after the newest configuration
	learners := map[string]bool{}
	for _, f := range h.facts {
		seen[f.by] = true
		if f.of != nil && (f.is(raftdiag.VoteAsked, raftdiag.VoteGot, raftdiag.ContactLost, raftdiag.NamesPeer, raftdiag.VoteGranted, raftdiag.VoteDenied) ||
			f.sign == raftdiag.LinkDown && f.way() != raftdiag.Inbound && f.trouble != raftdiag.Closed) && f.what() != "gossip" {
			seen[f.of] = true
			later = append(later, f.of)
		}
		if f.Symptom != nil {
			for _, x := range f.Symptom.Members {
				for _, w := range x.Words {
					learners[w] = learners[w] || x.Learner
				}
			}
		}
		list, size := h.listed(f)
		if size > 0 {
			l := h.group(f.Group)
			l.voters, l.size, l.printed, later = list, size, true, nil
		}
	}
	all := h.group("")
	all.join(later, learners)
	if all.size == 0 {
		shadows := h.shadows()
		for _, m := range h.members {
			if seen[m] && !shadows[m] {
				all.voters = append(all.voters, m)
			}
		}
		all.size = len(all.voters)
	}
}

// join adds the members that came after the configuration was printed: all that it
// lists are known by their ids, and others speak of one with another id.
func (l *leadership) join(later []*member, learners map[string]bool) {
	if l.size == 0 || len(l.voters) != l.size || slices.ContainsFunc(l.voters, func(m *member) bool { return !hasShape(m.words, idShape) }) {
		return
	}
	for _, m := range later {
		learns := slices.ContainsFunc(m.words, func(w string) bool { return learners[w] })
		if !learns && hasShape(m.words, idShape) && !slices.Contains(l.voters, m) {
			l.voters = append(l.voters, m)
			l.size++
		}
	}
}

// shadows are members without a log that may be another member: others call it by an
// address, and the other's log does not say which it has, or nobody does.
func (h *history) shadows() map[*member]bool {
	anybody, unplaced := 0, 0
	for _, m := range h.members {
		switch {
		case !m.logged():
			if !nameless(m.words) && !hasShape(m.words, addressShape) {
				unplaced++
			}
		case len(m.words) == 0:
			anybody++
		case !slices.ContainsFunc(m.words, func(w string) bool { return shapeOf(w) == addressShape }):
			unplaced++
		}
	}
	out := map[*member]bool{}
	for _, m := range h.members {
		switch {
		case m.logged():
		case unplaced > 0 && nameless(m.words):
			unplaced--
			out[m] = true
		case anybody > 0 && !h.addressed(m):
			anybody--
			out[m] = true
		}
	}
	return out
}

// addressed reports whether all logs of which nothing says whose they are speak of a
// member: it wrote none of them.
func (h *history) addressed(m *member) bool {
	return !slices.ContainsFunc(h.members, func(n *member) bool {
		return n.logged() && len(n.words) == 0 && !slices.ContainsFunc(h.about[m.no], func(f *fact) bool { return f.by == n })
	})
}

// listed are the members with a vote that a line lists, and their number: not
// each is known by another line.
func (h *history) listed(f *fact) (list []*member, size int) {
	if f.Has(raftdiag.HasConfig) && f.Config != nil {
		for _, id := range f.Config.Voters {
			if m := h.ofID(id); m != nil && !slices.Contains(list, m) {
				list = append(list, m)
			}
		}
		return list, len(f.Config.Voters)
	}
	if f.Symptom == nil || !f.is(raftdiag.StartedUp, raftdiag.Membership, raftdiag.MemberAdded, raftdiag.MemberRemoved, raftdiag.MemberPromoted, raftdiag.QuorumLost, raftdiag.CommitStuck) {
		return nil, 0
	}
	for _, x := range f.Symptom.Members {
		if x.Learner {
			continue
		}
		size++
		for _, w := range x.Words {
			if m := h.byWord[w]; m != nil {
				if slices.Contains(list, m) {
					size--
				} else {
					list = append(list, m)
				}
				break
			}
		}
	}
	return list, size
}

// voters are the members with a vote in a group, and how many there are.
func (h *history) voters(group string) ([]*member, int) {
	if l := h.groups[group]; l != nil && l.size > 0 {
		return l.voters, l.size
	}
	l := h.groups[""]
	return l.voters, l.size
}

// lists reports whether some line lists the voters of a group.
func (h *history) lists(group string) bool {
	l := h.groups[group]
	return h.groups[""].printed || l != nil && l.printed
}

// mayBeMore reports whether only one member is seen, and no line lists the voters: then
// it may be one of many.
func (h *history) mayBeMore(group string) bool {
	_, size := h.voters(group)
	return size <= 1 && !h.lists(group)
}

func (h *history) quorum(group string) int {
	_, n := h.voters(group)
	return n/2 + 1
}
