package hypotheses

import (
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
)

// The election timeout that the logs show is the unit of all times.

// printed is the election timeout that most nodes print, 0 if none does. Who prints its
// heartbeat interval only waits ten of them, as etcd and others do unless told otherwise.
func (e *evidence) printed() raftdiag.Stamp {
	const beats = 10
	of := map[*member]raftdiag.Stamp{}
	for _, f := range e.facts {
		switch {
		case f.Symptom == nil:
		case f.Symptom.Election > 0:
			of[f.by] = raftdiag.Stamp(f.Symptom.Election)
		case f.Symptom.Heartbeat > 0 && of[f.by] == 0:
			of[f.by] = beats * raftdiag.Stamp(f.Symptom.Heartbeat)
		}
	}
	if len(of) == 0 {
		return 0
	}
	all := slices.Sorted(maps.Values(of))
	return all[len(all)/2]
}

// grain is the time between two stamps that differ: a second where no log has finer ones.
func (e *evidence) grain() raftdiag.Stamp {
	const second = raftdiag.Stamp(time.Second)
	first, several := map[*member]raftdiag.Stamp{}, false
	for _, f := range e.facts {
		if f.Time == raftdiag.NoStamp {
			continue
		}
		at, ok := first[f.by]
		if !ok {
			first[f.by] = f.Time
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

// measure finds the election timeout, which is no shorter than what the stamps can show.
func (e *evidence) measure() {
	e.measureTimeout()
	e.tick = e.grain()
	e.timeout = max(e.timeout, e.tick)
}

// longestWait is the most that a node without a leader waits between two campaigns: twice
// the 50 s that etcd allows as a timeout. Campaigns further apart are of different elections.
const longestWait = 100 * second

// measureTimeout finds the election timeout. Where no node prints it, campaigns show it: a node without a leader campaigns again
// after one to two of them. Else it is the default of the system. The length of the logs has no part in it.
func (e *evidence) measureTimeout() {
	e.timeout = e.printed()
	if e.isPrinted = e.timeout > 0; e.isPrinted {
		e.measured = true
		return
	}
	type who struct {
		m     *member
		group string
	}
	var gaps []raftdiag.Stamp
	last, young := map[who]raftdiag.Stamp{}, map[*member]bool{}
	// A new group campaigns at once, and may do so again: what it waits later counts if
	// nothing better shows.
	var early []raftdiag.Stamp
	again := map[who]bool{}
	for _, f := range e.facts {
		k := who{f.by, f.Group}
		if f.sign == raftdiag.LeaderLost && f.Duration > 0 { // how long it waited for its leader
			early = append(early, raftdiag.Stamp(f.Duration))
		}
		switch {
		case f.sign == raftdiag.StartedUp:
			young[f.by] = true // a new group may campaign at once
		case f.view == leads || f.view == knows:
			delete(young, f.by)
			delete(last, k)
		case f.lostLeader():
			delete(young, f.by) // its first campaign stands just before
		case f.sign == raftdiag.CampaignBegun:
			if old, ok := last[k]; ok && f.at > old && (!e.timed || f.at-old <= longestWait) {
				switch {
				case !young[f.by]:
					gaps = append(gaps, f.at-old)
				case again[k]:
					early = append(early, f.at-old)
				}
				again[k] = true
			}
			if f.Times > 1 && f.until > f.at {
				for range f.Times - 1 {
					gaps = append(gaps, (f.until-f.at)/raftdiag.Stamp(f.Times-1))
				}
			}
			last[k] = f.until
		}
	}
	if len(gaps) == 0 {
		gaps = early
	}
	if len(gaps) > 0 {
		slices.Sort(gaps)
		e.timeout, e.measured = raftdiag.Stamp(float64(gaps[len(gaps)/2])/campaign), true
		return
	}
	e.timeout, e.measured = raftdiag.Stamp(defaultTimeout(e.o.System)), false
	if !e.timed {
		e.timeout = second / 4 // lines count as seconds, and nothing shows that two of them are close
	}
}
