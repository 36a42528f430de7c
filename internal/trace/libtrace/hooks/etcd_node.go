//go:build ignore

package hooks

import (
	"runtime"
	"unsafe"
)

// raftdiagCallers has the last caller of each method of a Node. The runtime's lock guards it, so it cannot be a map.
// It needs a slot for each operation that hookNode or opOf names.
type raftdiagCallers [16]struct {
	op    string
	at    raftdiagSite
	count int
	stack uintptr
}

//go:norace
func (c *raftdiagCallers) find(op string) (i int) {
	for c[i].op != op && c[i].op != "" {
		i++
	}
	return i
}

//go:norace
func (c *raftdiagCallers) get(op string) raftdiagSite {
	raftdiagLock()
	defer raftdiagUnlock()
	return c[c.find(op)].at
}

// noteCaller runs on the program's goroutines.
//
//go:norace
func (t *raftdiagTracer) noteCaller(op string) {
	// Each frame costs time. These two are the most frequent calls, and never come through another method.
	depth := 2
	if op == "ready" || op == "advance" {
		depth = 1
	}
	var at raftdiagSite
	runtime.Callers(3, at[:depth])

	raftdiagLock()
	c := &t.callers[t.callers.find(op)]

	// The ID of a goroutine is slow to get, so it is read again only if the call is on another stack.
	stack := uintptr(unsafe.Pointer(&at))
	hasMoved := stack != c.stack

	c.op = op
	c.at = at
	c.stack = stack
	c.count++
	if op == "ready" {
		t.watch.periodsAtPoll = t.watch.periods
	}

	// A program that asks for the channel only once may pass it to another goroutine.
	isLoop := op == "ready" || op == "advance" && t.callers[t.callers.find("ready")].count == 1
	raftdiagUnlock()

	if isLoop && hasMoved {
		t.watch.claim()
	}
}

func (t *raftdiagTracer) startNode() *raftdiagTracer {
	if t != nil {
		t.isNode = true
		runtime.SetFinalizer(t.lifetime, nil) // a Node ends with Stop
		t.watch.begin()
	}
	return t
}

// beginTick takes a tick as progress of the loop only while no Ready waits for it, because another goroutine may tick.
func (t *raftdiagTracer) beginTick() {
	t.begin("tick")
	if !t.awaitsAdvance && len(t.offered.fields) == 0 {
		t.watch.begin()
	}
}

func (t *raftdiagTracer) drop() {
	raftdiagFlush(true) // this may be the start of a teardown, and the pulse ends with the last node
	line := t.node.appendCall(nil, t.callers.get("drop"), "drop", nil)

	// A checkpoint before the line must have the node, and one after it must not.
	raftdiagLock()
	defer raftdiagUnlock()
	t.node.write(line)
	t.node.stop()
}
