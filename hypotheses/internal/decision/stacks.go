package decision

import (
	"cmp"
	"path"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/testrun/testfail"
)

// reportStacks adds the panic, hang or data race in a failed test's output to its answer. A stuck write keeps its hypothesis and
// its state, and a safety violation its label.
func reportStacks(a *raftdiag.Answer, g *raftdiag.Group) {
	// The replay of a hand-written Raft has merged them already.
	isReplayed := slices.ContainsFunc(a.Deviations, testfail.IsFromStacks)
	if !isReplayed {
		mergeStacks(a, g)
	}
	if len(a.Deviations) == 0 || !testfail.IsFromStacks(a.Deviations[0]) {
		return
	}

	d := &a.Deviations[0]
	switch {
	case d.Rule == "panic" || d.Explains && isReplayed: // reportPanic or ofDeviation has made the answer
		return
	case d.Explains && a.FailurePoint != nil && answer.IsFailing(a):
		dropCause(a)
		a.Because = "Likely cause: " + answer.Uncapitalize(d.Summary, nil)
		a.Certainty = raftdiag.Likely
	case d.Explains:
		*a = raftdiag.Answer{State: stateOfDeviation(d), Scope: raftdiag.NodeScope, Certainty: cmp.Or(d.Certainty, raftdiag.Proven),
			Group: a.Group, Headline: d.Summary, Detail: sayCertainty(d),
			Also: a.Also, Deviations: a.Deviations, Harmless: a.Harmless, Members: a.Members}
	case d.IsSuspect && a.Cause == nil:
		a.Because = "Possible cause: " + answer.Uncapitalize(d.Summary, nil)
	default:
		d.IsSuspect = false
		return
	}

	a.Also = slices.DeleteFunc(slices.Clone(a.Also), func(text string) bool { return text == answer.SayDeviation(d) })
	a.CauseKind = kindOfDeviation(d)
	a.PossibleCauses = nil
	a.Proof = d.Proof
	a.Steps = []raftdiag.AnswerStep{{Says: d.NextStep}}
}

// mergeStacks ranks the deviations from the stacks among those of an answer.
func mergeStacks(a *raftdiag.Answer, g *raftdiag.Group) {
	found := testfail.Deviations(g.TestRun.Failure)
	if len(found) == 0 {
		return
	}
	first := &found[0]

	// A panic is often the effect of what the trace shows.
	isEffect := g.TestRun.Failure.IsPanic && (g.Replay.IsExplained() || a.FailurePoint != nil || a.Cause != nil)
	if a.Unsafe || isEffect {
		first.Explains, first.IsSuspect = false, false
	}

	isBlockedCall := len(a.Deviations) > 0 && includesBlocked(first, &a.Deviations[0])
	if isBlockedCall && first.IsSuspect { // the mutex belongs to a running node
		first.Certainty = raftdiag.Likely
	}

	a.Deviations = testfail.Merge(found, slices.Clone(a.Deviations), isBlockedCall)
	for _, d := range found {
		if d.Rule != "panic" { // the test's message has it
			a.Also = append(slices.Clip(a.Also), answer.SayDeviation(&d))
		}
	}
}

// doubtHealthByStacks withdraws a healthy verdict if the stacks of the failed test show a hang or a data race.
func doubtHealthByStacks(g *raftdiag.Group) {
	found := testfail.Deviations(g.TestRun.Failure)
	if len(found) > 0 && (found[0].Explains || found[0].IsSuspect) && g.Verdict == raftdiag.Healthy && !g.TestRun.Failure.IsPanic {
		g.Verdict = raftdiag.Undecided
		g.Summary = "the stacks of the failed test point to " + found[0].Rule
	}
}

// includesBlocked reports whether held has a known lock site, and a goroutine at the line where a library's loop is blocked.
func includesBlocked(held, blocked *raftdiag.Deviation) bool {
	isKnown := held.Location != nil && len(held.Related) > 0 && held.Rule != testfail.DataRace.Name
	at := blocked.Location
	// A dump and a trace may give different directories for one file.
	return isKnown && at != nil && slices.ContainsFunc(held.Stacks, func(s raftdiag.Stack) bool {
		return len(s.Frames) > 0 && s.Frames[0].Line == at.Line && path.Base(s.Frames[0].File) == path.Base(at.File)
	})
}

// stateOfDeviation returns the state for a deviation that explains a failure without an episode.
func stateOfDeviation(d *raftdiag.Deviation) raftdiag.AnswerState {
	// The race detector fails a test whose cluster still commits.
	if d.Rule == testfail.DataRace.Name {
		return raftdiag.Impaired
	}
	return raftdiag.Down
}
