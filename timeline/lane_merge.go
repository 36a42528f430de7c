package timeline

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A segment is the rows of one source that belong to a lane: a strip, or a
// column if other lanes need them as well.
type segment struct {
	feed  *sourceFeed
	strip *strip
	col   *column
}

func (g *segment) rowCount() int {
	if g.strip != nil {
		return g.strip.n
	}
	return g.col.n
}

// decodeStrip decodes the records of a strip.
func (f *sourceFeed) decodeStrip(s *strip) *column {
	c := &column{rows: make([]record, s.n)}
	c.appendStrip(f, s)
	return c
}

// appendStrip appends the records of a strip to the column, which must have room.
func (c *column) appendStrip(f *sourceFeed, s *strip) {
	s.decodeRows(c.rows[c.n:c.n+s.n], f.shapes.list, f.index)
	c.n += s.n
}

// A nodeLog is the rows that one log, with its rotated files, has for a lane.
type nodeLog struct {
	feed     *sourceFeed // of its last file
	col      *column
	time     int64 // first timestamp
	last     int64 // first timestamp of its last file
	isTraced bool
}

// mergeSegments merges a lane's segments into one column from the pool. Rows of one source keep their line order, sources
// are ordered by time, and duplicates are dropped. The order of the inputs only breaks ties.
func (s *Store) mergeSegments(segments []segment, from *columnPool) *column {
	slices.SortStableFunc(segments, func(a, b segment) int {
		return cmp.Or(cmp.Compare(a.feed.order, b.feed.order), cmp.Compare(a.feed.index, b.feed.index))
	})

	var sources []nodeLog
	forwards := 0
	for i := 0; i < len(segments); {
		j := i
		for j < len(segments) && segments[j].feed == segments[i].feed {
			j++
		}

		col := oneSource(segments[i:j], from)
		if s.isNumbered(col) {
			s.dropRepeatedNumbers(col)
			s.restoreNumberedOrder(col)
		} else {
			forwards += s.dedupe(col)
			col.shiftLog(findClockOffset(segments))
		}

		// Concatenate the files of a rotated log even if their timestamps overlap. A file is out of order only if it starts
		// before both ends of its predecessor: if the clock was set back there, the predecessor ends early too.
		next := nodeLog{feed: segments[i].feed, col: col, time: col.firstTime()}
		next.isTraced = slices.ContainsFunc(segments[i:j], func(g segment) bool { return g.strip != nil && g.strip.tracer != nil })
		n := len(sources)
		isNextFile := n > 0 && next.feed.continues && next.feed.order == sources[n-1].feed.order+1

		if isNextFile && next.time >= min(sources[n-1].last, sources[n-1].col.lastTime()) {
			into := &sources[n-1]
			into.col.mergeAfter(col)
			into.col.tick = 0
			into.feed, into.last = next.feed, next.time
		} else {
			next.last = next.time
			sources = append(sources, next)
		}
		i = j
	}

	slices.SortStableFunc(sources, func(a, b nodeLog) int {
		if a.time == 0 && b.time == 0 {
			return 0
		}
		return cmp.Or(cmp.Compare(a.time, b.time), cmp.Compare(a.feed.name, b.feed.name))
	})

	if len(sources) == 0 {
		return &column{}
	}
	if len(sources) == 1 {
		sources[0].col.forwards = forwards
		return sources[0].col
	}

	concurrent := findConcurrentLogs(sources)

	// Sources rarely overlap, so allocate once and append.
	total := 0
	for _, next := range sources {
		total += next.col.n
	}

	first := sources[0].col
	col, ascends := &column{rows: from.get(total)}, first.isSortedByTime()
	col.mergeAfter(first)
	from.put(first.rows)
	for _, next := range sources[1:] {
		nextAscends := next.col.isSortedByTime()
		col = s.mergeByTime(col, next.col, ascends, from)
		ascends = ascends && nextAscends && next.time != 0
	}

	col.forwards, col.concurrent = forwards, concurrent
	return col
}

