package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// OfStress returns the answer for a run of raftdiag stress to which the logs of g add nothing.
func OfStress(g *model.Group) model.Answer {
	run := g.Stress
	a := model.Answer{Scope: model.ClusterScope, Certainty: model.Proven, Group: g.Group,
		Unsafe: IsUnsafeToClients(run), Proof: run.Evidence}
	Conclude(&a, g, Subject{Topic: Journal})
	if run.Outcome == model.StressPassed {
		a.Detail = sayReadBack(run)
	}
	if run.Witness != nil {
		a.Detail = sayCircumstances(run)
	}

	if breaches := g.Breaches(); len(breaches) > 0 {
		a.Also = []string{SayDeviation(&breaches[0])}
	} else if g.Audit != nil && run.Outcome == model.StressBreach { // the journal may be of another release
		a.Detail = "That was the result during the run. This audit finds none."
	} else if g.Audit != nil && run.Witness == nil { // the audit sees no reads
		a.Detail = strings.TrimSpace(a.Detail + " The audit found no broken invariant.")
	}

	x := deref(g.Explanation)
	a.Proof = slices.Concat(a.Proof, x.Errors)
	for _, advice := range []string{adviseToMeasure(run, len(x.Errors) > 0), listSuspects(run)} {
		if advice != "" {
			a.Steps = append(a.Steps, model.AnswerStep{Says: advice})
		}
	}
	AddHistory(&a, g.Explanation)
	if run.FirstLost != nil {
		a.Detail = strings.TrimSpace(sayFaultsOfLoss(run) + " " + a.Detail)
	}

	// A trace proves that the call is broken, but not that it has caused what the clients saw.
	if g.Replay.IsExplained() {
		d := g.Replay.Deviations[0]
		d.Certainty = model.Likely
		a.Certainty, a.Because, a.Proof = d.Certainty, d.Summary, d.Proof
		a.Deviations, a.Steps = []model.Deviation{d}, []model.AnswerStep{{Says: d.NextStep}}
	} else if x.Deviation != nil {
		addExplanation(&a, &x)
	}
	return a
}

// IsUnsafeToClients reports whether the clients of a run have seen a breach of safety, which needs no line of a log. run may be nil.
func IsUnsafeToClients(run *model.StressRun) bool {
	return run != nil && run.Outcome.Verdict() == model.Unsafe
}

// ExplainRun completes an answer whose headline is what the clients of a stress run have seen. The subject's finding explains that.
func (about Subject) ExplainRun(a *model.Answer, g *model.Group) {
	if g.Stress.Outcome != model.StressLost {
		a.Scope, a.Detail, a.Since, a.Unknown = model.ClusterScope, about.sayFinding(g), nil, nil
		return
	}

	a.Unsafe, a.Certainty, a.Detail = true, model.Likely, ""
	a.Because = cmp.Or(a.Because, about.sayFinding(g))
	if len(a.Deviations) > 0 {
		a.Deviations = slices.Clone(a.Deviations)
		a.Deviations[0].Certainty = model.Likely
	}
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
		return "The run did not finish. It had passed " + steps + "."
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
