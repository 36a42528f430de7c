//go:build ignore

package hooks

import (
	"runtime"
	"strings"
	"time"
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
	polled        int // the value of periods when the goroutine last asked for work
}

// raftdiagOnPulse is further work for each pulse, or nil. The runtime's lock guards it.
var raftdiagOnPulse func()

// The pulse is a timer, because tests look for leaked goroutines. It starts here to be outside any synctest bubble.
func init() {
	if raftdiagEnv(raftdiagDirVariable) != "" {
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
	w.periods, w.polled = periods, 0
	raftdiagUnlock()
}

// claim notes that the current goroutine does the work.
//
//go:norace
func (w *raftdiagWatch) claim() {
	var header [32]byte
	runtime.Stack(header[:], false)
	raftdiagLock()
	w.goroutine = 0
	for i := len("goroutine "); header[i] != ' '; i++ {
		w.goroutine = w.goroutine*10 + uint64(header[i]-'0')
	}
	raftdiagUnlock()
}

// raftdiagPulse shows that the process lives, which tells a blocked loop from a crash.
//
//go:norace
func raftdiagPulse() {
	var due *raftdiagWatch
	raftdiagLock()
	for link := &raftdiagFiles; *link != nil; {
		f := *link
		if !raftdiagExists(f.path) || raftdiagExists(f.dir+"/"+raftdiagFinished) { // its test is over
			f.close()
			*link = f.next
			continue
		}

		// The pulse runs on the real clock, whose times would not fit a simulated trace.
		link = &f.next
		if f.running == 0 || f.isSimulated || f.isEnded {
			continue
		}

		f.writeCall(0, raftdiagJSON(nil).open().text("op", "alive"))
		for w := f.watches; w != nil; w = w.next {
			if w.periods > 0 && !w.node.isStopped {
				w.periods++
				if w.isDue() {
					due, w.nextDue = w, due
				}
			}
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

//go:norace
func (w *raftdiagWatch) isDue() bool {
	whole := w.periods - 2 // the first and the last period are incomplete
	return whole >= raftdiagPatience && whole&(whole-1) == 0 && w.node.file.dumped < raftdiagMostDumped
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
		if n := w.node; w.isDue() && !n.isStopped { // or the work has ended meanwhile
			b := raftdiagJSON(nil).open().num("instance", n.instance).text("op", "overdue").text("method", w.method)
			b = b.num("waited_ms", uint64(w.periods-2)*uint64(raftdiagPeriod/time.Millisecond)).num("goroutine", w.goroutine)
			// A loop that has just asked for the Ready channel is turning, wherever the dump happens to find it.
			b = b.flag("polling", w.periods-w.polled <= raftdiagPatience/2)
			n.file.dumped += size
			n.file.writeCall(n.id, append(b, fields...))
		}
	}
}
