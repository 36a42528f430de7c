// Package latency sums up how long the writes of a group take, by step and by node, and finds a lasting slowdown.
//
// Package timeline measures single writes. This package measures a sample of them, so its time and memory are bounded. Its results
// describe the logs, and decide no state.
package latency

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	sampleSize   = 1000 // has ten writes above its 99th percentile
	fewestWrites = 5    // fewer are mostly those of a start, which are slower than the rest
)

// Measure returns the latency of the writes in t that begin in the time range of f, or nil if too few can be timed. g has the incidents
// of t, and may be nil.
func Measure(t *timeline.Timeline, g *model.Group, f timeline.Filter) *model.Latency {
	writes := &cache{Writes: t.Writes(), measured: map[int]*timeline.Write{}}
	first, end := writes.Range(f)
	numbers := spreadEvenly(end - first)
	for k := range numbers {
		numbers[k] += first
	}
	sample := writes.measure(numbers)

	// The writes that cannot be timed tend to be the slow ones, whose messages overlap.
	if len(sample) < fewestWrites || 4*len(sample) < 3*len(numbers) {
		return nil
	}

	l := &model.Latency{Writes: int64(end - first), Measured: len(sample), Since: f.Since.String(), Until: f.Until.String()}
	for _, w := range sample {
		l.Resolution = max(l.Resolution, w.Resolution)
	}

	l.Median, l.P99 = summarize(collect(sample, commitLatency))
	l.StartsAtSend = holdsForMost(sample, func(w *timeline.Write) bool { return w.StartsAtSend })
	l.EndsAtQuorum = holdsForMost(sample, func(w *timeline.Write) bool { return w.EndsAtQuorum })
	l.Steps, l.Nodes = tabulate(t, sample)
	l.Slow, l.SlowFollowers = explainSlow(t, sample, l, g), listSlowFollowers(t, sample, l)
	l.Slowdown = findSlowdown(t, writes, l.Resolution)
	return l
}

// A cache measures each write once.
type cache struct {
	*timeline.Writes
	measured map[int]*timeline.Write // nil for one that cannot be timed
}

func (c *cache) at(number int) *timeline.Write {
	w, isKnown := c.measured[number]
	if !isKnown {
		w = c.At(number)
		c.measured[number] = w
	}
	return w
}

// measure returns those of some writes that can be timed.
func (c *cache) measure(numbers []int) (list []*timeline.Write) {
	for _, number := range numbers {
		if w := c.at(number); w != nil {
			list = append(list, w)
		}
	}
	return list
}

// spreadEvenly returns the numbers of a sample of n writes, in order: one from each of equal parts. Its place within the part varies,
// since a fixed stride could always hit the first entry of a batch.
func spreadEvenly(n int) []int {
	const prime = 7919
	size := int64(min(n, sampleSize))
	numbers := make([]int, size)
	for k := range size {
		from, to := k*int64(n)/size, (k+1)*int64(n)/size
		numbers[k] = int(from + k*prime%(to-from))
	}
	return numbers
}

// A figure is one duration of a write. ok is false if the write has none.
type figure func(*timeline.Write) (d time.Duration, ok bool)

func commitLatency(w *timeline.Write) (time.Duration, bool) { return w.Latency, true }

func collect(writes []*timeline.Write, of figure) (list []time.Duration) {
	for _, w := range writes {
		if d, ok := of(w); ok {
			list = append(list, d)
		}
	}
	return list
}

func holdsForMost(writes []*timeline.Write, is func(*timeline.Write) bool) bool {
	count := 0
	for _, w := range writes {
		if is(w) {
			count++
		}
	}
	return 2*count > len(writes)
}

// summarize returns the median and the 99th percentile of a list that is not empty.
func summarize(list []time.Duration) (median, p99 time.Duration) {
	return percentile(list, 50), percentile(list, 99)
}

// percentile returns a percentile of a list that is not empty, by the nearest rank. It sorts the list.
func percentile(list []time.Duration, percent int) time.Duration {
	slices.Sort(list)
	return list[(len(list)*percent+99)/100-1]
}

// A rowKey is a step on one node, or on all for node 0.
type rowKey struct {
	step model.LatencyStep
	node model.NodeID
}

// A row collects the times of a rowKey.
type row struct {
	times  []time.Duration
	onPath int
}

type table map[rowKey]*row

func (t table) at(step model.LatencyStep, node model.NodeID) *row {
	key := rowKey{step, node}
	if t[key] == nil {
		t[key] = &row{}
	}
	return t[key]
}

// tabulateNodes collects the steps of the leader, and those of every link.
func tabulateNodes(writes []*timeline.Write) table {
	t := table{}
	add := func(s model.StepTime) {
		r := t.at(s.Step, s.Node)
		r.times = append(r.times, s.Took)
	}

	for _, w := range writes {
		for _, s := range w.Steps {
			t.at(s.Step, s.Node).onPath++
			if !s.Step.IsOfLink() {
				add(s)
			}
		}
		for k := range w.Links {
			for _, s := range w.Links[k].Steps {
				add(s)
			}
		}
	}
	return t
}

// tabulate returns the steps along the paths of the quorums, and those of each node.
func tabulate(namer model.Namer, writes []*timeline.Write) (steps, nodes []model.StepLatency) {
	paths := table{}
	for _, w := range writes {
		for _, s := range w.Steps {
			r := paths.at(s.Step, 0)
			r.times = append(r.times, s.Took)
			r.onPath++
		}
	}
	return paths.listRows(namer), tabulateNodes(writes).listRows(namer)
}

// listKeys returns the keys in the order of the steps, and then of the nodes.
func (t table) listKeys() []rowKey {
	order := model.LatencySteps()
	return slices.SortedFunc(maps.Keys(t), func(a, b rowKey) int {
		return cmp.Or(slices.Index(order, a.step)-slices.Index(order, b.step), cmp.Compare(a.node, b.node))
	})
}

func (t table) listRows(namer model.Namer) (rows []model.StepLatency) {
	for _, key := range t.listKeys() {
		r := model.StepLatency{Step: key.step, Count: len(t[key].times), OnPath: t[key].onPath}
		if key.node != 0 {
			r.Node = namer.NodeName(key.node)
		}
		r.Median, r.P99 = summarize(t[key].times)
		rows = append(rows, r)
	}
	return rows
}
