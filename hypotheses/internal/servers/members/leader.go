package members

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// findElection returns the newest election of a group, or nil. Hosts' clocks may differ, so terms decide before times do.
func (l *Logs) findElection(g *history.Leadership) (newest *history.LeaderChange) {
	var highest model.Term
	for _, c := range g.Changes {
		term := l.findTerm(c)

		// Terms begin again in a cluster that was bootstrapped again, and those of mixed groups cannot be compared.
		isOlder := term != 0 && term < highest && !g.IsMixed && len(history.Between(l.h.Runs[c.Line.By.Index], newest.At, c.At)) == 0
		if !isOlder && (newest == nil || !l.isLateAnnouncement(c)) {
			newest, highest = c, term
		}
	}
	return newest
}

// findTerm returns the term of an election, or 0. Some leaders print it only when they become a candidate.
func (l *Logs) findTerm(c *history.LeaderChange) model.Term {
	if c.Term != 0 {
		return c.Term
	}

	for _, f := range slices.Backward(history.Between(l.h.Roles[c.New.Index], c.At-l.h.Timeouts(history.Missed), c.At)) {
		if f.Group == c.Group && f.Role == model.Candidate {
			return f.Term
		}
	}
	return 0
}

// isLateAnnouncement reports whether a node names a leader whose own log shows that it had stepped down for good. Consul
// announces leaders by gossip, and replays those announcements to a node that reconnects.
func (l *Logs) isLateAnnouncement(c *history.LeaderChange) bool {
	if c.Term != 0 || c.Line.By == c.New {
		return false
	}

	roles := l.h.Roles[c.New.Index]
	i := generic.LastIndex(roles, func(f *history.Fact) bool { return f.Group == c.Group && f.View == history.Leads })
	return i >= 0 && i+1 < len(roles) && roles[i+1].Group == c.Group && roles[i+1].At < c.At && c.New.LastLineAt() > roles[i+1].At
}

// findAbdication returns when the last leader of a group stepped down, restarted or failed, or Forever.
func (l *Logs) findAbdication(g *history.Leadership, leader *history.Member, electedAt model.Stamp) model.Stamp {
	h, at := l.h, history.Forever
	if leader == nil {
		return at
	}

	if s := g.OpenLeaderless[leader]; s != nil && !g.IsMixed {
		at = s.From
	}
	if l.IsAbsent(leader) {
		at = min(at, l.AbsentSince(leader))
	}

	// ovsdb-server prints its start just after its first election.
	runs := history.Between(h.Runs[leader.Index], electedAt+h.Timeouts(history.AtOnce), history.Forever)
	if n := len(runs); n > 0 && h.IsAligned && !g.IsNamedSince(runs[n-1].At-h.Timeouts(history.AtOnce)) {
		at = min(at, runs[0].At)
	}
	return at
}

// isStillReported reports whether a member that lost its leader still says so while the group has one. Many followers log
// nothing when they find a leader, but all keep campaigning or complaining until then.
func (l *Logs) isStillReported(s *history.Span, electedAt model.Stamp) bool {
	h, m := l.h, s.First.By
	if !h.IsAligned {
		return true
	}

	// Requests that waited for an election fail just after it.
	g := h.Groups[s.Group]
	last := g.LeaderlessUntil[m]
	endsWithElection := last <= electedAt+h.Timeouts(history.AtOnce) && len(history.Between(h.Campaigns[m.Index], electedAt+1, last)) == 0
	votedForWinner := slices.ContainsFunc(history.Between(h.FactsBy[m.Index], electedAt-h.Timeout, electedAt), func(f *history.Fact) bool {
		return f.Sign == model.VoteGranted && f.About == g.Leader
	})
	if endsWithElection && (!g.IsAnnounced || votedForWinner) {
		return false
	}

	// A process that reconnects does so for all its groups, and may name the leader of only one of them.
	if g.IsOnlyLoggedByLeaders() && h.KnowsLeaderSince(m, last-h.Timeouts(history.AtOnce)) {
		return false
	}
	return !l.isOverdue(s)
}

// isOverdue reports whether a member would have reported again by the end of the logs that it has no leader.
func (l *Logs) isOverdue(s *history.Span) bool {
	h := l.h
	patience := max(h.Timeouts(history.Quiet), 2*s.LongestGap)
	if len(history.Between(h.Campaigns[s.First.By.Index], s.From, history.Forever)) >= history.Repeated {
		patience = max(h.Timeouts(history.Missed), 2*s.LongestGap)
	}
	return h.HasStamps && h.ActiveUntil()-h.Groups[s.Group].LeaderlessUntil[s.First.By] > patience
}

// hasLoweredQuorum reports whether an operator has let m lead without a majority, for a period that outlasts its log.
func (l *Logs) hasLoweredQuorum(m *history.Member, group string) bool {
	return slices.ContainsFunc(l.h.FactsBy[m.Index], func(f *history.Fact) bool {
		return f.What() == "lowered quorum" && f.Group == group && f.End+model.Stamp(f.Duration) > m.LastLineAt()
	})
}

// ReportsNoLeader reports whether a member has no leader in a group, and its log does not go on for long without saying so. It
// would have campaigned or complained again.
func (l *Logs) ReportsNoLeader(m *history.Member, group string) bool {
	h := l.h
	return slices.ContainsFunc(l.Present(group).spansOf[m], func(s *history.Span) bool {
		return !h.HasStamps || m.LastLineAt()-h.Groups[s.Group].LeaderlessUntil[m] <= h.Timeouts(history.LongQuiet)
	})
}

// ListLedSince returns the lines that show a leader, from the given time on.
func (l *Logs) ListLedSince(at model.Stamp) []*history.Fact {
	return history.Between(l.led, at, history.Forever)
}

// IsLedAfter reports whether a line after f shows a leader. Line order breaks timestamp ties within one log.
func (l *Logs) IsLedAfter(f *history.Fact) bool {
	return slices.ContainsFunc(l.ListLedSince(f.End), func(x *history.Fact) bool {
		if x.Pos.Source != f.Pos.Source {
			return l.h.IsAligned && !l.h.IsUndatedTail(f)
		}
		return x.At > f.End || x.LastPos.Line > f.LastPos.Line
	})
}
