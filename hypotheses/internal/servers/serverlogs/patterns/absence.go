package patterns

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// An absence is a period in which a member is down.
type absence struct {
	m        *history.Member
	from, to model.Stamp
}

// findDownAtOnce returns the largest subset of the given members that are down simultaneously.
func (t *ExplainedIncident) findDownAtOnce(of []*history.Member) []*history.Member {
	var list []absence
	for _, m := range t.Down {
		switch {
		case !slices.Contains(of, m):
		case !m.HasLog():
			list = append(list, t.findReportedAbsences(m)...)
		default:
			list = append(list, t.findLoggedAbsence(m)...)
		}
	}

	var starts, ends []model.Stamp
	for _, a := range list {
		starts, ends = append(starts, a.from), append(ends, max(a.from, a.to))
	}
	slices.Sort(starts)
	slices.Sort(ends)

	// The peak is at the start of some absence.
	peak, peakAt := 0, model.NoStamp
	for _, a := range list {
		begun, _ := slices.BinarySearch(starts, a.from+1)
		ended, _ := slices.BinarySearch(ends, a.from+1)
		if begun-ended > peak {
			peak, peakAt = begun-ended, a.from
		}
	}

	var most []*history.Member
	for _, a := range list {
		if a.from <= peakAt && a.to > peakAt {
			most = append(most, a.m)
		}
	}
	return most
}

// findLoggedAbsence returns the period from when a member with a log goes missing until it restarts or is back. A log that
// is merely silent, like that of a hung process, gives no absence.
func (t *ExplainedIncident) findLoggedAbsence(m *history.Member) []absence {
	a := absence{m, history.Forever, history.Forever}
	for _, f := range slices.Concat(t.LinesMissing(m), t.observe(dies, m), t.observe(stops, m)) {
		a.from = min(a.from, f.At)
	}

	if a.from == history.Forever {
		return nil
	}

	if later := history.Between(t.Runs[m.Index], a.from+1, history.Forever); len(later) > 0 {
		a.to = later[0].At
	} else if last := history.Latest(t.LinesMissing(m)); last != nil && t.RunsAfter(m, last) {
		a.to = last.End
	}
	return []absence{a}
}

// findReportedAbsences returns the absences of a member without a log. Each lasts until a peer connects to it or follows it. The
// last one is cut short if a leader is elected afterwards, since nothing then shows that the member stayed down.
func (t *ExplainedIncident) findReportedAbsences(m *history.Member) (list []absence) {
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
