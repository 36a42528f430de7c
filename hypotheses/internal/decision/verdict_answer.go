package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// The exit code and the levels of JUnit, SARIF and the annotations all follow the verdict. This file keeps the verdict from passing
// what the answer reports.

// leastVerdict returns the mildest verdict that agrees with the answer of g.
func leastVerdict(g *model.Group) model.RunVerdict {
	a := g.Answer
	breaksInvariant := slices.ContainsFunc(slices.Concat(g.Breaches(), a.Deviations), answer.IsFirmBreach)

	switch {
	case a.Unsafe:
		return model.Unsafe
	case breaksInvariant:
		return model.Fault
	case a.State == model.Down, a.State == model.Open, g.TestRun.Outcome == model.TestFailed:
		return model.Undecided
	case findProbesDoubt(g) != nil: // a server's log may call that a mere impairment
		return model.Undecided
	case a.State == model.Impaired:
		return model.Degraded
	}
	return model.Healthy
}

// raiseVerdicts gives each group, and then the report, at least the verdict of its answer.
func raiseVerdicts(r *model.Report) {
	isOfStress := slices.ContainsFunc(r.Groups, func(g model.Group) bool { return g.Stress != nil })

	for i := range r.Groups {
		g := &r.Groups[i]
		if g.Answer == nil {
			continue
		}

		// The other groups of a stress run may only be waiting for a node that it has stopped.
		least := leastVerdict(g)
		isBystander := isOfStress && g.Stress == nil && !least.Worse(model.Undecided)

		// A group whose logs say too little does not make the fault that the screen reports in another group undecided.
		isOnlyUnknown := least == model.Undecided && g.Answer.State == model.Open && g.TestRun.Outcome != model.TestFailed
		isOffScreen := isOnlyUnknown && r.Answer != nil && r.Answer.State != model.Open

		if isBystander || isOffScreen || !least.Worse(g.Verdict) {
			continue
		}

		// Without an episode or a violation, the headline would say that all is well.
		if len(g.Episodes)+len(g.Violations) == 0 {
			g.Headline = g.Answer.Headline
		}
		g.VerdictOfFindings, g.Verdict = g.Verdict, least
	}

	if worst := answer.GroupOfVerdict(r); worst != nil && worst.VerdictOfFindings != "" && !r.Verdict.Worse(worst.Verdict) {
		r.Verdict, r.Summary, r.Headline = new(worst.Verdict), worst.Summary, worst.Headline
	}
}

// restoreVerdict undoes [raiseVerdicts] for a group, so that an answer never rests on an earlier one.
func restoreVerdict(g *model.Group) {
	if g.VerdictOfFindings != "" {
		g.Verdict, g.VerdictOfFindings = g.VerdictOfFindings, ""
	}
}
