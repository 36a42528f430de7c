//go:build ignore

package hooks

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

const (
	raftdiagPatience   = 4        // periods. They are counted, so that a suspended process is not overdue.
	raftdiagMostDumped = 32 << 20 // bytes of all dumps in one turn of the ring

	// A dump pauses the program. These periods limit how often a recording takes one: see mayDump.
	raftdiagLongWait     = 32
	raftdiagDumpInterval = 240
)

// A raftdiagWatch records the stacks of all goroutines when some work of a node is overdue, and whenever the delay has doubled.
type raftdiagWatch struct {
	next, nextDue *raftdiagWatch
	node          *raftdiagNode
	method        string
	goroutine     uint64
	periods       int    // that have begun since the work did; 0 without work
	periodsAtPoll int    // when the goroutine last asked for work
	beganIn       uint64 // the segment
	dump          string // the fields that a checkpoint repeats, once the work is overdue
}

// raftdiagFlushPaths writes what the probes have seen, or is nil. The runtime's lock guards it.
var raftdiagFlushPaths func(isFinal bool)

func init() {
	host.Subscribe(&host.Subscriber{OnBeat: raftdiagPulse, OnEvent: raftdiagOnEvent})
}

//go:norace
func raftdiagOnEvent(e host.Event, dir string) {
	raftdiagLock()
	for f := raftdiagFiles; f != nil; f = f.next {
		if e == host.Ended && f.dir == dir {
			f.isEnded = true
		} else if e == host.Failed {
			f.keepFailure(dir)
		}
	}
	raftdiagUpdateNeed()
	if e == host.Idle {
		raftdiagCloseFinished()
	}
	flush := raftdiagFlushPaths
	raftdiagUnlock()

	if e == host.Judged && flush != nil {
		flush(true)
	}
}

//go:norace
func (n *raftdiagNode) watch(method string) *raftdiagWatch {
	raftdiagLock()
	defer raftdiagUnlock()

	n.file.watches = &raftdiagWatch{next: n.file.watches, node: n, method: method}
	return n.file.watches
}

func (w *raftdiagWatch) begin() { w.set(1) }
func (w *raftdiagWatch) end()   { w.set(0) }

//go:norace
func (w *raftdiagWatch) set(periods int) {
	raftdiagLock()
	w.periods = periods
	w.periodsAtPoll = 0
	w.beganIn = w.node.file.segment.number
	w.dump = ""
	raftdiagUnlock()
}

// claim notes that the current goroutine does the work.
//
//go:norace
func (w *raftdiagWatch) claim() {
	id := uint64(host.GoroutineID())

	raftdiagLock()
	w.goroutine = id
	raftdiagUnlock()
}

// raftdiagPulse shows that the process lives, which tells a blocked loop from a crash.
//
//go:norace
func raftdiagPulse() {
	raftdiagLock()
	raftdiagCloseFinished()
	raftdiagUpdateNeed()

	var due *raftdiagWatch
	for f := raftdiagFiles; f != nil; f = f.next {
		if f.hasPulse() {
			f.writeCall(0, raftdiagJSON(nil).open().text("op", "alive"))
			due = f.ageWatches(due)
		}
	}

	flush := raftdiagFlushPaths
	raftdiagUnlock()

	if due != nil {
		raftdiagDump(due)
	}
	if flush != nil {
		flush(false) // so that the paths of undelivered messages survive a kill
	}
	raftdiagRestIfQuiet()
}

// raftdiagCloseFinished closes the files whose tests are over, and a recording that has stopped. The lock must be held.
//
//go:norace
func raftdiagCloseFinished() {
	for link := &raftdiagFiles; *link != nil; {
		f := *link
		isOpen := raftdiagExists(f.segment.path)
		if f.isRecording {
			if !isOpen && !f.isEnded { // the user has emptied the folder, or removed it
				f.rotate(0)
			}
			isOpen = !f.isEnded
		} else {
			isOpen = isOpen && !raftdiagExists(f.dir+"/"+raftdiagFinished)
		}
		if isOpen {
			link = &f.next
			continue
		}

		f.fd.close()
		f.isEnded = true
		*link = f.next
	}
}

// ageWatches counts a period for the work in progress, and adds the overdue watches to a list. The lock must be held.
//
//go:norace
func (f *raftdiagFile) ageWatches(due *raftdiagWatch) *raftdiagWatch {
	f.periodsSinceDump++
	for w := f.watches; w != nil; w = w.next {
		if w.periods == 0 || w.node.isStopped {
			continue
		}

		w.periods++
		if w.isDue() && f.mayDump(w.waited()) {
			w.nextDue = due
			due = w
		}
	}
	return due
}

// mayDump lets a recording follow one stall as it grows, but not the repeated short waits of a slow disk.
//
//go:norace
func (f *raftdiagFile) mayDump(waited int) bool {
	interval := raftdiagDumpInterval
	if waited >= raftdiagLongWait {
		interval = raftdiagLongWait
	}
	return !f.isRecording || waited > f.dumpedWait || f.periodsSinceDump >= interval
}

// waited leaves out the first and the last period, which are incomplete.
//
//go:norace
func (w *raftdiagWatch) waited() int { return w.periods - 2 }

//go:norace
func (w *raftdiagWatch) isDue() bool {
	whole := w.waited()
	return whole >= raftdiagPatience && whole&(whole-1) == 0 && w.node.file.stackBytes < raftdiagMostDumped
}

//go:norace
func raftdiagDump(due *raftdiagWatch) {
	workers := map[uint64]bool{}
	for w := due; w != nil; w = w.nextDue {
		workers[w.goroutine] = true
	}
	stacks, isWhole := raftdiagGroupedStacks(workers)
	fields := raftdiagJSON(nil).flag("partial", !isWhole).text("stacks", stacks)

	raftdiagLock()
	defer raftdiagUnlock()

	for w := due; w != nil; w = w.nextDue {
		n := w.node
		if !w.isDue() || n.isStopped || !workers[w.goroutine] { // the work has ended or moved meanwhile
			continue
		}

		w.writeOverdue(fields)
		w.dump = string(raftdiagExcerpt(stacks, isWhole, w.goroutine))

		n.file.stackBytes += len(stacks)
		n.file.dumpedWait = w.waited()
		n.file.periodsSinceDump = 0
	}
}

// writeOverdue needs the lock.
//
//go:norace
func (w *raftdiagWatch) writeOverdue(stacks raftdiagJSON) {
	b := w.node.appendOp(nil, "overdue", nil).text("method", w.method)
	b = b.num("waited_ms", uint64(w.waited())*uint64(host.Period/time.Millisecond)).num("goroutine", w.goroutine)

	// A loop that has just asked for the Ready channel is turning, wherever the dump happens to find it.
	b = b.flag("polling", w.periods-w.periodsAtPoll <= raftdiagPatience/2)
	w.node.file.writeCall(w.node.id, append(b, stacks...))
}
