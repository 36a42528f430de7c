package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/model"
)

// Decide sets the answers and the headlines of a report that [Judge] or [Conclude] made. Call it once the report has
// its inputs, since an answer states how much was read, and again after removing or renaming groups.
// A group keeps the answer that it has: after changing its findings, set that to nil.
func Decide(r *model.Report) { decision.New(r, true).Fill() }

// DropRisks removes the breaches that only put writes at risk from a decided report, for a caller that announces them once and then
// follows the present state.
func DropRisks(r *model.Report) {
	isOutdated := false
	for i := range r.Groups {
		isOutdated = decision.DropRisks(&r.Groups[i]) || isOutdated
	}
	if isOutdated {
		SetVerdict(r)
		Decide(r)
	}
}

// SetVerdict gives r the verdict and the summary of its worst group. Call it after adding or removing groups, and before [Decide].
// A report without groups keeps its verdict.
func SetVerdict(r *model.Report) { decision.SetReportVerdict(r, 0) }

// AddStress gives r the outcome of the run of raftdiag stress that wrote its logs. Call it before [Decide]. It does nothing if r was
// judged with [Options.Stress], which is better: otherwise, an incident that began during a staged fault may be left out.
func AddStress(r *model.Report, run *model.StressRun) { decision.AddStress(r, run) }

// MergeVerdict is for a report that combines others. It gives all the verdict, the summary and the system of part, if that
// verdict is the first or a worse one. Unlike [SetVerdict], it also counts a part that is undecided and has no group.
func MergeVerdict(all, part *model.Report) { decision.MergeVerdict(all, part) }

// Review is [Decide] for a report that another program built or edited. It also withdraws the claims
// of existing answers that the report does not support.
func Review(r *model.Report) { decision.New(r, false).Fill() }

// Answers looks up the answers of one report, and never changes it. Where the report has none, as in those of
// early releases, it returns what [Review] would set.
type Answers struct{ decider *decision.Decider }

// AnswersOf returns the answers of r.
func AnswersOf(r *model.Report) Answers { return Answers{decision.New(r, r.Answer != nil)} }

// OfReport returns the report's answer and its group. The answer is nil if nothing was read, the group if there is none.
func (a Answers) OfReport() (*model.Answer, *model.Group) { return a.decider.OfReport() }

// OfGroup returns the answer of one of the report's groups.
func (a Answers) OfGroup(g *model.Group) *model.Answer { return a.decider.OfGroup(g) }

// OfIncident returns the answer about one of a group's incidents alone, or nil if that has no episode.
func (a Answers) OfIncident(g *model.Group, x *model.Incident) *model.Answer {
	return a.decider.OfIncident(g, x)
}

// MarkOf returns what one of a group's findings shows of its step, for a step that has no row in the answer.
func MarkOf(g *model.Group, f *model.Finding) model.Mark {
	return where.MarkOf(g, g.WorstEpisode(), f)
}
