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

// withCopyFirst returns steps that begin with the copy, unless one has it already.
func withCopyFirst(steps []model.AnswerStep) []model.AnswerStep {
	if slices.ContainsFunc(steps, func(s model.AnswerStep) bool { return s.IsBackup }) {
		return steps
	}
	return slices.Concat([]model.AnswerStep{CopyFirst()}, steps)
}

// DestroysData reports whether any step of an answer moves or deletes data.
func DestroysData(a *model.Answer) bool { return slices.ContainsFunc(a.Steps, destroys) }

func destroys(s model.AnswerStep) bool { return s.Destroys }

// withBackup returns steps that begin with the backup if data is already at risk. Otherwise the checks and the safe repairs
// come first, and each procedure that destroys data begins with it.
func withBackup(steps []model.AnswerStep, data *model.Data) (all []model.AnswerStep) {
	isAtRisk := data.Risk != model.NoRisk || slices.ContainsFunc(data.Nodes, func(n model.NodeData) bool {
		return n.StartedEmpty || n.Forced || n.Damage != ""
	})
	hasNoHeading := slices.ContainsFunc(steps, func(s model.AnswerStep) bool { return s.Destroys && s.Heading == nil && !s.IsPart })
	if isAtRisk || hasNoHeading {
		return withCopyFirst(steps)
	}

	for _, s := range steps {
		all = append(all, s)
		if s.Destroys && s.Heading != nil {
			all = append(all, model.AnswerStep{Says: Say("backup", phrase.Values{}), When: s.When, IsPart: true})
		}
	}
	return all
}

// hasBetterCopy reports whether a member other than these nodes leads at the end of the logs, or has the data to keep.
func hasBetterCopy(g *model.Group, nodes []string) bool {
	isOther := func(name string) bool { return !slices.Contains(nodes, name) }
	if terms := g.Ledgers.Leadership; len(terms) > 0 {
		t := terms[len(terms)-1]
		if t.Leader != nil && t.To == nil && isOther(*t.Leader) && !g.Members.StatusOf(*t.Leader).IsAbsent() {
			return true
		}
	}
	return slices.ContainsFunc(deref(deref(g.Server).Data).Keep, isOther)
}

// guardLosses puts the first step that destroys data, and the unconditional ones after it, under the condition that a copy exists. A proven
// cause needs no such condition, unless data is at stake that only the node to repair has.
func guardLosses(g *model.Group, found *model.Findings, steps []model.AnswerStep) []model.AnswerStep {
	isJustified := found.IsProven() && (!causes.Has(found.CauseName(), causes.RemedyMovesData) || hasBetterCopy(g, found.Suspects()))
	first := slices.IndexFunc(steps, func(s model.AnswerStep) bool { return s.Destroys && s.When == nil })
	if isJustified || first < 0 {
		return steps
	}

	steps = slices.Clone(steps)
	for i := first; i < len(steps); i++ {
		steps[i].When = cmp.Or(steps[i].When, new("it is confirmed that another member or a backup has the data"))
	}
	return steps
}

// WithoutLosses returns steps without the procedures that lose data. It is for a cause that is a guess: one of several that fit, or
// taken from lines that were parsed heuristically.
func WithoutLosses(steps []model.AnswerStep) (kept []model.AnswerStep) {
	isDropped := false
	for _, step := range steps {
		isDropped = step.Destroys || isDropped && step.IsPart
		if !isDropped {
			kept = append(kept, step)
		}
	}
	return kept
}
