package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// OfStress returns the answer for a run of raftdiag stress to which the logs of g add nothing.
func OfStress(g *raftdiag.Group) raftdiag.Answer {
	run := g.Stress
	a := raftdiag.Answer{Scope: raftdiag.ClusterScope, Certainty: raftdiag.Proven, Group: g.Group,
		Unsafe: IsUnsafeToClients(run), Proof: run.Evidence}
	Conclude(&a, g, Subject{Topic: Journal})
	if run.Outcome == raftdiag.StressPassed {
		a.Detail = sayReadBack(run)
	}
	if run.Witness != nil {
		a.Detail = sayCircumstances(run)
	}

	if breaches := g.Breaches(); len(breaches) > 0 {
		a.Also = []string{SayDeviation(&breaches[0])}
	} else if g.Audit != nil && run.Witness == nil { // the audit sees no reads
		a.Detail = strings.TrimSpace(a.Detail + " The audit found no broken invariant.")
	}
	if advice := AdviseOnStress(run); advice != "" {
		a.Steps = []raftdiag.AnswerStep{{Says: advice}}
	}

	// A trace proves that the call is broken, but not that it has caused what the clients saw.
	if g.Replay.IsExplained() {
		d := g.Replay.Deviations[0]
		d.Certainty = raftdiag.Likely
		a.Certainty, a.Because, a.Proof = d.Certainty, d.Summary, d.Proof
		a.Deviations, a.Steps = []raftdiag.Deviation{d}, []raftdiag.AnswerStep{{Says: d.NextStep}}
	}
	return a
}

// IsUnsafeToClients reports whether the clients of a run have seen a breach of safety, which needs no line of a log. run may be nil.
func IsUnsafeToClients(run *raftdiag.StressRun) bool {
	return run != nil && run.Outcome.Verdict() == raftdiag.Unsafe
}

// ExplainRun completes an answer whose headline is what the clients of a stress run have seen. The subject's finding explains that.
func (about Subject) ExplainRun(a *raftdiag.Answer, g *raftdiag.Group) {
	if g.Stress.Outcome != raftdiag.StressLost {
		a.Scope, a.Detail, a.Since, a.Unknown = raftdiag.ClusterScope, about.sayFinding(g), nil, nil
		return
	}

	a.Unsafe, a.Certainty, a.Detail = true, raftdiag.Likely, ""
	a.Because = cmp.Or(a.Because, about.sayFinding(g))
	if len(a.Deviations) > 0 {
		a.Deviations = slices.Clone(a.Deviations)
		a.Deviations[0].Certainty = raftdiag.Likely
	}
}

// FailsAudit reports whether the logs of a group fail a step of raftdiag stress. A breach that is only possible does not.
func FailsAudit(g *raftdiag.Group) bool {
	isFirm := func(d raftdiag.Deviation) bool { return d.Certainty != raftdiag.Possible }

	// A call that only stops progress fails a step by its effect.
	hasUnsafeCall := g.Replay.IsExplained() && g.Replay.Deviations[0].Must
	return len(g.Violations) > 0 || slices.ContainsFunc(g.Breaches(), isFirm) || hasUnsafeCall
}

// SayStress returns the sentence for the outcome of a run.
func SayStress(run *raftdiag.StressRun) string {
	steps := phrase.CountOf(len(run.Passed), "step")
	switch run.Outcome {
	case raftdiag.StressPassed:
		return "The cluster passed " + steps + ", and failed none."
	case raftdiag.StressUnfinished:
		return "The run did not finish. It had passed " + steps + "."
	}
	return run.Summary
}

func sayReadBack(run *raftdiag.StressRun) string {
	writes := phrase.CountOf(run.Acknowledged, "write")
	if run.ReadBack == 0 {
		return writes + " succeeded. Pass --get or --read to check that none is lost."
	}

	text := fmt.Sprintf("%s succeeded, and none of the %s that were read back was lost.", writes, phrase.Count(run.ReadBack))
	if run.CheckedReads > 0 {
		text += fmt.Sprintf(" All %s reads of overwritten keys were linearizable.", phrase.Count(run.CheckedReads))
	}
	return text
}

// AdviseOnStress returns the next step after a failure whose cause the logs do not show, or the empty string if there is none.
func AdviseOnStress(run *raftdiag.StressRun) string {
	switch run.Outcome {
	case raftdiag.StressNoWrites:
		return adviseOnNoWrites(run)
	case raftdiag.StressUnfinished:
		return "Run it again."
	case raftdiag.StressExited:
		return "Read the end of that node's log. A restart repeats its command, with the same $DATA."
	case raftdiag.StressBehind:
		return "Check that the node has joined, that the leader reconnects to it and resends what it lacks, and that it applies those entries."
	case raftdiag.StressNoMajority:
		return "Check that the write command tests the reply, that the server reports success only after the entry is committed, " +
			"and that its quorum counts all voters, also unreachable ones."
	case raftdiag.StressUnreadable:
		return "Check that the read command fits the write command, that each write has its own key, " +
			"and that the server reports success only after the entry is applied."
	case raftdiag.StressUnreliable:
		return "Find out from the client's output why the reads fail. If that is by design, retry in the read command, or raise --timeout."
	case raftdiag.StressNonlinearizable:
		return adviseOnWitness(run)
	case raftdiag.StressLost:
		if run.Lacking != "" {
			return "Check how " + run.Lacking + " gets its state: that it loads each snapshot that it receives or has stored, " +
				"replaces conflicting entries, and applies every committed one."
		}
		return "Check that the write command tests the reply, that the server reports success only for that write's own committed entry, " +
			"and that a restart restores the log and the state machine."
	}
	return ""
}

func adviseOnNoWrites(run *raftdiag.StressRun) string {
	switch {
	case run.Acknowledged == 0 && len(run.Stopped) > 0:
		return "Check the write command against its output. If the cluster needs all nodes for its first start, omit late-start from --steps."
	case run.Acknowledged == 0:
		return "Check the write command against its output, and that the nodes form a cluster."
	case run.CutOff != "":
		return "Check that elections, commits and replies need only a majority, and that each call to the node that is cut off has a timeout."
	case len(run.Stopped) > 0:
		return "Check that elections, commits and replies need only a majority, and that no call to the stopped node blocks the others."
	}
	return "Check that the nodes reconnect and elect a leader, and that the leader responds to its clients."
}
