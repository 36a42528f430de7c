package members

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// A Present is the state of one group at the end of the logs. It follows from the newest observation of each process, link and
// leadership by quorum arithmetic, and from nothing that an earlier incident left behind.
//
// Invariant: HasLeader excludes IsLost and Outage. If none of the three is set, the lines do not tell.
type Present struct {
	Leader     *history.Member // nil unless a line names it, and a majority may still follow it
	LastLeader *history.Member // the last one that is known, whether or not it still leads
	ElectedAt  model.Stamp     // of LastLeader; 0 without one
	HasLeader  bool

	Absent     []*history.Member                   // the members that are down, stopped or unreachable
	Leaderless []*history.Span                     // one for each member that has no leader
	spansOf    map[*history.Member][]*history.Span // the same, by member

	// Outage is Leaderless if no other member is seen to have a leader.
	Outage []*history.Span
	// IsUnconfirmed is set if other members had a leader before the outage, and have logged nothing since, or if the
	// leader was missed only a moment before the logs end.
	IsUnconfirmed bool

	IsLost      bool        // the last leader no longer leads, and no line shows a successor
	LostAt      model.Stamp // since when; Forever unless IsLost
	LacksQuorum bool        // the voters that are neither absent nor leaderless are no majority
}

// AssumedVoters is the least number of voters that is assumed where no line lists them.
const AssumedVoters = 3

// Present returns the state of a group. Without a name, its Outage includes those of all named groups.
func (l *Logs) Present(group string) *Present {
	if p := l.groups[group]; p != nil {
		return p
	}

	p := l.findPresent(group)
	l.groups[group] = p
	if group == "" {
		for _, name := range generic.Filter(l.h.GroupNames, func(name string) bool { return name != "" }) {
			p.Outage = append(p.Outage, l.Present(name).Outage...)
		}
	}

	p.HasLeader = l.h.HasKnownLeader(group) && !p.IsLost && len(p.Outage) == 0
	return p
}

// IsLeaderless reports whether members of a group have no leader, and no other member is seen to have one.
func (l *Logs) IsLeaderless(group string) bool { return len(l.Present(group).Outage) > 0 }

// Lacks reports whether a member has no leader.
func (p *Present) Lacks(m *history.Member) bool { return len(p.spansOf[m]) > 0 }

func (p *Present) setLeaderless(spans []*history.Span) {
	p.Leaderless, p.spansOf = spans, nil
	if len(spans) > 0 { // most of a system's many groups have none
		p.spansOf = map[*history.Member][]*history.Span{}
	}

	for _, s := range spans {
		p.spansOf[s.First.By] = append(p.spansOf[s.First.By], s)
	}
}

func (l *Logs) findPresent(group string) *Present {
	h := l.h
	g := cmp.Or(h.Groups[group], &history.Leadership{Group: group})

	p := &Present{Leader: g.Leader}
	if c := l.findElection(g); c != nil {
		p.Leader, p.ElectedAt = c.New, c.At
	}
	p.LastLeader = p.Leader
	p.Absent = generic.Filter(h.Members, func(m *history.Member) bool {
		return l.IsAbsent(m) && (h.IsVoter(m, group) || h.LogsAsServer(m))
	})

	// First assume that the last leader still leads, and count who would follow it.
	open := l.listOpenSpans(group)
	p.setLeaderless(generic.Filter(open, func(s *history.Span) bool { return l.isStillReported(s, p.ElectedAt) }))
	quorumLostAt := l.findQuorumLoss(group, p)
	p.LacksQuorum = quorumLostAt < history.Forever
	p.LostAt = max(min(quorumLostAt, l.findAbdication(g, p.Leader, p.ElectedAt)), p.ElectedAt)
	if p.LostAt < history.Forever {
		p.Leader = nil
		p.IsLost = p.LacksQuorum || !l.mayHaveSuccessor(g, p)
	}

	switch o := g.OpenOutage; {
	case !p.IsLost:
		p.LostAt = history.Forever
	case p.LacksQuorum && g.IsOnlyLoggedByLeaders() && l.mayHaveLedUnseen(group, p.LostAt, quorumLostAt):
		p.LostAt = quorumLostAt
	case o != nil && o.From >= p.ElectedAt && !l.mayHaveLedAfter(g, p, o.From): // a restart begins a member's own period again
		p.LostAt = min(p.LostAt, o.From)
	}

	// Without a leader, silence ends nothing. But the last election has ended what a follower reported before it.
	if p.IsLost || !g.HasKnownLeader {
		p.setLeaderless(generic.Filter(open, func(s *history.Span) bool {
			return !h.IsAligned || s.Group != group || !g.IsOnlyLoggedByLeaders() || g.LeaderlessUntil[s.First.By] >= p.ElectedAt
		}))
	}

	followers := l.listFollowers(group, p)
	if p.IsLost || !l.isLeaderConfirmed(group, p, followers) {
		p.Outage = slices.Clone(p.Leaderless)
		p.IsUnconfirmed = len(p.Outage) > 0 && len(followers) > 0 && !p.LacksQuorum && !(p.IsLost && l.HasAllLogs(group))
		p.IsUnconfirmed = p.IsUnconfirmed || l.isJustMissed(p)
	}
	return p
}

