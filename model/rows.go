package model

// A HypothesisRow is one step of a write, with the counts that decide whether writes stop there.
type HypothesisRow struct {
	ID    string `json:"id"`            // H1 to H5; empty for a step before or after them, which is listed only if it is broken
	Step  string `json:"step"`          // broadcast, response, delivery, quorum or commit; proposal, election or apply
	Point string `json:"failure_point"` // the name of the hypothesis that writes stop at this step

	// Mark is what the lines show of the step. shown: the step works; broken: writes stop here; undecided: the lines do not tell;
	// not_reached: writes stop before it.
	Mark Mark `json:"mark"`

	Counts string `json:"counts"` // what decides the row, as a fragment of a sentence

	// Count has the messages sent (H1, H2) or received (H3), the voters that acknowledged (H4), or the commit index (H5); absent where not
	// counted.
	Count *int64 `json:"count,omitempty"`
	Total *int64 `json:"total,omitempty"` // what count is out of; absent where not counted

	// IsInapplicable is set in all five rows if the finding is not a stall, as with a crash or a broken invariant; they are then undecided,
	// and count nothing.
	IsInapplicable bool `json:"inapplicable,omitempty"`
}

// IsNoStall reports whether the rows of an answer do not apply to its finding. a may be nil.
func (a *Answer) IsNoStall() bool {
	return a != nil && len(a.Hypotheses) > 0 && a.Hypotheses[0].IsInapplicable
}

// A Mark is what the lines show of one step of a write.
type Mark string

// The marks.
const (
	MarkShown      Mark = "shown"       // the step works, which rules its hypothesis out
	MarkBroken     Mark = "broken"      // writes stop here
	MarkUndecided  Mark = "undecided"   // the lines do not decide it
	MarkNotReached Mark = "not_reached" // writes stop before it
)
