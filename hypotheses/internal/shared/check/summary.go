package check

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/model"
)

// Describe sets the hypotheses and the summary of a group from its episodes and violations.
func Describe(g *model.Group, activity string, blanks []CoverageGap) {
	g.Hypotheses = slices.Grow(g.Hypotheses, len(catalogue.Points))
	for _, h := range catalogue.Points {
		g.Hypotheses = append(g.Hypotheses, OverallFinding(g, h, activity, blanks))
	}
	g.Summary = SummarizeGroup(g, activity, blanks)
}

// OverallFinding returns the strongest finding for h in any episode. If no episode affected writes, gaps in the logs can
// still leave it unknown.
func OverallFinding(g *model.Group, h *catalogue.Hypothesis, activity string, blanks []CoverageGap) model.HypothesisResult {
	var best *model.HypothesisResult
	strength := map[model.Verdict]int{model.Confirmed: 3, model.Unknown: 2, model.RuledOut: 1}
	for i := range g.Episodes {
		e := &g.Episodes[i]
		if e.Impact == model.NoImpact && e.FailurePoint == nil {
			continue
		}
		for k := range e.Hypotheses {
			if f := &e.Hypotheses[k]; f.Name == h.Name && (best == nil || strength[f.Verdict] > strength[best.Verdict]) {
				best = f
			}
		}
	}

	if best != nil {
		return *best
	}

	f := NewFinding(h, model.RuledOut, activity)
	if activity == "" {
		f = NewFinding(h, model.Unknown, "the logs show no proposal or append to trace")
		f.Missing, f.Ask = append([]string{}, h.Lines...), h.Ask
	}

	LeaveOpen(&f, h, blanks)
	return f
}

// SummarizeGroup returns the summary of the group's most severe finding.
func SummarizeGroup(g *model.Group, activity string, blanks []CoverageGap) string {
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
