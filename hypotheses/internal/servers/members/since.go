package members

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// Since when a member or a group has been without a leader.

// LeaderlessSince returns since when a member has had no leader in a group, or 0 if it has one.
func (l *Logs) LeaderlessSince(m *history.Member, group string) model.Stamp {
	if spans := l.Present(group).spansOf[m]; len(spans) > 0 {
		return l.findLastSeries(spans[0])
	}
	return 0
}

// OutageSince returns since when a group has had no leader, given since when one of its members reports a failure.
func (l *Logs) OutageSince(group string, reported model.Stamp) model.Stamp {
	p, g := l.Present(group), l.h.Groups[group]
	switch {
	case !p.IsLost:
	case p.ElectedAt > 0:
		return p.LostAt
	case p.LastLeader != nil, g != nil && g.IsOnlyLoggedByLeaders() && l.h.IsTested():
		return max(p.LostAt, reported) // the logs lack its election, but the others may still have followed a leader
	}
	return reported
}

// findDenial returns since when a member has been without the last leader. Where followers do not log a leader, its time without
// one may seem to go on across that leader's election, so only its next report counts.
func (l *Logs) findDenial(s *history.Span) model.Stamp {
	h, g, from := l.h, l.h.Groups[s.Group], l.findLastSeries(s)
	if g.IsAnnounced || g.LastNamed == nil {
		return from
	}

	// Requests that waited for the election fail just after it.
	if settled := g.LastNamed.At + h.Timeouts(history.AtOnce); from <= settled {
		if later := l.listReports(s, settled); len(later) > 0 {
			return later[0].At
		}
	}
	return from
}

// findLastSeries returns since when a member has reported without a break that it has no leader. During a break, it may have
// followed one whose election is in none of the logs. That is only known of a tested system.
func (l *Logs) findLastSeries(s *history.Span) model.Stamp {
	h := l.h
	if !h.HasStamps || !h.IsTested() || !h.Groups[s.Group].IsOnlyLoggedByLeaders() {
		return s.From
	}

	// Some systems complain only once a minute, so a break must also be much longer than the other gaps.
	reports := l.listReports(s, s.From)
	patience := h.Timeouts(history.Quiet)
	if shortest := findShortestGap(reports); len(reports) > 2 {
		patience = max(patience, 2*shortest)
	}

	for i := len(reports) - 1; i > 0; i-- {
		if reports[i].At-reports[i-1].End > patience {
			return reports[i].At
		}
	}
	return s.From
}

func findShortestGap(lines []*history.Fact) model.Stamp {
	gap := history.Forever
	for i := 1; i < len(lines); i++ {
		gap = min(gap, lines[i].At-lines[i-1].End)
	}
	return gap
}

// listReports returns the lines of a period without a leader, from the given time on.
func (l *Logs) listReports(s *history.Span, from model.Stamp) []*history.Fact {
	return generic.Filter(history.Between(l.h.FactsBy[s.First.By.Index], from, history.Forever), func(f *history.Fact) bool {
		return f.Group == s.Group && f.View == history.Leaderless
	})
}

// mayHaveLedUnseen reports whether a voter without a log may have been elected between two times.
func (l *Logs) mayHaveLedUnseen(group string, from, to model.Stamp) bool {
	voters, _ := l.h.Voters(group)
	elected := from + l.h.Timeouts(history.Quiet) // followers take a while to report a leader that has failed
	return to > elected && slices.ContainsFunc(voters, func(m *history.Member) bool {
		return !m.HasLog() && (!l.IsAbsent(m) || l.AbsentSince(m) > elected)
	})
}

// mayHaveLedAfter reports whether a group may have kept its leader well beyond a complaint. Where followers do not log that they
// have found one, the history takes their old complaints for current ones.
func (l *Logs) mayHaveLedAfter(g *history.Leadership, p *Present, at model.Stamp) bool {
	if !g.IsOnlyLoggedByLeaders() {
		return false
	}
	if p.ElectedAt == 0 || l.mayHaveLedUnseen(g.Group, at, p.LostAt) {
		return true
	}

	// A leader notices the loss of its quorum about as soon as its followers do.
	own := g.Leaderless[p.LastLeader]
	i := slices.IndexFunc(own, func(s *history.Span) bool { return s.From > p.ElectedAt })
	return i >= 0 && own[i].From > at+l.h.Timeouts(2*history.Missed) && !l.h.StartsAgain(p.LastLeader, p.ElectedAt)
}
