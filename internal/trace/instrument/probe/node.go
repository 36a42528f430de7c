package probe

import (
	"os"
	"runtime"
	"runtime/debug"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// The slots of a [State]. Those from SlotLength on describe the log.
const (
	SlotTerm = iota
	SlotVote
	SlotCommit
	SlotApplied
	SlotRole
	SlotLength
	SlotLastTerm
	SlotLastIndex
	SlotSnapshotTerm
	SlotOffset // the first of the values that may count the compacted entries
	Slots      = SlotOffset + 5
)

// SitesPerFile encodes a site as the number of its file times SitesPerFile, plus its line.
const SitesPerFile = 1000000

// A State has the values of a node's fields, in the program's own conventions.
type State [Slots]int64

// Raft has the methods that are generated for the user's Raft struct.
type Raft interface {
	raftdiagRead(*State)
	raftdiagTermAt(position int) int64
	raftdiagOwns(part interface{}) bool // such as its log or one of its connections
	raftdiagPeer(connection interface{}) int64
	raftdiagIdentity() (id interface{}, peers int)
	raftdiagFile(path string) int
	raftdiagClock() interface{}
}

// A node is an incarnation. It is recorded until its test ends, because a later one with its ID may be of another group.
type node struct {
	raft            Raft
	dir             string // of its test
	id, incarnation int64
	applyCh         int64
	hasReceiver     bool // a probe has seen a receive from applyCh

	assigned     State // as the recorded assignments have left it
	atLastUnlock State
	isLocked     bool
	isDirty      bool // a field was assigned since the last unlock

	handlings *Handling // the running ones, newest first
	older     *node
}

var (
	nodes  *node                      // newest first
	serial = int64(os.Getpid()) << 32 // the last incarnation or tag
)

// find returns the node that has part, or nil.
//
//go:norace
func find(part interface{}) *node {
	for n := nodes; n != nil; n = n.older {
		if n.dir == fileDir && n.has(part) {
			return n
		}
	}
	return nil
}

//go:norace
func (n *node) has(part interface{}) bool {
	return part == n.raft || part == n.applyCh || n.raft.raftdiagOwns(part)
}

// survive ends a read of fields that the program may be changing without its lock.
func survive(panicsOnFault bool) {
	debug.SetPanicOnFault(panicsOnFault)
	_ = recover()
}

//go:norace
func (n *node) read() (s State) {
	defer survive(debug.SetPanicOnFault(true))
	n.raft.raftdiagRead(&s)
	return s
}

// tail returns the last terms of the log, run-length encoded from its end. It runs at each commit and must fit the buffer of
// emit, so it is bounded; an older entry is traced without its term.
//
//go:norace
func (n *node) tail(length int) (runs []int64) {
	defer survive(debug.SetPanicOnFault(true))

	for i := length - 1; i >= 0 && i > length-4096 && len(runs) < 16; i-- {
		if term := n.raft.raftdiagTermAt(i); len(runs) == 0 || runs[len(runs)-1] != term {
			runs = append(runs, 0, term)
		}
		runs[len(runs)-2]++
	}
	return runs
}

// resolve replaces a negative site, which is in a helper, with that of the helper's caller. Two probes lie in between.
//
//go:norace
func (n *node) resolve(site int) int {
	if site >= 0 {
		return site
	}
	if _, path, line, _ := runtime.Caller(4); n.raft.raftdiagFile(path) > 0 {
		return n.raft.raftdiagFile(path)*SitesPerFile + line
	}
	return -site
}

// record names the goroutine only while a handler runs, because that costs more than all the rest.
//
//go:norace
func (n *node) record(what, site int, values []int64, more ...int64) {
	var goroutine int64
	if n.handlings != nil {
		goroutine = host.GoroutineID()
	}
	emit(what, n.resolve(site), n.incarnation, goroutine, values, more...)
}

// Boot records a node whose state has been restored, and returns it. applyCh may be nil.
//
//go:norace
func Boot(site int, applyCh interface{}, raft Raft) Raft {
	id, peers := raft.raftdiagIdentity()
	n := &node{raft: raft, dir: os.Getenv(host.DirVariable), id: Number(id), applyCh: Number(applyCh)}

	identity := []int64{n.id, int64(peers)}
	for text, _ := id.(string); text != "" && len(identity) < 256; text = text[1:] {
		identity = append(identity, int64(text[0]))
	}

	isFaked := isFake(raft.raftdiagClock())

	acquire()
	defer release()

	switchTo(n.dir)
	serial++
	n.incarnation = serial
	n.assigned = n.read()
	n.register()

	emit(Booted, site, n.incarnation, host.GoroutineID(), n.assigned[:], identity...)
	if isFaked {
		emit(FakedClock, site, n.incarnation, 0, nil)
	}
	return raft
}

// register adds a node to the list. It drops the nodes of earlier tests, and an earlier record of the same struct.
//
//go:norace
func (n *node) register() {
	n.older = nodes
	nodes = n

	for link := &n.older; *link != nil; {
		old := *link
		if old.raft == n.raft { // one constructor has called another
			n.incarnation = old.incarnation
		}

		if old.raft == n.raft || old.dir != n.dir {
			*link = old.older
		} else {
			link = &old.older
		}
	}
}

// AfterWrite records the slots in mask, if they have changed.
//
//go:norace
func AfterWrite(site int, owner interface{}, mask int) {
	acquire()
	defer release()

	n := find(owner)
	if n == nil {
		return
	}

	before, now := n.assigned, n.read()
	for slot := range now {
		if mask>>uint(slot)&1 != 0 {
			n.assigned[slot] = now[slot]
		}
	}

	more := []int64{Flag(n.isLocked)}
	if n.assigned[SlotCommit] != before[SlotCommit] {
		more = append(more, n.tail(int(n.assigned[SlotLength]))...)
	}
	if n.assigned != before {
		n.isDirty = true
		n.record(Assigned, site, n.assigned[:], more...)
	}
}

// AfterLock records when a handler gets the node's lock.
//
//go:norace
func AfterLock(owner interface{}) {
	acquire()
	defer release()

	if n := find(owner); n != nil {
		n.isLocked = true
		if n.handlings != nil {
			n.record(Locked, 0, nil)
		}
	}
}

// BeforeUnlock records the real fields, for comparison with the recorded assignments.
//
//go:norace
func BeforeUnlock(site int, owner interface{}) {
	acquire()
	defer release()

	if n := find(owner); n != nil {
		if now := n.read(); n.isDirty || now != n.atLastUnlock {
			n.atLastUnlock = now
			emit(Unlocked, site, n.incarnation, 0, now[:])
		}
		n.isLocked = false
		n.isDirty = false
	}
}

// Saving records that the slots in mask are saved, and returns data.
//
//go:norace
func Saving(site int, owner interface{}, mask int, data []byte) []byte {
	acquire()
	defer release()

	if n := find(owner); n != nil {
		now := n.read()
		n.record(Saved, site, now[:], int64(mask))
	}
	return data
}

// Note records values that need no state.
//
//go:norace
func Note(what, site int, owner interface{}, values ...int64) {
	acquire()
	defer release()

	if n := find(owner); n != nil {
		emit(what, site, n.incarnation, 0, values)
	}
}

// Decline is deferred in CondInstallSnapshot, by which a node may refuse a snapshot that it has delivered.
func Decline(owner interface{}, index int, isInstalled *bool) {
	if !*isInstalled {
		Note(Declined, 0, owner, int64(index))
	}
}

// The slots of a [Delivery].
const (
	DeliveryIsCommand = iota
	DeliveryIndex
	DeliveryIsSnapshot
	DeliverySnapshot
	DeliveryHash
)

// A Delivery describes a message on the apply channel.
type Delivery [DeliveryHash + 1]int64

// Deliver records a step of a message through the apply channel.
//
//go:norace
func Deliver(what, site int, applyCh interface{}, d Delivery) {
	acquire()
	defer release()

	// Once a receive has been seen, that is the delivery, and the end of a send need not be recorded.
	switch n := find(Number(applyCh)); {
	case n == nil:
	case what == Taken, what == Offered && n.hasReceiver:
		n.hasReceiver = true
		emit(what, n.resolve(site), n.incarnation, 0, d[:])
	case !n.hasReceiver:
		emit(what, n.resolve(site), n.incarnation, host.GoroutineID(), d[:])
	}
}
