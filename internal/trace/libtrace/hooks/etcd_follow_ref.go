//go:build ignore

// This file follows what the program only refers to. Another goroutine may still be writing that memory, so it is known by its
// address, or not at all, until the program dereferences it.

package hooks

// A raftdiagRef is what is known of the memory behind a pointer or a slice.
type raftdiagRef struct {
	view         raftdiagView // without an address if the program has not even read that
	number       uint64
	usedIn       uint64 // by raftdiagRound
	awaitedIn    uint64 // likewise; 0 unless it is counted in raftdiagAwaited
	awaitedCount int    // what it adds to that count

	held    *raftdiagHeld
	isKnown bool          // held is complete
	trail   *raftdiagPath // the sites that it has reached while it was not; nil if there are too many

	elements  []raftdiagHeld // by position, for a slice of a Ready
	readCount int            // of the elements of another slice
	hash      uint64         // of a payload
}

// A raftdiagRefSet holds the references whose addresses have one hash, the one that was kept last first. A reference must outlast
// those that other goroutines make while its own waits for a core: if it is dropped, its messages are unknown until they are read.
type raftdiagRefSet [8]*raftdiagRef

var (
	// raftdiagRefs keeps its memory from being collected, so that no other message gets the same address.
	raftdiagRefs  [512]raftdiagRefSet
	raftdiagRound uint64 = 1 // counts the pulses

	raftdiagTrails     raftdiagPath // the root of their tree
	raftdiagTrailCount int

	// raftdiagAwaited has the unknown messages that came from a channel or a slice, in this round and the one before.
	raftdiagAwaited [2]raftdiagUnknown
	// raftdiagGivenUp counts those of all earlier rounds.
	raftdiagGivenUp int
)

// A raftdiagUnknown counts messages that no probe has identified.
type raftdiagUnknown struct {
	count int
	site  string // of the last; empty if there is none
}

// raftdiagUnreadLength stands for the length of a slice whose header the program has not read. It must exceed any likely one.
const raftdiagUnreadLength = raftdiagMostPending

//go:norace
func (v raftdiagView) set() *raftdiagRefSet {
	sum := (uint64(uintptr(v.address)) + uint64(v.length)) * 0x9e3779b97f4a7c15
	return &raftdiagRefs[sum>>40%uint64(len(raftdiagRefs))]
}

//go:norace
func raftdiagNewRef(v raftdiagView) *raftdiagRef {
	raftdiagClock++
	r := &raftdiagRef{view: v, number: raftdiagClock, trail: &raftdiagTrails}
	r.keep()
	return r
}

// keep lets other probes find r.
//
//go:norace
func (r *raftdiagRef) keep() {
	r.usedIn = raftdiagRound
	if r.view.address == nil {
		return
	}

	// The others move down, as far as the one that r replaces.
	set, moved := r.view.set(), r
	for i := range set {
		set[i], moved = moved, set[i]
		if moved == nil || moved.view == r.view {
			return
		}
	}
}

// raftdiagFindRef may return nil.
//
//go:norace
func raftdiagFindRef(v raftdiagView) *raftdiagRef {
	set := v.set()
	for i := range set {
		if r := set[i]; r != nil && r.view == v {
			r.usedIn = raftdiagRound
			return r
		}
	}
	return nil
}

// isOutdatedAt reports whether the memory may have new contents when it arrives at a site. A buffer that the program reuses comes
// by the same sites again. The library never reuses a slice.
//
//go:norace
func (r *raftdiagRef) isOutdatedAt(site string) bool {
	switch {
	case r.elements != nil:
		return false
	case !r.isKnown:
		return r.trail == nil || r.trail.has(site)
	case r.held == nil:
		return true
	}
	item := r.held.item
	return item.isChanged || item.isStepped || item.path.has(site)
}

// identify says what a pointer refers to. item is nil for what is not followed.
//
//go:norace
func (r *raftdiagRef) identify(item *raftdiagItem) {
	r.isKnown = true
	r.arrive()
	if item != nil {
		item.retrace(r.trail)
		r.held = &item.alone
	}
}

// learn adds an element to a slice. Both may be nil.
//
//go:norace
func (r *raftdiagRef) learn(item *raftdiagItem) {
	if r == nil || r.isKnown || item != nil && item.batch == r.number {
		return
	}

	r.readCount++
	if r.readCount >= r.view.length {
		r.arrive()
	}

	// A slice that the program refills in place must not grow here without bound.
	if item != nil && r.readCount <= raftdiagMostPending {
		item.batch = r.number
		item.retrace(r.trail)
		r.held = &raftdiagHeld{item: item, next: r.held}
	}
}

// await notes that an unknown message has left its channel, or had its turn in a loop.
//
//go:norace
func (r *raftdiagRef) await(site string) {
	if r.awaitedIn == 0 {
		r.awaitedIn = raftdiagRound
		r.awaitedCount = r.view.mostMessages()
		raftdiagAwaited[raftdiagRound%2].count += r.awaitedCount
		raftdiagAwaited[raftdiagRound%2].site = site
	}
}

// mostMessages returns how many messages an unknown reference may stand for.
//
//go:norace
func (v raftdiagView) mostMessages() int {
	switch {
	case !v.isSlice:
		return 1
	case v.address == nil:
		return raftdiagUnreadLength
	}
	return v.length
}

// arrive undoes await.
//
//go:norace
func (r *raftdiagRef) arrive() {
	if r.awaitedIn != 0 && r.awaitedIn+1 >= raftdiagRound {
		raftdiagAwaited[r.awaitedIn%2].count -= r.awaitedCount
	}
	r.awaitedIn = 0
}

// raftdiagEndRound releases the memory that no probe has met for a whole round. If a message has stayed unknown for as long,
// it returns its site, and the count of all such messages so far.
//
//go:norace
func raftdiagEndRound() (unknown raftdiagUnknown) {
	for i := range raftdiagRefs {
		raftdiagRefs[i].release()
	}

	raftdiagRound++
	old := &raftdiagAwaited[raftdiagRound%2]
	if old.count > 0 {
		raftdiagGivenUp += old.count
		unknown = raftdiagUnknown{raftdiagGivenUp, old.site}
	}
	old.count = 0
	return unknown
}

// release drops the references that were not used in this round, and closes the gaps, at which keep would stop.
//
//go:norace
func (set *raftdiagRefSet) release() {
	kept := 0
	for i := range set {
		r := set[i]
		set[i] = nil
		if r != nil && r.usedIn >= raftdiagRound {
			set[kept] = r
			kept++
		}
	}
}

// raftdiagUnknownSoFar is like the result of raftdiagEndRound, but includes the messages that a goroutine may be about to read.
//
//go:norace
func raftdiagUnknownSoFar() raftdiagUnknown {
	unknown := raftdiagUnknown{count: raftdiagGivenUp}
	for i := range raftdiagAwaited {
		if raftdiagAwaited[i].count > 0 {
			unknown.count += raftdiagAwaited[i].count
			unknown.site = raftdiagAwaited[i].site
		}
	}
	return unknown
}
