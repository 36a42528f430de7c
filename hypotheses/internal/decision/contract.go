package decision

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// deriveFromContract makes the answer for a trace of the calls into a library.
func (dc *Decider) deriveFromContract(g *model.Group) model.Answer {
	r := g.Replay
	a, others := dc.ofCalls(g)

	if !r.IsExplained() {
		limitToCalls(&a, g)
	}
	preferSendError(&a, g)
	addPending(&a, g)

	a.Deviations = r.Deviations
	for _, d := range others[:min(len(others), mostOtherDeviations)] {
		// Beside a fault, a hint is usually its effect. Beside a panic, it may be the reason.
		mayExplainPanic := d.Must && slices.Index(r.Deviations[0].Parts, "panic") == 0
		if !r.IsExplained() || d.Level == model.FaultLevel || mayExplainPanic {
			a.Also = append(a.Also, answer.SayDeviation(&d))
		}
	}

	for _, n := range g.Notes {
		if n.Name == endsEarly {
			a.Unknown = append(a.Unknown, answer.ToSentence(n.Summary))
		}
	}
	if missing := sayMissingCalls(r); missing != "" {
		a.Unknown = append(a.Unknown, missing)
	}
	return a
}

// ofCalls returns the main statement about a trace of calls, and the deviations that it does not use.
func (dc *Decider) ofCalls(g *model.Group) (a model.Answer, others []model.Deviation) {
	r := g.Replay
	a.Certainty, others = model.Proven, r.Deviations

	switch {
	case r.IsExplained():
		a = dc.ofBrokenCall(g, &r.Deviations[0])
		others = others[1:]
		if a.Unsafe && !r.Deviations[0].Unsafe {
			others = addViolation(&a, g, others)
		}

	case len(others) > 0 && others[0].IsSuspect:
		a = dc.ofSuspectCall(g, &r.Deviations[0])
		others = others[1:]

	case r.Cut != nil && r.IsAtLimit:
		leaveOpen(&a, g, "The trace reached its size limit before the run ended, and shows no fault up to there.")
		a.Steps = []model.AnswerStep{{Says: "Raise RAFTDIAG_TRACE_MIB (default 256), and run the test again."}}
	case r.Cut != nil:
		leaveOpen(&a, g, "The trace is cut, and shows no fault up to there.")
		a.Steps = []model.AnswerStep{{Says: "Check that the disk has room, record again, and pass the files unchanged."}}
	case dc.failsWithoutStall(g):
		a = ofUnexplainedFailure(g, "No call into "+r.Contract+" explains the failure.")
		if applied := findCommonApplied(g); applied > 0 { // the state machine is not traced
			a.Detail = fmt.Sprintf("All nodes were given the committed entries up to index %d.", applied)
		}
		a.Detail = strings.TrimSpace(a.Detail + " " + sayLastWrite(g))

	case g.TestRun.Outcome == model.TestPassed && (len(g.Members.AbsentVoters()) > 0 || g.Verdict == model.Undecided):
		// It stopped its nodes, or never let them run.
		leaveOpen(&a, g, "The trace shows no safety violation.")

	default:
		a = dc.deriveFromFindings(g)
		askForLongerTrace(&a, g)
	}
	return a, others
}

// sayMissingCalls returns the sentence on the part of a trace that was not judged, or "".
func sayMissingCalls(r *model.Replay) string {
	switch {
	case r.Cut != nil && r.IsAtLimit:
		return fmt.Sprintf("The trace reached its size limit (RAFTDIAG_TRACE_MIB) at %s:%d; later calls are missing.",
			path.Base(r.Cut.Source), r.Cut.Line)
	case r.Cut != nil:
		return fmt.Sprintf("The trace is cut at %s:%d; later calls were not judged.", path.Base(r.Cut.Source), r.Cut.Line)
	case r.IsIncomplete:
		return "The trace has only a part of the run, so the rules that need its start were skipped."
	}
	return ""
}

// sayFineCalls returns the headline for the calls into etcd's raft if they show no fault.
func sayFineCalls(g *model.Group) string {
	const limit = " Whether the program applies entries and answers clients is not traced."
	if answer.ShowsCommit(g) {
		return "Raft commits entries." + limit
	}
	return "No fault found in the calls into Raft." + limit
}

// limitToCalls keeps an answer within what the calls into etcd's raft show, which is nothing between a Ready and a peer's Step.
func limitToCalls(a *model.Answer, g *model.Group) {
	e := answer.MainEpisode(g)
	if a.State != model.Open && generic.Deref(e).IsLossUntraced {
		if e.OpenPoints == nil { // otherwise the headline says so
			a.Unknown = append(a.Unknown, "The transport is not traced, so a message that is not sent or not stepped looks lost.")
		}
		if d := g.Replay.Deviations; len(d) == 0 || !d[0].IsSuspect {
			a.Because = "Messages were lost or delayed between Ready and Step, in the program or on the network."
			a.Steps = []model.AnswerStep{{Says: e.Remedy}}
		}
	}
}

