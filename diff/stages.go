package diff

import (
	"slices"
	"time"
)

// A Stage is a part of a write's way that takes longer. Each is measured by the
// clock of one node.
type Stage struct {
	Role string `json:"role"` // leader or follower
	From string `json:"from"` // gates
	To   string `json:"to"`
	Good Times  `json:"good"`
	Bad  Times  `json:"bad"`
}

// Times are how long a stage took.
type Times struct {
	Median time.Duration `json:"median_ns"`
	Most   time.Duration `json:"p90_ns"` // nine of ten took no longer
	Count  int           `json:"count"`
}

// A stage names a part of the way.
type stage struct{ role, from, to string }

var (
	proposedToCommitted = stage{"leader", "proposed", "committed"}
	proposedToSent      = stage{"leader", "proposed", "sent"}
	sentToHeard         = stage{"leader", "sent", "heard"}
	receivedToAnswered  = stage{"follower", "received", "answered"}
	heardToCommitted    = stage{"leader", "heard", "committed"} // from the answer that completes a majority
	committedToApplied  = stage{"leader", "committed", "applied"}
	appliedToReplied    = stage{"leader", "applied", "replied"}
)

// stages are all, the whole first and then its parts in order.
var stages = []stage{proposedToCommitted, proposedToSent, sentToHeard, receivedToAnswered, heardToCommitted, committedToApplied, appliedToReplied}

// A sample is times that were measured: every strideth, so that it stays small
// however long a run is.
type sample struct {
	times        []time.Duration
	stride, seen int
}

const maxSamples = 1 << 16 // of a sample

func (s *sample) add(d time.Duration) {
	s.stride = max(s.stride, 1)
	if s.seen++; s.seen%s.stride != 0 {
		return
	}
	if len(s.times) == maxSamples {
		for i := range maxSamples / 2 {
			s.times[i] = s.times[2*i+1]
		}
		s.times = s.times[:maxSamples/2]
		s.stride *= 2
		if s.seen%s.stride != 0 {
			return
		}
	}
	s.times = append(s.times, d)
}

// sum sorts the sample and sums it up.
func (s *sample) sum() Times {
	slices.Sort(s.times)
	n := len(s.times)
	if n == 0 {
		return Times{}
	}
	return Times{s.times[n/2], s.times[n*9/10], s.seen}
}

// grain is how fine the stamps are that times were measured with.
func resolution(list []time.Duration) time.Duration {
	for _, unit := range []time.Duration{time.Second, time.Millisecond, time.Microsecond} {
		if !slices.ContainsFunc(list, func(d time.Duration) bool { return d%unit != 0 }) {
			return unit
		}
	}
	return time.Nanosecond
}

const (
	minForMedian = 8  // entries that make a median worth comparing
	minForP90    = 30 // that make the slowest tenth worth comparing
	factor       = 2  // from which a stage counts as slower
)

// slower lists the stages that took at least twice as long in BAD, and longer by
// least: half of all entries, or a tenth of them.
func slower(good, bad *groupStats, minSlowdown time.Duration) []Stage {
	out := []Stage{}
	for _, s := range stages {
		a, b := good.took[s], bad.took[s]
		longer := func(was, is time.Duration) bool {
			return is >= factor*was && is-was >= max(minSlowdown, 2*good.resolution, 2*bad.resolution)
		}
		if min(a.Count, b.Count) >= minForMedian && longer(a.Median, b.Median) && b.Median > a.Most ||
			min(a.Count, b.Count) >= minForP90 && longer(a.Most, b.Most) {
			out = append(out, Stage{s.role, s.from, s.to, a, b})
		}
	}
	return out
}
