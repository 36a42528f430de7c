package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// An End is the result about the end of a group's logs, with what relates it to the incidents before.
type End struct {
	*check.Result
	First      *history.Fact   // where the problem begins that lasts to the end; nil if none does
	Outages    []*history.Span // the times without a leader that last to the end
	HasLeader  bool            // a leader is known at the end, and nothing speaks against its quorum
	IsSettled  bool            // the logs end with a leader and without a problem, so the result is no episode
	Preference string          // the name of the one that decided between a condition and the pattern, if any
	IsPast     bool            // the claim is about an incident that does not last; its cause has no sentence
}

// conclude gives end the result that claims a, and says what became of the writes.
func (v *view) conclude(end *End, a *raftdiag.Answer, counted, hints []*condition) {
	r := check.NewClaim(answer.LogEnd, *a)
	if end.Result, end.Preference, r.State = r, v.preference, check.Open; a.Since != nil {
		r.Began = v.since
	}
	if r.Claim.IsAtStart = v.isAtStart; end.First == nil {
		r.Says = "no line shows a leader at the end of the logs"
		if v.isTooSoon || a.State == raftdiag.Fine && v.endsInLinkError() {
			r.Says = "the logs end too soon to show that the last incident is over"
		} else if v.isInconclusive {
			r.Says = "each log shows a single-node cluster of its own"
		} else {
			end.IsSettled = end.HasLeader
		}
		return
	}
	end.Outages, _ = v.LeaderlessAtEnd(v.group)
	proof := []raftdiag.Quote{v.Quote(end.First, "")}
	switch {
	case len(end.Outages) > 0 || a.State == raftdiag.Down && a.Scope == raftdiag.ClusterScope:
		r.State = check.Down
	case a.State != raftdiag.Down && end.HasLeader && v.canCommitDespite(counted, hints):
		r.State = check.Impaired
	}
	if !end.HasLeader && v.lacksQuorum() {
		r.State = check.Down
		r.Confirm(catalogue.NoQuorum, proof)
	} else if v.lacksLeader() {
		r.Confirm(catalogue.NoLeader, proof)
	}
}

// endsInLinkError reports whether the only log ends in a link error that is harmless only if it stops.
func (v *view) endsInLinkError() bool {
	return v.countLogs() == 1 && slices.ContainsFunc(v.open, func(c *condition) bool {
		return c.Layer == "link" && !c.CostsVote && min(v.End, v.ShutdownAt)-c.last.End <= v.Timeouts(history.Around)
	})
}

// canCommitDespite reports whether a group with a leader commits in spite of these conditions.
func (v *view) canCommitDespite(counted, hints []*condition) bool {
	return !slices.ContainsFunc(slices.Concat(counted, hints), func(c *condition) bool {
		isUnexplained := c.Cause == "" && !c.is("slow-requests") && v.findRoot(c, v.open) == c && (c.node == v.leader || len(counted) == 0)
		isOfLeadersDisk := c.Layer == "storage" && c.isStated() && (c.node == v.leader || v.countLogs() == 1)
		return isUnexplained || isOfLeadersDisk || c.is("leader-flaps") || c.Layer == "election" && len(counted) == 0
	})
}

// lacksLeader reports whether no log knows a leader for longer than an election takes, or the only voter is dead.
func (v *view) lacksLeader() bool {
	voters, size := v.Voters(v.group)
	if size == 1 && len(voters) == 1 && len(v.Members) == 1 && v.HasVoterList(v.group) && v.FindDeath(voters[0]) != nil {
		return true
	}
	_, isStale := v.LeaderlessAtEnd(v.group)
	return !isStale && v.IsLeaderlessAtEnd(v.group) && slices.ContainsFunc(v.open, func(c *condition) bool {
		return c.Effect == leaderless && v.holds(c) && !v.isRefusedByPeers(c) && !v.followsRestart(c) || c.is("lost-majority")
	})
}

// lacksQuorum reports whether each voter says that it reaches no majority.
func (v *view) lacksQuorum() bool {
	voters, size := v.Voters(v.group)
	areAllKnown := size > 1 && len(voters) == size && (v.HasVoterList(v.group) || v.ShowsAllMembers)
	return areAllKnown && !slices.ContainsFunc(voters, func(m *history.Member) bool {
		gone, _ := v.FindLostVoters(m, v.group)
		return size-len(gone) >= v.Quorum(v.group)
	})
}

// setSince records when the problem of an answer began.
func (v *view) setSince(a *raftdiag.Answer, at raftdiag.Stamp) {
	a.Since, v.since = v.FormatStamp(at), at
}
