package timeline

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// The grades of a clock estimate.
const (
	accurate      = "accurate"      // many messages both ways, one line fits them all
	approximate   = "approximate"   // messages both ways, but few of them or with steps
	oneWay        = "one-way"       // messages in one direction: one bound only
	noClock       = "none"          // no message has a timestamp at both ends
	contradictory = "contradictory" // no line fits: a response precedes its request
)

const (
	maxDrift   = 1e-3 // no clock is off by more than 1000 ppm; quartz stays below 200, NTP slews by 500
	manyPoints = 8    // in each direction, for an accurate grade
	fewPoints  = 3    // in each direction, for a regime that counts
	maxRegimes = 16
	manyBounds = 4096 // longer lists of messages are sampled evenly down to this size
)

// A Clock bounds how far the clock of To is ahead of the clock of From.
//
// Every message gives a bound, since it cannot arrive before it was sent. Let x be the time on From's clock and o(x) the
// offset. A message from From, sent at x and received at y on To's clock, implies o(x) <= y-x. One from To, sent at y and
// received at x, implies o(x) >= y-x. Between clock steps o is linear, and the lines that satisfy every bound give the
// interval (Duda et al. 1987; Jezequel 1989). Coarse timestamps widen the bounds by their resolution.
//
// Nodes of one traced process have one clock, so nothing is estimated for them: Low and High are 0.
//
// A Clock is used for diagrams and latencies, never to order events.
type Clock struct {
	From, To model.NodeID
	Grade    string
	Pairs    int // messages used: unambiguously paired, with both timestamps
	Steps    int

	Low, High *time.Duration // over the whole time that messages cover; nil if there is no bound
	Drift     *float64       // parts per million, the midpoint of the feasible range; nil if that is too wide

	regimes []clockRegime
}

// An offsetBound is the bound that one message puts on the offset between two clocks.
type offsetBound struct {
	x, d  int64 // time on From's clock, and the bound on the offset, both less the clock's origin
	a, b  int32 // positions in the lanes of From and To
	upper bool
}

// A clockRegime is a period in which neither clock was stepped.
type clockRegime struct {
	x0, d0   int64 // origin
	up, down []point
	b1, b2   float64 // possible slopes
	x1, x2   float64
	uppers   int
	lowers   int
	// The first and the last bound of each direction, where there is one.
	high, low [2]offsetBound
}

type point struct{ x, d float64 }

// Clock estimates the clock of one node against another's.
func (t *Timeline) Clock(from, to model.NodeID) *Clock {
	a, b := t.Lane(from), t.Lane(to)
	if a == nil || b == nil || a == b {
		return &Clock{From: from, To: to, Grade: noClock}
	}

	key := memoKey{topic: topicClock, channel: Channel{From: from, To: to}}
	return new(*remember(&t.memo, key, a.Len(), func() *Clock { return t.estimateClock(a, b) }))
}

func (t *Timeline) estimateClock(a, b *Lane) *Clock {
	c := &Clock{From: a.Node, To: b.Node, Grade: noClock}
	mem := clockMemories.Get().(*clockMemory)
	defer clockMemories.Put(mem)

	uppers, lowers, x0, d0 := t.offsetBounds(a, b, mem, false)
	c.Pairs = len(uppers) + len(lowers)
	if a.sharesClock(b) {
		c.Grade, c.Low, c.High = accurate, new(time.Duration), new(time.Duration)
		return c
	}
	if c.Pairs == 0 {
		return c
	}

	r := newRegime(x0, d0, mem, uppers, lowers)
	if len(uppers) == 0 || len(lowers) == 0 {
		c.Grade = oneWay
		c.regimes = []clockRegime{r}
		c.mergeRegimes()
		return c
	}

	// Where messages overtake each other, a receipt may be paired with a later, equal send. That is no clock step.
	if r.b1 > r.b2 {
		spare := &clockMemory{}
		uppers, lowers, x0, d0 := t.offsetBounds(a, b, spare, true)
		r = newRegime(x0, d0, spare, uppers, lowers)
	}

	var bounds []offsetBound
	if r.b1 <= r.b2 {
		c.regimes = []clockRegime{r} // the common case: no clock step
	} else {
		bounds, _ = sortRuns(slices.Concat(uppers, lowers), nil, precedesInBothLogs)
	}

	for len(bounds) > 0 {
		n := regimeLength(bounds, mem)
		c.regimes = append(c.regimes, newRegime(x0, d0, mem, bounds[:n]))
		bounds = bounds[n:]
		if len(c.regimes) > 2*maxRegimes {
			break
		}
	}

	fitting := c.Pairs - len(bounds)
	if len(c.regimes) > 1 {
		// Messages that were in flight during a step fit neither regime.
		c.regimes = slices.DeleteFunc(c.regimes, func(r clockRegime) bool {
			brief := min(r.uppers, r.lowers) < fewPoints
			if brief {
				fitting -= r.uppers + r.lowers
			}
			return brief
		})
	}

	if len(c.regimes) > maxRegimes || 4*fitting < 3*c.Pairs {
		c.Grade, c.regimes = contradictory, nil
		return c
	}

	c.Steps = len(c.regimes) - 1
	c.Grade = approximate
	if r := &c.regimes[0]; c.Steps == 0 && min(r.uppers, r.lowers) >= manyPoints {
		c.Grade = accurate
	}

	c.mergeRegimes()
	return c
}

