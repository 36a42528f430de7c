package timeline

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A provenance is what the tracer of a lane guarantees. It is zero for a log, which guarantees nothing.
type provenance struct {
	tracer *model.Tracer
	// clock is equal for lanes whose timestamps come from one clock. It is zero if that is unknown.
	clock clockID
	// isGapless is set if the lines are numbered, and none is missing after the first.
	isGapless bool
	untraced  []string // the parts of Raft whose self-check failed
}

// A clockID is a process of one source, or all of a source that was written on one machine.
type clockID struct {
	source  int // index plus one
	process int
}

// noteTracer records the tracer of an event in the strip of its lane.
func (f *sourceFeed) noteTracer(e *model.Event) {
	s, tracer := f.stripFor(e), e.Trace.Tracer

	// A node that restarts in another process has two clocks.
	if s.tracer != nil && s.tracer.Process != tracer.Process {
		s.hasTwoClocks = true
	}
	s.tracer = tracer
}

// findProvenance returns the provenance of a column, given the segments that were merged into it.
func (s *Store) findProvenance(col *column, segments []segment) (p provenance) {
	hasTwoClocks := false
	for _, g := range segments {
		if g.strip == nil || g.strip.tracer == nil {
			continue
		}

		tracer := g.strip.tracer
		if p.tracer == nil {
			p.tracer, p.clock = tracer, clockOf(tracer, g.feed)
		}
		hasTwoClocks = hasTwoClocks || g.strip.hasTwoClocks || clockOf(tracer, g.feed) != p.clock
	}
	if p.tracer == nil {
		return p
	}

	if hasTwoClocks {
		p.clock = clockID{}
	}
	p.isGapless = s.isGapless(col.all())
	p.untraced = s.listUntraced(col)
	return p
}

// clockOf returns the clock that a tracer has read. The overlay names no process, but writes the file of a test on the
// machine that runs it.
func clockOf(tracer *model.Tracer, f *sourceFeed) clockID {
	if tracer.Process == 0 && tracer.Name != "overlay" {
		return clockID{}
	}
	return clockID{f.index + 1, tracer.Process}
}

// hookTracers see every message and every change of role, because they wrap or hook the library. The calls of package
// rafttrace are placed by hand, so any of them may be missing.
var hookTracers = []string{"calltrace", "etcdtrace", "hashicorptrace"}

// traces reports whether the lane has every event of one part of Raft, such as "role" or "messages".
func (l *Lane) traces(part string) bool {
	tracer := l.col.tracer
	if tracer == nil || !l.col.isGapless {
		return false
	}
	if !slices.Contains(tracer.Covers, part) && !slices.Contains(hookTracers, tracer.Name) {
		return false
	}

	return !slices.Contains(l.col.untraced, part)
}

// IsOfCalls reports whether the lane is derived from a trace of calls. It then lacks no line between its ends, and its times are
// ordered with those of its peers.
func (l *Lane) IsOfCalls() bool { return l.traces("messages") && l.col.tracer.Process != 0 }

// findClockOffset returns the correction that the trace among the segments of a lane has had.
func findClockOffset(segments []segment) int64 {
	for _, g := range segments {
		if g.strip != nil && g.strip.tracer != nil {
			return int64(g.strip.tracer.ClockOffset)
		}
	}
	return 0
}

// shiftLog applies that correction to the node's own log, which has the same clock.
func (c *column) shiftLog(offset int64) {
	for i := 0; offset != 0 && i < c.n; i++ {
		if r := &c.rows[i]; r.time != 0 {
			r.time += offset
		}
	}
}

// sharesClock reports whether the times of two lanes' messages can be subtracted without an offset.
func (l *Lane) sharesClock(o *Lane) bool {
	if l == nil || o == nil || l.hasLoggedMessages || o.hasLoggedMessages {
		return false
	}
	return l.col.clock != clockID{} && l.col.clock == o.col.clock
}

// minOverdue is the age from which a message that was never received is lost, unless its link has delivered slower ones.
// It outlasts a pause of the scheduler on a busy machine.
const minOverdue = time.Second

// overdueBefore returns the time before which a send on the link should have been received by the end of the trace.
// It returns 0 unless the receiver's trace has every receipt, on the sender's clock.
func (r *directedLink) overdueBefore() int64 {
	if !r.tracesReceipts || !r.to.sharesClock(r.from) {
		return 0
	}

	// An idle node writes nothing, but it is traced for as long as its process is.
	end := r.to.rec(r.to.hi - 1).time
	if !r.to.endsWithExit() {
		for _, l := range r.t.Lanes {
			if last := l.rec(l.hi - 1); l.sharesClock(r.to) && last.isExtended() {
				end = max(end, last.time)
			}
		}
	}

	var slowest int64
	for _, p := range r.pairings {
		for k, j := range p.ReceiveOf {
			if j >= 0 && !p.Vague(k) {
				slowest = max(slowest, r.to.rec(int(p.Receives[j])).time-r.from.rec(int(p.Sends[k])).time)
			}
		}
	}
	return end - max(2*slowest, int64(minOverdue))
}

// tracesReceiverAt reports whether a trace would show the receipt of a message that was sent at a time.
func (r *directedLink) tracesReceiverAt(sent int64) bool {
	if !r.tracesReceipts {
		return false
	}

	// The start of a long trace may be missing, and then a boot is only a restart.
	first := r.to.rec(r.to.lo)
	if r.to.sharesClock(r.from) && first.time <= sent {
		return true
	}
	return first.kind == model.Booted && r.from.rec(r.from.lo).kind == model.Booted
}

// hasRequestNumbers reports whether a tracer has numbered every message of the channel, at both ends.
func (p *Pairing) hasRequestNumbers() bool {
	return p.From.areRequestsNumbered(p.Sends) && p.To.areRequestsNumbered(p.Receives)
}

func (l *Lane) areRequestsNumbered(positions []int32) bool {
	return !slices.ContainsFunc(positions, func(i int32) bool { return l.requestOf(l.rec(int(i))) == 0 })
}

// requestOf returns the number that a request and its response have at both ends, or 0.
func (l *Lane) requestOf(r *record) uint64 {
	if !r.isExtended() {
		return 0
	}
	return l.store.extensionOf(r)[extRequest]
}
