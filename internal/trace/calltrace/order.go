package calltrace

import (
	"math"

	"github.com/raftdiag/raftdiag/model"
)

// A moment is the place of a call in a trace.
type moment struct {
	process *process
	line    uint64 // within its process
	time    model.Stamp
}

// isBefore orders the calls of one process by their lines, since a simulated clock stands still between them.
// Only the calls of different processes are ordered by time.
func (m moment) isBefore(o moment) bool {
	if m.process == o.process {
		return m.line < o.line
	}
	return m.time < o.time
}

// moment returns when the line of c was written.
func (c *Call) moment() moment { return moment{c.process, c.lineInProcess, c.writtenAt} }

// exit returns a moment after all calls of p.
func (p *process) exit() moment { return moment{p, math.MaxUint64, p.end} }

// Overlaps reports whether both existed at the same time.
func (n *Instance) Overlaps(o *Instance) bool {
	return !n.ended.isBefore(o.started) && !o.ended.isBefore(n.started)
}

// precedes reports whether o can be the restart of n. An assignment drops the old value after it has created the new one.
func (n *Instance) precedes(o *Instance) bool {
	return n.ended.isBefore(o.started) || n.hasReadys && n.used.isBefore(o.started)
}

// endAt ends n at m, unless it has ended before.
func (n *Instance) endAt(m moment) {
	if n.ended.process == nil || m.isBefore(n.ended) {
		n.ended = m
		n.End = m.time
	}
}