// A clockMemory holds buffers that are reused between estimates.
type clockMemory struct {
	uppers, lowers, merged []offsetBound
	points                 []point
}

var clockMemories = sync.Pool{New: func() any { return &clockMemory{} }}

// offsetBounds returns the bounds from the paired messages of two lanes, relative to an origin,
// each direction in the order of a's log. They are valid until mem is reused. With isEarliest, each receipt counts from the earliest send
// that it can belong to.
func (t *Timeline) offsetBounds(a, b *Lane, mem *clockMemory, isEarliest bool) (uppers, lowers []offsetBound, x0, d0 int64) {
	ta, tb := a.timeResolution(), b.timeResolution()
	add := func(out []offsetBound, p *Pairing, upper bool) []offsetBound {
		sender, receiver := p.From, p.To
		for j := 0; j < len(p.SendOf); j += 1 + len(p.SendOf)/manyBounds {
			i := p.SendOf[j]
			if i < 0 || p.Twice[j] || p.Vague(int(i)) {
				continue
			}

			if isEarliest {
				i = p.findEarliestSend(j)
			}

			sendAt, receiveAt := p.Sends[i], p.Receives[j]
			s, r := sender.rec(int(sendAt)).time, receiver.rec(int(receiveAt)).time
			if s == 0 || r == 0 {
				continue
			}

			if upper {
				out = append(out, offsetBound{x: s, d: r + tb - s, upper: true, a: sendAt, b: receiveAt})
			} else {
				out = append(out, offsetBound{x: r, d: s - r - ta, a: receiveAt, b: sendAt})
			}
		}
		return out
	}

	uppers, lowers = mem.uppers[:0], mem.lowers[:0]
	for _, c := range a.sends.channels {
		if c.From == a.Node && c.To == b.Node {
			uppers = add(uppers, t.Pair(c), true)
		}
	}

	for _, c := range b.sends.channels {
		if c.From == b.Node && c.To == a.Node {
			lowers = add(lowers, t.Pair(c), false)
		}
	}

	uppers, mem.merged = sortRuns(uppers, mem.merged, precedesInBothLogs)
	lowers, mem.merged = sortRuns(lowers, mem.merged, precedesInBothLogs)
	mem.uppers, mem.lowers = uppers, lowers
	switch { // the earliest bound is the origin
	case len(uppers) > 0 && (len(lowers) == 0 || !precedesInBothLogs(&lowers[0], &uppers[0])):
		x0, d0 = uppers[0].x, uppers[0].d
	case len(lowers) > 0:
		x0, d0 = lowers[0].x, lowers[0].d
	}

	for _, part := range [...][]offsetBound{uppers, lowers} {
		for i := range part {
			part[i].x -= x0
			part[i].d -= d0
		}
	}
	return uppers, lowers, x0, d0
}

// findEarliestSend returns the send of receipt j if all equal sends shortly before it had arrived, and in order.
func (p *Pairing) findEarliestSend(j int) int32 {
	paired := p.SendOf[j]
	own := p.From.rec(int(p.Sends[paired]))

	equal, skipped := []int32{paired}, 0
	for k := paired - 1; k >= max(0, paired-pairWindow); k-- {
		if sameHeader(p.From.rec(int(p.Sends[k])), own, ^model.Field(0)) {
			equal = append(equal, k)
			if p.ReceiveOf[k] < 0 || int(p.ReceiveOf[k]) > j {
				skipped++
			}
		}
	}
	return equal[skipped]
}

