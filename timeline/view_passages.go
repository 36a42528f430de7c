package timeline

import (
	"cmp"
	"iter"
	"math"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// mostOrdered is how many messages are put in order at once, at about 200 bytes each.
const mostOrdered = 500_000

// Passages yields the messages that match f, in the order of Transcript. It builds each Passage on demand to save memory,
// and ignores f.Limit. More than 500,000 messages come in periods of time, each in that order.
func (t *Timeline) Passages(f Filter) iter.Seq[model.Passage] {
	return t.passagesInPeriods(f, mostOrdered)
}

// passagesInPeriods is Passages with periods of about most messages. Those with the same time share one.
func (t *Timeline) passagesInPeriods(f Filter, most int) iter.Seq[model.Passage] {
	return func(yield func(model.Passage) bool) {
		var times []model.Stamp
		s := t.sequenceSelected(func(m tracedMessage) bool {
			if !m.isInTimeRange(f.Since, f.Until) {
				return false
			}
			times = append(times, m.firstTime())
			return len(times) <= most
		})
		if len(times) <= most {
			t.yieldPassages(s.filter(f), yield)
			return
		}

		slices.Sort(times)
		for len(times) > 0 {
			from, to := times[0], times[min(most, len(times))-1]
			s = t.sequenceSelected(func(m tracedMessage) bool {
				at := m.firstTime()
				return from <= at && at <= to && m.isInTimeRange(f.Since, f.Until)
			})
			if !t.yieldPassages(s.filter(f), yield) {
				return
			}
			times = times[sort.Search(len(times), func(i int) bool { return times[i] > to }):]
		}
	}
}

// firstTime returns the time of the send, or of the receipt if the send is not logged.
func (m *tracedMessage) firstTime() model.Stamp {
	if m.sent >= 0 {
		return m.sender.StampNear(int(m.sent))
	}
	return m.receiver.StampNear(int(m.received))
}

// yieldPassages reports whether the caller wants more.
func (t *Timeline) yieldPassages(messages []tracedMessage, yield func(model.Passage) bool) bool {
	clocks, ticks := t.clocksAndResolutions()
	for _, m := range messages {
		if !yield(m.toPassage(t, clocks, ticks)) {
			return false
		}
	}
	return true
}

// PassagesNear is Passages for at most limit messages: those that are closest in time to any of some moments. left counts the others.
func (t *Timeline) PassagesNear(moments []model.Stamp, limit int) (near iter.Seq[model.Passage], left int) {
	moments = slices.Sorted(slices.Values(moments))
	distance := func(m tracedMessage) model.Stamp {
		at, nearest := model.Stamp(m.rec().time), model.Stamp(math.MaxInt64)
		next, _ := slices.BinarySearch(moments, at)
		for _, moment := range moments[max(next-1, 0):min(next+1, len(moments))] {
			nearest = min(nearest, max(at-moment, moment-at))
		}
		return nearest
	}

	var distances []model.Stamp
	t.eachMessage(func(m tracedMessage) { push(&distances, distance(m)) })
	if len(distances) <= limit {
		return t.Passages(Filter{}), 0
	}

	// Messages at the greatest distance that is kept fill the room that the nearer ones leave.
	slices.Sort(distances)
	reach := distances[limit]
	nearer, _ := slices.BinarySearch(distances, reach)

	return func(yield func(model.Passage) bool) {
		room := limit - nearer
		s := t.sequenceSelected(func(m tracedMessage) bool {
			d := distance(m)
			if d == reach {
				room--
			}
			return d < reach || d == reach && room >= 0
		})
		t.yieldPassages(s.messages, yield)
	}, len(distances) - limit
}

// Around returns the narrowest time filter around at in which some lane has the given number of rows on each side. A side is
// unbounded if no lane has enough rows there.
func (t *Timeline) Around(at model.Stamp, rows int) (f Filter) {
	for _, l := range t.Lanes {
		i := l.lo
		for i < l.hi && model.Stamp(l.rec(i).time) < at {
			i++
		}
		if i-rows > l.lo {
			f.Since = max(f.Since, l.StampNear(i-rows))
		}
		if i+rows < l.hi {
			if x := l.StampNear(i + rows); x > at && (f.Until == model.NoStamp || x < f.Until) {
				f.Until = x
			}
		}
	}
	return f
}

// clocksAndResolutions returns the clocks between nodes and the timestamp resolution of each lane.
func (t *Timeline) clocksAndResolutions() (map[nodePair]*Clock, map[*Lane]int64) {
	clocks, ticks := map[nodePair]*Clock{}, map[*Lane]int64{}
	for _, c := range t.clocks() {
		clocks[nodePair{c.From, c.To}] = c
	}
	for _, l := range t.Lanes {
		ticks[l] = l.timeResolution()
	}
	return clocks, ticks
}

// Proposals yields the proposals that match f, in the order of Transcript. It builds them on demand, and ignores f.Limit.
func (t *Timeline) Proposals(f Filter) iter.Seq[model.ProposalPath] {
	return func(yield func(model.ProposalPath) bool) {
		tenures := t.Tenures()
		progress := make([]*tenureProgress, len(tenures))
		var later *laterTenure
		for k := len(tenures) - 1; k >= 0; k-- {
			progress[k] = t.newTenureProgress(tenures[k], later)
			later = progress[k].prependTo(later)
		}

		for _, c := range progress {
			for i := max(c.first, 1, f.Index); i > 0 && i <= c.last && (f.Index == 0 || i == f.Index); i = c.nextProposal(i) {
				at := c.firstPositionOf(i)
				if !f.includesTime(c.l.StampNear(at)) {
					continue
				}
				if !yield(c.proposalPath(i, at)) {
					return
				}
			}
		}
	}
}

// nextProposal returns the index after i. It skips the rest of a batch that is too large to be real, such as a garbled count.
func (c *tenureProgress) nextProposal(i model.Index) model.Index {
	const largestBatch = 1 << 20
	if c.last-i > largestBatch {
		k, _ := slices.BinarySearchFunc(c.lasts, i, func(s Step, i model.Index) int { return cmp.Compare(s.Value, i) })
		if end := c.lasts[k].Value; end-i > largestBatch {
			return end + 1
		}
	}
	return i + 1
}
