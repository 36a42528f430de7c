package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// isBreach reports whether a violation is among the breaches, which the answer lists as deviations.
func isBreach(g *model.Group, v *model.Violation) bool {
	return slices.ContainsFunc(g.Breaches(), func(d model.Deviation) bool { return generic.Deref(d.Cause) == v.Name })
}

// DropBreaches removes some breaches of a group, and returns their number.
func DropBreaches(g *model.Group, isDropped func(model.Deviation) bool) int {
	before := g.Breaches()
	if !slices.ContainsFunc(before, isDropped) {
		return 0
	}

	// Without any, the audit would seem to have found nothing.
	kept := slices.DeleteFunc(slices.Clone(before), isDropped)
	g.Audit = &model.Audit{Breaches: kept, Untested: g.Audit.Untested}
	if len(kept) == 0 {
		g.Audit = nil
	}
	return len(before) - len(kept)
}

// DropRisks removes the breaches that are only a risk, and reports whether the group then needs a new answer.
func DropRisks(g *model.Group) bool {
	isAboutRisk := answer.IsRisk(generic.Deref(answer.MainDeviation(g))) && g.Answer.Episode == nil && !g.Answer.Unsafe
	if DropBreaches(g, answer.IsRisk) == 0 || !isAboutRisk {
		return false
	}

	restoreVerdict(g)
	if g.Verdict == model.Degraded {
		g.Verdict = g.Rank()
	}
	g.Answer = nil
	return true
}
