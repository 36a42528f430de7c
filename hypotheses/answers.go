package hypotheses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// What people ask of a log beside the fault: who led from when to when, whether two
// led at once, and who starts the elections.

// ledgers fills the list of leaderships that a report shows.
func (r *rows) ledgers(g *raftdiag.Group, name string) {
	l := r.history.groups[name]
	if l == nil {
		return
	}
	votes := r.votesByTerm(name)
	for i, c := range l.changes {
		v := votes[c.term]
		row := raftdiag.TermRow{Term: uint64(c.term), Leader: ptr(c.new.name),
			Candidates: append([]string{}, v.Candidates...), Grants: append([]string{}, v.Grants...), Refusals: append([]string{}, v.Refusals...), Ended: "log end",
			At: &raftdiag.Where{Source: c.by.Pos.Source, Line: c.by.Pos.Line}}
		next := forever
		if i+1 < len(l.changes) {
			next, row.Ended = l.changes[i+1].at, "another was elected"
		}
		ends := next
		for _, s := range l.outageIndex.touching(c.at, next) {
			if s.from >= c.at && s.old == c.new {
				row.Ended, ends = howEnded(s.first, c.new), s.from
				break
			}
		}
		if i+1 < len(l.changes) && l.changes[i+1].late {
			ends = l.changes[i+1].learned
		}
		row.From, row.To = r.stampOf(c.at), r.stampOf(ends)
		g.Ledgers.Leadership = append(g.Ledgers.Leadership, row)
	}
}

// votesByTerm lists the candidates, grants and refusals of each term of a group.
func (h *history) votesByTerm(group string) map[raftdiag.Term]raftdiag.TermRow {
	put := func(list *[]string, s string) {
		if !slices.Contains(*list, s) {
			*list = append(*list, s)
		}
	}
	rows := map[raftdiag.Term]raftdiag.TermRow{}
	for _, f := range h.facts {
		if !f.Has(raftdiag.HasTerm) || f.Term == 0 || group != "" && f.Group != group {
			continue
		}
		row := rows[f.Term]
		switch {
		case f.sign == raftdiag.VoteGranted && f.of != nil && f.Type != raftdiag.MsgPreVote:
			put(&row.Grants, f.by.name+" for "+f.of.name)
		case f.is(raftdiag.VoteRefused, raftdiag.VoteIgnored) && f.of != nil:
			put(&row.Refusals, f.by.name+" refused "+f.of.name)
		case f.sign == raftdiag.RoleTaken && f.Role == raftdiag.Candidate:
			put(&row.Candidates, f.by.name)
		}
		rows[f.Term] = row
	}
	return rows
}

func howEnded(f *fact, leader *member) string {
	switch {
	case f.sign == raftdiag.QuorumLost:
		return "stepped down: lost contact with a majority"
	case f.by == leader:
		return "it stepped down"
	}
	return "others lost it"
}

// twoLeaders notes that a leader did not know that another was elected.
func (h *history) twoLeaders(group string) []raftdiag.Note {
	l := h.groups[group]
	if l == nil {
		return nil
	}
	var list []raftdiag.Note
	for _, c := range l.changes {
		if !c.late {
			continue
		}
		when := ""
		if from, to := h.stampOf(c.at), h.stampOf(c.learned); from != nil && to != nil {
			when = fmt.Sprintf(" from %s to %s", *from, *to)
		}
		list = append(list, raftdiag.Note{Name: "two-leaders-at-once", Evidence: []raftdiag.Quote{h.quote(c.by, "another is elected")},
			Summary: fmt.Sprintf("%s took itself for the leader%s, while %s led in a newer term; it could not commit anything", c.old, when, c.new)})
	}
	return list
}

// campaigners notes who starts most of many elections.
func (h *history) campaigners(group string) []raftdiag.Note {
	all, most := 0, 0
	var who *member
	var first *fact
	for _, m := range h.members {
		calls := filter(h.campaigns[m.no], func(f *fact) bool { return f.Group == group })
		n := occurrences(calls)
		if all += n; n > most {
			most, who, first = n, m, slices.MinFunc(calls, func(a, b *fact) int { return a.no - b.no })
		}
	}
	if all <= again || 2*most <= all {
		return nil
	}
	return []raftdiag.Note{{Name: "starts-elections", Evidence: []raftdiag.Quote{h.quote(first, "its first")},
		Summary: fmt.Sprintf("%s starts %d of %s", who, most, counted(all, "election"))}}
}
