package history

import (
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// findPrintedTimeout returns the median of the logged election timeouts, or 0. If a node logs only its
// heartbeat interval, ten intervals are assumed, which is the default of etcd and others.
func (e *Evidence) findPrintedTimeout() model.Stamp {
	const beats = 10
	of := map[*Member]model.Stamp{}
	for _, f := range e.Facts {
		switch {
		case f.Symptom == nil:
		case f.Symptom.Election > 0:
			of[f.By] = model.Stamp(f.Symptom.Election)
		case f.Symptom.Heartbeat > 0 && of[f.By] == 0:
			of[f.By] = beats * model.Stamp(f.Symptom.Heartbeat)
		}
	}

	if len(of) == 0 {
		return 0
	}

	all := slices.Sorted(maps.Values(of))
	return all[len(all)/2]
}

// findResolution returns one second if the timestamps have only whole seconds, and otherwise 0.
func (e *Evidence) findResolution() model.Stamp {
	const second = model.Stamp(time.Second)
	first, several := map[*Member]model.Stamp{}, false
	for _, f := range e.Facts {
		if f.Time == model.NoStamp {
			continue
		}
		at, ok := first[f.By]
		if !ok {
			first[f.By] = f.Time
			continue
		}
		if (f.Time-at)%second != 0 { // compare differences, since a clock correction may have added a fraction
			return 0
		}
		several = several || f.Time != at
	}

	if !several {
		return 0
	}
	return second
}

// measureTimes sets Resolution and Timeout, which is never below the resolution.
func (e *Evidence) measureTimes() {
	e.measureTimeout()
	e.Resolution = e.findResolution()
	e.Timeout = max(e.Timeout, e.Resolution)
}

// longestWait is the longest interval between two campaigns of a leaderless node: twice the 50 s that etcd allows as a
// timeout. Campaigns further apart belong to different elections.
const longestWait = 100 * second

// Lines closer than shortestWait belong to one campaign: raft-rs logs its start, and then its requests.
const shortestWait = model.Stamp(2 * time.Millisecond)

// measureTimeout finds the election timeout. It prefers a logged value, then the interval between campaigns (a leaderless
// node retries after one to two timeouts), then the system's default. The length of the logs is irrelevant.
func (e *Evidence) measureTimeout() {
	e.Timeout = e.findPrintedTimeout()
	e.IsTimeoutPrinted = e.Timeout > 0
	if e.IsTimeoutPrinted {
		e.IsTimeoutKnown = true
		return
	}

	type who struct {
		m     *Member
		group string
	}

	var gaps []model.Stamp
	last, justStarted := map[who]model.Stamp{}, map[*Member]bool{}

	// A new group campaigns immediately, and may do so again. Its later intervals are only a fallback.
	var early []model.Stamp
	again := map[who]bool{}
	for _, f := range e.Facts {
		k := who{f.By, f.Group}
		switch {
		case f.Sign == model.StartedUp:
			justStarted[f.By] = true // a new group may campaign at once
		case f.ShowsLeader():
			delete(justStarted, f.By)
			delete(last, k)
		case f.namesLostLeader():
			delete(justStarted, f.By) // its first campaign was logged just before this line
		case f.Sign == model.CampaignBegun:
			old, ok := last[k]
			if ok && (!e.HasStamps || f.At-old >= shortestWait && f.At-old <= longestWait) && f.At > old {
				switch {
				case f.Duration > 0 && f.At-old > Missed*model.Stamp(f.Duration): // it heard a leader in between
					early = append(early, model.Stamp(f.Duration))
				case !justStarted[f.By]:
					gaps = append(gaps, f.At-old)
				case again[k]:
					early = append(early, f.At-old)
				}
				again[k] = true
			}

			if f.Times > 1 && f.End > f.At && f.Recurrences == 0 {
				for range f.Times - 1 {
					gaps = append(gaps, (f.End-f.At)/model.Stamp(f.Times-1))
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
		e.Timeout, e.IsTimeoutKnown = model.Stamp(float64(gaps[len(gaps)/2])/campaignInterval), true
		return
	}

	e.Timeout, e.IsTimeoutKnown = model.Stamp(e.Options.Packs.ElectionTimeout(e.Options.System)), false
	if !e.HasStamps {
		e.Timeout = second / 4 // lines count as seconds, and nothing shows that two of them are close
	}
}

// SeparatesIncidents reports whether an error-free gap is long enough to separate two incidents. A default timeout may be
// far shorter than the configured one, so it requires a longer gap. Without timestamps, gaps count only if the timeout is
// known.
func (h *History) SeparatesIncidents(gap model.Stamp) bool {
	if h.IsTimeoutKnown {
		return gap > h.Timeouts(Quiet)
	}
	return h.HasStamps && gap > h.Timeouts(LongQuiet)
}
