package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
)

// noCommitAdvance is H5: every step is passed for a majority, and the commit index stays. For a candidate, it does not lead.
func noCommitAdvance() hypothesis {
	return hypothesis{
		id: "H5", step: "commit", title: "no commit advance", rule: causes.NoCommitAdvance,
		steps:    []exchange.Step{exchange.Done},
		describe: describeNoCommitAdvance, counts: countCommit, checks: checkCommit,
	}
}

func describeNoCommitAdvance(s stop) string {
	if s.IsVote() {
		return fmt.Sprintf("%s %s the requests of %s, and it does not win", s.peers(), s.verb("grants", "grant"), s.sender())
	}
	return fmt.Sprintf("%s has matched entry %d on a majority, and does not commit it", s.sender(), s.run.Logged(s.Entry))
}

func countCommit(s stop) string {
	if s.IsVote() {
		return s.sender() + " does not lead"
	}
	return fmt.Sprintf("commit stays below %d", s.run.Logged(s.Entry))
}

func checkCommit(s stop) []string {
	if s.IsVote() {
		return []string{
			"Check that the candidate counts its own vote, and each granted one whatever term the reply carries.",
			"Check the size of the majority, and that the replies arrive before the next campaign.",
		}
	}
	return []string{
		"Check that the commit rule runs after each accept, and counts the leader's own log.",
		"Check the size of the majority.",
		"On a library, check that the leader's entries are stored and that the Ready is advanced.",
	}
}
