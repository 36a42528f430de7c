package diff

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A Divergence is the first point at which BAD behaved differently from GOOD.
type Divergence struct {
	Term         *uint64      `json:"term"`          // of BAD; nil if unknown
	Index        *uint64      `json:"index"`         // nil if no particular entry is involved
	Gate         *string      `json:"gate"`          // at which the entry stopped, or was late
	FailurePoint *string      `json:"failure_point"` // nil if none is confirmed
	At           *model.Where `json:"at"`            // in the logs of BAD
	Bad          string       `json:"bad"`           // what happened
	Good         string       `json:"good"`          // what GOOD did there; empty if nothing corresponds
	Followers    []Passed     `json:"followers"`     // the entry's progress; empty if the logs do not show it
}

// Passed counts the voting followers for which an entry passed a gate.
type Passed struct {
	Gate   string `json:"gate"`
	Passed int    `json:"passed"`
	Of     int    `json:"of"`
}

// diverges finds the first incident of BAD that GOOD does not have, preferring one that affected writes.
func diverges(p pair, good, bad *groupStats) *Divergence {
	if p.bad.Verdict == model.Healthy {
		return nil
	}

	known, isGoodHealthy := findings(p.good), p.good == nil || p.good.Verdict == model.Healthy
	var first *model.Episode
	for i := range p.bad.Episodes {
		e := &p.bad.Episodes[i]
		isNew := slices.ContainsFunc(names(e), func(n string) bool { return !slices.Contains(known, n) }) ||
			len(names(e)) == 0 && isGoodHealthy // an undecided one
		isPreferred := first == nil || first.Impact == model.NoImpact && e.Impact != model.NoImpact
		if isNew && isPreferred {
			first = e
		}
	}

	if first == nil {
		return nil
	}

	d := &Divergence{Term: first.Term, Gate: first.Gate, FailurePoint: first.FailurePoint, At: first.StartAt,
		Bad: first.Summary, Followers: passed(first.Followers)}
	if first.Index != nil && *first.Index > 0 {
		d.Index = first.Index
		d.Good = good.entry(model.Index(*d.Index), bad.ordinal(d.Term))
	}
	if d.Good == "" && p.good != nil {
		d.Good = leadership(p, d.Term)
	}
	return d
}

// passed counts the followers at each of their gates.
func passed(places []model.Place) []Passed {
	out := []Passed{}
	for _, gate := range []string{"sent", "received", "answered", "heard", "matched"} {
		row := Passed{Gate: gate}
		for _, f := range places {
			if f.Leader || !f.Voter {
				continue
			}
			row.Of++
			if slices.Contains(f.Passed, gate) {
				row.Passed++
			}
		}
		if row.Of > 0 {
			out = append(out, row)
		}
	}
	return out
}

// ordinal returns the position of term among the terms that have entries, or -1.
func (w *groupStats) ordinal(term *uint64) int {
	return slices.IndexFunc(w.terms, func(s span) bool { return term != nil && s.term == *term })
}

// entry describes the outcome of entry i in the term with the given ordinal.
func (w *groupStats) entry(i model.Index, ordinal int) string {
	if ordinal < 0 || ordinal >= len(w.terms) {
		return ""
	}
	switch s := w.terms[ordinal]; {
	case s.committed >= i:
		return fmt.Sprintf("entry %d of term %d committed", i, s.term)
	case s.committed > 0:
		return fmt.Sprintf("term %d committed up to entry %d", s.term, s.committed)
	}
	return ""
}

// leadership describes GOOD's leader in the term that corresponds to term in BAD, if it served until the end of the logs.
// Terms without a leader are skipped.
func leadership(p pair, term *uint64) string {
	led := func(rows []model.TermRow) []model.TermRow {
		return slices.DeleteFunc(slices.Clone(rows), func(t model.TermRow) bool { return t.Leader == nil })
	}
	good, bad := led(p.good.Ledgers.Leadership), led(p.bad.Ledgers.Leadership)
	ordinal := slices.IndexFunc(bad, func(t model.TermRow) bool { return term != nil && t.Term == *term })
	if ordinal < 0 || ordinal >= len(good) {
		ordinal = len(good) - 1
	}
	if ordinal >= 0 && good[ordinal].Ended == model.LogEnd {
		return fmt.Sprintf("the leader of term %d served until the end of the logs", good[ordinal].Term)
	}
	return ""
}
