package calltrace

// Processes on different hosts have different clocks. Their times are corrected so that each Step follows the creation of its message:
// first by one offset for each process, which keeps its elapsed time, and then for the single calls that drift leaves too early.
// Times that fit the messages stay as they are.

import (
	"cmp"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A correction turns the times of one process into those of the trace.
type correction struct {
	offset model.Stamp
	floors []floor // in the order of the calls
}

// A floor is the earliest time of a call, and so of all later ones.
type floor struct {
	ordinal uint64
	time    model.Stamp
}

// ownTime returns the time of c on the clock of its process.
func (c *Call) ownTime() model.Stamp { return c.Time - c.shift }

// alignClocks sets the corrections. The processes must be sorted.
func (t *Trace) alignClocks() {
	if len(t.processes) < 2 {
		return
	}
	pairs := t.findPairs()
	byMessages := t.boundByMessages(pairs)
	isEarly := func(p pair) bool { return p.stepped.time < p.created.time }
	if !slices.ContainsFunc(pairs, isEarly) && !slices.ContainsFunc(byMessages, func(b bound) bool { return b.slack < 0 }) {
		return
	}

	// A node usually restarts on the same host. If the messages contradict that, it has moved.
	sameClock, inOrder := t.boundByRestarts()
	offsets, ok := solve(len(t.processes), slices.Concat(byMessages, sameClock))
	if !ok {
		offsets, _ = solve(len(t.processes), slices.Concat(byMessages, inOrder)) // the floors make up for what is left
	}

	// Most clocks are probably right.
	median := slices.Sorted(slices.Values(offsets))[(len(offsets)-1)/2]
	for i := range offsets {
		offsets[i] -= median
	}

	pairs = slices.DeleteFunc(pairs, func(p pair) bool { return !p.created.isJudged || !p.stepped.isJudged })
	for i, s := range findFloors(pairs, offsets) {
		p := t.processes[i]
		p.clock = s.correction
		p.start += s.offset
		p.end = max(p.end+s.offset, s.now)
		if p.gap != nil {
			p.gap.Time = p.end
		}
	}
	t.sortProcesses()
}

// A direction is two processes, by index.
type direction struct{ from, to int32 }

// A bound says that the offset of one process is at least that of another, less some slack.
type bound struct {
	direction
	slack model.Stamp
}

// boundByMessages returns the apparent latency of the fastest message in each direction.
func (t *Trace) boundByMessages(pairs []pair) (bounds []bound) {
	const manyPairs = 5 // of which one was hardly delayed

	counts := map[direction]int{}
	fastest := map[direction]model.Stamp{}
	for _, p := range pairs {
		d := direction{p.created.process, p.stepped.process}
		counts[d]++
		if least, ok := fastest[d]; !ok || p.stepped.time-p.created.time < least {
			fastest[d] = p.stepped.time - p.created.time
		}
	}

	compare := func(a, b direction) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) }
	for _, d := range slices.SortedFunc(maps.Keys(fastest), compare) {
		// A round trip of less than no time means drift. Any offset that held at some time is then allowed.
		slack := fastest[d]
		if back, ok := fastest[direction{d.to, d.from}]; ok {
			slack = max(slack, -back)
		} else if t.processes[d.to].isOfRing && counts[d] >= manyPairs && slack > inFlight/4 {
			// No response limits how far the recipient's clock is ahead. Its file must not seem to cover more than it does.
			bounds = append(bounds, bound{direction{d.to, d.from}, -slack})
		}
		bounds = append(bounds, bound{d, slack})
	}
	return bounds
}

// boundByRestarts relates the consecutive processes of each node, in two ways.
func (t *Trace) boundByRestarts() (sameClock, inOrder []bound) {
	latest := map[model.NodeID]int32{}
	for i, p := range t.processes {
		next := int32(i)
		id := t.findFirstID(p)
		if old, ok := latest[id]; ok && t.processes[old].end < p.start {
			sameClock = append(sameClock, bound{direction{old, next}, 0}, bound{direction{next, old}, 0})
			inOrder = append(inOrder, bound{direction{old, next}, p.start - t.processes[old].end - 1})
		}
		latest[id] = next
	}
	return sameClock, inOrder
}

func (t *Trace) findFirstID(p *process) model.NodeID {
	for r := t.newCursor(p, borrowed); r.advance(); {
		if r.call.node != 0 {
			return r.call.node
		}
	}
	return 0
}

// solve returns the least offsets that meet all bounds, by Bellman-Ford relaxation, and whether there are any. It reorders bounds.
func solve(processes int, bounds []bound) (offsets []model.Stamp, ok bool) {
	// The passes alternate in direction, so a long chain of restarts takes only two.
	const mostPasses = 16

	offsets = make([]model.Stamp, processes)
	for pass := 0; pass < mostPasses && !ok; pass++ {
		ok = true
		for _, b := range bounds {
			if least := offsets[b.from] - b.slack; offsets[b.to] < least {
				offsets[b.to] = least
				ok = false
			}
		}
		slices.Reverse(bounds)
	}
	return offsets, ok
}

// A schedule corrects the Steps of one process, as a Lamport clock does.
type schedule struct {
	correction
	steps    []pair // that are still to be placed, in order
	now      model.Stamp
	isActive bool // it waits for another process
}

// findFloors returns the finished schedule of each process.
func findFloors(pairs []pair, offsets []model.Stamp) []schedule {
	all := make([]schedule, len(offsets))
	for i := range all {
		all[i].offset = offsets[i]
	}

	// The earliest Step is placed first. If it is in a cycle, its pair is the one that the clocks contradict, and is dropped.
	slices.SortFunc(pairs, func(a, b pair) int {
		x, y := a.stepped, b.stepped
		return cmp.Or(cmp.Compare(x.time+offsets[x.process], y.time+offsets[y.process]), cmp.Compare(x.process, y.process),
			cmp.Compare(x.ordinal, y.ordinal))
	})
	for _, p := range pairs {
		s := &all[p.stepped.process]
		s.steps = append(s.steps, p)
	}

	for _, p := range pairs {
		if s := &all[p.stepped.process]; !s.placeUpTo(p.stepped.ordinal, all) {
			s.steps = s.steps[1:]
		}
	}
	return all
}

// placeUpTo places the Steps up to a call. It returns false if a message would then depend on its own Step: it was changed in
// transit, and happens to equal a later one.
func (s *schedule) placeUpTo(ordinal uint64, all []schedule) bool {
	for len(s.steps) > 0 && s.steps[0].stepped.ordinal <= ordinal {
		if s.isActive {
			return false
		}
		p := s.steps[0]
		sender := &all[p.created.process]

		s.isActive = true
		ok := sender.placeUpTo(p.created.ordinal, all)
		s.isActive = false
		if !ok {
			return false
		}

		if created := sender.timeOf(p.created.ordinal, p.created.time); created >= max(p.stepped.time+s.offset, s.now) {
			s.now = created + 1
			s.floors = append(s.floors, floor{p.stepped.ordinal, s.now})
		}
		s.steps = s.steps[1:]
	}
	return true
}

// timeOf returns the corrected time of a call.
func (k *correction) timeOf(ordinal uint64, own model.Stamp) model.Stamp {
	after, _ := slices.BinarySearchFunc(k.floors, ordinal+1, func(f floor, n uint64) int { return cmp.Compare(f.ordinal, n) })
	if after == 0 {
		return own + k.offset
	}
	return max(own+k.offset, k.floors[after-1].time)
}
