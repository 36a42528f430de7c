package patterns

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// An Outcome is what an incident was for one group.
type Outcome struct {
	Point     *catalogue.Hypothesis
	Outages   []*history.Span
	Dead      []*history.Member // so many voters are down that no quorum is left
	IsBlocked bool              // writes were held up for longer than an election takes
	IsOngoing bool              // and they still are where the logs end

	IsUncertain bool   // no line tells whether writes went on
	Summary     string // what it is, if the incident's times without a leader do not say it

	Cause []raftdiag.Cause // the one that the conditions find, if any; it comes first
}

// Join adds to an incident the result about the end of the logs, and the outages that last until then.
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

// OutcomeFor returns what the incident was for a group; for the system as a whole if the
// group has no name.
func (t *ExplainedIncident) OutcomeFor(group string) Outcome {
	var o Outcome
	for _, s := range t.OutagesNear {
		if s.IsUnplanned && (group == "" || s.Group == "" || s.Group == group) && t.isSurelyUnplanned(s) {
			if t.IsLostAtEnd(s) {
				o.IsOngoing, o.IsUncertain = true, true
				o.Summary = "the leader was lost at the end of the logs, which do not show whether a new one was elected"
				continue
			}
			if !t.IsAligned && !s.IsOpen() && !t.HasRepeatedCampaigns(s) {
				o.IsUncertain, o.Summary = true, "the leader changed, and logs without timestamps do not show how long that took"
				continue
			}
			if t.HasLedThroughout(s) {
				o.IsUncertain, o.Summary = true, "a quorum lost contact with the leader, which kept its term"
				continue
			}
			if t.isBriefElection(s) {
				o.IsUncertain = o.IsUncertain || s.First.Sign == raftdiag.QuorumLost
				continue
			}
			o.Outages = append(o.Outages, s)
			o.IsOngoing = o.IsOngoing || s.IsOpen()
			o.IsBlocked = o.IsBlocked || s.IsOpen() || s.To-s.From > t.Timeouts(history.Missed)
		}
	}
	voters, size := t.Voters(group)
	o.Dead = t.findDownAtOnce(voters)
	switch {
	case size < 3 || len(o.Dead) <= size-t.Quorum(group):
		o.Dead = nil
	case !t.HasVoterList(group) && !t.ShowsAllMembers && !o.IsBlocked && !t.IsLeaderlessAtEnd(group):
		o.Dead = nil // logs speak of voters that fail: those that answer may be there, too
	case !o.IsBlocked && slices.ContainsFunc(o.Dead, t.hasRunThroughout):
		o.Dead = nil
	case o.IsBlocked || t.IsLast && (t.IsLeaderlessAtEnd(group) || !slices.ContainsFunc(o.Dead, t.mayBePresent)):
	default:
		o.Dead = nil
	}
	switch {
	case len(o.Dead) > 0:
		o.Point, o.IsBlocked = catalogue.NoQuorum, true
		o.IsOngoing = o.IsOngoing || t.IsLast && !t.hasQuorumReturned(group, o.Dead)
	case !o.IsBlocked && len(o.Outages) == 1 && o.Outages[0].First.Sign == raftdiag.QuorumLost &&
		t.campaignsWhileRefused(o.Outages[0].OldLeader):
		o.Point = catalogue.NoDelivery // the election was prompt: writes waited for answers that could not reach the leader
	case len(o.Outages) > 0:
		o.Point = catalogue.NoLeader
	case t.isUnexplained:
		o.IsOngoing, o.IsUncertain = true, true
	default:
		waits := slices.ContainsFunc(t.Troubles, history.WithSign(raftdiag.CommitStuck)) // a line says that entries do not commit
		for _, x := range t.Causes {
			some := 0
			for _, m := range x.Nodes {
				if m != nil && slices.Contains(voters, m) {
					some++
				}
			}
			stops := x.Cause.stopsAt
			if stops == nil && some >= t.Quorum(group) && (waits || !t.CanHaveMoreVoters(group)) && !t.isFollower(x.Nodes) {
				stops = x.Cause.stopsQuorumAt // what is harmless on one node holds up writes where it concerns a quorum
			}
			if stops != nil && o.Point == nil && !x.isAlternative {
				o.Point, o.IsBlocked = stops, true
			}
		}
		if o.Point == nil && t.AreAllRunsLeaderless(t.From) {
			o.Point, o.IsBlocked, o.Summary = catalogue.NoLeader, true, "no leader was elected until the nodes were restarted"
		}
		if o.Point == nil && t.hasAbandonedWrites(group) {
			o.IsUncertain, o.Summary = true, "client writes timed out on a majority of the nodes"
		}
		if o.Point == nil && t.lacksOtherLogs() {
			o.IsUncertain = true
		}
	}
	return o
}

// lacksOtherLogs reports whether no log shows that the group went on: the first cause is that nodes
// found no leader, or that the storage of the only node with a log failed.
func (t *ExplainedIncident) lacksOtherLogs() bool {
	if len(t.Causes) == 0 || len(generic.Filter(t.Members, (*history.Member).HasLog)) > 1 {
		return false
	}
	x := t.Causes[0]
	return x.Cause.isConsequence || x.reasons[0].observation == barred
}

