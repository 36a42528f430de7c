package history

import (
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
)

// The election timeout that the logs show is the unit of all times.

// findPrintedTimeout returns the election timeout that most nodes print, 0 if none does. Who prints its
// heartbeat interval only waits ten of them, as etcd and others do unless told otherwise.
func (e *Evidence) findPrintedTimeout() raftdiag.Stamp {
	const beats = 10
	of := map[*Member]raftdiag.Stamp{}
	for _, f := range e.Facts {
		switch {
		case f.Symptom == nil:
		case f.Symptom.Election > 0:
			of[f.By] = raftdiag.Stamp(f.Symptom.Election)
		case f.Symptom.Heartbeat > 0 && of[f.By] == 0:
			of[f.By] = beats * raftdiag.Stamp(f.Symptom.Heartbeat)
		}
	}
	if len(of) == 0 {
		return 0
	}
	all := slices.Sorted(maps.Values(of))
	return all[len(all)/2]
}

// findResolution returns the time between two stamps that differ: a second where no log has finer ones.
func (e *Evidence) findResolution() raftdiag.Stamp {
	const second = raftdiag.Stamp(time.Second)
	first, several := map[*Member]raftdiag.Stamp{}, false
	for _, f := range e.Facts {
		if f.Time == raftdiag.NoStamp {
			continue
		}
		at, ok := first[f.By]
		if !ok {
			first[f.By] = f.Time
			continue
		}
		if (f.Time-at)%second != 0 { // a clock that was set right moves all of its stamps
			return 0
		}
		several = several || f.Time != at
	}
	if !several {
		return 0
	}
	return second
}

// measureTimes finds the election timeout, which is no shorter than what the stamps can show.
func (e *Evidence) measureTimes() {
	e.measureTimeout()
	e.Resolution = e.findResolution()
	e.Timeout = max(e.Timeout, e.Resolution)
}

// longestWait is the most that a node without a leader waits between two campaigns: twice
// the 50 s that etcd allows as a timeout. Campaigns further apart are of different elections.
const longestWait = 100 * second

// measureTimeout finds the election timeout. Where no node prints it, campaigns show it: a node without a leader campaigns again
// after one to two of them. Else it is the default of the system. The length of the logs has no part in it.
func (e *Evidence) measureTimeout() {
	e.Timeout = e.findPrintedTimeout()
	if e.IsTimeoutPrinted = e.Timeout > 0; e.IsTimeoutPrinted {
		e.IsTimeoutKnown = true
		return
	}
	type who struct {
		m     *Member
		group string
	}
	var gaps []raftdiag.Stamp
	last, young := map[who]raftdiag.Stamp{}, map[*Member]bool{}
	// A new group campaigns at once, and may do so again: what it waits later counts if
	// nothing better shows.
	var early []raftdiag.Stamp
	again := map[who]bool{}
	for _, f := range e.Facts {
		k := who{f.By, f.Group}
		switch {
		case f.Sign == raftdiag.StartedUp:
			young[f.By] = true // a new group may campaign at once
		case f.View == Leads || f.View == KnowsLeader:
			delete(young, f.By)
			delete(last, k)
		case f.NamesLostLeader():
			delete(young, f.By) // its first campaign stands just before
		case f.Sign == raftdiag.CampaignBegun:
			if old, ok := last[k]; ok && f.At > old && (!e.HasStamps || f.At-old <= longestWait) {
				switch {
				case f.Duration > 0 && f.At-old > Missed*raftdiag.Stamp(f.Duration): // it heard a leader in between
					early = append(early, raftdiag.Stamp(f.Duration))
				case !young[f.By]:
					gaps = append(gaps, f.At-old)
				case again[k]:
					early = append(early, f.At-old)
				}
				again[k] = true
			}
			if f.Times > 1 && f.End > f.At && f.Recurrences == 0 {
				for range f.Times - 1 {
					gaps = append(gaps, (f.End-f.At)/raftdiag.Stamp(f.Times-1))
				}
			}
			last[k] = f.End
		}
	}
	if len(gaps) == 0 {
		gaps = early
	}
	if len(gaps) > 0 {
		slices.Sort(gaps)
		e.Timeout, e.IsTimeoutKnown = raftdiag.Stamp(float64(gaps[len(gaps)/2])/campaignInterval), true
		return
	}
	e.Timeout, e.IsTimeoutKnown = raftdiag.Stamp(e.Options.Packs.ElectionTimeout(e.Options.System)), false
	if !e.HasStamps {
		e.Timeout = second / 4 // lines count as seconds, and nothing shows that two of them are close
	}
}

// SeparatesIncidents reports whether trouble after a calm time of this length is another incident.
// A default timeout may be far shorter than the configured one, so the calm must be longer
// then. Lines without stamps show no calm, unless campaigns give them a measure.
func (h *History) SeparatesIncidents(calm raftdiag.Stamp) bool {
	if h.IsTimeoutKnown {
		return calm > h.Timeouts(Quiet)
	}
	return h.HasStamps && calm > h.Timeouts(LongQuiet)
}
