package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/model"
)

// Decide sets the answers and the headlines of a report that [Judge] or [Conclude] made. Call it once the report has
// its inputs, since an answer states how much was read, and again after removing or renaming groups.
// A group keeps the answer that it has: after changing its findings, set that to nil.
func Decide(r *model.Report) { DecideWith(r, answer.Reading{}) }

// DecideWith is [Decide] for a caller that knows more about the inputs than their events.
func DecideWith(r *model.Report, reading answer.Reading) {
	decider := decision.New(r)
	decider.Reading = reading
	decider.Fill()

	for i := range r.Groups {
		if d := answer.AnnotatedDeviation(&r.Groups[i]); d != nil {
			d.RuleTitle = titleOfRule(d.Rule)
		}
	}
}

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

// LeaveToJournal gives a report whose groups are all [Unjudged] the outcome of the run of raftdiag stress that wrote its logs. Call it
// before [Decide]. Logs that can be judged take the run as [Options.Stress].
func LeaveToJournal(r *model.Report, run *model.StressRun) { decision.LeaveToJournal(r, run) }

// MergeVerdict is for a report that combines others. It gives all the verdict, the summary and the system of part, if that
// verdict is the first or a worse one. Unlike [SetVerdict], it also counts a part that is undecided and has no group.
func MergeVerdict(all, part *model.Report) { decision.MergeVerdict(all, part) }

// Answers words the incidents of one decided report, and never changes it.
type Answers struct{ decider *decision.Decider }

// AnswersOf returns the answers of r.
func AnswersOf(r *model.Report) Answers { return Answers{decision.New(r)} }

// OfIncident returns the answer about one of a group's incidents alone, or nil if that has no episode.
func (a Answers) OfIncident(g *model.Group, x *model.Incident) *model.Answer {
	return a.decider.OfIncident(g, x)
}
