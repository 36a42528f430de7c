package messages

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// isLostInCrash reports whether a Ready loop created a response, and its node restarted before anything shows that it was sent.
func isLostInCrash(t *timeline.Timeline, p timeline.Proof) bool {
	l := p.Lane
	restartsLater := p.I < l.Incarnations[len(l.Incarnations)-1].Begin
	return l.Shows(raftdiag.Ready) > 0 && restartsLater && !t.HasLeft(p)
}

// stallContinues reports whether nothing commits from the start of one stall to the start of a later leader's.
func stallContinues(t *timeline.Timeline, s, later *timeline.Stall) bool {
	if !s.Open || later.Tenure.Term == s.Tenure.Term {
		return false
	}
	before, after := s.Commit, later.Commit // a new leader's commit index may rise just by learning of earlier commits
	for _, ten := range t.Tenures() {
		switch commit, _ := ten.Lane.CommitAt(ten.End - 1); {
		case ten.Term <= s.Tenure.Term:
			before = max(before, commit)
		case ten.Term < later.Tenure.Term:
			after = max(after, commit)
		}
	}
	return after <= before
}
