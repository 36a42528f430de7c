package calltrace

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A cursor reads the calls of one process.
type cursor struct {
	process *process
	call    *Call   // the current one
	ordinal uint64  // counts the calls up to it
	ahead   []*Call // read, and after call
	life    lifetime
	spare   *Call // a borrowed one, to be overwritten; may be nil
	room    room  // for an owned one

	recent [256]*Instance // by the low bits of their numbers, which saves most lookups in a map

	spool    *spool
	segment  *segment
	later    []*segment
	unread   []chunk // of segment
	buffer   []byte  // for the chunks in the file
	unpacker unpacker
	lastLine uint64
	lastTime model.Stamp
}

func (t *Trace) newCursor(p *process, life lifetime) *cursor {
	return &cursor{process: p, life: life, spool: &t.spool, later: p.segments, unpacker: unpacker{dictionary: &t.dictionary}}
}

// advance moves to the next call, and reports whether there is one.
func (r *cursor) advance() bool {
	if r.life == borrowed && r.call != nil && r.call.Op != New {
		r.spare = r.call
	}

	if r.process.mostLate > 0 {
		r.call = r.readReordered()
	} else {
		r.call = r.read()
	}
	if r.call == nil {
		return false
	}

	c := r.call
	c.Instance = r.findInstance(c.instance)
	r.ordinal++

	if clock := &r.process.clock; clock.offset != 0 || clock.floors != nil {
		c.shift = clock.timeOf(r.ordinal, c.Time) - c.Time
		c.Time += c.shift
		c.writtenAt = max(c.writtenAt+clock.offset, c.Time)
	}
	return true
}

// findInstance returns the instance of the process with a number, or nil.
func (r *cursor) findInstance(number uint64) *Instance {
	n := &r.recent[uint8(number)]
	if *n == nil || (*n).numberInProcess != number {
		*n = r.process.instances[number]
	}
	return *n
}

// read returns the call of the next line, or nil. It skips the checkpoints within a window.
func (r *cursor) read() *Call {
	for r.fill() {
		c := r.unpack()
		if !c.IsCheckpoint || !r.segment.hasPreceding {
			return c
		}
	}
	return nil
}

// fill loads the next chunk if it is needed, and reports whether a line is left.
func (r *cursor) fill() bool {
	for r.unpacker.isAtEnd() {
		switch {
		case len(r.unread) > 0:
			r.unpacker.data = r.spool.get(r.unread[0], &r.buffer)
			r.unpacker.at = 0
			r.unread = r.unread[1:]
		case len(r.later) > 0:
			r.openSegment()
		default:
			return false
		}
	}
	return true
}

func (r *cursor) openSegment() {
	r.segment = r.later[0]
	r.later = r.later[1:]
	r.lastTime = 0

	r.unread = r.segment.chunks
	if tail := r.segment.tail; len(tail) > 0 {
		r.unread = append(slices.Clip(r.unread), chunk{data: tail})
	}
}

// newCall returns an empty call, and gives the unpacker the room for its parts.
func (r *cursor) newCall() *Call {
	if r.life == owned {
		r.room = room{}
		r.unpacker.room = &r.room
		return &Call{}
	}

	c := r.spare
	if c == nil {
		c = &Call{room: &room{}}
	}
	r.spare = nil
	r.unpacker.room = c.room
	c.room.vacate()

	*c = Call{}
	c.room = r.unpacker.room
	return c
}

func (r *cursor) unpack() *Call {
	c := r.newCall()
	r.unpacker.call(c, r.lastTime)
	r.lastTime = c.Time
	r.lastLine++

	c.process = r.process
	c.pid = r.process.pid
	c.segment = r.segment
	c.Pos.Source = r.segment.source
	c.writtenAt = c.Time
	c.lineInProcess = r.lastLine
	return c
}
