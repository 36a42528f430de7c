package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// Which voters are down at the same time.

// An absence is a time in which a member is down.
type absence struct {
	m        *history.Member
	from, to raftdiag.Stamp
}

// findDownAtOnce returns the most of some members that are down at one moment.
func (t *ExplainedIncident) findDownAtOnce(of []*history.Member) []*history.Member {
	var list []absence
	for _, m := range t.Down {
		switch {
		case !slices.Contains(of, m):
		case !m.HasLog():
			list = append(list, t.findSeenAbsences(m)...)
		case t.overlapsOtherLog(m):
			list = append(list, t.findLoggedAbsence(m)...)
		}
	}
	var most []*history.Member
	for _, x := range list {
		var now []*history.Member
		for _, a := range list {
			if a.from <= x.from && a.to > x.from {
				now = append(now, a.m)
			}
		}
		if len(now) > len(most) {
			most = now
		}
	}
	return most
}

// findLoggedAbsence is from when a member with a log is missed until it starts again or is back. It has
// none if only its log is silent, as is that of a process that hangs. One that the member table has as
// down has a second absence, from its last line on, if it started again after the first.
func (t *ExplainedIncident) findLoggedAbsence(m *history.Member) []absence {
	a := absence{m, history.Forever, history.Forever}
	for _, f := range slices.Concat(t.LinesMissing(m), t.Observe(dies, m), t.Observe(stops, m)) {
		a.from = min(a.from, f.At)
	}
	if a.from == history.Forever {
		return nil
	}
	if later := history.Between(t.Runs[m.Index], a.from+1, history.Forever); len(later) > 0 {
		if a.to = later[0].At; t.IsLast && t.table.StatusOf(m) == raftdiag.MemberDown {
			return []absence{a, {m, m.LastLineAt(), history.Forever}}
		}
	} else if t.isBack(m) {
		a.to = history.Latest(t.LinesMissing(m)).End
	}
	return []absence{a}
}

// isBack reports whether a member with a log runs after the last line that reports it missing,
// and has logged neither an exit nor a shutdown. Such a member is never down at the end of an incident.
func (c *Incident) isBack(m *history.Member) bool {
	last := history.Latest(c.LinesMissing(m))
	return last != nil && m.HasLog() && len(c.Observe(dies, m))+len(c.Observe(stops, m)) == 0 && c.RunsAfter(m, last)
}

// findSeenAbsences returns those of a member without a log: each lasts until another node is connected with it
// or follows it. Where a leader is elected after it was last missed, nothing shows that it stayed away.
func (t *ExplainedIncident) findSeenAbsences(m *history.Member) (list []absence) {
	lost := t.LinesMissing(m)
	for _, f := range lost {
		if n := len(list); n > 0 && f.At < list[n-1].to {
			continue
		}
		a := absence{m, f.At, history.Forever}
		if later := history.Between(t.Reached[m.Index], f.End+1, history.Forever); len(later) > 0 {
			a.to = later[0].At
		}
		list = append(list, a)
	}
	if n := len(list); n > 0 {
		if last := lost[len(lost)-1].End; len(t.ChangesBetween(last+1, history.Forever)) > 0 {
			list[n-1].to = min(list[n-1].to, last+t.Timeouts(history.Around))
		}
	}
	return list
}

// overlapsOtherLog reports whether a member's log runs at the time of another, of one that
// misses it if any does, or ended no longer before than the trouble lasts. Else its
// clock is off, or the logs are of different days.
func (t *ExplainedIncident) overlapsOtherLog(m *history.Member) bool {
	who := t.Members
	if lost := t.LinesMissing(m); len(lost) > 0 {
		who = nil
		for _, f := range lost {
			who = append(who, f.By)
		}
	}
	return slices.ContainsFunc(who, func(n *history.Member) bool {
		return n != m && n.FirstLineAt()-m.LastLineAt() <= t.To-t.From && m.FirstLineAt() <= n.LastLineAt()
	})
}

// mayBePresent reports whether the member table leaves open that a member votes at the end.
func (t *ExplainedIncident) mayBePresent(m *history.Member) bool {
	return !t.table.StatusOf(m).IsAbsent()
}

// hasRunThroughout reports whether the member table has a member as running, and its log shows no restart.
func (t *ExplainedIncident) hasRunThroughout(m *history.Member) bool {
	return t.table.StatusOf(m) == raftdiag.MemberRunning && len(t.Runs[m.Index]) <= 1
}