// oneSource merges the segments of one source (with a group and without, of
// several writers, before its node was known and after) by line.
func oneSource(segments []segment, from *columnPool) *column {
	total, into := 0, -1
	inOrder := true
	for k := range segments {
		g := &segments[k]
		total += g.rowCount()
		if g.strip == nil {
			inOrder = false
			continue
		}
		if into < 0 || g.rowCount() > segments[into].rowCount() {
			into = k
		}
	}

	col := &column{rows: from.get(total)}
	if inOrder && len(segments) > 1 {
		// Segments rarely interleave.
		order := append(make([]segment, 0, 8), segments...)
		slices.SortFunc(order, func(a, b segment) int { return cmp.Compare(a.strip.first, b.strip.first) })
		for k := 1; k < len(order); k++ {
			inOrder = inOrder && order[k-1].strip.highestLine() < order[k].strip.first
		}
		if inOrder {
			for _, g := range order {
				col.appendStrip(g.feed, g.strip)
			}
			return col
		}
	}

	if into >= 0 {
		col.appendStrip(segments[into].feed, segments[into].strip)
	}

	for k, g := range segments {
		switch {
		case k == into:
		case g.col != nil:
			col.mergeLines(g.col)
		default:
			other := &column{rows: from.get(g.strip.n)}
			other.appendStrip(g.feed, g.strip)
			col.mergeLines(other)
			from.put(other.rows)
		}
	}
	return col
}

// isSortedByTime reports whether the timestamps never decrease.
func (c *column) isSortedByTime() bool {
	newest := int64(0)
	for i := range c.n {
		if t := c.at(i).time; t != 0 {
			if t < newest {
				return false
			}
			newest = t
		}
	}
	return true
}

// firstTime returns the first nonzero timestamp, or 0.
func (c *column) firstTime() int64 {
	for i := range c.n {
		if t := c.at(i).time; t != 0 {
			return t
		}
	}
	return 0
}

func (c *column) lastTime() int64 {
	for i := c.n - 1; i >= 0; i-- {
		if t := c.at(i).time; t != 0 {
			return t
		}
	}
	return 0
}

// mergeLines merges o into c by line number. It works backwards to avoid a temporary copy.
func (c *column) mergeLines(o *column) {
	i, j := c.n-1, o.n-1
	c.grow(o.n)
	c.n += o.n
	for k := c.n - 1; j >= 0; k-- {
		if i < 0 || c.at(i).line <= o.at(j).line {
			*c.at(k) = *o.at(j)
			j--
			continue
		}
		// Move all rows of c that follow o's row with one copy.
		line, end := o.at(j).line, i
		for i > 0 && c.at(i-1).line > line {
			i--
		}
		copy(c.rows[i+k-end:k+1], c.rows[i:end+1])
		i, k = i-1, k-(end-i)
	}
}

// A timeRun is a range [lo, hi) of rows with the same timestamp. A row without one inherits that of the previous row or, at
// the start, the first that follows.
type timeRun struct {
	lo, hi int
	time   int64
}

func (c *column) timeRunAt(lo int, before int64) timeRun {
	r := timeRun{lo, lo, before}
	for ; r.hi < c.n; r.hi++ {
		t := c.at(r.hi).time
		if t == 0 || t == r.time {
			continue
		}
		if r.hi > lo {
			break
		}
		r.time = t
	}
	return r
}

