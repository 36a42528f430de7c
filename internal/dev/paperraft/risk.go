package paperraft

import "slices"

// These mistakes break an invariant, and need not do any harm in the run that shows them.
const (
	commitsOnRejection Rule = "commits-on-rejection"
	commitsWholeLog    Rule = "commits-whole-log"
	statesLastIndex    Rule = "states-last-index"
	leadsOneVoteShort  Rule = "leads-one-vote-short"
	followerAppends    Rule = "follower-appends"
)

// A Risk is a mistake that only the audit can find. The same run without it is its legal twin.
type Risk struct {
	Bug
	Invariant string // that it breaks, as reports spell it
}

// Risks lists the risks.
func Risks() []Risk { return slices.Clone(risks) }

var risks = []Risk{
	{Bug{commitsOnRejection, "append", LeaderIsolated, advanceOnSend, "a follower takes the commit index before the consistency check"},
		"commit-unconfirmed"},
	{Bug{commitsWholeLog, "append", Steady, nil, "a follower commits each entry that it accepts"}, "commit-unconfirmed"},
	{Bug{statesLastIndex, "append", LeaderIsolated, keepStaleEntries, "an accept has the follower's last index as its match index"},
		"match-overstated"},
	{Bug{leadsOneVoteShort, "campaign", BareMajority, nil, "a candidate leads with half of the votes, rounded down"},
		"leader-without-majority"},
	{Bug{followerAppends, "propose", Steady, forwardWrites, "a follower appends a write that it should forward"}, "follower-appends"},
}

// keepStaleEntries leaves a new leader without entries of its own, so that nothing replaces those of its predecessor.
func keepStaleEntries(c *Config) {
	c.Dialect.Reply, c.Dialect.NoOp = MatchIndex, false
	c.Writes, c.WriteEvery = c.Writes[:1], 0
}

// advanceOnSend lets the appends to an unreachable follower run ahead, so that it rejects the first that arrives.
func advanceOnSend(c *Config) { c.Dialect.AdvancesOnSend = true }

func forwardWrites(c *Config) { c.Server.ForwardsOneIn = 1 }
