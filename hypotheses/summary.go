package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
)

// rank returns the worst of a group's verdict and those of its violations and episodes.
func rank(g *raftdiag.Group) raftdiag.RunVerdict {
	if v := g.Rank(); v.Worse(g.Verdict) {
		return v
	}
	return g.Verdict
}

// sumUp draws the group's verdict, its hypotheses over the whole log, and its
// summary from its parts.
func sumUp(g *raftdiag.Group, activity string, blanks []check.CoverageGap) {
	g.Verdict = rank(g)
	g.Hypotheses = slices.Grow(g.Hypotheses, len(catalogue.Points))
	for _, h := range catalogue.Points {
		g.Hypotheses = append(g.Hypotheses, overallFinding(g, h, activity, blanks))
	}
	g.Summary = summarizeGroup(g, activity, blanks)
}

// overallFinding is a hypothesis over the whole log: the strongest of what the
// episodes say. Where no episode speaks of a write that was held up, what the
// logs do not carry leaves it open.
func overallFinding(g *raftdiag.Group, h *catalogue.Hypothesis, activity string, blanks []check.CoverageGap) raftdiag.Finding {
	var best *raftdiag.Finding
	rank := map[raftdiag.Verdict]int{raftdiag.Confirmed: 3, raftdiag.Unknown: 2, raftdiag.RuledOut: 1}
	for i := range g.Episodes {
		e := &g.Episodes[i]
		if e.Impact == raftdiag.NoImpact && e.FailurePoint == nil {
			continue
		}
		for k := range e.Hypotheses {
			if f := &e.Hypotheses[k]; f.Name == h.Name && (best == nil || rank[f.Verdict] > rank[best.Verdict]) {
				best = f
			}
		}
	}
	if best != nil {
		return *best
	}
	f := check.NewFinding(h, raftdiag.RuledOut, activity)
	if activity == "" {
		f = check.NewFinding(h, raftdiag.Unknown, "the logs show no proposal or append to trace")
		f.Missing, f.Ask = append([]string{}, h.Lines...), h.Ask
	}
	check.LeaveOpen(&f, h, blanks)
	return f
}

// summarizeGroup is the group in one sentence: the worst thing first.
func summarizeGroup(g *raftdiag.Group, activity string, blanks []check.CoverageGap) string {
	for _, v := range g.Violations {
		if v.Unsafe {
			return v.Summary
		}
	}
	if e := g.WorstEpisode(); e != nil {
		return e.Summary
	}
	for _, v := range g.Violations {
		return v.Summary
	}
	s := "no sign of a fault: " + activity
	if activity == "" {
		s = "no sign of a fault, but also no proposal that could have been delayed"
	}
	for i := range blanks {
		s += "; " + blanks[i].Summary
	}
	return s
}
