package waits

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/timeline"
)

// listDeposed returns the wait of a cluster that keeps electing leaders to which no node replies. It is about the last of them that
// was deposed, whose requests have had all the time that they will get.
func listDeposed(r run.Run) []Wait {
	var unanswered []*timeline.Tenure
	for _, ten := range slices.Backward(r.Tenures()) {
		if ten.RaisedCommit() || len(findLastReplies(ten)) > 0 {
			break
		}
		if ten.End < run.End(ten.Lane) && ten.Lane.ShowsIn() {
			unanswered = append(unanswered, ten)
		}
	}
	if len(unanswered) < r.Patience.Rounds {
		return nil
	}

	last := unanswered[0]
	w := begin(finding.Entry, Deposed, last.Leader, last.Lane.Proof(last.Begin))
	w.Until, w.Count = last.End, len(unanswered)
	return []Wait{*w}
}
