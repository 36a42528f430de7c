package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
)

// An End is the result for the end of a group's logs, with the details needed to merge it with earlier incidents.
type End struct {
	*check.Result
	First      *history.Fact   // the first line of the problem that lasts to the end, or nil
	Outages    []*history.Span // the times without a leader that last to the end
	HasLeader  bool            // a leader is known at the end, and nothing suggests that it lacks a quorum
	IsSettled  bool            // the logs end with a leader and no problem, so the result is not an episode
	Preference string          // the name of the Preference that chose the cause, if any
	IsPast     bool            // the claim is about an incident that has ended; its Because is empty
}

// conclude stores a in end as a claim, and records the effect on writes.
func (v *view) conclude(end *End, a *model.Answer, counted, suspected []*condition) {
	r := check.NewClaim(check.LogEnd, *a)
	end.Result, end.Preference, r.State = r, v.preference, check.Open
	if a.Since != nil {
		r.Began = v.since
	}

	r.Claim.IsAtStart = v.isAtStart
	if end.First == nil {
		r.Says = "no line shows a leader at the end of the logs"
		if v.isTooSoon || a.State == model.Fine && v.endsInLinkError() {
			r.Says = "the logs end too soon to show that the last incident is over"
		} else if v.isInconclusive {
			r.Says = "each log shows a single-node cluster of its own"
		} else {
			end.IsSettled = end.HasLeader
		}
		return
	}

	end.Outages = v.present.Outage
	proof := []model.Quote{v.Quote(end.First, "")}
	switch {
	case len(end.Outages) > 0 || a.State == model.Down && a.Scope == model.ClusterScope:
		r.State = check.Down
	case a.State != model.Down && end.HasLeader && v.canCommitDespite(counted, suspected):
		r.State = check.Impaired
	}

	if !end.HasLeader && (v.Table.IsFragmented(v.group) || len(v.dead) > 0 || v.lacksStartedQuorum()) {
		r.State = check.Down
		r.Confirm(catalogue.NoQuorum, proof)
	} else if v.lacksLeader() {
		r.Confirm(catalogue.NoLeader, proof)
	}
}

// endsInLinkError reports whether the only log ends in a link error that is harmless only if it stops.
func (v *view) endsInLinkError() bool {
	return v.countLogs() == 1 && slices.ContainsFunc(v.open, func(c *condition) bool {
		return c.Layer == "link" && !c.CostsVote && v.ActiveUntil()-c.last.End <= v.Timeouts(history.Around)
	})
}

// canCommitDespite reports whether a group with a leader commits in spite of these conditions.
func (v *view) canCommitDespite(counted, suspected []*condition) bool {
	return !slices.ContainsFunc(slices.Concat(counted, suspected), func(c *condition) bool {
		isLeader, isOnlySuspected := c.node == v.leader, len(counted) == 0
		isUnexplained := c.Cause == "" && !c.is("slow-requests") && v.isRoot(c)
		isDiskFault := c.Layer == "storage" && c.isStated()
		mayBlockLeader := isUnexplained && (isLeader || isOnlySuspected)
		mayBeLeadersDisk := isDiskFault && (isLeader || v.countLogs() == 1)
		isLeaderUnstable := c.is("leader-flaps") || c.Layer == "election" && isOnlySuspected
		return mayBlockLeader || mayBeLeadersDisk || isLeaderUnstable
	})
}

// lacksLeader reports whether the group has been leaderless for longer than an election takes, or its only voter has
// crashed.
func (v *view) lacksLeader() bool {
	if v.Table.IsOnlyVoterDead(v.group) {
		return true
	}

	return !v.present.IsUnconfirmed && v.Table.IsLeaderless(v.group) && slices.ContainsFunc(v.open, func(c *condition) bool {
		if c.is("lost-majority") {
			return true
		}
		return c.Effect == leaderless && v.holds(c) && !v.Table.IsRefusedByPeers(c.node, v.group) && !v.followsRestart(c)
	})
}

// followsRestart reports whether a condition falls within the settling time after another member's clean restart.
func (v *view) followsRestart(c *condition) bool {
	recent := history.Between(v.Facts, c.last.End-v.Timeouts(history.Quiet), c.first.At)
	return v.IsAligned && slices.ContainsFunc(recent, func(f *history.Fact) bool {
		return f.Sign == model.ShuttingDown && f.By != c.node && v.StartsAgain(f.By, f.At)
	})
}
