package latency

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	// slowFactor is how many times its earlier median a latency must be. Load and batching alone double it.
	slowFactor = 3

	// leastRise is the smallest slowdown that is reported. A busy machine adds a few milliseconds to any step.
	leastRise = 10 * time.Millisecond

	// fewestCommits is how many commits show the latency on each side of a rise. The median of seven ignores three outliers.
	fewestCommits = 7

	// shortestSlowdown is for how long writes must have been slow. A snapshot or a garbage collection ends sooner.
	shortestSlowdown = time.Second

	// recentCommits is how many commits before a rise show the earlier latency.
	recentCommits = 64
)

// findSlowdown returns the rise of the latency that lasts until the last commit, or nil.
func findSlowdown(namer model.Namer, writes *cache, resolution time.Duration) *model.Slowdown {
	numbers := favourRecent(writes.Len())
	least := max(leastRise, slowFactor*resolution)
	return cmp.Or(newSeries(writes, numbers, false).findRise(namer, least), newSeries(writes, numbers, true).findRise(namer, least))
}

// applyLatency is the time until the leader has applied a write.
func applyLatency(w *timeline.Write) (time.Duration, bool) {
	return w.Total(), w.Steps[len(w.Steps)-1].Step.Includes(model.ApplyStep)
}

// favourRecent returns the numbers of a sample of n writes, in order. It has each of the newest and ever fewer of the older ones, so the
// result does not depend on how much calm time precedes a slowdown.
func favourRecent(n int) (numbers []int) {
	for age := 0; age < n; age += 1 + age/recentCommits {
		numbers = append(numbers, n-1-age)
	}
	slices.Reverse(numbers)
	return numbers
}

// A series is one figure of some writes, in order. It has one write of each commit, so that a stall counts once and not for each entry
// that waited in it.
type series struct {
	all           *cache
	of            figure
	includesApply bool

	numbers []int
	writes  []*timeline.Write
	values  []time.Duration
}

func newSeries(all *cache, numbers []int, includesApply bool) *series {
	s := &series{all: all, of: commitLatency, includesApply: includesApply}
	if includesApply {
		s.of = applyLatency
	}

	var previous timeline.Proof
	for _, number := range numbers {
		w := all.at(number)
		if w == nil || w.Committed == previous {
			continue
		}

		if value, ok := s.of(w); ok {
			s.numbers, s.writes, s.values = append(s.numbers, number), append(s.writes, w), append(s.values, value)
			previous = w.Committed
		}
	}
	return s
}

func (s *series) percentile(from, to, percent int) time.Duration {
	return percentile(slices.Clone(s.values[from:to]), percent)
}

// findRise returns nil unless the figure has risen by least or more, and stayed there.
func (s *series) findRise(namer model.Namer, least time.Duration) *model.Slowdown {
	n := len(s.values)
	if n < 2*fewestCommits {
		return nil
	}

	level, base := s.percentile(n-fewestCommits, n, 50), time.Duration(math.MaxInt64)
	for from := 0; from+2*fewestCommits <= n; from += fewestCommits {
		base = min(base, s.percentile(from, from+fewestCommits, 50))
	}

	// A sudden rise crosses half of its final level. A backlog that keeps growing has begun long before that.
	halfway := time.Duration(math.Sqrt(float64(max(base, least/slowFactor)) * float64(level)))
	for _, threshold := range []time.Duration{level / 2, halfway} {
		if first := s.findCrossing(threshold); s.hasRisenAt(first, level, least) {
			return s.describeRise(namer, first, threshold)
		}
	}
	return nil
}

// findCrossing returns the point from which the values above a threshold outnumber the others by most.
func (s *series) findCrossing(threshold time.Duration) (first int) {
	first = len(s.values)
	lead, best := 0, 0
	for k, value := range slices.Backward(s.values) {
		if value >= threshold {
			lead++
		} else {
			lead--
		}
		if lead > best {
			first, best = k, lead
		}
	}
	return first
}

