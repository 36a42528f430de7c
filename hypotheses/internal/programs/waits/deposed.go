package waits

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/timeline"
)

// listDeposed returns the wait of a cluster that keeps electing leaders to which no node replies. It is about the first of them.
func listDeposed(r run.Run) []Wait {
	var unanswered []*timeline.Tenure
	for _, ten := range slices.Backward(r.Tenures()) {
		if run.ShowsCommit(ten) || len(findLastReplies(ten)) > 0 {
			break
		}
		if ten.End < run.End(ten.Lane) && ten.Lane.ShowsIn() {
			unanswered = append(unanswered, ten)
		}
	}
	if len(unanswered) < r.Patience.Rounds {
		return nil
	}

	first := unanswered[len(unanswered)-1]
	w := begin(finding.Entry, Deposed, first.Leader, first.Lane.Proof(first.Begin))
	w.Until, w.Count = first.End, len(unanswered)
	return []Wait{*w}
}
