//go:build ignore

// This file finds the segments in which a stall began. A segment's number is 0 for none. The runtime's lock must be held throughout.

package hooks

// raftdiagWaits has the segments in which the oldest waits of a process began. An idle node with a leader has none.
type raftdiagWaits struct {
	write uint64
	other uint64 // for a leader, or for the program's code
}

func (w raftdiagWaits) needs(segment uint64) bool {
	return raftdiagIsNear(segment, w.write) || raftdiagIsNear(segment, w.other)
}

// raftdiagIsNear reports whether a segment is the target or one of its neighbours. A wait may begin in the first or the last line of a
// segment, and both the calls that led to it and those that followed, such as the first send of a write, explain it.
func raftdiagIsNear(segment, target uint64) bool {
	return segment != 0 && target != 0 && segment+1 >= target && segment <= target+1
}

func raftdiagOlder(a, b uint64) uint64 {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}

// A raftdiagBacklog is what one node waits for.
type raftdiagBacklog struct {
	last, applied uint64
	appends       *raftdiagAppends // oldest first
	proposedIn    uint64           // a proposal that is not in the log, which is all that a follower may see of a stuck leader
	leaderlessIn  uint64
}

// raftdiagAppends says that the log ended at last when a segment did.
type raftdiagAppends struct {
	next          *raftdiagAppends
	segment, last uint64
}

//go:norace
func (n *raftdiagNode) noteLog(last, applied uint64, isProposing bool) {
	b := &n.backlog
	if !isProposing {
		b.proposedIn = 0
	} else if b.proposedIn == 0 || last != b.last { // a proposal may be lost, which is no stall while the log grows
		b.proposedIn = n.file.segment.number
	}

	// A new leader has replaced entries, which thus wait no longer.
	for a := b.appends; a != nil && last < b.last; a = a.next {
		if a.last > last {
			a.last = last
		}
	}
	b.last = last
	b.applied = applied
}

//go:norace
func (n *raftdiagNode) noteLeader(isKnown bool) {
	if isKnown {
		n.backlog.leaderlessIn = 0
	} else if n.backlog.leaderlessIn == 0 {
		n.backlog.leaderlessIn = n.file.segment.number
	}
}

// findWaits must be called at the end of each segment.
//
//go:norace
func (f *raftdiagFile) findWaits() (waits raftdiagWaits) {
	for n := f.nodes; n != nil; n = n.next {
		if !n.hasEnded() {
			waits.write = raftdiagOlder(waits.write, n.backlog.findWrite(f.segment.number))
			waits.other = raftdiagOlder(waits.other, n.backlog.leaderlessIn)
		}
	}
	for w := f.watches; w != nil; w = w.next {
		if w.periods > 0 && !w.node.hasEnded() {
			waits.other = raftdiagOlder(waits.other, w.beganIn)
		}
	}
	return waits
}

// findWrite notes the appends of the current segment, and returns the segment of the oldest write that is not applied.
//
//go:norace
func (b *raftdiagBacklog) findWrite(current uint64) uint64 {
	var oldest uint64
	link := &b.appends
	for *link != nil {
		a := *link
		if oldest == 0 && a.last > b.applied {
			oldest = a.segment
		} else if a.segment+raftdiagSegments < current {
			*link = a.next
			continue
		}
		link = &a.next
	}
	*link = &raftdiagAppends{segment: current, last: b.last}

	if oldest == 0 && b.last > b.applied {
		oldest = current
	}
	return raftdiagOlder(oldest, b.proposedIn)
}
