package waits

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/timeline"
)

// listEntries returns the stalls of the ledger. One lasts across terms, until some leader's commit index covers its entry.
func listEntries(r run.Run) (waits []Wait) {
	for _, ten := range r.Tenures() {
		for _, s := range r.Stalls(ten, r.Patience) {
			if s.Unlogged || r.IsAnnounced(&s) && s.Open {
				continue // the entry may have committed without a line
			}

			waits = append(waits, Wait{
				Period:  finding.Period{From: ten.Lane.Proof(s.From), To: findCommit(r, &s), Term: ten.Term},
				Subject: finding.Entry, Node: ten.Leader, Until: s.To, Entry: s.Index, Count: int(max(s.Last, s.Index)-s.Index) + 1,
			})
		}
	}
	return waits
}

// findCommit returns the line that ends a stall, if there is one.
func findCommit(r run.Run, s *timeline.Stall) timeline.Proof {
	if s.Open {
		return r.CommitUnderLaterLeader(s)
	}
	return s.Tenure.Lane.Proof(min(s.To, run.End(s.Tenure.Lane)-1))
}
