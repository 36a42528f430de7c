package decision

import (
	"cmp"
	"path"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
)

// findInCalls returns the findings in a trace of the calls into a library.
func (dc *Decider) findInCalls(g *model.Group) model.Findings {
	r := g.Replay
	main, unused := dc.findMainInCalls(g)

	others := slices.Clone(main.Others)
	for _, d := range unused[:min(len(unused), mostOtherDeviations)] {
		// Beside a fault, a hint is usually its effect. Beside a panic, it may be the reason.
		mayExplainPanic := d.Must && slices.Index(r.Deviations[0].Parts, "panic") == 0
		if !r.IsExplained() || d.Level == model.FaultLevel || mayExplainPanic {
			others = append(others, answer.FindingOfDeviation(&d))
		}
	}

	return model.Findings{Symptom: main.Symptom, Cause: cmp.Or(findSendError(g, &main), findUntracedLoss(g, &main), main.Cause),
		Others: others, Limits: slices.Concat(main.Limits, listLimitsOfCalls(g, &main)), Deviations: r.Deviations,
		Pending: listPending(g, main.State())}
}

// findMainInCalls returns the symptom of a trace of calls with its cause, and the deviations that those do not use.
func (dc *Decider) findMainInCalls(g *model.Group) (main model.Findings, unused []model.Deviation) {
	r := g.Replay
	undecided := func(why string, steps ...model.AnswerStep) model.Findings {
		return model.Findings{Symptom: answer.Undecided(why, steps...)}
	}

	switch {
	case r.IsExplained():
		return dc.findInBrokenCall(g, &r.Deviations[0]), listUnused(g)
	case hasSuspect(r.Deviations):
		return dc.findInSuspectCall(g, &r.Deviations[0]), r.Deviations[1:]

	case r.Cut != nil && r.IsAtLimit:
		main = undecided("The trace reached its size limit before the run ended, and shows no fault up to there.",
			model.AnswerStep{Says: "Raise RAFTDIAG_TRACE_MIB (default 256), and run the test again."})
	case r.Cut != nil:
		main = undecided("The trace is cut, and shows no fault up to there.",
			model.AnswerStep{Says: "Check that the disk has room, record again, and pass the files unchanged."})
	case dc.failsWithoutStall(g):
		main = findUnexplainedFailure(g, "No call into "+r.Contract+" explains the failure.",
			answer.JoinSentences(sayCommonApplied(g), sayLastWrite(g)))
	case g.TestRun.Outcome == model.TestPassed && (len(g.Members.AbsentVoters()) > 0 || g.Verdict == model.Undecided):
		main = undecided("The trace shows no safety violation.") // it stopped its nodes, or never let them run
	case findProbesDoubt(g) != nil:
		main = model.Findings{Symptom: newSymptomOfProbesDoubt(findProbesDoubt(g))}
	default:
		main = dc.findInGroup(g)
	}
	return main, r.Deviations
}

// listLimitsOfCalls returns what a trace of calls does not show.
func listLimitsOfCalls(g *model.Group, main *model.Findings) (limits []string) {
	if isLossUntraced(g, main) && answer.MainEpisode(g).OpenPoints == nil { // otherwise the headline says so
		limits = append(limits, "The transport is not traced, so a message that is not sent or not stepped looks lost.")
	}

	for _, n := range g.Notes {
		if n.Name == endsEarly {
			limits = append(limits, answer.ToSentence(n.Summary))
		}
	}
	if missing := sayMissingCalls(g.Replay); missing != "" {
		limits = append(limits, missing)
	}
	return limits
}

// sayMissingCalls returns the sentence on the part of a trace that was not judged, or "".
func sayMissingCalls(r *model.Replay) string {
	switch {
	case r.Cut != nil && r.IsAtLimit:
		return "The trace reached its size limit (RAFTDIAG_TRACE_MIB) at " + namePlace(r.Cut.Source, r.Cut.Line) +
			"; later calls are missing."
	case r.Cut != nil:
		return "The trace is cut at " + namePlace(r.Cut.Source, r.Cut.Line) + "; later calls were not judged."
	case r.IsIncomplete:
		return "The trace has only a part of the run, so the rules that need its start were skipped."
	}
	return ""
}

// namePlace returns FILE:LINE, without the directory.
func namePlace(file string, line int64) string {
	return model.Position{Source: path.Base(file), Line: line}.String()
}

// isLossUntraced reports whether a symptom is that messages go missing between a Ready and a peer's Step, of which the calls into
// etcd's raft show nothing.
func isLossUntraced(g *model.Group, main *model.Findings) bool {
	return !g.Replay.IsExplained() && main.State() != model.Open && generic.Deref(answer.MainEpisode(g)).IsLossUntraced
}

// findUntracedLoss returns as much of the cause of lost messages as the calls show. It is nil if there is no such loss, or a deviation
// may explain it.
func findUntracedLoss(g *model.Group, main *model.Findings) *model.CauseFinding {
	if !isLossUntraced(g, main) || hasSuspect(g.Replay.Deviations) {
		return nil
	}

	named := generic.Deref(main.Cause)
	return &model.CauseFinding{Certainty: main.Certainty(), Steps: []model.AnswerStep{{Says: answer.MainEpisode(g).Remedy}},
		Finding: model.Finding{Rule: named.Rule, Basis: cmp.Or(named.Basis, main.Symptom.Basis), Nodes: named.Nodes, Lines: named.Lines,
			Summary: "Messages were lost or delayed between Ready and Step, in the program or on the network."}}
}

