package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
)

// statusChecks lists the checks, the most serious first. The results of one row are ordered by member. silentVoter is
// kept apart from them.
var statusChecks = [][]*statusCheck{
	{waitingEntries},
	{noLeaderKnown},
	{reportedAlarm},
	{unappliedEntries},
}

// Findings are what the status outputs of one group show.
type Findings struct {
	Faults    []Finding // the most serious first
	Questions []*Question
	Silent    []Finding   // voters that do not respond; they matter only if no write is blocked
	Commits   *CommitRise // nil unless the commit index rises between two outputs

	Idle         *model.Note // nil unless no entry waits
	SecondOutput *Question   // what to ask if nothing else is known
}

// A Finding is a fault that outputs show.
type Finding struct {
	*check.Result
	About *catalogue.Hypothesis // the failure point that its lines support; may be nil
	Lines []model.Quote
}

// Judge runs the checks on the outputs of one group.
func Judge(outputs *outputSet) *Findings {
	found := &Findings{Commits: outputs.findCommits(), Idle: outputs.noteIdle(), SecondOutput: outputs.askForSecondOutput()}
	for _, row := range statusChecks {
		faults, questions := runChecks(outputs, row...)
		found.Faults = append(found.Faults, faults...)
		found.Questions = append(found.Questions, questions...)
	}

	found.Silent, _ = runChecks(outputs, silentVoter)
	return found
}

func runChecks(outputs *outputSet, checks ...*statusCheck) (faults []Finding, questions []*Question) {
	var results []*result
	for _, c := range checks {
		results = append(results, c.Run(outputs)...)
	}
	slices.SortStableFunc(results, func(a, b *result) int { return a.Order - b.Order })

	for _, r := range results {
		if r.Question != nil {
			questions = append(questions, r.Question)
		} else {
			faults = append(faults, Finding{&r.Result, r.About, r.Lines})
		}
	}
	return faults, questions
}
