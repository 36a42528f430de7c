package screen

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// A Hypothesis is one row of an answer, as the outputs print it.
type Hypothesis struct {
	ID     string `json:"id"`   // H1 to H5; empty for a step before or after them, which is listed only if it fails
	Name   string `json:"name"` // the step: broadcast, response, delivery, quorum, commit
	Mark   Mark   `json:"mark"`
	Counts string `json:"counts"` // a fragment
}

// A Mark is a [model.Mark] under the name that the HTML report uses.
type Mark string

// The marks.
const (
	Passed     Mark = "passed"
	Failed     Mark = "failed"
	NotReached Mark = "not reached"
	NotLogged  Mark = "not logged"
)

// MarkOf converts the mark of a row.
func MarkOf(m model.Mark) Mark {
	switch m {
	case model.MarkShown:
		return Passed
	case model.MarkBroken:
		return Failed
	case model.MarkNotReached:
		return NotReached
	}
	return NotLogged
}

// Glyph is the mark's symbol.
func (m Mark) Glyph() string {
	return map[Mark]string{Passed: "✓", Failed: "✗", NotReached: "-", NotLogged: "?"}[m]
}

// hypotheses returns the rows of the answer.
func (b *builder) hypotheses() (rows []Hypothesis) {
	for _, r := range b.answer.Hypotheses {
		rows = append(rows, Hypothesis{ID: r.ID, Name: r.Step, Mark: MarkOf(r.Mark), Counts: r.Counts})
	}
	return rows
}

// isLocated reports whether an answer says where writes stop.
func isLocated(a *model.Answer) bool { return a.FailurePoint != nil || len(a.OpenPoints) > 0 }

// isOfRows reports whether the answer is about the path of a write. Otherwise a table or a source line says more than the rows.
func (b *builder) isOfRows() bool {
	a, g, e, d := b.answer, b.group, b.episode, b.deviation
	violation, _ := answer.MainFinding(g)
	isOfMistake := e != nil && e.Mistake != "" && !answer.FollowsEntry(e) || violation != nil && violation.Mistake != ""

	switch {
	case a.Hypotheses == nil:
		return false
	case d != nil && g.Replay != nil && !b.isOfCalls() && (g.TestRun.Outcome.IsFinished() || !d.Explains):
		return isLocated(a) && e != nil && e.Leader != nil
	case isOfMistake: // the member table shows who is behind or has no vote
		return false
	case isLocated(a):
		return true
	case a.Unsafe, cmp.Or(d, b.suspect()) != nil:
		return false
	}

	isUndecidedStall := e != nil && e.FailurePoint == nil && answer.FollowsEntry(e)
	isUnexplained := a.State == model.Open && a.Cause == nil
	hasOwnRow := e != nil && e.Overdue != nil && slices.ContainsFunc(a.Hypotheses, func(r model.HypothesisRow) bool { return r.ID == "" })
	isCommitting := a.State == model.Fine && answer.SeesCommits(g)
	return hasOwnRow || isUndecidedStall || isUnexplained || isCommitting
}