// isJustMissed reports whether only its followers miss the last leader, and for less time than an election may take.
func (l *Logs) isJustMissed(p *Present) bool {
	m := p.LastLeader
	if m == nil || !m.HasLog() || p.Lacks(m) || l.LoggedExit(m) || l.isStalled[m.Index] {
		return false
	}

	return len(p.Outage) > 0 && !slices.ContainsFunc(p.Outage, func(s *history.Span) bool {
		missedBefore := len(history.Between(l.h.Campaigns[s.First.By.Index], p.ElectedAt+1, s.From-1)) > 0
		return missedBefore || !l.h.IsLostAtEnd(s)
	})
}

// listOpenSpans returns the periods without a leader that no line ends, in a group and in its members' whole processes.
func (l *Logs) listOpenSpans(group string) (open []*history.Span) {
	for _, m := range l.h.Members {
		for _, name := range slices.Compact([]string{group, ""}) {
			if g := l.h.Groups[name]; g != nil && !g.IsMixed && g.OpenLeaderless[m] != nil {
				open = append(open, g.OpenLeaderless[m])
			}
		}
	}
	return open
}

// findQuorumLoss returns since when too many voters are absent or leaderless for a majority, or Forever.
func (l *Logs) findQuorumLoss(group string, p *Present) model.Stamp {
	voters, size := l.h.Voters(group)
	if !l.h.HasVoterList(group) {
		size = max(size, AssumedVoters)
	}

	if p.Leader != nil && l.hasLoweredQuorum(p.Leader, group) {
		return history.Forever
	}

	// The list of voters is out of date if the last leader is not on it, or was forced to drop the others.
	if m := p.Leader; m != nil && l.h.HasVoterList(group) && len(p.Leaderless) == 0 && !l.IsAbsent(m) {
		if !slices.Contains(voters, m) || slices.ContainsFunc(l.h.FactsBy[m.Index], (*history.Fact).IsForcedStart) {
			return history.Forever
		}
	}

	var times []model.Stamp
	for _, m := range voters {
		at := history.Forever
		if l.IsAbsent(m) {
			at = l.AbsentSince(m)
		}
		for _, s := range p.spansOf[m] {
			if l.deniesLeader(s, p) {
				at = min(at, l.findDenial(s))
			}
		}

		// A log also ends where it was collected, so a stall counts only once a peer has lost its leader after it.
		if l.isStalled[m.Index] && l.StatusOf(m) == model.MemberUnknown {
			for _, s := range p.Leaderless {
				if s.From > m.LastLineAt() {
					at = min(at, s.From)
				}
			}
		}
		times = append(times, at)
	}
	slices.Sort(times)

	spare := max(size-majority.Of(size), 0)
	if spare >= len(times) {
		return history.Forever
	}

	// An election that succeeded afterwards shows that the voters are not those that the lines suggest.
	if times[spare] < p.ElectedAt-l.h.Timeouts(history.Missed) && len(p.Leaderless) == 0 {
		return history.Forever
	}
	return times[spare]
}