// mergeByTime merges b into a by timestamp and consumes both. Equal rows with the same timestamp
// are duplicates: the larger of the two counts is kept. If ascends is set, a is sorted, so its rows
// before b's first stay in place.
func (s *Store) mergeByTime(a, b *column, ascends bool, from *columnPool) *column {
	if a.n == 0 || b.n == 0 {
		if a.n == 0 {
			return b
		}
		return a
	}

	if b.firstTime() == 0 && a.firstTime() == 0 {
		switch {
		case s.containsRows(a, b):
			return a
		case s.containsRows(b, a):
			return b
		}
		a.mergeAfter(b)
		return a
	}

	if first := b.firstTime(); ascends && a.firstTime() != 0 && a.firstTime() < first {
		n := a.n
		for k := n; k > 0; k-- {
			t := a.at(k - 1).time
			if t != 0 && t < first {
				break
			}
			if t != 0 {
				n = k - 1
			}
		}

		if n < a.n {
			tail := &column{rows: slices.Clone(a.rows[n:a.n]), n: a.n - n}
			a.truncate(n)
			b = s.mergeByTime(tail, b, false, from)
		}

		a.mergeAfter(b)
		from.put(b.rows)
		return a
	}

	out := &column{rows: from.get(a.n + b.n)}
	copyRun := func(c *column, r timeRun) { out.n += copy(out.rows[out.n:], c.rows[r.lo:r.hi]) }
	x, y := a.timeRunAt(0, a.firstTime()), b.timeRunAt(0, b.firstTime())
	for x.lo < a.n || y.lo < b.n {
		switch {
		case y.lo >= b.n || x.lo < a.n && x.time < y.time:
			copyRun(a, x)
			x = a.timeRunAt(x.hi, x.time)
		case x.lo >= a.n || y.time < x.time:
			copyRun(b, y)
			y = b.timeRunAt(y.hi, y.time)
		default:
			s.mergeRuns(out, a, x, b, y)
			x, y = a.timeRunAt(x.hi, x.time), b.timeRunAt(y.hi, y.time)
		}
	}

	from.put(a.rows)
	from.put(b.rows)
	return out
}

// mergeAfter appends o's rows to c.
func (c *column) mergeAfter(o *column) {
	c.grow(o.n)
	c.n += copy(c.rows[c.n:], o.all())
}

// mergeRuns writes the rows of a's run and those that only b's run has, each after the row that it
// follows in b.
func (s *Store) mergeRuns(out, a *column, x timeRun, b *column, y timeRun) {
	have := make(map[record][]int32, x.hi-x.lo)
	for i := x.lo; i < x.hi; i++ {
		key := a.at(i).contentKey(s)
		have[key] = append(have[key], int32(i))
	}

	// extra holds the rows unique to b, keyed by the row of a that they precede.
	extra := map[int][]int{}
	var waiting []int
	anchor := x.lo - 1
	for j := y.lo; j < y.hi; j++ {
		key := b.at(j).contentKey(s)
		list := have[key]
		if len(list) == 0 {
			waiting = append(waiting, j)
			continue
		}
		have[key] = list[1:]
		before := max(int(list[0]), anchor)
		extra[before] = append(extra[before], waiting...)
		waiting, anchor = nil, before
	}

	if anchor < x.lo {
		anchor = x.hi - 1 // nothing in common: a's rows come first
	}

	for i := x.lo; i < x.hi; i++ {
		for _, j := range extra[i] {
			*out.appendRow() = *b.at(j)
		}
		*out.appendRow() = *a.at(i)
		if i == anchor {
			for _, j := range waiting {
				*out.appendRow() = *b.at(j)
			}
		}
	}
}

// containsRows reports whether b's rows occur consecutively in a.
func (s *Store) containsRows(a, b *column) bool {
	for at, effort := 0, maxCompared; at+b.n <= a.n && effort > 0; at++ {
		n := s.commonPrefixAt(a, b, at)
		if n == b.n {
			return true
		}
		effort -= n + 1
	}
	return false
}

// commonPrefixAt returns the length of the common prefix of b and a[at:].
func (s *Store) commonPrefixAt(a, b *column, at int) int {
	for j := range b.n {
		if a.at(at+j).contentKey(s) != b.at(j).contentKey(s) {
			return j
		}
	}
	return b.n
}

// coarse is the timestamp resolution from which two identical messages can plausibly share a timestamp.
const coarse = 10 * time.Millisecond

