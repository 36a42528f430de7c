package screen

import "github.com/raftdiag/raftdiag"

// A Hypothesis is one row of an answer, as the outputs print it.
type Hypothesis struct {
	ID     string `json:"id"`   // H1 to H5; empty for a step before or after them, which is listed only if it fails
	Name   string `json:"name"` // the step: broadcast, response, delivery, quorum, commit
	Mark   Mark   `json:"mark"`
	Counts string `json:"counts"` // a fragment
}

// A Mark is a [raftdiag.Mark] under the name that the HTML report uses.
type Mark string

// The marks.
const (
	Passed     Mark = "passed"
	Failed     Mark = "failed"
	NotReached Mark = "not reached"
	NotLogged  Mark = "not logged"
)

// MarkOf converts the mark of a row.
func MarkOf(m raftdiag.Mark) Mark {
	switch m {
	case raftdiag.MarkShown:
		return Passed
	case raftdiag.MarkBroken:
		return Failed
	case raftdiag.MarkNotReached:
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
