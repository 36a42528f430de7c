package hypotheses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// Some systems log once that a connection is lost and once that it is back, and their leaders
// do not step down without a quorum. The last line about each link then holds to the end.

// lastLinks returns that the last known leader has lost its links to so many voters that it has
// no quorum, and no line tells of a leader since; or nil. Without its log, all others must have.
// It is proven where the log of each voter says so.
func (r *rows) lastLinks(group string) *outcome {
	l := r.history.groups[group]
	if l == nil || l.leader == nil || l.named == nil {
		return nil
	}
	who := []*member{l.leader}
	if !l.leader.logged() {
		who = filter(r.members, (*member).logged)
	}
	voters, size := r.voters(group)
	linked := func(m *member) bool {
		gone, last := r.lostVoters(m, group)
		return size-len(gone) >= r.quorum(group) || last == nil || l.named.no > last.no
	}
	if slices.ContainsFunc(who, linked) {
		return nil
	}
	gone, last := r.lostVoters(who[0], group)
	if len(voters) == size && (r.lists(group) || r.allShown) && !slices.ContainsFunc(voters, linked) {
		return &outcome{point: noQuorum, open: true, held: true, first: last, words: "each voter has lost its connections to a majority"}
	}
	return &outcome{open: true, unsure: true, first: last, words: fmt.Sprintf("%s has lost its connections to %s, and no line says that they are back", who[0], names(gone))}
}

// connections notes what the last line about each connection says.
func (h *history) connections() {
	h.linked = slices.Repeat([]raftdiag.Stamp{-forever}, len(h.members))
	h.lostLinks = make([]map[*member]*fact, len(h.members))
	for _, f := range h.facts {
		if f.sign == raftdiag.LinkUp && f.of != nil && f.of != f.by {
			h.linked[f.of.no] = f.at
		}
		switch lost := h.lostLinks[f.by.no]; {
		case f.at >= h.over:
		case f.begins:
			clear(lost)
		case f.of == nil || f.of == f.by || f.Group != "":
		case f.sign == raftdiag.LinkUp:
			delete(lost, f.of)
		case !f.losesConnection() || lost[f.of] != nil:
		case lost == nil:
			h.lostLinks[f.by.no] = map[*member]*fact{f.of: f}
		default:
			lost[f.of] = f
		}
	}
	h.allShown = h.showsAll()
}

// lostVoters are the voters to which a member's connection is lost where its log ends, and the last line that says so.
func (h *history) lostVoters(m *member, group string) (gone []*member, last *fact) {
	voters, _ := h.voters(group)
	for _, n := range voters {
		if f := h.lostLinks[m.no][n]; f != nil {
			gone = append(gone, n)
			if last == nil || f.no > last.no {
				last = f
			}
		}
	}
	return gone, last
}

// losesConnection reports whether a line says that a connection which lasts is lost. A peer that
// misses one probe or heartbeat may answer the next without a line.
func (f *fact) losesConnection() bool {
	return f.sign == raftdiag.ContactLost && f.what() != "" && f.what() != "gossip"
}

// showsAll reports whether the logs show all members, though no line lists them: a log tells of
// its start, and after that of a connection to each other voter.
func (h *history) showsAll() bool {
	voters, _ := h.voters("")
	return slices.ContainsFunc(voters, func(m *member) bool {
		if len(h.runs[m.no]) == 0 {
			return false
		}
		met := map[*member]bool{m: true}
		for _, f := range between(h.said[m.no], h.runs[m.no][0].at, forever) {
			met[f.of] = met[f.of] || f.sign == raftdiag.LinkUp
		}
		return !slices.ContainsFunc(voters, func(n *member) bool { return !met[n] })
	})
}
