//go:build ignore

// This file divides a trace into segments, and removes those that exceed its size limit. The runtime's lock must be held throughout.
// The ring of package rusttrace has the same rules.

package hooks

import (
	"strconv"
	"syscall"
)

const (
	raftdiagSegments  = 16  // in a full ring
	raftdiagMostFiles = 256 // of one node; a crash loop writes many small ones
	raftdiagExtension = ".jsonl"
)

// A raftdiagSegment is one file of a ring.
type raftdiagSegment struct {
	next       *raftdiagSegment // a newer one
	path       string
	number     uint64 // from 1; 0 if an earlier process wrote it
	size       int64
	hasFailure bool // it shows the first failure of a test or of a crash loop
}

// A raftdiagState is what the hooks of a library remember of a node, as of its last line.
type raftdiagState interface {
	writeCheckpoint(n *raftdiagNode)
}

// raftdiagStem starts the names of a node's files. The start of the process, its ID and the segment's number follow.
func raftdiagStem(id uint64) string { return raftdiagPrefix + strconv.FormatUint(id, 10) + "-" }

// rotate starts the next segment, with room for a line of some size after its checkpoint.
//
//go:norace
func (f *raftdiagFile) rotate(lineSize int64) {
	f.forgetEnded()
	waits := f.findWaits()

	f.segmentLimit = f.limit / raftdiagSegments
	f.makeRoom(f.segmentLimit, waits)
	if err := f.openSegment(waits); err != nil {
		f.fail(err)
		return
	}
	if f.segment.number%raftdiagSegments == 0 {
		f.stackBytes = 0
	}
	f.writeCheckpoint()

	// With many nodes a segment grows, so that at most half of it is the checkpoint.
	switch needed := 2*f.segment.size + lineSize; {
	case f.isEnded:
	case needed > f.limit:
		f.cut()
	case needed > f.segmentLimit:
		f.segmentLimit = needed
		f.makeRoom(needed-f.segment.size, waits)
	}
}

// cut ends a trace whose limit is too small for a single segment.
//
//go:norace
func (f *raftdiagFile) cut() {
	f.isEnded = true
	if err := f.writeLine(0, raftdiagJSON(nil).open().text("op", "cut")); err != nil {
		f.fail(err)
	} else if f.isRecording {
		raftdiagWarn("RAFTDIAG_TRACE_MIB is too small for this process")
	}
}

// openSegment creates a file with its header. After an error, the previous segment is still open for the last line.
//
//go:norace
func (f *raftdiagFile) openSegment(waits raftdiagWaits) error {
	previous, previousFD := f.segment, f.fd
	s := &raftdiagSegment{number: 1}
	if previous != nil {
		s.number = previous.number + 1
	}

	const zeros = 1e10 // so that names sort by age
	started := f.started.UnixNano()
	s.path = f.dir + "/" + raftdiagStem(f.firstID) + strconv.FormatInt(started, 10) + "-" + strconv.Itoa(raftdiagPID) + "-" +
		strconv.FormatUint(zeros+s.number, 10)[1:] + raftdiagExtension

	mode := uint32(0666) // raftdiag run has a private directory, and may be another user than its servers
	if f.isRecording {
		mode = 0600
	}
	fd, err := raftdiagCreate(s.path, mode)
	if err != nil {
		return err
	}

	f.segment, f.fd = s, fd
	if f.isRecording || previous != nil {
		header := raftdiagJSON(nil).open().text("op", "segment").num("started", uint64(started))
		if oldest := raftdiagOlder(waits.write, waits.other); oldest != 0 {
			header = header.num("waiting_in", oldest)
		}
		err = f.writeLine(0, header)
	}
	if err != nil {
		fd.close()
		_ = syscall.Unlink(s.path) // it has no whole line
		f.segment, f.fd = previous, previousFD
		return err
	}

	if previous != nil {
		previousFD.close()
	}
	link := &f.oldest
	for *link != nil {
		link = &(*link).next
	}
	*link = s
	return nil
}

//go:norace
func (f *raftdiagFile) writeCheckpoint() {
	f.isInCheckpoint = true
	for n := f.nodes; n != nil; n = n.next {
		n.state.writeCheckpoint(n)
	}
	for w := f.watches; w != nil; w = w.next {
		if w.dump != "" {
			w.writeOverdue(raftdiagJSON(raftdiagOwn(w.dump)))
		}
	}
	f.isInCheckpoint = false
}

// forgetEnded bounds the memory of a process that keeps starting nodes.
//
//go:norace
func (f *raftdiagFile) forgetEnded() {
	for f.nodesEnd = &f.nodes; *f.nodesEnd != nil; {
		if n := *f.nodesEnd; n.hasEnded() {
			*f.nodesEnd = n.next
			n.next = nil
		} else {
			f.nodesEnd = &n.next
		}
	}

	for link := &f.watches; *link != nil; {
		if w := *link; w.node.hasEnded() {
			*link = w.next
			w.next = nil
		} else {
			link = &w.next
		}
	}
}

// makeRoom removes the oldest segments until some more bytes fit. It takes those of a stall or a failure last, and never the open one.
//
//go:norace
func (f *raftdiagFile) makeRoom(size int64, waits raftdiagWaits) {
	files := 1
	for s := f.oldest; s != nil; s = s.next {
		size += s.size
		files++
	}

	for _, takesAny := range [...]bool{false, true} {
		for link := &f.oldest; *link != f.segment && (size > f.limit || files > raftdiagMostFiles); {
			s := *link
			if !takesAny && (s.hasFailure || waits.needs(s.number)) {
				link = &s.next
				continue
			}

			_ = syscall.Unlink(raftdiagOwn(s.path)) // the user may have removed it
			*link = s.next
			size -= s.size
			files--
		}
	}
}

// keepFailure keeps what explains the failure of a test, which may run on for long. Besides its own first failure, a trace keeps the
// first of another test, because subtests use their parent's cluster.
//
//go:norace
func (f *raftdiagFile) keepFailure(dir string) {
	isKept := &f.keepsOtherFailure
	if dir == f.dir {
		isKept = &f.keepsOwnFailure
	}
	if *isKept || f.isEnded {
		return
	}
	*isKept = true

	waits := f.findWaits()
	for s := f.oldest; s != nil; s = s.next {
		s.hasFailure = s.hasFailure || waits.needs(s.number) || raftdiagIsNear(s.number, f.segment.number)
	}
}
