package messages

import "slices"

// replacedChecks overlap with the rules of package replay, so they never run on the trace of a hand-written Raft.
var replacedChecks = []*Check{
	StaleLogVote, ForgottenVote, CommittedTruncation, TwoLeaders, TwoLeadersHeard, CommittedConflict,
	DoubleVote, VoteAfterOwn, OldTermCommit, Regression, NextBelowMatch, BrokenLogRow,
	OwnMatchBehind, LossAtRestart, ForgottenTerm, HardStateLost, RetractedAccept, NextZero,
	StaleMatch, AppliedOutOfOrder, NeedlessElection, AppliedAgain, OscillatingNext, RejectBelowMatch,
}

// A Selection names the checks that Judge runs.
type Selection int

// The selections.
const (
	AllChecks    Selection = iota
	BesideReplay           // all but those that the rules of package replay replace
	BeyondReplay           // only the checks for impossible states that no such rule covers
)

func (s Selection) includes(c *Check) bool {
	switch s {
	case BesideReplay:
		return !slices.Contains(replacedChecks, c)
	case BeyondReplay:
		return c == StrayMessage || c == ReportedViolation
	}
	return true
}
