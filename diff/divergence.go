package diff

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A Divergence is where BAD first went another way than GOOD.
type Divergence struct {
	Term         *uint64         `json:"term"`          // of BAD; nil if unknown
	Index        *uint64         `json:"index"`         // of the entry; nil if it is not about one
	Gate         *string         `json:"gate"`          // at which the entry stopped, or was late
	FailurePoint *string         `json:"failure_point"` // nil if none is confirmed
	At           *raftdiag.Where `json:"at"`            // in the logs of BAD
	Bad          string          `json:"bad"`           // what happened
	Good         string          `json:"good"`          // what GOOD did there; empty if nothing corresponds
	Followers    []Passed        `json:"followers"`     // how far the entry came; empty where the logs do not show it
}

// Passed counts the followers with a vote at which an entry passed a gate.
type Passed struct {
	Gate   string `json:"gate"`
	Passed int    `json:"passed"`
	Of     int    `json:"of"`
}

// diverges finds the first incident of BAD that GOOD does not have. One that cost
// writes comes before one that did not.
func diverges(p pair, good, bad *groupStats) *Divergence {
	if p.bad.Verdict == raftdiag.Healthy {
		return nil
	}
	known, isGoodHealthy := findings(p.good), p.good == nil || p.good.Verdict == raftdiag.Healthy
	var first *raftdiag.Episode
	for i := range p.bad.Episodes {
		e := &p.bad.Episodes[i]
		isNew := slices.ContainsFunc(names(e), func(n string) bool { return !slices.Contains(known, n) }) ||
			len(names(e)) == 0 && isGoodHealthy // an undecided one
		if isNew && (first == nil || first.Impact == raftdiag.NoImpact && e.Impact != raftdiag.NoImpact) {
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
		d.Good = good.entry(raftdiag.Index(*d.Index), bad.ordinal(d.Term))
	}
	if d.Good == "" && p.good != nil {
		d.Good = leadership(p, d.Term)
	}
	return d
}

// passed counts the followers at each of their gates.
func passed(places []raftdiag.Place) []Passed {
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

// place is the number of a term among those with entries, or -1.
func (w *groupStats) ordinal(term *uint64) int {
	return slices.IndexFunc(w.terms, func(s span) bool { return term != nil && s.term == *term })
}

// entry says what became of the entry at an index in the term at a place.
func (w *groupStats) entry(i raftdiag.Index, ordinal int) string {
	if ordinal < 0 || ordinal >= len(w.terms) {
		return ""
	}
	switch s := w.terms[ordinal]; {
	case s.committed >= i:
		return fmt.Sprintf("entry %d of term %d committed", i, s.term)
	case s.committed > 0:
		return fmt.Sprintf("the entries of term %d committed, up to %d", s.term, s.committed)
	}
	return ""
}

// leadership says how long GOOD's leader served in the term that corresponds to
// term of BAD. Terms without a leader do not count.
func leadership(p pair, term *uint64) string {
	led := func(rows []raftdiag.TermRow) []raftdiag.TermRow {
		return slices.DeleteFunc(slices.Clone(rows), func(t raftdiag.TermRow) bool { return t.Leader == nil })
	}
	good, bad := led(p.good.Ledgers.Leadership), led(p.bad.Ledgers.Leadership)
	ordinal := slices.IndexFunc(bad, func(t raftdiag.TermRow) bool { return term != nil && t.Term == *term })
	if ordinal < 0 || ordinal >= len(good) {
		ordinal = len(good) - 1
	}
	if ordinal >= 0 && good[ordinal].Ended == raftdiag.LogEnd {
		return fmt.Sprintf("the leader of term %d served until the end of the logs", good[ordinal].Term)
	}
	return ""
}
