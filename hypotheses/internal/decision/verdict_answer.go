package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// The exit code and the levels of JUnit, SARIF and the annotations all follow the verdict. This file keeps it and the answer in
// agreement: the answer is fine only under a verdict that passes, and the verdict never passes what the answer reports.

// passes reports whether a verdict has the exit code 0.
func passes(v model.RunVerdict) bool { return !v.Worse(model.Degraded) }

// leastVerdict returns the mildest verdict that agrees with the answer of g.
func leastVerdict(g *model.Group) model.RunVerdict {
	if g.Answer.Unsafe {
		return model.Unsafe
	}
	return leastVerdictOf(g, g.Answer.State, g.Answer.Deviations)
}

// leastVerdictOf is leastVerdict for the state and the deviations of an answer that is not unsafe.
func leastVerdictOf(g *model.Group, state model.AnswerState, deviations []model.Deviation) model.RunVerdict {
	switch {
	case slices.ContainsFunc(slices.Concat(g.Breaches(), deviations), answer.IsFirmBreach):
		return model.Fault
	case state == model.Down, state == model.Open, g.TestRun.Outcome == model.TestFailed, g.TestRun.IsCutOff():
		return model.Undecided
	case findProbesDoubt(g) != nil: // a server's log may call that a mere impairment
		return model.Undecided
	case state == model.Impaired:
		return model.Degraded
	}
	return model.Healthy
}

// limitToVerdict returns findings that are fine only if the verdict of g passes. A judge that finds no fault has not shown health:
// the verdict says whether any line does.
func limitToVerdict(g *model.Group, found model.Findings) model.Findings {
	isEarned := passes(g.Verdict) && passes(leastVerdictOf(g, model.Fine, found.Deviations))
	if found.State() != model.Fine || isEarned || g.Stress != nil { // the state of a stress run is what its clients saw
		return found
	}

	calm := found.Symptom
	doubt := answer.Undecided("These logs show neither a fault nor that the cluster is healthy.", calm.Steps...)
	doubt.Nodes, doubt.Lines, doubt.Harmless, doubt.History = calm.Nodes, calm.Lines, calm.Harmless, calm.History

	switch {
	case !passes(g.Verdict):
		doubt.Detail = answer.ToSentence(g.Summary)
		if len(doubt.Steps) == 0 {
			doubt.Steps = []model.AnswerStep{{Says: "Add the logs of all nodes, from their last election until now."}}
		}
	case g.TestRun.IsCutOff():
		doubt.Summary, doubt.Detail = "No fault found in these logs, but they end before their test does.", calm.Detail
		doubt.Steps = []model.AnswerStep{{Says: "Find out why the test has no result, such as a hang or a killed job, and run it to its end."}}
	}

	// Its only cause is a clean shutdown, which the headline stated.
	if found.Cause != nil {
		doubt.Detail = answer.JoinSentences(calm.Summary, doubt.Detail)
	}
	return choice(doubt, found.Cause, found.Support, &found)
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
		isTestAtFault := g.TestRun.Outcome == model.TestFailed || g.TestRun.IsCutOff()
		isOnlyUnknown := least == model.Undecided && g.Answer.State == model.Open && !isTestAtFault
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
