package diff

import (
	"slices"
	"time"
)

// A Stage is a step of the write path that became slower. Each is measured on a single node's clock.
type Stage struct {
	Role string `json:"role"` // leader or follower
	From string `json:"from"` // gates
	To   string `json:"to"`
	Good Times  `json:"good"`
	Bad  Times  `json:"bad"`
}

// Times summarises the latency of a stage.
type Times struct {
	Median time.Duration `json:"median_ns"`
	Most   time.Duration `json:"p90_ns"` // 90th percentile
	Count  int           `json:"count"`
}

// A stage is the interval between two gates.
type stage struct{ role, from, to string }

var (
	proposedToCommitted = stage{"leader", "proposed", "committed"}
	proposedToSent      = stage{"leader", "proposed", "sent"}
	sentToHeard         = stage{"leader", "sent", "heard"}
	receivedToAnswered  = stage{"follower", "received", "answered"}
	heardToCommitted    = stage{"leader", "heard", "committed"} // from the response that completes a majority
	committedToApplied  = stage{"leader", "committed", "applied"}
	appliedToReplied    = stage{"leader", "applied", "replied"}
)

// stages lists the overall commit latency, then each step in order.
var stages = []stage{
	proposedToCommitted, proposedToSent, sentToHeard, receivedToAnswered, heardToCommitted, committedToApplied, appliedToReplied,
}

// A sample keeps one in every stride latencies. The stride doubles as needed to bound memory.
type sample struct {
	times        []time.Duration
	stride, seen int
}

const maxSamples = 1 << 16

func (s *sample) add(d time.Duration) {
	s.stride = max(s.stride, 1)
	s.seen++
	if s.seen%s.stride != 0 {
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

// sum sorts the sample and returns its percentiles.
func (s *sample) sum() Times {
	slices.Sort(s.times)
	n := len(s.times)
	if n == 0 {
		return Times{}
	}
	return Times{s.times[n/2], s.times[n*9/10], s.seen}
}

// resolution infers the timestamp resolution from measured latencies.
func resolution(list []time.Duration) time.Duration {
	for _, unit := range []time.Duration{time.Second, time.Millisecond, time.Microsecond} {
		if !slices.ContainsFunc(list, func(d time.Duration) bool { return d%unit != 0 }) {
			return unit
		}
	}
	return time.Nanosecond
}

const (
	minForMedian = 8  // samples needed to compare medians
	minForP90    = 30 // samples needed to compare 90th percentiles
	factor       = 2  // the ratio at which a stage counts as slower
)

// slower lists the stages whose median or 90th percentile at least doubled in BAD, and grew by at least minSlowdown.
func slower(good, bad *groupStats, minSlowdown time.Duration) []Stage {
	out := []Stage{}
	for _, s := range stages {
		a, b := good.took[s], bad.took[s]
		longer := func(was, is time.Duration) bool {
			return is >= factor*was && is-was >= max(minSlowdown, 2*good.resolution, 2*bad.resolution)
		}
		samples := min(a.Count, b.Count)
		isMedianSlower := samples >= minForMedian && longer(a.Median, b.Median) && b.Median > a.Most
		isTailSlower := samples >= minForP90 && longer(a.Most, b.Most)
		if isMedianSlower || isTailSlower {
			out = append(out, Stage{s.role, s.from, s.to, a, b})
		}
	}
	return out
}
