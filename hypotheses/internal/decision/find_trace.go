package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// mostOtherDeviations limits the secondary deviations that an answer mentions.
const mostOtherDeviations = 2

// findInTrace returns the findings in the trace of a hand-written Raft.
func (dc *Decider) findInTrace(g *model.Group) model.Findings {
	var main model.Findings
	unused := g.Replay.Deviations
	switch d := answer.MainDeviation(g); {
	case d != nil:
		main, unused = dc.findInDeviation(g, d), listUnused(g)
	case isCleared(g):
		main = model.Findings{Symptom: blameService(g),
			Limits: []string{"The trace does not show the contents of snapshots, or reads that bypass the log."}}
	case dc.failsWithoutStall(g) && !hasOtherViolation(g):
		main = findUnexplainedFailure(g, "The trace shows no broken rule of Raft that explains the failure.", sayCommonApplied(g))
	default:
		main = dc.findInGroup(g)
	}

	if suspectsStacks(g.Replay.Deviations, &main) { // findInStacks offers that one as the cause
		unused = g.Replay.Deviations[1:]
	}
	others := slices.Clone(main.Others)
	for _, d := range unused[:min(len(unused), mostOtherDeviations)] {
		others = append(others, answer.FindingOfDeviation(&d))
	}

	return model.Findings{Symptom: main.Symptom, Cause: main.Cause, Others: others, Deviations: g.Replay.Deviations,
		Limits: slices.Concat(main.Limits, listLimitsOfTrace(g.Replay, main.State())), Pending: listPending(g, main.State())}
}

// listLimitsOfTrace returns the rules that a trace did not allow to check.
func listLimitsOfTrace(r *model.Replay, state model.AnswerState) (limits []string) {
	if len(r.Untraced) > 0 {
		limits = append(limits, "The trace failed its self-check for "+phrase.List(r.Untraced)+", so the rules that need that were skipped.")
	}

	switch {
	case r.IsIncomplete && len(r.Deviations) > 0:
		return append(limits, "Lines are missing from the trace, which can look like a deviation.")
	case r.IsIncomplete && state == model.Open:
		return append(limits, "Lines are missing from the trace, so some rules could not be checked.")
	}
	return limits
}

// findInDeviation returns the findings of a trace whose first deviation leads.
func (dc *Decider) findInDeviation(g *model.Group, d *model.Deviation) model.Findings {
	var others []model.Finding
	var limits []string

	symptom, cause := newSymptomOfDeviation(g, d), answer.CauseOfDeviation(d, model.Proven)
	symptom.Detail, cause.Summary = sayRepeats(d), ""

	switch e := answer.MainEpisode(g); {
	case e == nil || !e.IsOngoing():
	case !d.Explains && dc.StateOf(g, e) == model.Open: // it only asks for more logs
	case !d.Explains: // the stall and the deviation are separate findings, and the state is that of the worse
		others = []model.Finding{dc.FindingOfEpisode(g, e)}
	case !g.TestRun.Outcome.IsFinished(): // the deviation is the reason for the hypothesis that fails
		symptom, cause.Summary = dc.FindSymptom(g, answer.IndexOf(g, e), dc.HeadlineAfter(g, e)), d.Summary
	default: // package traced has put the stall that the deviation causes first
		symptom.Episode, symptom.Point = new(0), cmp.Or(generic.Deref(g.Episodes[0].FailurePoint), g.Episodes[0].MemberPoint)
	}

	// A missing line can make a correct program look wrong. On such a trace, only lines that are present make a deviation unsafe.
	if i := symptom.Episode; i != nil && g.Episodes[*i].Assumes != "" {
		cause.Certainty, limits = model.Likely, []string{answer.Say("assumes", phrase.Values{What: g.Episodes[*i].Assumes})}
	} else if g.Replay.IsIncomplete && !d.Unsafe {
		cause.Certainty = model.Likely
	}

	if d.Certainty != "" && !d.Unsafe {
		cause.Certainty, symptom.Detail = d.Certainty, answer.JoinSentences(symptom.Detail, sayCertainty(d))
	}
	if g.TestRun.Outcome == model.TestFailed && !d.Explains {
		limits = append(limits, "The trace does not show that this is why the test failed.")
	}

	symptom.IsUnsafe = g.Verdict == model.Unsafe
	if v := findUnstatedViolation(g); v != nil {
		symptom.Detail, cause.Lines = sayViolation(v), answer.AddLines(d.Proof, v.Evidence)
	}
	return model.Findings{Symptom: symptom, Cause: cause, Others: others, Limits: limits}
}

// newSymptomOfDeviation returns a broken rule as the symptom of its trace.
func newSymptomOfDeviation(g *model.Group, d *model.Deviation) *model.StateFinding {
	return answer.NewSymptom(answer.HeadlineOfDeviation(d, answer.StateOfBrokenRule(g, d)), answer.FindingOfDeviation(d))
}

