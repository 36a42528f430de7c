package decision

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// mostOtherDeviations limits the secondary deviations that an answer mentions.
const mostOtherDeviations = 2

// deriveReplayed makes the answer for the trace of a hand-written Raft.
func (dc *Decider) deriveReplayed(g *model.Group) (a model.Answer) {
	others := g.Replay.Deviations
	switch d := answer.MainDeviation(g); {
	case d != nil:
		a = dc.ofDeviation(g, d)
		others = others[min(1, len(others)):] // a deviation from stacks may be the only one
		if a.Unsafe && !d.Unsafe {
			others = addViolation(&a, g, others)
		}
	case isCleared(g):
		a = ofService(g)
	case dc.failsWithoutStall(g) && !hasOtherViolation(g):
		a = ofUnexplainedFailure(g, "The trace shows no broken rule of Raft that explains the failure.")
	default:
		a = dc.deriveFromFindings(g)
	}
	addPending(&a, g)

	a.Deviations = g.Replay.Deviations
	if suspectsStacks(&a) { // reportStacks offers that one as the cause
		others = a.Deviations[1:]
	}
	for _, d := range others[:min(len(others), mostOtherDeviations)] {
		a.Also = append(a.Also, answer.SayDeviation(&d))
	}
	if untraced := g.Replay.Untraced; len(untraced) > 0 {
		a.Unknown = append(a.Unknown, "The trace failed its self-check for "+phrase.List(untraced)+", so the rules that need that were skipped.")
	}
	if g.Replay.IsIncomplete && len(a.Deviations) > 0 {
		a.Unknown = append(a.Unknown, "Lines are missing from the trace, which can look like a deviation.")
	} else if g.Replay.IsIncomplete && a.State == model.Open {
		a.Unknown = append(a.Unknown, "Lines are missing from the trace, so some rules could not be checked.")
	}
	return a
}

func (dc *Decider) ofDeviation(g *model.Group, d *model.Deviation) model.Answer {
	about := answer.Subject{Topic: answer.BrokenRule, Logs: dc.Source, Deviation: d}
	a := model.Answer{Scope: model.NodeScope, Nodes: d.Nodes, Detail: sayRepeats(d)}
	answer.Conclude(&a, g, about)

	switch e := answer.MainEpisode(g); {
	case e == nil || !e.IsOngoing():
	case !d.Explains && dc.StateOf(g, e) == model.Open: // it only asks for more logs
	case !d.Explains:
		// The stall and the deviation are separate findings, and the state is that of the worse.
		a.Also = []string{dc.HeadlineOf(g, e)}
	case !g.TestRun.Outcome.IsFinished(): // the deviation is the reason for the hypothesis that fails
		a = dc.OfEpisode(g, e)
		a.Because, a.Rule = d.Summary, ""
	default:
		e = &g.Episodes[0]
		a.Episode = new(0)
		if point := cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint); point != "" {
			a.FailurePoint = &point
		}
		if e.Assumes != "" {
			a.Unknown = []string{answer.Say("assumes", phrase.Values{What: e.Assumes})}
		}
	}

	blameDeviation(&a, d, model.Proven)

	isAssumed := a.Episode != nil && g.Episodes[*a.Episode].Assumes != ""

	// A missing line can make a correct program look wrong. On such a trace, only lines that are present make a deviation unsafe.
	if isAssumed || g.Replay.IsIncomplete && !d.Unsafe {
		a.Certainty = model.Likely
	}

	a.Unsafe = g.Verdict == model.Unsafe
	if d.Certainty != "" && !d.Unsafe {
		a.Certainty, a.Detail = d.Certainty, strings.TrimSpace(a.Detail+" "+sayCertainty(d))
	}
	if g.TestRun.Outcome == model.TestFailed && !d.Explains {
		a.Unknown = append(a.Unknown, "The trace does not show that this is why the test failed.")
	}
	return a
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

func ofService(g *model.Group) model.Answer {
	a := model.Answer{Certainty: model.Likely,
		Detail:  fmt.Sprintf("No node skipped, repeated or changed an entry, up to index %d.", g.Replay.Agreed),
		Unknown: []string{"The trace does not show the contents of snapshots, or reads that bypass the log."},
		Steps: []model.AnswerStep{{Says: "Check how the service executes commands, detects duplicate requests, " +
			"matches results to waiting clients, and restores its state."}}}
	leaveOpen(&a, g, "Look at the service: Raft committed and applied the same commands in the same order.")
	return a
}

func sayRepeats(d *model.Deviation) string {
	switch {
	case d.Earlier != "":
		return "Earlier, " + answer.Uncapitalize(d.Earlier, d.Nodes)
	case d.Count > 1:
		return fmt.Sprintf("Seen %s, on %s.", phrase.Times(d.Count), phrase.Nodes(d.Nodes))
	}
	return ""
}

// addViolation states why a run is unsafe, where the main deviation does not. It returns the deviations that are left to mention.
func addViolation(a *model.Answer, g *model.Group, others []model.Deviation) []model.Deviation {
	v, _ := answer.MainFinding(g)
	if v == nil {
		return others
	}

	a.Detail = "Safety violation: " + v.Summary + "."
	a.Proof = slices.Clone(a.Proof)
	for _, q := range v.Evidence {
		if !slices.ContainsFunc(a.Proof, func(o model.Quote) bool { return o.Position() == q.Position() }) {
			a.Proof = append(a.Proof, q)
		}
	}

	if i := slices.IndexFunc(others, func(d model.Deviation) bool { return d.Unsafe }); i >= 0 {
		return slices.Delete(slices.Clone(others), i, i+1)
	}
	return others
}

func ofUnexplainedFailure(g *model.Group, headline string) model.Answer {
	a := model.Answer{Certainty: model.Proven}
	leaveOpen(&a, g, headline)

	step := "Check what the trace does not show: the state machine, the contents of commands and snapshots, and the test's own expectations."
	if i := slices.IndexFunc(g.Notes, func(n model.Note) bool { return n.Name == answer.StalledAtEnd }); i >= 0 {
		a.Also = []string{"At the end of the trace, " + g.Notes[i].Summary + "."}
		step = "Check whether the test leaves a majority running and connected, and allows for a change of leader. Then check the transport."
	}

	// Tests cut links on purpose, so a stall at the end is the lead only if the test failed by waiting.
	if kind, _ := testfail.Classify(g.TestRun.Failure); a.Also == nil || !kind.IsStall() {
		step = cmp.Or(kind.NextStep(), step)
	}
	if pending := generic.Deref(generic.Deref(g.Replay).Ending).Pending; len(pending) > 0 {
		step = "Unless the test waits for the pending work, " + answer.Uncapitalize(step, nil)
	}
	if g.TestRun.Failure == nil && g.TestRun.Name == "" {
		step += " A panic shows only in the test's output, so pass that too."
	}
	if applied := findCommonApplied(g); applied > 0 {
		a.Detail = fmt.Sprintf("All nodes applied the log up to index %d.", applied)
	}

	a.Steps = []model.AnswerStep{{Says: step}}
	return a
}

// findCommonApplied returns the applied index if it is the same on all nodes, or 0.
func findCommonApplied(g *model.Group) (applied uint64) {
	for i, n := range g.Nodes {
		if i > 0 && generic.Deref(n.Applied) != applied {
			return 0
		}
		applied = generic.Deref(n.Applied)
	}
	return applied
}