// hasRisenAt reports whether the values from first on are a slowdown. level is the median of the last few.
func (s *series) hasRisenAt(first int, level, least time.Duration) bool {
	n, from := len(s.values), max(0, first-recentCommits)
	if first < fewestCommits || n-first < fewestCommits {
		return false
	}

	before, after := s.percentile(from, first, 50), s.percentile(first, n, 50)
	isSeveralfold := min(after, level) >= max(slowFactor*before, before+least)

	// Writes that wait for the next heartbeat vary severalfold by chance, but then the two periods overlap.
	isDistinct := s.percentile(first, n, 25) > s.percentile(from, first, 75)*3/2

	// The backlog of one stall may commit in several batches. Its writes all begin before the first of them commits.
	lasted := time.Duration(s.writes[n-1].Start.Time() - s.writes[first].Start.Time())
	hasLasted := lasted >= max(shortestSlowdown, 2*s.values[first])
	return isSeveralfold && isDistinct && hasLasted
}

func (s *series) describeRise(namer model.Namer, first int, threshold time.Duration) *model.Slowdown {
	n, from := len(s.values), max(0, first-recentCommits)
	rise := &model.Slowdown{Since: s.findFirstSlow(first, threshold).Start.Time().String(), IncludesApply: s.includesApply,
		Before: s.percentile(from, first, 50), After: s.percentile(first, n, 50), Steps: []model.SlowStep{}}

	before, after := s.writes[from:first], s.writes[first:]
	nodes := tabulateNodes(after)
	for _, step := range listSeparated(before, after) {
		if step.Includes(model.ApplyStep) && !s.includesApply {
			continue
		}

		x := model.SlowStep{Step: step}
		x.Before, x.After = percentile(collect(before, timeIn(step)), 50), percentile(collect(after, timeIn(step)), 50)

		// A step with a quarter of the rise may be its origin: a slow follower also makes appends queue in front of it.
		if 4*(x.After-x.Before) >= rise.After-rise.Before {
			x.Nodes = nodes.listSlowNodes(namer, &x)
			rise.Steps = append(rise.Steps, x)
		}
	}

	slices.SortStableFunc(rise.Steps, func(a, b model.SlowStep) int { return cmp.Compare(b.After-b.Before, a.After-a.Before) })
	return rise
}

// findFirstSlow returns the write with which the rise begins, among those that the sample skips before its point first.
func (s *series) findFirstSlow(first int, threshold time.Duration) *timeline.Write {
	from := s.numbers[first-1] + 1
	k := sort.Search(s.numbers[first]-from, func(k int) bool {
		w := s.all.at(from + k)
		if w == nil {
			return false
		}
		value, ok := s.of(w)
		return ok && value >= threshold
	})
	return s.all.at(from + k)
}

// timeIn is the time that a write spends in a step. A write has none if it joins a part of that step with another.
func timeIn(step model.LatencyStep) figure {
	return func(w *timeline.Write) (sum time.Duration, ok bool) {
		for _, s := range w.Steps {
			switch {
			case step.Includes(s.Step):
				sum, ok = sum+s.Took, true
			case s.Step.Includes(step):
				return 0, false
			}
		}
		return sum, ok
	}
}

// listSeparated returns the finest steps that most writes of both periods have a time for.
func listSeparated(before, after []*timeline.Write) (steps []model.LatencyStep) {
	for _, step := range model.LatencySteps() {
		has := func(w *timeline.Write) bool {
			_, ok := timeIn(step)(w)
			return ok
		}
		if !slices.ContainsFunc(steps, step.Includes) && holdsForMost(before, has) && holdsForMost(after, has) {
			steps = append(steps, step)
		}
	}
	return steps
}

// listSlowNodes returns the nodes on which a step has risen by at least half as much as along the quorum's path. A step that
// spans the leader and its links has none.
func (t table) listSlowNodes(namer model.Namer, x *model.SlowStep) []string {
	if x.Step.Includes(model.ReplicationStep) {
		return []string{}
	}

	sums := map[model.NodeID]time.Duration{}
	var order []model.NodeID
	for _, key := range t.listKeys() {
		if x.Step.Includes(key.step) {
			sums[key.node] += percentile(t[key].times, 50)
			order = append(order, key.node)
		}
	}
	slices.Sort(order)

	nodes := []string{}
	for _, n := range slices.Compact(order) {
		if sums[n] >= (x.Before+x.After)/2 {
			nodes = append(nodes, namer.NodeName(n))
		}
	}
	return nodes
}
