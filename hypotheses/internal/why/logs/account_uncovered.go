package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/timeline"
)

// listUncovered returns the spans for work that the logs neither show to be done, nor prove to be overdue. They leave the state open.
// found has the spans of the accounts.
func (in *input) listUncovered(found []*span) []*span {
	found = generic.Filter(found, func(s *span) bool { return s.Overdue == nil && !in.life.isInShutdown(s) })

	if len(in.violations) > 0 { // that rules out an all-clear already
		return nil
	}

	var spans []*span

	if !slices.ContainsFunc(found, func(s *span) bool { return s.account != raftdiag.MembersAccount && !s.isBreach }) {
		spans = firstOf(in.findRepeatedWarnings, in.findEarlyStall)
	}
	uncommitted := generic.Filter(in.findUncommitted(), func(s *span) bool { return !in.isServedSince(s.At) })
	spans = append(spans, uncommitted...)
	if !slices.ContainsFunc(found, (*span).affectsWrites) { // otherwise clients fail for that
		spans = append(spans, in.findUnservedClients()...)
	}

	// These have harmless explanations too, and any other span may be one.
	if len(found)+len(spans) == 0 {
		spans = firstOf(in.listOddValues, in.findTooLittleRead, in.findRisingTerms, in.findTroubledEnding, in.findOutlastedEntry,
			in.findIdleChange)
	}

	// Work is bound to be unfinished during a fault, also during one that a test has staged.
	isSpecific := func(s *span) bool { return s.IsOngoing() && !s.isVague() }
	if !slices.ContainsFunc(slices.Concat(found, spans), isSpecific) {
		spans = append(spans, in.findUnfinishedWork()...)
	}
	if !slices.ContainsFunc(slices.Concat(found, spans), func(s *span) bool { return !in.life.isStaged(s) }) {
		return append(spans, in.findUnnamedGroups()...)
	}
	return spans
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