// findSendError returns the error that the program's transport keeps printing, as the cause of lost messages: the trace shows that they do
// not arrive, and the error says why. It is nil if there is none.
func findSendError(g *model.Group, main *model.Findings) *model.CauseFinding {
	quote := generic.Deref(g.Replay.Ending).SendError
	if quote == nil || g.Replay.IsExplained() || !losesMessages(g, main) {
		return nil
	}
	name := errclass.Of(quote.Text).InTransport
	if name == "" {
		return nil
	}

	row := causes.For(name, model.System(g.Replay.Contract))
	says := answer.SayCause(name, row.Title, answer.About(g, nil)) + ` The program keeps printing "` + logtext.Essence(quote.Text) + `".`
	return &model.CauseFinding{Certainty: model.Likely, Steps: []model.AnswerStep{{Says: cmp.Or(row.Under(main.Point()).Code, row.Remedy)}},
		Finding: model.Finding{Rule: name, Basis: model.ObservedBasis, Summary: says, Lines: []model.Quote{*quote}}}
}

// losesMessages reports whether some findings are that messages between running nodes do not arrive.
func losesMessages(g *model.Group, main *model.Findings) bool {
	if list := g.Replay.Deviations; hasSuspect(list) {
		return slices.Contains(list[0].Parts, "send")
	}
	e := answer.MainEpisode(g)
	return main.IsFailing() && e != nil && cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint) == causes.NoDelivery
}

// findStallOfCalls returns where writes stop at the end of a trace, as the symptom of a call. It is nil if that is not proven.
func (dc *Decider) findStallOfCalls(g *model.Group) *model.StateFinding {
	e := answer.MainEpisode(g)
	if e == nil || !e.IsOngoing() {
		return nil
	}
	symptom := dc.FindSymptom(g, answer.IndexOf(g, e), dc.HeadlineAfter(g, e))

	// Unanswered heartbeats also count as H2, whose sentence says that an append arrived. A trace of calls would show that.
	hasArrived := func(p model.PairRow) bool { return p.Type == model.MsgApp.String() && p.Delivered > 0 }
	lacksAppend := symptom.Point == causes.NoResponse && !slices.ContainsFunc(g.Ledgers.Pairs, hasArrived)
	in := verify.Input{Findings: model.Findings{Symptom: symptom}, Group: g}
	if symptom.Point == "" || lacksAppend || in.FindFailure() != nil {
		return nil
	}

	// The call has the times and the counts that matter.
	symptom.Detail, symptom.Since = "", nil
	return symptom
}

// findInBrokenCall returns the findings of a trace whose failure d explains.
func (dc *Decider) findInBrokenCall(g *model.Group, d *model.Deviation) model.Findings {
	// A Node still accepts input while its loop stands still, so the stage at which a write waits is chance.
	isLoopStuck := g.Replay.Contract == string(model.EtcdRaft) && (d.Rule == "loop-blocked" || d.Rule == "no-advance")

	// Only a lost message is known to be why a single member lags.
	symptom, cause := dc.findStallOfCalls(g), answer.CauseOfDeviation(d, cmp.Or(d.Certainty, model.Proven))
	isItsStall := symptom != nil && (answer.MainEpisode(g).Impact != model.NoImpact || d.Rule == answer.MessageLost)

	if isItsStall && !isLoopStuck && !d.Unsafe {
		symptom.State = answer.StateOfBrokenRule(g, d)
	} else {
		symptom = newSymptomOfDeviation(g, d)
		symptom.Detail, cause.Summary = sayOtherNodes(d), ""
	}

	symptom.IsUnsafe = g.Verdict == model.Unsafe
	if v := findUnstatedViolation(g); v != nil {
		symptom.Detail, cause.Lines = sayViolation(v), answer.AddLines(d.Proof, v.Evidence)
	}
	return model.Findings{Symptom: symptom, Cause: cause}
}

// sayOtherNodes completes the summary of d, which is about one node, and says how sure it is as the cause.
func sayOtherNodes(d *model.Deviation) string {
	others := generic.Filter(d.Nodes, func(n string) bool { return n != d.Node })
	if len(others) == 0 || d.Rule == answer.MessageLost { // its summary names all links
		return sayCertainty(d)
	}
	return answer.JoinSentences("Also seen on "+phrase.Nodes(others)+".", sayCertainty(d))
}

// hasSuspect reports whether the first of some deviations is one that a correct program can show too, as when its test cuts a link.
func hasSuspect(deviations []model.Deviation) bool {
	return len(deviations) > 0 && deviations[0].IsSuspect
}

// findInSuspectCall returns the findings of a trace whose failure d may explain.
func (dc *Decider) findInSuspectCall(g *model.Group, d *model.Deviation) model.Findings {
	cause := answer.CauseOfDeviation(d, model.Possible)
	cause.Rule = "" // a cause of the catalogue would be a claim

	if symptom := cmp.Or(dc.findStallOfCalls(g), findOverdueWork(g)); symptom != nil {
		return model.Findings{Symptom: symptom, Cause: cause}
	}

	var others []model.Finding
	if e := answer.MainEpisode(g); e != nil && e.IsOngoing() && e.FailurePoint == nil && !dc.decidesNothing(g) {
		others = []model.Finding{dc.FindingOfEpisode(g, e)}
	}
	return model.Findings{Symptom: answer.Undecided("No call into " + g.Replay.Contract + " is proven wrong."), Cause: cause, Others: others}
}

// hasBrokenCall ranks the clusters of one trace: a broken call in one says more than its symptoms in another.
func hasBrokenCall(g *model.Group) bool { return g.Replay.IsExplained() && g.Replay.Contract != "" }
