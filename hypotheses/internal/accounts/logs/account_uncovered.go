package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/timeline"
)

// findUncovered returns a span for work that the logs do not show to be done, and that no account follows. Mostly it leaves the state open,
// and says what is missing. spans are those of the accounts: where they already rule out an all-clear, no doubt adds to that.
func (in *input) findUncovered(spans []*span) []*span {
	open := generic.Filter(spans, func(s *span) bool { return s.IsOngoing() && !in.life.isInShutdown(s) })
	if len(in.violations) > 0 || slices.ContainsFunc(open, (*span).affectsWrites) {
		return nil
	}

	if len(open) > 0 {
		return firstOf(in.findRepeatedWarnings, in.findEarlyStall, in.findUncommitted, in.findUnservedClients)
	}

	// The others have harmless explanations too, and a member that is missing is one.
	return firstOf(in.findRepeatedWarnings, in.findEarlyStall, in.findOverdueWork, in.findUncommitted, in.findUnservedClients,
		in.listOddValues, in.findTooLittleRead, in.findRisingTerms, in.findTroubledEnding, in.findOutlastedEntry, in.findIdleChange,
		in.findPendingWork, in.findUnprovenIdleness)
}

// listOddValues returns a span for each value that a correct program seldom logs.
func (in *input) listOddValues() []*span {
	return eachLane(in, func(l *timeline.Lane) []*span {
		if in.isTrace() {
			return in.findVoterlessNode(l)
		}
		return slices.Concat(in.findAppliedAgain(l), in.findOddProgress(l), in.findCommitBeyondLog(l), in.findVoterlessNode(l))
	})
}
