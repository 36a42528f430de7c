package decision

import (
	"cmp"
	"path"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// reportStacks adds the panic, hang or data race in a failed test's output to its answer. A stuck write keeps its hypothesis and
// its state, and a safety violation its label.
func reportStacks(a *model.Answer, g *model.Group) {
	// The replay of a hand-written Raft has merged them already, and ofDeviation has blamed one that explains the failure.
	if slices.ContainsFunc(a.Deviations, testfail.IsFromStacks) {
		if !a.Deviations[0].Explains {
			blameStacks(a, g)
		}
		return
	}

	found := testfail.Deviations(g.TestRun.Failure)
	if len(found) == 0 {
		return
	}
	mergeStacks(a, g, found)
	if blameStacks(a, g) {
		found = found[1:]
	}

	for _, d := range found {
		if d.Rule != "panic" { // the test's message has it
			a.Also = append(slices.Clip(a.Also), answer.SayDeviation(&d))
		}
	}
}

// blameStacks offers the first deviation of an answer as its cause, if that is a hang or a data race. It reports whether it did.
func blameStacks(a *model.Answer, g *model.Group) bool {
	d := &a.Deviations[0]
	switch {
	case !isHangOrRace(d):
		return false
	case d.Explains && a.FailurePoint != nil && answer.IsFailing(a):
		dropCause(a)
		a.Because = "Likely cause: " + answer.Uncapitalize(d.Summary, nil)
		a.Certainty = model.Likely
	case d.Explains:
		*a = model.Answer{Scope: model.NodeScope, Certainty: cmp.Or(d.Certainty, model.Proven),
			Group: a.Group, Detail: sayCertainty(d),
			Also: a.Also, Deviations: a.Deviations, Harmless: a.Harmless, Members: a.Members}
		answer.Conclude(a, g, answer.Subject{Topic: answer.Stacks, Deviation: d})
	case suspectsStacks(a):
		a.Because = "Possible cause: " + answer.Uncapitalize(d.Summary, nil)
	default:
		d.IsSuspect = false
		return false
	}

	a.CauseKind = kindOfDeviation(d)
	a.PossibleCauses = nil
	a.Proof = d.Proof
	a.Steps = []model.AnswerStep{{Says: d.NextStep}}
	return true
}

// isHangOrRace reports whether stacks show d. A panic is left to reportPanic.
func isHangOrRace(d *model.Deviation) bool { return testfail.IsFromStacks(*d) && d.Rule != "panic" }

// suspectsStacks reports whether a hang or a data race is all that an answer can offer as its cause.
func suspectsStacks(a *model.Answer) bool {
	return hasSuspectCall(a) && isHangOrRace(&a.Deviations[0]) && a.Cause == nil
}

// mergeStacks ranks the deviations from the stacks among those of an answer.
func mergeStacks(a *model.Answer, g *model.Group, found []model.Deviation) {
	first := &found[0]

	// A panic is often the effect of what the trace shows.
	showsFault := g.Replay.IsExplained() || a.FailurePoint != nil || a.Cause != nil
	isEffect := g.TestRun.Failure.IsPanic && showsFault
	if a.Unsafe || isEffect {
		first.Explains, first.IsSuspect = false, false
	}

	isBlockedCall := len(a.Deviations) > 0 && includesBlocked(first, &a.Deviations[0])
	if isBlockedCall && first.IsSuspect { // the mutex belongs to a running node
		first.Certainty = model.Likely
	}

	a.Deviations = testfail.Merge(found, slices.Clone(a.Deviations), isBlockedCall)
}

// doubtHealthByStacks withdraws a healthy verdict if the stacks of the failed test show a hang or a data race.
func doubtHealthByStacks(g *model.Group) {
	found := testfail.Deviations(g.TestRun.Failure)
	mayExplain := len(found) > 0 && (found[0].Explains || found[0].IsSuspect)
	if mayExplain && g.Verdict == model.Healthy && !g.TestRun.Failure.IsPanic {
		g.Verdict = model.Undecided
		g.Summary = "the stacks of the failed test point to " + found[0].Rule
	}
}

// includesBlocked reports whether held has a known lock site, and a goroutine at the line where a library's loop is blocked.
func includesBlocked(held, blocked *model.Deviation) bool {
	isKnown := held.Location != nil && len(held.Related) > 0 && held.Rule != testfail.DataRace.Name
	at := blocked.Location
	// A dump and a trace may give different directories for one file.
	return isKnown && at != nil && slices.ContainsFunc(held.Stacks, func(s model.Stack) bool {
		return len(s.Frames) > 0 && s.Frames[0].Line == at.Line && path.Base(s.Frames[0].File) == path.Base(at.File)
	})
}