// dedupe drops the rows of one source that repeat another's content and timestamp. The rule depends on the resolution:
//
//   - Finer than a millisecond, every repeat is a duplicate. But a program may read the clock once for all messages of a Ready, two of
//     which can be equal. So a send is kept if different sends share timestamps too, and no other line has been repeated.
//   - At a millisecond, only one that directly follows its original in the lane. Two equal messages can arrive that
//     close together, so the remaining row counts its repeats. Appends and their responses are all kept if the source
//     repeats no other line.
//   - At coarser resolutions, repeated messages are kept.
//   - Without timestamps, only a range that rewinds the node's state is dropped; see findDuplicatedRange.
//
// It returns the number of dropped MsgProp rows that may have been distinct proposals, since no field distinguishes them.
func (s *Store) dedupe(col *column) (forwards int) {
	g := resolutionFinder{tick: int64(time.Second)}
	for i := 0; i < col.n && i < manyBounds && g.tick > 1; i++ {
		g.add(col.at(i).time)
	}

	if col.n > 4*blockRows && col.at(0).time != 0 && col.at(0).time == col.lastTime() {
		g.tick = int64(time.Second) // a frozen simulated clock cannot distinguish a resend from a duplicate line
	}
	if col.n < manyBounds {
		col.tick = g.tick // dropping duplicates does not change the set of timestamps
	}

	fine, rough := g.tick < int64(time.Millisecond), g.tick >= int64(coarse)
	keepsAppends := !fine && !rough && !s.repeatsLines(col)
	n := 0
	var newest int64
	var marks monotonicValues
	effort := maxCompared
	sharesStamps := false

	for i := 0; i < col.n; i++ {
		r := col.at(i)
		if marks.update(r) && !fine {
			if back, on := s.findDuplicatedRange(col, n, i, &effort); on > 0 {
				n -= back
				i += on - 1
				continue
			}
		}

		isComparable := r.time != 0 && !(rough && r.isMessage()) && !(keepsAppends && r.isReplication())
		repeatsTime := n > 0 && col.at(n-1).time == r.time
		goesBack := n > 0 && fine && r.time < newest
		isSend, hasRepeats := r.kind == model.Sent || r.kind == model.HandedOver, n < i
		stampsBatches := fine && sharesStamps && !hasRepeats
		isOfBatch := stampsBatches && isSend && r.time == newest
		if isComparable && !isOfBatch && (repeatsTime || goesBack) {
			if k := s.findDuplicate(col, n, r, fine, newest); k >= 0 {
				if o := col.at(k); o.repeatCount() < 3 {
					o.flags += 1 << repeatShift
				}
				if !fine && r.kind == model.Received && r.mtype == model.MsgProp {
					forwards++
				}
				continue
			}
		}

		newest = max(newest, r.time)
		sharesStamps = sharesStamps || repeatsTime && r.kind == model.Sent && col.at(n-1).kind == model.Sent
		if n != i {
			*col.at(n) = *r
		}
		n++
	}

	col.truncate(n)
	return forwards
}

// repeatsLines reports whether a source may have duplicated lines. It has none if it has many rows that a program has no
// reason to log twice in a row, and none of them is repeated.
func (s *Store) repeatsLines(col *column) bool {
	unique := 0
	for i := 1; i < col.n; i++ {
		r := col.at(i)
		isRequest := r.kind == model.Sent && !r.isReplication() && !r.mtype.IsResponse() && r.mtype != model.MsgProp
		if !isRequest && r.kind != model.Committed && r.kind != model.EntryCommitted && r.mtype != model.MsgHeartbeatResp {
			continue
		}

		if col.at(i-1).time != r.time || !s.hasSameContent(col.at(i-1), r) {
			unique++
		} else if r.mtype != model.MsgHeartbeatResp { // a node answers delayed heartbeats in a burst
			return true
		}
	}
	return unique < blockRows
}

// isReplication reports whether a row is an append or a response to one.
func (r *record) isReplication() bool {
	return r.isMessage() && (r.mtype == model.MsgApp || r.mtype == model.MsgAppResp)
}