// precedesInBothLogs reports whether a bound comes before another in the order of both logs.
func precedesInBothLogs(p, q *offsetBound) bool { return p.a < q.a || p.a == q.a && p.b < q.b }

// sortRuns is a stable merge sort for a list made of a few ascending runs, with other as its buffer. It returns the sorted
// list and whichever of the two arrays is free for reuse.
func sortRuns[T any](list, other []T, less func(a, b *T) bool) (sorted, free []T) {
	var memory [2][32]int
	ends, merged := append(memory[0][:0], 0), memory[1][:0]
	for i := 1; i < len(list); i++ {
		if less(&list[i], &list[i-1]) {
			ends = append(ends, i)
		}
	}

	ends = append(ends, len(list))
	for len(ends) > 2 {
		other = slices.Grow(other[:0], len(list))
		merged = append(merged[:0], 0)
		for k := 0; k+1 < len(ends); k += 2 {
			i, mid, end := ends[k], ends[k+1], ends[min(k+2, len(ends)-1)]
			for j := mid; i < mid || j < end; {
				if j == end || i < mid && !less(&list[j], &list[i]) {
					other = append(other, list[i])
					i++
				} else {
					other = append(other, list[j])
					j++
				}
			}
			merged = append(merged, end)
		}

		list, other = other, list
		ends, merged = merged, ends
	}
	return list, other
}

// timeResolution returns the resolution of the lane's timestamps: the largest power of ten in
// nanoseconds, up to a second, that divides them all, or 0 for a nanosecond. A long lane is
// sampled.
func (l *Lane) timeResolution() int64 {
	if t := l.ticks.Load(); t != 0 {
		return t - 1
	}
	t := l.countTick()
	l.ticks.Store(t + 1)
	return t
}

func (l *Lane) countTick() int64 {
	g := resolutionFinder{tick: int64(time.Second)}
	if l.lo == 0 && l.hi == l.col.n && l.col.tick != 0 {
		g.tick = l.col.tick
	} else {
		for i := l.lo; i < l.hi && g.tick > 1; i += 1 + l.Len()/manyBounds {
			g.add(l.rec(i).time)
		}
	}

	if g.tick == 1 {
		return 0
	}
	return g.tick
}

// A resolutionFinder finds the tick that divides all timestamps. It starts with the largest
// possible one and divides by ten until it fits.
type resolutionFinder struct {
	tick int64
	last int64 // a multiple of the tick
}

// add adds a timestamp. It divides the difference to the previous one, which is small and therefore
// fast.
func (g *resolutionFinder) add(t int64) {
	if t == g.last {
		return
	}

	d := t
	if t^g.last >= 0 { // otherwise the difference may overflow
		d -= g.last
	}

	for !isMultiple(d, g.tick) {
		g.tick /= 10
	}
	g.last = t
}

// isMultiple reports whether a number is a multiple of a tick.
func isMultiple(d, tick int64) bool {
	if uint64(d) < 1<<32 {
		return uint32(d)%uint32(tick) == 0 // 32-bit division is faster
	}
	return d%tick == 0
}

// regimeLength returns the length of the longest prefix of bounds that one line satisfies. Any shorter prefix fits too,
// which allows an exponential search.
func regimeLength(bounds []offsetBound, mem *clockMemory) int {
	fits := func(n int) bool {
		r := newRegime(0, 0, mem, bounds[:n])
		return r.b1 <= r.b2
	}

	lo, hi := 1, 2 // lo fits
	for hi < len(bounds) && fits(hi) {
		lo, hi = hi, 2*hi
	}

	hi = min(hi, len(bounds))
	if fits(hi) {
		return hi
	}

	for hi-lo > 1 {
		if mid := (lo + hi) / 2; fits(mid) {
			lo = mid
		} else {
			hi = mid
		}
	}
	return lo
}

