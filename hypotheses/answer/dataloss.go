package answer

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// CopyFirst returns the step that keeps every copy of the data.
func CopyFirst() model.AnswerStep {
	return model.AnswerStep{Says: "Back up the data directory of every member before you start, remove or restore any of them.",
		Run: []string{}, IsBackup: true}
}

// PutCopyFirst makes the copy the first step, unless a step has it already.
func PutCopyFirst(a *model.Answer) {
	if !slices.ContainsFunc(a.Steps, func(s model.AnswerStep) bool { return s.IsBackup }) {
		a.Steps = slices.Insert(slices.Clone(a.Steps), 0, CopyFirst())
	}
}

// DestroysData reports whether any step of an answer moves or deletes data.
func DestroysData(a *model.Answer) bool {
	return slices.ContainsFunc(a.Steps, func(s model.AnswerStep) bool { return s.Destroys })
}

// addBackup makes the backup the first step if data is already at risk. Otherwise the checks and the safe repairs
// come first, and each procedure that destroys data begins with it.
func addBackup(a *model.Answer) {
	isAtRisk := a.Data.Risk != model.NoRisk || slices.ContainsFunc(a.Data.Nodes, func(n model.NodeData) bool {
		return n.StartedEmpty || n.Forced || n.Damage != ""
	})
	hasNoHeading := slices.ContainsFunc(a.Steps, func(s model.AnswerStep) bool { return s.Destroys && s.Heading == nil && !s.IsPart })
	backup := Say("backup", phrase.Values{})

	switch {
	case isAtRisk || hasNoHeading:
		PutCopyFirst(a)
	case !slices.ContainsFunc(a.Steps, func(s model.AnswerStep) bool { return s.Says == backup }):
		var steps []model.AnswerStep
		for _, s := range a.Steps {
			steps = append(steps, s)
			if s.Destroys && s.Heading != nil {
				steps = append(steps, model.AnswerStep{Says: backup, Run: []string{}, When: s.When, IsPart: true})
			}
		}
		a.Steps = steps
	}
}

// HasBetterCopy reports whether a member other than these nodes leads at the end of the logs, or has the data to keep.
func HasBetterCopy(a *model.Answer, g *model.Group, nodes []string) bool {
	isOther := func(name string) bool { return !slices.Contains(nodes, name) && !g.Members.StatusOf(name).IsAbsent() }
	if terms := g.Ledgers.Leadership; len(terms) > 0 {
		if t := terms[len(terms)-1]; t.Leader != nil && t.To == nil && isOther(*t.Leader) {
			return true
		}
	}
	return a.Data != nil && slices.ContainsFunc(a.Data.Keep, func(name string) bool { return !slices.Contains(nodes, name) })
}

// IsUnconditionalLoss reports whether a step destroys data and has no precondition.
func IsUnconditionalLoss(s model.AnswerStep) bool { return s.Destroys && s.When == nil }

// GuardLosses puts the first step that destroys data, and the unconditional ones after it, under the condition that a copy exists.
func GuardLosses(steps []model.AnswerStep) []model.AnswerStep {
	steps = slices.Clone(steps)
	if first := slices.IndexFunc(steps, IsUnconditionalLoss); first >= 0 {
		for i := range steps[first:] {
			step := &steps[first+i]
			step.When = cmp.Or(step.When, new("it is confirmed that another member or a backup has the data"))
		}
	}
	return steps
}

// GuardUnjustifiedLosses puts the steps that destroy data under a condition, unless the cause is proven and no data is at stake
// that only the node to repair has.
func GuardUnjustifiedLosses(a *model.Answer, g *model.Group) {
	if !IsProven(a) || causes.Has(*a.Cause, causes.RemedyMovesData) && !HasBetterCopy(a, g, CauseNodes(a)) {
		a.Steps = GuardLosses(a.Steps)
	}
}

// DropLosses removes the procedures that lose data. It is for a cause that is a guess: one of several that fit, or
// taken from lines that were parsed heuristically.
func DropLosses(a *model.Answer) {
	kept, isDropped := []model.AnswerStep{}, false
	for _, step := range a.Steps {
		isDropped = step.Destroys || isDropped && step.IsPart
		if !isDropped {
			kept = append(kept, step)
		}
	}
	a.Steps = kept
}