// hasOtherViolation reports whether g is unsafe, or has a violation that is not listed as a deviation.
func hasOtherViolation(g *model.Group) bool {
	return slices.ContainsFunc(g.Violations, func(v model.Violation) bool {
		return v.Unsafe || !slices.ContainsFunc(g.Replay.Deviations, func(d model.Deviation) bool { return generic.Deref(d.Cause) == v.Name })
	})
}

func sayCertainty(d *model.Deviation) string {
	switch d.Certainty {
	case model.Likely:
		return "Likely cause of the failure."
	case model.Possible:
		return "Possible cause of the failure."
	}
	return ""
}

// isCleared reports whether the trace shows that Raft did its part for a service whose test failed.
func isCleared(g *model.Group) bool {
	return g.Replay != nil && g.Replay.Agreed > 0 && len(g.Episodes)+len(g.Violations) == 0
}

func blameService(g *model.Group) *model.StateFinding {
	symptom := answer.Undecided("Look at the service: Raft committed and applied the same commands in the same order.",
		model.AnswerStep{Says: "Check how the service executes commands, detects duplicate requests, " +
			"matches results to waiting clients, and restores its state."})
	symptom.Certainty = model.Likely
	symptom.Detail = "No node skipped, repeated or changed an entry."
	return symptom
}

func sayRepeats(d *model.Deviation) string {
	switch {
	case d.Earlier != "":
		return "Earlier: " + d.Earlier
	case d.Count > 1:
		seen, _ := say.Clause("Seen {}, on {}.", say.Times(d.Count), say.Input(phrase.Nodes(d.Nodes))).Text()
		return seen
	}
	return ""
}

// findUnstatedViolation returns why a trace is unsafe, if its first deviation does not say that. Otherwise it returns nil.
func findUnstatedViolation(g *model.Group) *model.Violation {
	if g.Verdict != model.Unsafe || g.Replay.Deviations[0].Unsafe {
		return nil
	}
	v, _ := answer.MainFinding(g)
	return v
}

func sayViolation(v *model.Violation) string { return "Safety violation: " + v.Summary + "." }

// listUnused returns the deviations of a trace that the symptom of its first one does not state.
func listUnused(g *model.Group) []model.Deviation {
	rest := g.Replay.Deviations[1:]
	if i := slices.IndexFunc(rest, func(d model.Deviation) bool { return d.Unsafe }); i >= 0 && findUnstatedViolation(g) != nil {
		return slices.Delete(slices.Clone(rest), i, i+1)
	}
	return rest
}

// findUnexplainedFailure returns the findings of a traced test whose failure nothing explains.
func findUnexplainedFailure(g *model.Group, headline, detail string) model.Findings {
	var others []model.Finding
	step := "Check what the trace does not show: the state machine, the contents of commands and snapshots, and the test's own expectations."
	if i := slices.IndexFunc(g.Notes, func(n model.Note) bool { return n.Name == answer.StalledAtEnd }); i >= 0 {
		stall := &g.Notes[i]
		others = []model.Finding{{Basis: stall.Basis, Summary: "At the end of the trace, " + stall.Summary + ".", Lines: stall.Evidence}}
		step = "Check whether the test leaves a majority running and connected, and allows for a change of leader. Then check the transport."
	}

	// Tests cut links on purpose, so a stall at the end is the lead only if the test failed by waiting.
	if kind, _ := testfail.Classify(g.TestRun.Failure); others == nil || !kind.IsStall() {
		step = cmp.Or(kind.NextStep(), step)
	}
	if pending := generic.Deref(generic.Deref(g.Replay).Ending).Pending; len(pending) > 0 {
		step = answer.JoinSentences("Check whether the test waits for the pending work.", step)
	}
	if g.TestRun.Failure == nil && g.TestRun.Name == "" {
		step += " A panic shows only in the test's output, so pass that too."
	}

	symptom := answer.Undecided(headline, model.AnswerStep{Says: step})
	symptom.Detail = detail
	return model.Findings{Symptom: symptom, Others: others}
}

// sayCommonApplied says so if all nodes have applied their logs up to the same index. Otherwise it is empty.
func sayCommonApplied(g *model.Group) string {
	differs := func(n model.NodeState) bool {
		return generic.Deref(n.Applied) == 0 || *n.Applied != generic.Deref(g.Nodes[0].Applied)
	}

	switch {
	case len(g.Nodes) == 0, slices.ContainsFunc(g.Nodes, differs):
		return ""
	case hasCalls(g): // the state machine is not traced
		return "All nodes were given the committed entries up to the same index."
	}
	return "All nodes applied the log up to the same index."
}