// A monotonicValues holds a node's latest values of the numbers that fall only if it lost state or
// its log repeats.
type monotonicValues [numNumbers]uint64

// update records a row and reports whether one of its numbers fell.
func (m *monotonicValues) update(r *record) (fell bool) {
	if r.isWide() || r.kind != model.State && r.kind != model.LogRow {
		return false
	}

	put := func(f model.Field, n int, v uint64) {
		if r.has(f) {
			fell = fell || v < m[n]
			m[n] = v
		}
	}

	if r.kind == model.State {
		put(model.HasTerm, termNumber, r.a)
		put(model.HasCommit, commitNumber, r.b)
		put(model.HasApplied, appliedNumber, r.c)
		put(model.HasLast, lastNumber, r.d)
		return fell
	}

	put(model.HasLast, lastNumber, r.a)
	put(model.HasCommit, commitNumber, r.b)
	put(model.HasApplied, appliedNumber, r.c)
	return fell
}

// maxCompared limits the row comparisons per source in the search for duplicated ranges.
const maxCompared = 1 << 23

// findDuplicatedRange looks for a range that is logged twice, given that a value decreased at row i and that n rows were
// kept so far. It returns how many of those rows (back), and how many from i onwards (on), belong to the copy. The first
// rows of a copy may be parsed differently from the originals if list headers precede them.
func (s *Store) findDuplicatedRange(col *column, n, i int, effort *int) (back, on int) {
	const few = 4
	for k := n - 1; k >= 0 && *effort > 0; k-- {
		*effort--
		if !s.hasSameContent(col.at(k), col.at(i)) {
			continue
		}

		back = 0
		for back < n-1-k && back <= k-1 && s.hasSameContent(col.at(k-1-back), col.at(n-1-back)) {
			back++
		}

		a, b := k+1, i+1
		for a < n-back && b < col.n {
			if s.hasSameContent(col.at(a), col.at(b)) {
				a++
			} else if !s.hasSameContent(col.at(b-1), col.at(b)) {
				break // only repeated rows may be skipped, since the original has been deduplicated
			}
			b++
		}

		on = b - i
		*effort -= back + on
		if back+on >= few && (a >= n-back-blockRows || b == col.n) {
			return back, on
		}
	}
	return 0, 0
}

// hasSameContent reports whether two rows have the same content and timestamp.
func (s *Store) hasSameContent(a, b *record) bool {
	return a.hasSameContent(b, s)
}

// findDuplicate returns the index of a row equal to r among the first n, or -1. Either the last of them has r's timestamp,
// or timestamps are fine-grained and r's is older than newest.
func (s *Store) findDuplicate(col *column, n int, r *record, fine bool, newest int64) int {
	if s.hasSameContent(col.at(n-1), r) {
		return n - 1
	}
	if !fine {
		return -1
	}

	const window = 64
	if r.time >= newest {
		for k := n - 1; k >= 0 && k >= n-window && col.at(k).time == r.time; k-- {
			if s.hasSameContent(col.at(k), r) {
				return k
			}
		}
		return -1
	}

	// An older timestamp may belong to a copy of an earlier section.
	lo := col.searchTime(n, r.time)
	for k := lo; k < n && k < lo+window; k++ {
		switch o := col.at(k); {
		case o.time == 0:
		case o.time != r.time:
			return -1
		case s.hasSameContent(o, r):
			return k
		}
	}
	return -1
}

// searchTime returns the first of n time-sorted rows whose timestamp is at least t. A row without a timestamp inherits that
// of the previous row.
func (c *column) searchTime(n int, t int64) int {
	lo, hi := 0, n
	for lo < hi {
		mid := (lo + hi) / 2
		k := mid
		for k > lo && c.at(k).time == 0 {
			k--
		}
		if c.at(k).time < t {
			lo = mid + 1
		} else {
			hi = k
		}
	}
	return lo
}
