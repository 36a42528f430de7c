package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// FollowPut returns the lines that the receiving node logs for one of all operations of a stress run, and the indexes among which its
// entry should be. isCertain says that there is one, and that no other operation can own it.
func FollowPut(t *timeline.Timeline, run *model.StressRun, put journal.Operation, all []journal.Operation) (
	lines []timeline.Proof, entries []model.Index, isCertain bool) {
	return audit.FollowPut(t, &check.Journal{StressRun: run}, put, all)
}
