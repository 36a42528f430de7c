//go:build ignore

package hooks

import (
	"runtime"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

const (
	raftdiagPeriod     = 250 * time.Millisecond
	raftdiagPatience   = 4         // periods. They are counted, so that a suspended process is not overdue.
	raftdiagMostStacks = 512 << 10 // bytes of one dump
	raftdiagMostDumped = 32 << 20  // bytes of all dumps in a file
)

// A raftdiagWatch records the stacks of all goroutines when some work of a node is overdue, and whenever the delay has doubled.
type raftdiagWatch struct {
	next, nextDue *raftdiagWatch
	node          *raftdiagNode
	method        string
	goroutine     uint64
	periods       int // that have begun since the work did; 0 without work
	periodsAtPoll int // when the goroutine last asked for work
}

// raftdiagOnPulse is further work for each pulse, or nil. The runtime's lock guards it.
var raftdiagOnPulse func()

// The pulse is a timer, because tests look for leaked goroutines. It starts here to be outside any synctest bubble.
func init() {
	if host.Getenv(host.DirVariable) != "" {
		time.AfterFunc(raftdiagPeriod, raftdiagPulse)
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

	var due *raftdiagWatch
	for f := raftdiagFiles; f != nil; f = f.next {
		// The pulse runs on the real clock, whose times would not fit a simulated trace.
		if f.runningNodes > 0 && !f.isSimulated && !f.isEnded {
			f.writeCall(0, raftdiagJSON(nil).open().text("op", "alive"))
			due = f.ageWatches(due)
		}
	}

	onPulse := raftdiagOnPulse
	raftdiagUnlock()

	if due != nil {
		raftdiagDump(due)
	}
	if onPulse != nil {
		onPulse()
	}

	if !raftdiagRests() {
		time.AfterFunc(raftdiagPeriod, raftdiagPulse)
	}
}

// raftdiagCloseFinished closes the files whose tests are over. The lock must be held.
//
//go:norace
func raftdiagCloseFinished() {
	for link := &raftdiagFiles; *link != nil; {
		f := *link
		if raftdiagExists(f.path) && !raftdiagExists(f.dir+"/"+raftdiagFinished) {
			link = &f.next
			continue
		}

		f.close()
		*link = f.next
	}
}

// ageWatches counts a period for the work in progress, and adds the overdue watches to a list. The lock must be held.
//
//go:norace
func (f *raftdiagFile) ageWatches(due *raftdiagWatch) *raftdiagWatch {
	for w := f.watches; w != nil; w = w.next {
		if w.periods == 0 || w.node.isStopped {
			continue
		}

		w.periods++
		if w.isDue() {
			w.nextDue = due
			due = w
		}
	}
	return due
}

//go:norace
func (w *raftdiagWatch) isDue() bool {
	whole := w.periods - 2 // the first and the last period are incomplete
	return whole >= raftdiagPatience && whole&(whole-1) == 0 && w.node.file.stackBytes < raftdiagMostDumped
}

//go:norace
func raftdiagDump(due *raftdiagWatch) {
	buffer := make([]byte, raftdiagMostStacks)
	size := runtime.Stack(buffer, true)
	stacks := strings.ReplaceAll(string(buffer[:size]), "\t"+raftdiagRoot, "\t")
	if raftdiagModule != "/" {
		stacks = strings.ReplaceAll(stacks, "\t"+raftdiagModule, "\t")
	}
	fields := raftdiagJSON(nil).flag("partial", size == len(buffer)).text("stacks", stacks)

	raftdiagLock()
	defer raftdiagUnlock()

	for w := due; w != nil; w = w.nextDue {
		n := w.node
		if !w.isDue() || n.isStopped { // the work has ended meanwhile
			continue
		}

		b := raftdiagJSON(nil).open().num("instance", n.instance).text("op", "overdue").text("method", w.method)
		b = b.num("waited_ms", uint64(w.periods-2)*uint64(raftdiagPeriod/time.Millisecond)).num("goroutine", w.goroutine)

		// A loop that has just asked for the Ready channel is turning, wherever the dump happens to find it.
		b = b.flag("polling", w.periods-w.periodsAtPoll <= raftdiagPatience/2)

		n.file.stackBytes += size
		n.file.writeCall(n.id, append(b, fields...))
	}
}
