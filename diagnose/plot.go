package diagnose

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	plotColumns  = 60 // each is wide enough to select on a laptop's screen
	plotOutliers = 10 // each point adds its log lines to the page
	columnSample = 9  // the writes of a column whose median represents it
)

// A plotColumn has the writes that begin in one part of the logs.
type plotColumn struct {
	sample  []*timeline.Write // one in every stride
	stride  int
	count   int
	slowest *timeline.Write
}

func (c *plotColumn) add(w *timeline.Write) {
	if c.slowest == nil || w.Total() > c.slowest.Total() {
		c.slowest = w
	}

	c.stride = max(c.stride, 1)
	if c.count%c.stride == 0 {
		c.sample = append(c.sample, w)
	}
	c.count++

	if len(c.sample) == 2*columnSample {
		for k := range columnSample {
			c.sample[k] = c.sample[2*k]
		}
		c.sample, c.stride = c.sample[:columnSample], 2*c.stride
	}
}

func compareTotals(a, b *timeline.Write) int { return cmp.Compare(a.Total(), b.Total()) }

// plotWrites returns the median write of each part of the logs, and the few that took much longer than theirs.
func plotWrites(t *timeline.Timeline, g *model.Group) (points []picture.TimedWrite) {
	var from, to model.Stamp
	for _, ten := range t.Tenures() {
		begin := ten.Lane.StampNear(ten.Begin)
		from, to = min(cmp.Or(from, begin), begin), max(to, ten.Lane.StampNear(ten.End-1))
	}

	var columns [plotColumns]plotColumn
	width := max(to-from, 0)/plotColumns + 1
	columnOf := func(w *timeline.Write) model.Stamp { return min(max((w.Start.Time()-from)/width, 0), plotColumns-1) }
	period := timeline.Filter{Since: phrase.DecodeStamp(&g.Latency.Since), Until: phrase.DecodeStamp(&g.Latency.Until)}
	for w := range t.Writes().All(period) {
		columns[columnOf(w)].add(w)
	}

	drawer := newEntryDrawer(t, g)
	add := func(w *timeline.Write, isOutlier bool) {
		begin := from + columnOf(w)*width
		points = append(points, picture.TimedWrite{Start: w.Start.Time(), From: begin, To: begin + width, IsOutlier: isOutlier,
			Sequence: drawer.drawTimed(w)})
	}

	var outliers []*timeline.Write
	for _, c := range columns {
		if c.count == 0 {
			continue
		}

		slices.SortStableFunc(c.sample, compareTotals)
		median := c.sample[(len(c.sample)-1)/2]
		add(median, false)
		if c.slowest.Total() > 2*median.Total() {
			outliers = append(outliers, c.slowest)
		}
	}

	slices.SortStableFunc(outliers, compareTotals)
	for _, w := range outliers[max(0, len(outliers)-plotOutliers):] {
		add(w, true)
	}
	return points
}
