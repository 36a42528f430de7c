package decision

import (
	"cmp"
	"path"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// findInStacks returns the findings of a failed test's logs together with the panic, hang or data race in its output. A stuck write keeps
// its hypothesis and its state, and a safety violation its label.
func findInStacks(g *model.Group, logs *model.Findings) model.Findings {
	deviations, fresh := slices.Clone(logs.Deviations), testfail.Deviations(g.TestRun.Failure)
	switch isMerged := slices.ContainsFunc(deviations, testfail.IsFromStacks); {
	case isMerged && deviations[0].Explains, !isMerged && len(fresh) == 0:
		return *logs
	case isMerged: // with the trace of a hand-written Raft
		fresh = nil
	default:
		deviations = mergeStacks(g, logs, fresh)
	}

	symptom, cause, limits := logs.Symptom, logs.Cause, logs.Limits
	switch d := &deviations[0]; {
	case !isHangOrRace(d):
	case d.Explains && symptom.Point != "" && logs.IsFailing():
		cause = answer.CauseOfDeviation(d, model.Likely)
	case d.Explains:
		symptom, cause, limits = newSymptomOfStacks(d), newCauseInHeadline(d), nil
	case suspectsStacks(deviations, logs):
		cause = answer.CauseOfDeviation(d, model.Possible)
	default:
		d.IsSuspect = false
	}

	others := slices.Clone(logs.Others)
	for i, d := range fresh {
		isCause := i == 0 && cause != logs.Cause
		if !isCause && d.Rule != "panic" { // the test's message has a panic
			others = append(others, answer.FindingOfDeviation(&d))
		}
	}

	var support model.Support
	if cause == logs.Cause { // the limits of the logs are not those of the stacks
		support = logs.Support
	}
	return choice(symptom, cause, support, &model.Findings{Others: others, Limits: limits, Deviations: deviations, Pending: logs.Pending})
}

func newSymptomOfStacks(d *model.Deviation) *model.StateFinding {
	symptom := answer.NewSymptom(answer.Headline{State: answer.StateOfDeviation(d), Says: d.Summary}, answer.FindingOfDeviation(d))
	symptom.Detail = sayCertainty(d)
	return symptom
}

// newCauseInHeadline returns a deviation as the cause of a symptom that states it.
func newCauseInHeadline(d *model.Deviation) *model.CauseFinding {
	cause := answer.CauseOfDeviation(d, cmp.Or(d.Certainty, model.Proven))
	cause.Summary = ""
	return cause
}

// isHangOrRace reports whether stacks show d. A panic is left to findInPanic.
func isHangOrRace(d *model.Deviation) bool { return testfail.IsFromStacks(*d) && d.Rule != "panic" }

// suspectsStacks reports whether the first of some deviations is a hang or a data race, and all that can be offered as a cause.
func suspectsStacks(deviations []model.Deviation, found *model.Findings) bool {
	return hasSuspect(deviations) && isHangOrRace(&deviations[0]) && found.CauseName() == ""
}

// mergeStacks ranks the deviations from the stacks among those of some findings.
func mergeStacks(g *model.Group, logs *model.Findings, fresh []model.Deviation) []model.Deviation {
	first := &fresh[0]

	// A panic is often the effect of what the trace shows.
	showsFault := g.Replay.IsExplained() || logs.Point() != "" || logs.CauseName() != ""
	isEffect := g.TestRun.Failure.IsPanic && showsFault
	if logs.Symptom.IsUnsafe || isEffect {
		first.Explains, first.IsSuspect = false, false
	}

	isBlockedCall := len(logs.Deviations) > 0 && includesBlocked(first, &logs.Deviations[0])
	if isBlockedCall && first.IsSuspect { // the mutex belongs to a running node
		first.Certainty = model.Likely
	}
	return testfail.Merge(fresh, slices.Clone(logs.Deviations), isBlockedCall)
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
