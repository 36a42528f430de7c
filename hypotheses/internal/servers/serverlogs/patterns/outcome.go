package patterns

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// An Outcome is the effect of an incident on one group.
type Outcome struct {
	Point     *catalogue.Hypothesis
	Outages   []*history.Span
	Dead      []*history.Member // the voters that are down, if that leaves no quorum
	IsBlocked bool              // writes were blocked for longer than an election takes
	IsOngoing bool              // the incident lasts to the end of the logs

	IsUncertain bool   // the logs do not show whether writes succeeded
	Summary     string // set if the outages alone do not describe the incident

	Cause []model.Cause // the one that the conditions find, if any; it comes first
}

// Join merges into o the result for the end of the logs, and the outages that last until then.
func (o *Outcome) Join(end *check.Result, isOngoing bool, outages []*history.Span) {
	if o.Point != nil && o.IsOngoing && o.IsBlocked {
		return
	}
	o.IsOngoing, o.IsBlocked = o.IsOngoing || isOngoing, o.IsBlocked || end.State == check.Down
	if end.State != check.Impaired {
		o.IsUncertain, o.Summary = true, end.Says
	}
	o.Outages, o.Point = append(o.Outages, outages...), cmp.Or(o.Point, end.Point())
}

// OutcomeFor returns the effect of the incident on a group, or on the whole system if group is empty.
func (t *ExplainedIncident) OutcomeFor(group string) Outcome {
	var o Outcome
	for _, s := range t.OutagesNear {
		switch {
		case !s.IsUnplanned || !s.Concerns(group) || !t.isSurelyUnplanned(s):
		case t.IsLostAtEnd(s):
			o.IsOngoing, o.IsUncertain = true, true
			o.Summary = "the leader was lost at the end of the logs, which do not show whether a new one was elected"
		case !t.IsAligned && !s.IsOpen() && !t.HasRepeatedCampaigns(s):
			o.IsUncertain, o.Summary = true, "the leader changed, and logs without timestamps do not show how long that took"
		case t.HasLedThroughout(s):
			o.IsUncertain, o.Summary = true, "a quorum lost contact with the leader, which kept its term"
		case t.isBriefElection(s):
			o.IsUncertain = o.IsUncertain || s.First.Sign == model.QuorumLost
		default:
			o.Outages = append(o.Outages, s)
			o.IsOngoing = o.IsOngoing || s.IsOpen()
			o.IsBlocked = o.IsBlocked || s.IsOpen() || s.To-s.From > t.Timeouts(history.Missed)
		}
	}

	o.Dead = t.findDeadVoters(group, &o)

	isBriefQuorumLoss := !o.IsBlocked && len(o.Outages) == 1 && o.Outages[0].First.Sign == model.QuorumLost
	switch {
	case len(o.Dead) > 0:
		o.Point, o.IsBlocked = catalogue.NoQuorum, true
		o.IsOngoing = o.IsOngoing || t.IsLast && !t.table.Present(group).HasLeader
	case isBriefQuorumLoss && t.campaignsWhileRefused(o.Outages[0].OldLeader):
		o.Point = catalogue.NoDelivery // the election was prompt: writes waited for responses that could not reach the leader
	case len(o.Outages) > 0:
		o.Point = catalogue.NoLeader
	case t.isUnexplained:
		o.IsOngoing, o.IsUncertain = true, true
	default:
		o.Point = t.findBlockingPoint(group)
		o.IsBlocked = o.Point != nil
		if o.Point == nil && t.AreAllRunsLeaderless(t.From) {
			o.Point, o.IsBlocked, o.Summary = catalogue.NoLeader, true, "no leader was elected until the nodes were restarted"
		}
		if o.Point == nil && t.hasAbandonedWrites(group) {
			o.IsUncertain, o.Summary = true, "client writes timed out on a majority of the nodes"
		}
	}
	return o
}

// findDeadVoters returns the voters whose absence left the group without a quorum. Unless the table of the present proves
// that, an outage must confirm it.
func (t *ExplainedIncident) findDeadVoters(group string, o *Outcome) []*history.Member {
	isOfIncident := func(m *history.Member) bool { return slices.Contains(t.Down, m) }

	// An outage that has ended keeps its own failure point, unless members have lost their leader again.
	isCurrent := t.IsLast && (o.IsOngoing || len(o.Outages) == 0 || t.table.IsLeaderless(group))
	if dead := t.table.ListDeadVoters(group); isCurrent && slices.ContainsFunc(dead, isOfIncident) {
		return dead
	}

	voters, size := t.Voters(group)
	dead := t.findDownAtOnce(voters)
	if o.IsOngoing {
		dead = generic.Filter(dead, t.table.IsAbsent)
	}
	if !o.IsBlocked || size < members.AssumedVoters || !majority.LostWithout(len(dead), size) {
		return nil
	}
	return dead
}

