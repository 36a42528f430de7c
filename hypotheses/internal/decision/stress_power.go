package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// unprovenNote names the notes that replace the findings which the runner may have caused.
const unprovenNote = "unproven"

// SetAsideUnproven turns the breaches that a power loss can explain into notes, if that could not see sync and syncfs. mayStem tells
// them by their lines, and is nil for any other run. If only those have failed the run, that becomes unproven too.
func SetAsideUnproven(g *model.Group, run *model.StressRun, mayStem func([]model.Quote) bool) {
	if mayStem == nil {
		return
	}
	if run.Outcome == model.StressUnproven { // so there is no bug to explain
		g.Explanation = nil
	}

	hasFailedAudit := answer.FailsAudit(g)
	unproven := takeUnproven(g, mayStem)
	if len(unproven) == 0 {
		return
	}

	for _, f := range unproven {
		g.Notes = append(g.Notes, model.Note{Name: unprovenNote, Summary: f.Summary + " The power loss may have caused that.",
			Evidence: generic.OrEmpty(f.Lines)})
	}
	sumUpAgain(g, "no fault found, apart from what the power loss may have caused", "confirmed only by a finding that is unproven")

	hasOwnFailure := run.Outcome.IsFailure() && run.Outcome != model.StressBreach
	if hasFailedAudit && !answer.FailsAudit(g) && !hasOwnFailure {
		run.Outcome, run.Summary = model.StressUnproven, journal.DescribeUnproven(unproven[0].Summary)
	}
}

// takeUnproven removes findings from a group, and returns them, the worst first.
func takeUnproven(g *model.Group, mayStem func([]model.Quote) bool) (taken []model.Finding) {
	take := func(sentence string, lines []model.Quote) bool {
		isUnproven := mayStem(lines)
		if isUnproven && !slices.ContainsFunc(taken, func(f model.Finding) bool { return f.Summary == sentence }) {
			taken = append(taken, model.Finding{Summary: sentence, Lines: lines})
		}
		return isUnproven
	}
	takeDeviations := func(all []model.Deviation) []model.Deviation {
		return generic.Filter(all, func(d model.Deviation) bool { return !take(d.Summary, d.Proof) })
	}

	if g.Audit != nil {
		g.Audit = &model.Audit{Breaches: takeDeviations(g.Audit.Breaches), Untested: g.Audit.Untested}
	}

	if r := g.Replay; r != nil && len(r.Deviations) > 0 {
		rest := *r
		rest.Deviations = generic.OrEmpty(takeDeviations(r.Deviations))
		if len(rest.Deviations) == 0 || rest.Deviations[0].Rule != r.Deviations[0].Rule {
			rest.Scene = nil // it shows the first deviation
		}
		g.Replay = &rest
	}

	g.Violations = slices.DeleteFunc(slices.Clone(g.Violations), func(v model.Violation) bool {
		return take(answer.ToSentence(v.Summary), v.Evidence)
	})
	return taken
}
