package evidence

import (
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// Relocate points a report on the whole logs to the files of the slice, and drops the
// quotes of lines that were left out.
func (s *Slice) Relocate(r *raftdiag.Report) {
	Relocate(r, func(w raftdiag.Where) (raftdiag.Where, bool) {
		at, ok := s.Place(w)
		at.Source = filepath.ToSlash(at.Source)
		return at, ok
	})
}

// Relocate gives the lines that a report quotes their places elsewhere. Quotes of
// lines that to knows no place for are dropped.
func Relocate(r *raftdiag.Report, to func(raftdiag.Where) (raftdiag.Where, bool)) {
	move := func(list *[]raftdiag.Quote) {
		kept := (*list)[:0]
		for _, q := range *list {
			if at, ok := to(raftdiag.Where{Source: q.Source, Line: q.Line}); ok {
				q.Source, q.Line = at.Source, at.Line
				kept = append(kept, q)
			}
		}
		*list = kept
	}
	where := func(w **raftdiag.Where) {
		if *w == nil {
			return
		}
		if at, ok := to(**w); ok {
			*w = &at
		}
	}
	moveOne := func(q *raftdiag.Quote) {
		if at, ok := to(raftdiag.Where{Source: q.Source, Line: q.Line}); ok {
			q.Source, q.Line = at.Source, at.Line
		}
	}
	findings := func(list []raftdiag.Finding) {
		for i := range list {
			move(&list[i].Evidence)
		}
	}
	// The report's answer may share its lines with a group's, so each gets a list of its own.
	answer := func(a **raftdiag.Answer) {
		if *a != nil {
			moved := **a
			moved.Proof = slices.Clone(moved.Proof)
			move(&moved.Proof)
			moved.Bugs = slices.Clone(moved.Bugs)
			for i := range moved.Bugs {
				moveOne(&moved.Bugs[i].Shown)
			}
			if moved.UnknownError != nil {
				moved.UnknownError = new(*moved.UnknownError)
				moveOne(&moved.UnknownError.Last)
			}
			*a = &moved
		}
	}
	answer(&r.Answer)
	for i := range r.Groups {
		g := &r.Groups[i]
		answer(&g.Answer)
		findings(g.Hypotheses)
		for k := range g.Violations {
			move(&g.Violations[k].Evidence)
		}
		for k := range g.Notes {
			move(&g.Notes[k].Evidence)
		}
		for k := range g.Ledgers.Leadership {
			where(&g.Ledgers.Leadership[k].At)
		}
		for k := range g.Ledgers.Membership {
			where(&g.Ledgers.Membership[k].At)
		}
		for k := range g.Ledgers.Pairs {
			where(&g.Ledgers.Pairs[k].First)
			where(&g.Ledgers.Pairs[k].Last)
		}
		for k := range g.Episodes {
			e := &g.Episodes[k]
			where(&e.StartAt)
			where(&e.EndAt)
			findings(e.Hypotheses)
			for c := range e.Causes {
				move(&e.Causes[c].Evidence)
			}
			for f := range e.Followers {
				move(&e.Followers[f].Evidence)
			}
		}
	}
}