// newRegime finds the range of slopes that satisfy the bounds, which must be sorted within each direction. If no line fits,
// b1 > b2.
func newRegime(x0, d0 int64, mem *clockMemory, lists ...[]offsetBound) clockRegime {
	r := clockRegime{x0: x0, d0: d0, x1: math.Inf(1), x2: math.Inf(-1)}
	uppers, all := 0, 0
	for _, bounds := range lists {
		all += len(bounds)
		for i := range bounds {
			if bounds[i].upper {
				uppers++
			}
		}
	}

	mem.points = slices.Grow(mem.points[:0], all)
	points := mem.points[:all]
	up, down := points[:0:uppers], points[uppers:uppers]
	for _, bounds := range lists {
		for i := range bounds {
			q := &bounds[i]
			ends, n := &r.low, r.lowers
			if q.upper {
				ends, n = &r.high, r.uppers
			}
			if n == 0 {
				ends[0] = *q
			}

			ends[1] = *q
			p := point{float64(q.x), float64(q.d)}
			r.x1, r.x2 = min(r.x1, p.x), max(r.x2, p.x)
			if q.upper {
				r.uppers++
				up = append(up, p)
			} else {
				r.lowers++
				p.d = -p.d
				down = append(down, p)
			}
		}
	}

	r.up, r.down = slices.Clone(lowerHull(up)), slices.Clone(lowerHull(down))
	for i := range r.down {
		r.down[i].d = -r.down[i].d
	}

	r.b1, r.b2 = -maxDrift, maxDrift
	if r.uppers == 0 || r.lowers == 0 {
		return r
	}

	// gap is concave in the slope. Its peak decides whether any line fits, and bisection from there finds both ends.
	gap := func(b float64) float64 { return r.maxIntercept(b) - r.minIntercept(b) }
	peak := argmaxConcave(gap, -maxDrift, maxDrift)
	const slack = 1 // nanosecond, for rounding errors
	if gap(peak) < -slack {
		r.b1, r.b2 = 1, -1
		return r
	}

	edge := func(in, out float64) float64 {
		if gap(out) >= -slack {
			return out
		}
		for range 60 {
			if mid := (in + out) / 2; gap(mid) >= -slack {
				in = mid
			} else {
				out = mid
			}
		}
		return out // round outwards to include every feasible slope
	}

	r.b1, r.b2 = edge(peak, -maxDrift), edge(peak, maxDrift)
	return r
}

// argmaxConcave returns where the concave function f has its maximum.
func argmaxConcave(f func(float64) float64, lo, hi float64) float64 {
	for range 100 {
		a, b := lo+(hi-lo)/3, hi-(hi-lo)/3
		if f(a) < f(b) {
			lo = a
		} else {
			hi = b
		}
	}
	return (lo + hi) / 2
}

// lowerHull computes the lower convex hull of points, overwriting them.
func lowerHull(points []point) []point {
	for i := 1; i < len(points); i++ { // they are usually sorted already
		if p, q := &points[i-1], &points[i]; p.x > q.x || p.x == q.x && p.d > q.d {
			slices.SortFunc(points, func(p, q point) int { return cmp.Or(cmp.Compare(p.x, q.x), cmp.Compare(p.d, q.d)) })
			break
		}
	}

	h := points[:0] // writes never overtake reads
	for _, p := range points {
		if n := len(h); n > 0 && h[n-1].x == p.x {
			continue // a lower point with the same x came first
		}
		for n := len(h); n > 1 && (h[n-1].d-h[n-2].d)*(p.x-h[n-1].x) >= (p.d-h[n-1].d)*(h[n-1].x-h[n-2].x); n = len(h) {
			h = h[:n-1]
		}
		h = append(h, p)
	}
	return h
}

// maxIntercept is the highest line of slope b below the upper bounds, at x = 0.
func (r *clockRegime) maxIntercept(b float64) float64 {
	m := math.Inf(1)
	for _, p := range r.up {
		m = min(m, p.d-b*p.x)
	}
	return m
}

// minIntercept is the lowest line of slope b above the lower bounds, at x = 0.
func (r *clockRegime) minIntercept(b float64) float64 {
	m := math.Inf(-1)
	for _, p := range r.down {
		m = max(m, p.d-b*p.x)
	}
	return m
}

// offsetRangeAt returns the lowest and the highest offset at x that any line allows. The highest line touches the hull edge
// above x, or has the nearest feasible slope; likewise the lowest.
func (r *clockRegime) offsetRangeAt(x float64) (low, high float64) {
	low, high = math.Inf(-1), math.Inf(1)
	margin := 2 + 1e-9*math.Abs(x)*maxDrift // for rounding errors
	if r.uppers > 0 {
		b := min(max(slopeAt(r.up, x, r.b1, r.b2), r.b1), r.b2)
		high = r.maxIntercept(b) + b*x + margin
	}
	if r.lowers > 0 {
		b := min(max(slopeAt(r.down, x, r.b2, r.b1), r.b1), r.b2)
		low = r.minIntercept(b) + b*x - margin
	}
	return low, high
}

