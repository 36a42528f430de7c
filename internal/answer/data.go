package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// CopyFirst returns the step that keeps every copy of the data.
func CopyFirst() raftdiag.AnswerStep {
	return raftdiag.AnswerStep{Says: "Back up the data directory of every member before you start, remove or restore any of them.",
		Run: []string{}, IsBackup: true}
}

// PutCopyFirst makes the copy the first step, unless a step has it already.
func PutCopyFirst(a *raftdiag.Answer) {
	if !slices.ContainsFunc(a.Steps, func(s raftdiag.AnswerStep) bool { return s.IsBackup }) {
		a.Steps = slices.Insert(slices.Clone(a.Steps), 0, CopyFirst())
	}
}

// DestroysData reports whether any step of an answer moves or deletes data.
func DestroysData(a *raftdiag.Answer) bool {
	return slices.ContainsFunc(a.Steps, func(s raftdiag.AnswerStep) bool { return s.Destroys })
}

// addBackup makes the backup the first step if data is already at risk. Otherwise the checks and the safe repairs
// come first, and each procedure that destroys data begins with it.
func addBackup(a *raftdiag.Answer) {
	isAtRisk := a.Data.Risk != raftdiag.NoRisk || slices.ContainsFunc(a.Data.Nodes, func(n raftdiag.NodeData) bool {
		return n.StartedEmpty || n.Forced || n.Damage != ""
	})
	hasNoHeading := slices.ContainsFunc(a.Steps, func(s raftdiag.AnswerStep) bool { return s.Destroys && s.Heading == nil && !s.IsPart })
	backup := say("backup", values{})
	switch {
	case isAtRisk || hasNoHeading:
		PutCopyFirst(a)
	case !slices.ContainsFunc(a.Steps, func(s raftdiag.AnswerStep) bool { return s.Says == backup }):
		var steps []raftdiag.AnswerStep
		for _, s := range a.Steps {
			if steps = append(steps, s); s.Destroys && s.Heading != nil {
				steps = append(steps, raftdiag.AnswerStep{Says: backup, Run: []string{}, When: s.When, IsPart: true})
			}
		}
		a.Steps = steps
	}
}
