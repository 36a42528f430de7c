package calltrace

// A recorder keeps the lines of a process in a ring of segments, and removes old ones. Each segment but the first opens with a
// checkpoint: lines that repeat the state of each node.
//
//	{"seq":9001,"call":{"pid":7,"op":"segment","started":1798570258468925113}}
//	{"seq":9002,"node":"2","call":{"pid":7,"instance":1,"op":"new","checkpoint":true,"state":["Follower",2,1,1,46,46,46,46,0,0]}}
//
// Segments without a missing line between them form a window. One window of each process is judged, and [Trace.OtherWindows] has
// the rest. A trace without such lines has one segment for each process.

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Segment is no call. It is the first line of a segment.
const Segment Op = "segment"

// A processID is unique across hosts and restarts, unlike the PID, which is 1 in every container.
type processID struct {
	pid     uint64
	started model.Stamp // on its own clock
}

// A segment is consecutive lines of one process in one source.
type segment struct {
	processID
	source string
	emit   func(*model.Event) // takes the ordinary events of the source
	marks  *testMarks         // of the source

	start, end        model.Stamp
	firstSeq, lastSeq uint64
	isOfRing          bool
	gap               *Gap // nil if its lines are complete

	window       int  // counts the holes before it
	hasPreceding bool // the line before it is in the trace, so its checkpoint says nothing new

	lateness lateness
	chunks   []chunk
	tail     []byte // packed calls that are not yet in a chunk
}

// A process is the calls of one process.
type process struct {
	processID
	segments     []*segment
	otherWindows [][]*segment // the newest first
	number       int          // from 1, in the order of the starts

	start, end model.Stamp
	clock      correction
	gap        *Gap // nil if its last calls are complete
	isOfRing   bool
	isHeadless bool // its first lines are missing, and no checkpoint replaces them
	isWindow   bool // the ring has removed some of its lines
	mostLate   int  // see lateness

	instances  map[uint64]*Instance
	firstID    model.NodeID // of its first instance
	hasManyIDs bool         // it runs nodes with different IDs, as a test does
}

// newProcess returns a process with some of its segments, in order.
func newProcess(segments []*segment) *process {
	first, last := segments[0], segments[len(segments)-1]
	p := &process{
		processID:  first.processID,
		segments:   segments,
		start:      first.start,
		end:        last.end,
		isOfRing:   last.isOfRing,
		isHeadless: first.firstSeq != 1 && !first.isOfRing,
		isWindow:   first.firstSeq != 1 && first.isOfRing,
		instances:  map[uint64]*Instance{},
	}

	if last.gap != nil {
		p.gap = new(*last.gap)
	}
	for _, s := range segments {
		p.mostLate = max(p.mostLate, s.lateness.mostLines)
	}
	return p
}

// assembleProcesses makes the result independent of the order of the sources, and keeps the longest of several copies.
func (t *Trace) assembleProcesses() {
	slices.SortFunc(t.segments, func(a, b *segment) int {
		return cmp.Or(cmp.Compare(a.started, b.started), cmp.Compare(a.pid, b.pid), cmp.Compare(a.firstSeq, b.firstSeq),
			cmp.Compare(b.lastSeq, a.lastSeq), cmp.Compare(a.source, b.source))
	})
	t.segments = slices.CompactFunc(t.segments, func(a, b *segment) bool { return a.processID == b.processID && a.firstSeq == b.firstSeq })

	for rest := t.segments; len(rest) > 0; {
		end := 1
		for end < len(rest) && rest[end].processID == rest[0].processID {
			end++
		}

		windows := findWindows(rest[:end])
		if t.keepsRaw { // Split copies all windows
			windows = [][]*segment{rest[:end]}
		}
		t.processes = append(t.processes, chooseWindow(windows))
		rest = rest[end:]
	}
}

// findWindows divides the segments of one process at their holes.
func findWindows(segments []*segment) (windows [][]*segment) {
	for i, s := range segments {
		s.hasPreceding = i > 0 && segments[i-1].gap == nil && segments[i-1].lastSeq+1 == s.firstSeq
		if !s.hasPreceding {
			windows = append(windows, nil)
		}

		s.window = len(windows) - 1
		windows[s.window] = append(windows[s.window], s)
	}
	return windows
}

// chooseWindow returns a process with the window in which its test failed, or else the newest.
func chooseWindow(windows [][]*segment) *process {
	slices.Reverse(windows)
	hasFailure := func(w []*segment) bool {
		return w[0].start <= w[0].marks.failed && w[0].marks.failed <= w[len(w)-1].end
	}
	i := max(slices.IndexFunc(windows, hasFailure), 0)

	p := newProcess(windows[i])
	p.otherWindows = slices.Delete(windows, i, i+1)
	p.isWindow = p.isWindow || len(p.otherWindows) > 0
	return p
}

func (t *Trace) sortProcesses() {
	slices.SortStableFunc(t.processes, func(a, b *process) int { return cmp.Compare(a.start, b.start) })
	for i, p := range t.processes {
		p.number = i + 1
	}
}

// OtherWindows returns a trace for each further window of the rings, the newest first. A ring keeps one if a stall began there.
// They pass on no events, and are valid until t is closed.
func (t *Trace) OtherWindows() (traces []*Trace) {
	for i := 0; slices.ContainsFunc(t.processes, func(p *process) bool { return i < len(p.otherWindows) }); i++ {
		other := &Trace{spool: t.spool, dictionary: t.dictionary}
		for _, p := range t.processes {
			if i < len(p.otherWindows) {
				other.processes = append(other.processes, newProcess(p.otherWindows[i]))
			} else if i == 0 { // a follower writes less than its leader, so its one window may reach back as far
				other.processes = append(other.processes, newProcess(p.segments))
			}
		}

		if other.Join(TestOfThread) == nil { // the report says in any case that the trace is incomplete
			traces = append(traces, other)
		}
	}
	return traces
}

// Continues reports whether c has an instance of o, which is a cluster of another window.
func (c *Cluster) Continues(o *Cluster) bool {
	return slices.ContainsFunc(o.Instances, func(old *Instance) bool { return slices.ContainsFunc(c.Instances, old.isSameAs) })
}

// IsStuckSince reports whether a node of c has committed nothing since the end of an earlier window.
func (c *Cluster) IsStuckSince(o *Cluster) bool {
	return slices.ContainsFunc(o.Instances, func(old *Instance) bool {
		n := c.latest[old.ID]
		return n != nil && n.isSameAs(old) && n.process.segments[0].start > old.process.segments[0].start && n.Commit == old.Commit
	})
}

func (n *Instance) isSameAs(o *Instance) bool {
	return n.process.processID == o.process.processID && n.numberInProcess == o.numberInProcess
}
