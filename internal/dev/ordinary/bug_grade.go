package ordinary

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/model"
)

// A Result is how far an answer leads an author to a bug.
type Result int

// The results.
const (
	Harmless Result = iota // the run has no visible harm, and the answer is not false
	Solved                 // the first deviation explains the failure, and one of its first two parts is the bug's
	Noticed                // there is an alarm, and nothing in it is false
	Missed
	False
)

// A BugGrade is how an answer compares with a [BugRun].
type BugGrade struct {
	Result    Result
	False     string // its false statement, or ""
	NamesRule bool   // the first deviation explains the failure, and is the rule that the bug breaks
}

// Grade compares an answer with the harm of the run, and with its bug. A correct program is Harmless or False.
func (r *BugRun) Grade(a *model.Answer) BugGrade {
	if r.hasEarlierRuns {
		a = readAsNextRun(a)
	}

	var parts []string
	var g BugGrade
	if len(a.Deviations) > 0 && a.Deviations[0].Explains {
		first := a.Deviations[0]
		g.NamesRule = first.Rule == string(r.Bug.Rule)
		parts = listBlamedParts(a, &first)
	}

	g.False = r.checkState(a)
	if g.False == "" {
		g.False = r.checkBlame(a)
	}

	isAlarm := a.Unsafe || a.State == model.Down || a.State == model.Impaired
	switch {
	case g.False != "":
		g.Result = False
	case !r.IsOn || !r.Harm.IsVisible():
		g.Result = Harmless
	case !isAlarm:
		g.Result = Missed
	case parts != nil:
		g.Result = Solved
	default:
		g.Result = Noticed
	}
	return g
}

// listBlamedParts returns the first two parts of a deviation, or none if it is a guess.
func listBlamedParts(a *model.Answer, d *model.Deviation) (parts []string) {
	if a.Certainty == model.Possible || d.Certainty == model.Possible {
		return nil
	}

	for _, part := range d.Parts[:min(2, len(d.Parts))] {
		// A program on a library hangs in its loop.
		if part == "loop" {
			part = "hang"
		}
		parts = append(parts, part)
	}
	return parts
}

func (r *BugRun) checkState(a *model.Answer) string {
	h := r.Harm
	isCalm := !a.Unsafe && (a.State == model.Fine || a.State == model.Recovered)
	isAlarm := a.State == model.Down || a.State == model.Impaired
	mayBeUnsafe := h.Violation != "" || r.IsOn && r.Bug.BreaksSafety()

	// DOWN may also be said of a single node.
	saysWritesFail := a.State == model.Down && (a.Scope == model.ClusterScope || paperraft.ListNamed(a) != nil)

	switch {
	case a.Unsafe && !mayBeUnsafe:
		return "unsafe"
	case isCalm && (h.WritesFail || h.Stalled != nil) && !r.IsHarmHidden:
		return fmt.Sprintf("%s while %v", a.State, h)
	case saysWritesFail && h.IsServing && !a.Unsafe:
		return "down while writes succeed"
	case isAlarm && !r.IsOn && h.IsServing && h.IsIntact && !h.IsVisible():
		return fmt.Sprintf("%s while all members work", a.State)
	}
	return ""
}

func (r *BugRun) checkBlame(a *model.Answer) string {
	if !r.IsOn {
		return FindBlame(a)
	}
	return FindOtherBlame(a, r.Bug)
}

// FindOtherBlame describes the first deviation if it blames other parts of the program than that of its bug, or returns "".
func FindOtherBlame(a *model.Answer, bug paperraft.Bug) string {
	if len(a.Deviations) == 0 || !a.Deviations[0].Explains {
		return ""
	}

	parts := listBlamedParts(a, &a.Deviations[0])
	if parts == nil || slices.Contains(parts, bug.Part) {
		return ""
	}
	return fmt.Sprintf("%s in %v for a bug in %s", a.Deviations[0].Rule, parts, bug.Part)
}

// FindBlame describes the first deviation that an answer holds against a correct program, or returns "".
func FindBlame(a *model.Answer) string {
	for _, d := range a.Deviations {
		if d.Explains || d.IsInvariant {
			return d.Rule + " in a correct program"
		}
	}
	return ""
}