// hasQuorumReturned reports whether enough dead voters for a quorum started again and stayed, and a
// leader of the group is known since.
func (t *ExplainedIncident) hasQuorumReturned(group string, dead []*history.Member) bool {
	_, size := t.Voters(group)
	back := generic.Filter(dead, func(m *history.Member) bool {
		runs := t.Runs[m.Index]
		if len(runs) == 0 || t.FindDeath(m) != nil {
			return false
		}
		start := runs[len(runs)-1].At
		stays := !slices.ContainsFunc(t.LinesMissing(m), func(f *history.Fact) bool { return f.End > start+t.Timeouts(history.Missed) })
		return start > t.From && stays && slices.ContainsFunc(history.Between(t.Facts, start, t.ShutdownAt), func(f *history.Fact) bool {
			return f.Group == group && f.ShowsLeader()
		})
	})
	return size-len(dead)+len(back) >= t.Quorum(group) && !t.IsLeaderlessAtEnd(group)
}

// isFollower reports whether the only node of a cause misses a leader in the incident: then
// it has others beside it, though no line lists them, and is no quorum alone.
func (t *ExplainedIncident) isFollower(nodes []*history.Member) bool {
	return len(nodes) == 1 && nodes[0] != nil && len(t.LeaderlessIndex[nodes[0].Index].Touching(t.From, t.To)) > 0
}

// isSurelyUnplanned reports whether an outage was surely not planned: it lasted, or took several
// rounds, or the log of the old leader would say that it was planned, or a cause names that
// leader.
func (t *ExplainedIncident) isSurelyUnplanned(s *history.Span) bool {
	if !s.IsOpen() && s.To-s.From <= t.Timeouts(history.Around) &&
		slices.ContainsFunc(history.Between(t.Facts, s.From-t.Timeouts(history.Around), s.To), func(f *history.Fact) bool {
			return f.Sign == raftdiag.StartedUp && f.Group != "" && f.Group == s.Group
		}) {
		return false // the first election of a group, which another clock may show as won already
	}
	if t.IsTimeoutKnown && s.To-s.From > t.Timeouts(history.Missed) || s.OldLeader == nil || s.First.BeginsRun ||
		t.HasRepeatedCampaigns(s) || slices.ContainsFunc(t.Causes, func(x *Explanation) bool {
		return x.weight > strong && slices.Contains(x.Nodes, s.OldLeader)
	}) {
		return true
	}
	if slices.ContainsFunc(history.Between(t.FactsAbout[s.OldLeader.Index], s.From-t.Timeouts(history.Around),
		s.To+t.Timeouts(history.Around)), history.IsUnreachable) {
		return true
	}
	if s.OldLeader.FirstLineAt() > s.From || s.OldLeader.LastLineAt() < s.From-t.Timeouts(history.Around) {
		return false
	}
	// Who gives leadership away hears of the next leader at once.
	return s.First.Sign == raftdiag.QuorumLost ||
		!slices.ContainsFunc(history.Between(t.FactsBy[s.OldLeader.Index], s.From, s.To+t.Timeouts(history.AtOnce)),
			func(f *history.Fact) bool { return f.View == history.KnowsLeader || f.View == history.Yields })
}

// hasAbandonedWrites reports whether clients give up their writes again and again at a majority of the
// voters. Trouble of a minority does not explain that.
func (t *ExplainedIncident) hasAbandonedWrites(group string) bool {
	voters, _ := t.Voters(group)
	return len(voters) > 0 && len(generic.Filter(voters, func(m *history.Member) bool {
		return history.CountEvents(t.OwnLines(m, (*history.Fact).IsAbandonedWrite), t.Timeouts(history.AtOnce)) >= history.Repeated
	})) >= t.Quorum(group)
}

// isBriefElection reports whether nothing but the election tells of an outage that took less
// than two election timeouts, or may have: the old leader ran on and learned of its
// successor, no connection failed, and no log prints how long the timeout is.
func (t *ExplainedIncident) isBriefElection(s *history.Span) bool {
	end := min(s.To, t.End, t.ShutdownAt)
	if s.OldLeader == nil || end-s.From-t.Resolution >= 2*t.Timeout || s.OldLeader.LastLineAt() <= min(end, t.End-1) || t.IsTimeoutPrinted {
		return false
	}
	if t.IsStillApart(s.OldLeader) && len(history.Between(t.Unreached[s.OldLeader.Index], s.From, history.Forever)) > 0 {
		return false // its connections time out later
	}
	if slices.ContainsFunc(t.Causes, func(x *Explanation) bool { return x.IsProven && slices.Contains(x.Nodes, s.OldLeader) }) ||
		slices.ContainsFunc(t.ChangesBetween(s.To, s.To), func(c *history.LeaderChange) bool { return c.IsLearnedLate }) {
		return false
	}
	from, to := s.From-t.Timeouts(history.Around), end+t.Timeouts(history.Missed)
	if !slices.ContainsFunc(history.Between(t.FactsBy[s.OldLeader.Index], s.From, end+t.Timeouts(history.Missed)), func(f *history.Fact) bool {
		return f.View != history.NoView && f.View != history.Leads
	}) {
		return false
	}
	failed := func(f *history.Fact) bool { return history.IsLink[f.Sign] && f.Trouble != raftdiag.NoTrouble }
	return !slices.ContainsFunc(history.Between(t.FactsAbout[s.OldLeader.Index], from, to),
		failed) && !slices.ContainsFunc(history.Between(t.FactsBy[s.OldLeader.Index], from, to), func(f *history.Fact) bool {
		return failed(f) || history.IsFatal[f.Sign] || history.IsLocalError[f.Sign] || f.BeginsRun
	})
}
