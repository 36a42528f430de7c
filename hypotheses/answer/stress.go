package answer

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// FindInRun returns what the runner of raftdiag stress observed, and what explains that without an incident in the logs. stall is where
// the logs show writes to stop, and may be nil. steps replace the usual measurement, if there are any.
func FindInRun(g *model.Group, stall *model.StateFinding, steps []model.AnswerStep) model.Findings {
	run, x := g.Stress, deref(g.Explanation)
	lines := AddLines(slices.Concat(run.Evidence, x.Errors), x.HistoryLines)

	symptom := NewSymptom(Headline{State: stateOfRun(run), Says: SayStress(run)}, model.Finding{Basis: model.ObservedBasis, Lines: lines})
	symptom.Scope, symptom.IsUnsafe, symptom.Detail = model.ClusterScope, isUnsafeToClients(run), sayDetailOfRun(g)
	symptom.History = sayHistoryOfRun(run, &x)
	if stall != nil {
		symptom.Nodes, symptom.Lines = stall.Nodes, AddLines(stall.Lines, run.Evidence)
		symptom.Point, symptom.Episode, symptom.Since = stall.Point, stall.Episode, stall.Since
	}

	// An exit or a lag is all that the clients could see, and the logs may show that it leaves no majority.
	if deref(stall).State == model.Down {
		symptom.State = model.Down
	}

	if x.Deviation != nil {
		return model.Findings{Symptom: symptom, Cause: causeOfExplanation(&x, nil), Deviations: []model.Deviation{*x.Deviation}}
	}

	if measure := adviseToMeasure(run, len(x.Errors)+len(g.LastErrors) > 0); len(steps) == 0 && measure != "" {
		steps = []model.AnswerStep{{Says: measure}}
	}
	if suspects := listSuspects(run); suspects != "" {
		steps = append(steps, model.AnswerStep{Says: suspects})
	}
	symptom.Steps = withMeasurement(steps, g.Explanation)
	return model.Findings{Symptom: symptom}
}

// sayDetailOfRun returns the circumstances of a run's outcome, and the result of the audit if that has found nothing.
func sayDetailOfRun(g *model.Group) string {
	run := g.Stress
	var seen, audit string
	switch {
	case run.Outcome == model.StressPassed:
		seen = JoinSentences(sayReadBack(run), sayRate(run), sayLongestWait(run))
	case run.Witness != nil:
		seen = sayCircumstances(run)
	}

	switch {
	case g.Audit == nil, len(g.Breaches()) > 0, run.Outcome == model.StressUnproven:
	case run.Outcome == model.StressBreach: // the journal may be of another release
		audit = "That was the result during the run. This audit finds none."
	case run.Witness == nil && len(g.Episodes) == 0: // the audit sees no reads, and says nothing about a stall
		audit = "The audit found no broken invariant."
	}
	return JoinSentences(seen, audit)
}

// sayHistoryOfRun returns the faults around a lost write, and what the logs show of the entry or the node that failed.
func sayHistoryOfRun(run *model.StressRun, x *model.Explanation) string {
	// A write that a read has found was lost later, so the faults around it say nothing.
	if run.FirstLost == nil || run.FirstLost.WasFound || run.Witness != nil || run.Outcome == model.StressUnproven {
		return x.History
	}
	return JoinSentences(sayFaultsOfLoss(run), x.History)
}

// isUnsafeToClients reports whether the clients of a run have seen a breach of safety, which needs no line of a log. run may be nil.
func isUnsafeToClients(run *model.StressRun) bool {
	return run != nil && run.Outcome.Verdict() == model.Unsafe
}

// FailsAudit reports whether the logs of a group fail a step of raftdiag stress. A breach that is only possible does not.
func FailsAudit(g *model.Group) bool {
	// A call that only stops progress fails a step by its effect.
	hasUnsafeCall := g.Replay.IsExplained() && g.Replay.Deviations[0].Must
	return len(g.Violations) > 0 || slices.ContainsFunc(g.Breaches(), IsFirmBreach) || hasUnsafeCall
}

// SayStress returns the sentence for the outcome of a run.
func SayStress(run *model.StressRun) string {
	steps := phrase.CountOf(len(run.Passed), "step")
	switch run.Outcome {
	case model.StressPassed:
		return "The cluster passed " + steps + ", and failed none."
	case model.StressUnfinished:
		return JoinSentences("The run did not finish. It had passed "+steps+".", run.Summary)
	}
	return run.Summary
}

func sayReadBack(run *model.StressRun) string {
	writes := phrase.CountOf(run.Acknowledged, "write")
	if run.ReadBack == 0 {
		return writes + " succeeded. Pass --get or --read to check that none is lost."
	}

	text := fmt.Sprintf("%s succeeded, and none of the %s that were read back was lost.", writes, phrase.Count(run.ReadBack))
	switch {
	case run.EmptyReads > 0:
		text += fmt.Sprintf(" Of the reads of overwritten keys, %s were linearizable, and %s exited with 0 without a value and went unchecked.",
			phrase.Count(run.CheckedReads), phrase.Count(run.EmptyReads))
	case run.CheckedReads > 0:
		text += fmt.Sprintf(" All %s reads of overwritten keys were linearizable.", phrase.Count(run.CheckedReads))
	}
	return text
}

// sayRate returns nothing for a journal of an older release.
func sayRate(run *model.StressRun) string {
	if run.Rate < 1 {
		return ""
	}
	return "Clients completed " + phrase.CountOf(int(run.Rate), "operation") + " a second."
}

func sayLongestWait(run *model.StressRun) string {
	if run.LongestWait == 0 {
		return ""
	}
	return "While clients were writing, the longest time without a successful write was " + phrase.Duration(run.LongestWait) + "."
}