// deniesLeader reports whether a member's time without a leader costs the last leader its vote.
func (l *Logs) deniesLeader(s *history.Span, p *Present) bool {
	h, m := l.h, s.First.By
	if !h.IsAligned || h.Groups[s.Group].LeaderlessUntil[m] <= p.ElectedAt {
		return false // a report from before the last election says nothing about its winner
	}

	// A server that cannot forward requests also reports no leader. Its Raft node does not campaign, and the leader stays.
	onlyComplains := s.First.Sign == model.NoLeaderKnown && len(history.Between(h.Campaigns[m.Index], s.From, history.Forever)) == 0
	leaderStays := p.Leader != nil && !p.Lacks(p.Leader) && p.Leader.LastLineAt() > s.From+h.Timeouts(history.Quiet)
	return !onlyComplains || !leaderStays
}

// mayHaveSuccessor reports whether a leader that no line names may have followed the last one.
func (l *Logs) mayHaveSuccessor(g *history.Leadership, p *Present) bool {
	h := l.h
	if g.IsNamedSince(p.LostAt + h.Timeouts(history.Missed)) {
		return true
	}

	// A follower that keeps logging would have logged the loss of its leader. That is only known of a tested system: elsewhere
	// the process may have outlived its Raft node. A successor would have logged its election.
	return h.IsTested() && !l.HasAllLogs(g.Group) && slices.ContainsFunc(l.listFollowers(g.Group, p), func(m *history.Member) bool {
		return m.LastLineAt() > p.LostAt+h.Timeouts(history.Missed)
	})
}

// HasAllLogs reports whether every voter of a group has a log or has exited.
func (l *Logs) HasAllLogs(group string) bool {
	voters, size := l.h.Voters(group)
	areKnown := len(voters) == size && (size >= AssumedVoters || l.h.HasVoterList(group))
	return areKnown && !slices.ContainsFunc(voters, func(m *history.Member) bool { return !m.HasLog() && !l.HasExited(m) })
}

// listFollowers returns the members whose last run has had a leader, and has not lost it.
func (l *Logs) listFollowers(group string, p *Present) []*history.Member {
	h, g := l.h, l.h.Groups[group]
	return generic.Filter(h.Members, func(m *history.Member) bool {
		start := -history.Forever
		if runs := h.Runs[m.Index]; len(runs) > 0 {
			start = runs[len(runs)-1].At
		}

		// A member that joined after the group's last known leader knows only those of other groups.
		isNew := group != "" && g != nil && g.LastNamed != nil && min(start, m.FirstLineAt()) > g.LastNamed.At && g.LastViewAt[m] == 0
		return h.KnowsLeaderSince(m, start) && !isNew && !p.Lacks(m) && !l.IsAbsent(m)
	})
}

// isLeaderConfirmed reports whether a follower has logged, without losing its leader, since the last voter lost it.
func (l *Logs) isLeaderConfirmed(group string, p *Present, followers []*history.Member) bool {
	h := l.h

	since := history.Forever
	for _, s := range p.Leaderless {
		since = min(since, s.From)
	}
	for _, s := range p.Leaderless {
		if h.IsVoter(s.First.By, group) {
			since = max(since, s.From)
		}
	}

	// A leader that is cut off may notice that only after the others have replaced it.
	if c := h.Groups[group].LastChange(); c != nil && c.IsLearnedLate && len(p.Leaderless) == 1 && p.Lacks(c.Old) && since <= c.LearnedAt {
		return true
	}

	return slices.ContainsFunc(followers, func(m *history.Member) bool {
		return m.LastLineAt() > since+h.Timeouts(history.Around) || h.IsAligned && h.KnowsLeaderSince(m, since+h.Timeouts(history.AtOnce)+1)
	})
}