// findBlockingPoint returns the failure point of the first cause that blocks writes even with a leader, or nil.
func (t *ExplainedIncident) findBlockingPoint(group string) *catalogue.Hypothesis {
	voters, _ := t.Voters(group)
	isCommitStuck := slices.ContainsFunc(t.Errors, history.WithSign(model.CommitStuck))
	for _, x := range t.Causes {
		affected := generic.Filter(x.Nodes, func(m *history.Member) bool { return slices.Contains(voters, m) })
		affectsQuorum := len(affected) >= t.Quorum(group) && (isCommitStuck || !t.CanHaveMoreVoters(group))
		point := x.Cause.stopsAt
		if point == nil && affectsQuorum && !t.isFollower(x.Nodes) {
			point = x.Cause.stopsQuorumAt
		}
		if point != nil && !x.isAlternative {
			return point
		}
	}
	return nil
}

// isFollower reports whether nodes is a single member that was leaderless during the incident. It then has peers, even if no
// line lists them, and is not a quorum by itself.
func (t *ExplainedIncident) isFollower(nodes []*history.Member) bool {
	return len(nodes) == 1 && nodes[0] != nil && len(t.LeaderlessIndex[nodes[0].Index].Touching(t.From, t.To)) > 0
}

// isSurelyUnplanned reports whether an outage cannot have been a handover: it was long or took several rounds, a cause
// implicates the old leader, or that leader's log shows no handover.
func (t *ExplainedIncident) isSurelyUnplanned(s *history.Span) bool {
	if !s.IsOpen() && s.To-s.From <= t.Timeouts(history.Around) &&
		slices.ContainsFunc(history.Between(t.Facts, s.From-t.Timeouts(history.Around), s.To), func(f *history.Fact) bool {
			return f.Sign == model.StartedUp && f.Group != "" && f.Group == s.Group
		}) {
		return false // the first election of a group, which another clock may show as won already
	}

	if s.OldLeader == nil || s.First.BeginsRun {
		return true
	}

	isLong := t.IsTimeoutKnown && s.To-s.From > t.Timeouts(history.Missed) || t.HasRepeatedCampaigns(s)
	blamesLeader := func(x *Explanation) bool { return x.weight > strong && slices.Contains(x.Nodes, s.OldLeader) }
	if isLong || slices.ContainsFunc(t.Causes, blamesLeader) {
		return true
	}
	if slices.ContainsFunc(history.Between(t.FactsAbout[s.OldLeader.Index], s.From-t.Timeouts(history.Around),
		s.To+t.Timeouts(history.Around)), history.IsUnreachable) {
		return true
	}
	if s.OldLeader.FirstLineAt() > s.From || s.OldLeader.LastLineAt() < s.From-t.Timeouts(history.Around) {
		return false
	}

	// A leader that hands over learns of its successor immediately.
	own := history.Between(t.FactsBy[s.OldLeader.Index], s.From, s.To+t.Timeouts(history.AtOnce))
	return s.First.Sign == model.QuorumLost || !slices.ContainsFunc(own, (*history.Fact).FollowsOrYields)
}

// hasAbandonedWrites reports whether clients repeatedly abandon writes on a majority of the voters, which a fault in a
// minority cannot explain.
func (t *ExplainedIncident) hasAbandonedWrites(group string) bool {
	voters, _ := t.Voters(group)
	return len(voters) > 0 && len(generic.Filter(voters, func(m *history.Member) bool {
		return history.CountEvents(t.ownLines(m, (*history.Fact).IsAbandonedWrite), t.Timeouts(history.AtOnce)) >= history.Repeated
	})) >= t.Quorum(group)
}

// isBriefElection reports whether an outage may have been an ordinary election of under two timeouts: the old leader kept
// running and noticed the change, no connection failed, and the timeout is only an estimate.
func (t *ExplainedIncident) isBriefElection(s *history.Span) bool {
	end := min(s.To, t.ActiveUntil())
	mayBeBrief := !t.IsTimeoutPrinted && end-s.From-t.Resolution < 2*t.Timeout
	if !mayBeBrief || s.OldLeader == nil || s.OldLeader.LastLineAt() <= min(end, t.End-1) {
		return false
	}
	if t.isStillIsolated(s.OldLeader) && len(history.Between(t.Unreached[s.OldLeader.Index], s.From, history.Forever)) > 0 {
		return false // its connections time out later
	}
	if slices.ContainsFunc(t.Causes, func(x *Explanation) bool { return x.IsProven && slices.Contains(x.Nodes, s.OldLeader) }) ||
		slices.ContainsFunc(t.ChangesBetween(s.To, s.To), func(c *history.LeaderChange) bool { return c.IsLearnedLate }) {
		return false
	}

	from, to := s.From-t.Timeouts(history.Around), end+t.Timeouts(history.Missed)
	if !slices.ContainsFunc(history.Between(t.FactsBy[s.OldLeader.Index], s.From, to), func(f *history.Fact) bool {
		return f.View != history.NoView && f.View != history.Leads
	}) {
		return false
	}

	isLinkFailure := func(f *history.Fact) bool { return history.IsLink[f.Sign] && f.Trouble != model.NoTrouble }
	isNodeFailure := func(f *history.Fact) bool {
		return history.IsFatal[f.Sign] || history.IsLocalError[f.Sign] || f.BeginsRun
	}
	own, about := history.Between(t.FactsBy[s.OldLeader.Index], from, to), history.Between(t.FactsAbout[s.OldLeader.Index], from, to)
	return !slices.ContainsFunc(about, isLinkFailure) && !slices.ContainsFunc(own, isLinkFailure) && !slices.ContainsFunc(own, isNodeFailure)
}