// slopeAt returns the slope of the hull's edge at x, or before or after if x is outside the hull.
func slopeAt(h []point, x, before, after float64) float64 {
	k := sort.Search(len(h), func(k int) bool { return h[k].x > x })
	switch {
	case k == 0:
		return before
	case k == len(h):
		return after
	}
	return (h[k].d - h[k-1].d) / (h[k].x - h[k-1].x)
}

// mergeRegimes sets Low, High and Drift from the regimes.
func (c *Clock) mergeRegimes() {
	low, high := math.Inf(1), math.Inf(-1)
	for i := range c.regimes {
		r := &c.regimes[i]
		// The lowest line is concave and the highest convex in x, so the ends
		// of the stretch have the extremes.
		for _, x := range []float64{r.x1, r.x2} {
			l, h := r.offsetRangeAt(x)
			low, high = min(low, l), max(high, h)
		}
	}

	d0 := c.regimes[0].d0
	if !math.IsInf(low, 0) {
		c.Low = new(time.Duration(d0 + int64(math.Floor(low))))
	}
	if !math.IsInf(high, 0) {
		c.High = new(time.Duration(d0 + int64(math.Ceil(high))))
	}
	if r := &c.regimes[len(c.regimes)-1]; r.uppers > 0 && r.lowers > 0 && r.b2-r.b1 < 200e-6 {
		c.Drift = new((r.b1 + r.b2) / 2 * 1e6)
	}
}

// latency bounds the transit time of a message: the difference of its timestamps minus the clock offset. a and b are its
// positions in the lanes of From and To, and x is its time on From's clock.
func (c *Clock) latency(x, sent, received int64, a, b int32, upper bool, ticks int64) (low, high *time.Duration) {
	r := c.regimeAt(a, b)
	if r == nil {
		return nil, nil
	}

	l, h := r.offsetRangeAt(float64(x - r.x0))
	raw := received - sent

	// The offset is To minus From, so its sign flips for a message from To. The origin is applied in integer arithmetic.
	if upper {
		raw -= r.d0
	} else {
		raw += r.d0
		l, h = -h, -l
	}

	set := func(v float64) *time.Duration {
		return new(max(time.Duration(v), 0))
	}
	if !math.IsInf(h, 0) {
		low = set(math.Floor(float64(raw) - h - float64(ticks)))
	}
	if !math.IsInf(l, 0) {
		high = set(math.Ceil(float64(raw) - l + float64(ticks)))
	}
	return low, high
}

// regimeAt returns the regime that contains positions a and b, or nil near a clock step.
func (c *Clock) regimeAt(a, b int32) *clockRegime {
	if c.Steps == 0 {
		if len(c.regimes) == 0 {
			return nil
		}
		return &c.regimes[0]
	}

	for i := range c.regimes {
		r := &c.regimes[i]
		if r.encloses(a, b, true) && r.encloses(a, b, false) {
			return r
		}
	}
	return nil
}

// encloses reports whether positions a and b lie between the first and the last bound of one direction.
func (r *clockRegime) encloses(a, b int32, upper bool) bool {
	s, n := &r.low, r.lowers
	if upper {
		s, n = &r.high, r.uppers
	}
	inFrom, inTo := s[0].a <= a && a <= s[1].a, s[0].b <= b && b <= s[1].b
	return n > 0 && inFrom && inTo
}

// reportRow returns the clock as a row of the report.
func (c *Clock) reportRow(namer model.Namer) model.ClockRow {
	ns := func(d *time.Duration) *int64 {
		if d == nil {
			return nil
		}
		return new(int64(*d))
	}
	return model.ClockRow{From: namer.NodeName(c.From), To: namer.NodeName(c.To), Low: ns(c.Low), High: ns(c.High),
		DriftPM: c.Drift, Grade: c.Grade, Pairs: c.Pairs, Steps: c.Steps}
}

// clocks returns an estimate for every pair of lanes.
func (t *Timeline) clocks() []*Clock {
	n := len(t.Lanes)
	out := make([]*Clock, 0, n*(n-1)/2)
	for i, a := range t.Lanes {
		for _, b := range t.Lanes[i+1:] {
			out = append(out, t.Clock(a.Node, b.Node))
		}
	}
	return out
}
