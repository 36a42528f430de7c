package hypotheses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// Between takes out of a report what was over before since and what began after
// until, and changes the verdicts accordingly. The cluster was judged with all
// that its logs say, so that what led to an incident still counts. NoStamp leaves
// an end open. What has no time stays.
func Between(r *raftdiag.Report, since, until raftdiag.Stamp) {
	if since == raftdiag.NoStamp && until == raftdiag.NoStamp || r.Verdict == nil {
		return
	}
	outside := func(from, to raftdiag.Stamp) bool {
		return since != raftdiag.NoStamp && to != raftdiag.NoStamp && to < since ||
			until != raftdiag.NoStamp && from != raftdiag.NoStamp && from > until
	}
	isAllOutside := func(quotes []raftdiag.Quote) bool {
		return len(quotes) > 0 && !slices.ContainsFunc(quotes, func(q raftdiag.Quote) bool {
			t := phrase.DecodeStamp(&q.Time)
			return !outside(t, t)
		})
	}
	for i := range r.Groups {
		g := &r.Groups[i]
		episodes, states := len(g.Episodes), len(g.Violations)
		g.Episodes = slices.DeleteFunc(g.Episodes, func(e raftdiag.Episode) bool { return outside(phrase.DecodeStamp(e.Start), phrase.DecodeStamp(e.End)) })
		g.Violations = slices.DeleteFunc(g.Violations, func(v raftdiag.Violation) bool { return isAllOutside(v.Evidence) })
		if gone := max(episodes+states-len(g.Episodes)-len(g.Violations), dropDeviations(g, isAllOutside)); gone > 0 {
			lessen(g, gone)
		} else if g.Answer != nil && outside(phrase.DecodeStamp(g.Answer.Since), phrase.DecodeStamp(g.Answer.Until)) {
			lessen(g, 1)
		}
	}
	worst := raftdiag.RunVerdict("")
	for _, g := range r.Groups {
		if worst == "" || g.Verdict.Worse(worst) {
			worst, r.Summary = g.Verdict, g.Summary
		}
	}
	if worst != "" {
		r.Verdict = &worst
	}
	Decide(r)
}

// dropDeviations removes those whose lines are all outside the range, and returns how many they were.
// The reason for an episode that is left stays.
func dropDeviations(g *raftdiag.Group, isAllOutside func([]raftdiag.Quote) bool) int {
	if g.Replay == nil || len(g.Replay.Deviations) == 0 {
		return 0
	}
	isDropped := func(d raftdiag.Deviation) bool { return isAllOutside(d.Proof) && !(d.Explains && len(g.Episodes) > 0) }
	before := g.Replay.Deviations
	if g.Replay.Deviations = slices.DeleteFunc(slices.Clone(before), isDropped); isDropped(before[0]) {
		g.Replay.Scene = nil
	}
	return len(before) - len(g.Replay.Deviations)
}

// lessen judges a group by what is left of its findings.
func lessen(g *raftdiag.Group, gone int) {
	g.Answer = nil // it may speak of a finding that is gone
	if rest := g.Rank(); g.Verdict.Worse(rest) {
		g.Verdict = rest
	}
	var first *raftdiag.Episode // of those with the worst verdict
	for i := range g.Episodes {
		if e := &g.Episodes[i]; first == nil || e.Verdict().Worse(first.Verdict()) {
			first = e
		}
	}
	switch {
	case first != nil:
		g.Summary = first.Summary
	case len(g.Violations) > 0:
		g.Summary = g.Violations[0].Summary
	default:
		g.Summary = fmt.Sprintf("no fault in this time range; findings outside it: %d", gone)
	}
	if first != nil && len(first.Hypotheses) == len(g.Hypotheses) {
		g.Hypotheses = first.Hypotheses
		return
	}
	for i := range g.Hypotheses {
		if f := &g.Hypotheses[i]; f.Verdict == raftdiag.Confirmed && first == nil {
			f.Verdict, f.Summary, f.Evidence = raftdiag.Unknown, "confirmed only outside this time range", []raftdiag.Quote{}
		}
	}
}
