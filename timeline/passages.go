package timeline

import (
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// Passages yields the messages of the group that f chooses, in the order of
// Transcript. It makes them one by one, so that millions need no memory; f.Limit
// does not count.
func (t *Timeline) Passages(f Filter) iter.Seq[raftdiag.Passage] {
	return func(yield func(raftdiag.Passage) bool) {
		clocks, ticks := t.measures()
		for _, m := range t.script(f).choose(f) {
			if !yield(m.passage(t.Lanes, clocks, ticks)) {
				return
			}
		}
	}
}

// Around returns a filter for a time around at in which some lane has that many rows on each
// side. A side on which no lane has so many stays open.
func (t *Timeline) Around(at raftdiag.Stamp, rows int) (f Filter) {
	for _, l := range t.Lanes {
		i := l.lo
		for i < l.hi && raftdiag.Stamp(l.rec(i).time) < at {
			i++
		}
		if i-rows > l.lo {
			f.Since = max(f.Since, l.StampNear(i-rows))
		}
		if i+rows < l.hi {
			if x := l.StampNear(i + rows); x > at && (f.Until == raftdiag.NoStamp || x < f.Until) {
				f.Until = x
			}
		}
	}
	return f
}

// measures returns the clocks between nodes and how fine each lane's stamps are.
func (t *Timeline) measures() (map[way]*Clock, map[*Lane]int64) {
	clocks, ticks := map[way]*Clock{}, map[*Lane]int64{}
	for _, c := range t.Clocks() {
		clocks[way{c.From, c.To}] = c
	}
	for _, l := range t.Lanes {
		ticks[l] = l.tick()
	}
	return clocks, ticks
}

// Proposals yields the proposals of the group that f chooses, in the order of
// Transcript. It makes them one by one; f.Limit does not count.
func (t *Timeline) Proposals(f Filter) iter.Seq[raftdiag.ProposalPath] {
	return func(yield func(raftdiag.ProposalPath) bool) {
		tenures := t.Tenures()
		courses := make([]*course, len(tenures))
		var later []heir
		for k := len(tenures) - 1; k >= 0; k-- {
			courses[k] = t.course(tenures[k], later)
			later = courses[k].before(slices.Clone(later))
		}
		for _, c := range courses {
			for i := max(c.first, 1); i <= c.last; i++ {
				at := c.birth(i)
				x := c.l.StampNear(at)
				if f.Index > 0 && i != f.Index || f.Since != raftdiag.NoStamp && x < f.Since || f.Until != raftdiag.NoStamp && x > f.Until {
					continue
				}
				if !yield(c.path(i, at)) {
					return
				}
			}
		}
	}
}
