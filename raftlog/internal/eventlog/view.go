package eventlog

// A view is Raft's state as of the last Ready, accumulated from the changes that each Ready carries.
type view struct {
	known bool
	hard  HardState
	soft  SoftState

	// Entries that a Ready handed out and that storage has not confirmed.
	first, last uint64 // 0: none
	lastTerm    uint64
	snapshot    uint64 // index of a snapshot that is likewise unconfirmed
	async       bool   // several Readys may be outstanding
	fresh       bool   // nothing was confirmed since the last Ready
}

// take adds a Ready. Without asynchronous writes a new Ready comes only after
// the last one was dealt with.
func (v *view) take(rd *Ready) {
	if rd.Hard != (HardState{}) {
		v.hard = rd.Hard
	}
	if rd.HasSoft {
		v.soft = rd.Soft
	}

	v.async = v.async || rd.Async
	v.fresh = true
	if !v.async {
		v.first, v.last, v.snapshot = 0, 0, 0
	}
	if rd.Snapshot.Index > 0 {
		v.first, v.last, v.snapshot = 0, 0, rd.Snapshot.Index
	}

	if rd.Entries.Count > 0 {
		if v.last == 0 || rd.Entries.First < v.first {
			v.first = rd.Entries.First
		}
		v.last, v.lastTerm = rd.Entries.Last, rd.Entries.LastTerm
	}
}

// stored notes that storage has the snapshot and the entries.
func (v *view) stored(snapshot uint64, entries Span) {
	v.fresh = false
	if snapshot >= v.snapshot {
		v.snapshot = 0
	}
	if entries.Count == 0 || v.last == 0 {
		return
	}

	switch {
	case entries.Last < v.first:
	case entries.Last < v.last:
		v.first = entries.Last + 1
	case entries.LastTerm == v.lastTerm:
		v.first, v.last = 0, 0
	}
}

// end returns the last index of Raft's log and the number of unstable entries, given the last index in storage.
func (v *view) end(storage uint64) (last, unstable uint64) {
	switch {
	case v.last > 0:
		return v.last, v.last - v.first + 1
	default:
		return max(storage, v.snapshot), 0
	}
}