// ofStall returns where writes stop at the end of the trace, without a cause. ok is false if that is not proven.
func (dc *Decider) ofStall(g *model.Group) (a model.Answer, ok bool) {
	e := answer.MainEpisode(g)
	if e == nil || !e.IsOngoing() {
		return a, false
	}

	a = dc.OfEpisode(g, e)
	dropCause(&a)
	a.Unknown, a.Also, a.Steps = nil, nil, nil

	// Unanswered heartbeats also count as H2, whose sentence says that an append arrived. A trace of calls would show that.
	hasArrived := func(p model.PairRow) bool { return p.Type == model.MsgApp.String() && p.Delivered > 0 }
	if generic.Deref(a.FailurePoint) == causes.NoResponse && !slices.ContainsFunc(g.Ledgers.Pairs, hasArrived) {
		return a, false
	}
	return a, a.FailurePoint != nil && (&verify.Input{Answer: &a, Group: g}).FindFailure() == nil
}

func (dc *Decider) ofBrokenCall(g *model.Group, d *model.Deviation) model.Answer {
	a, isStalled := dc.ofStall(g)
	// A Node still accepts input while its loop stands still, so the stage at which a write waits is chance.
	isLoopStuck := g.Replay.Contract == string(model.EtcdRaft) && (d.Rule == "loop-blocked" || d.Rule == "no-advance")

	// Only a lost message is known to be why a single member lags.
	e := answer.MainEpisode(g)
	isItsStall := isStalled && (e.Impact != model.NoImpact || d.Rule == answer.MessageLost)

	about := answer.Subject{Topic: answer.BrokenRule, Logs: dc.Source, Deviation: d}
	if isItsStall && !isLoopStuck && !d.Unsafe {
		about.Episode = e
		a.Because = d.Summary
		a.Detail = ""
		a.Since = nil
		if d.Cause == nil { // the screen labels only the causes of the catalogue
			a.Because = "Cause: " + answer.Uncapitalize(d.Summary, d.Nodes)
		}
	} else {
		a = model.Answer{Scope: model.NodeScope, Nodes: d.Nodes, Detail: sayOtherNodes(d)}
	}

	answer.Conclude(&a, g, about)
	blameDeviation(&a, d, d.Certainty)
	a.Unsafe = g.Verdict == model.Unsafe
	return a
}

// sayOtherNodes completes the summary of d, which is about one node, and says how sure it is as the cause.
func sayOtherNodes(d *model.Deviation) string {
	others := generic.Filter(d.Nodes, func(n string) bool { return n != d.Node })
	if len(others) == 0 || d.Rule == answer.MessageLost { // its summary names all links
		return sayCertainty(d)
	}
	return strings.TrimSpace("Also seen on " + phrase.Nodes(others) + ". " + sayCertainty(d))
}

func hasSuspectCall(a *model.Answer) bool {
	return len(a.Deviations) > 0 && a.Deviations[0].IsSuspect
}

// ofSuspectCall offers a deviation that a correct program can show too, as when its test cuts a link.
func (dc *Decider) ofSuspectCall(g *model.Group, d *model.Deviation) model.Answer {
	a, isStalled := dc.ofStall(g)
	if !isStalled {
		a, isStalled = ofLongWait(g)
	}

	if !isStalled {
		a = model.Answer{Certainty: model.Likely}
		leaveOpen(&a, g, "No call into "+g.Replay.Contract+" is proven wrong.")
		e := answer.MainEpisode(g)
		isUnlocated := e != nil && e.IsOngoing() && e.FailurePoint == nil
		if isUnlocated && !dc.decidesNothing(g) {
			a.Also = []string{dc.HeadlineOf(g, e)}
		}
	} else {
		a.Certainty = model.Possible
		a.Detail = ""
		a.Since = nil
	}

	a.Because = "Possible cause: " + answer.Uncapitalize(d.Summary, d.Nodes)
	a.Proof = d.Proof
	a.CauseKind = model.InferredCause
	a.Steps = []model.AnswerStep{{Says: d.NextStep}}
	return a
}

// hasBrokenCall ranks the clusters of one trace: a broken call in one says more than its symptoms in another.
func hasBrokenCall(g *model.Group) bool { return g.Replay.IsExplained() && g.Replay.Contract != "" }
