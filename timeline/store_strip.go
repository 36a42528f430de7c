package timeline

import (
	"encoding/binary"
	"math/bits"
	"sync"
	"unsafe"

	"github.com/raftdiag/raftdiag/model"
)

// A strip holds one lane's rows from one source, encoded in about 20 bytes per 64-byte record. The cost of data that is
// written and read once is proportional to its size, so records are decoded only when their lane is built.
//
// A row consists of a control word, a shape ID and the significant bytes of each number. The timestamp and line number are
// deltas from the previous row.
type strip struct {
	// The fields used for every row share one cache line, which is usually cold when there are many lanes.
	group     string // the parser's interned string
	node      model.NodeID
	part      []byte // being filled
	time      int64  // of the newest row
	line      uint32
	writerLen uint32 // length of the writer's name

	n    int
	key  laneKey
	from *allocator

	// The rows that precede part. Guarded by the allocator's lock while rows are added.
	spilled extent   // the oldest
	parts   [][]byte // those in memory

	first, peak uint32 // the lowest line number, and the highest that a lower one followed

	tracer       *model.Tracer // the latest; nil in a log
	hasTwoClocks bool          // see noteTracer
}

// holdsLaneOf reports whether the event belongs to the lane.
func (s *strip) holdsLaneOf(e *model.Event) bool {
	if s.node != e.Node || len(s.group) != len(e.Group) || int(s.writerLen) != len(e.Writer) {
		return false
	}
	sameGroup := stringAddress(s.group) == stringAddress(e.Group) || s.group == e.Group
	return sameGroup && (e.Writer == "" || s.key.writer == e.Writer)
}

// highestLine returns the highest line number.
func (s *strip) highestLine() uint32 { return max(s.peak, s.line) }

// A rowShape holds the fields that many rows share, excluding the source.
type rowShape struct {
	set    uint64
	header uint64 // kind, message type, flags, sender and receiver
}

// shapeOf returns the shape of r. kind and mtype are passed separately because loading both from r, just after they were
// stored individually, would stall on store forwarding.
func shapeOf(r *record, kind model.Kind, mtype model.MessageType) rowShape {
	return rowShape{r.set, uint64(kind) | uint64(mtype)<<8 | uint64(r.flags)<<16 | uint64(r.from)<<32 | uint64(r.to)<<48}
}

// A shapeTable assigns numbers to the row shapes of a source.
type shapeTable struct {
	list  []rowShape
	ids   map[rowShape]uint16
	cache []numberedShape // direct-mapped; it starts small because with many sources most are short
	shift uint8           // reduces a hash to an index in cache
}

type numberedShape struct {
	rowShape
	id uint16 // ID plus one; 0 marks an empty slot
}

const firstNumbered, lastNumbered = 16, 1024

// maxShapes limits the shape IDs per source.
const maxShapes = 1 << 15

// id returns the ID of x, assigning one if needed. It reports false if the table is full.
func (s *shapeTable) id(x rowShape) (uint16, bool) {
	hash := x.set*0x9e3779b97f4a7c15 ^ x.header*0xd6e8feb86659fd93
	if i := hash >> s.shift; i < uint64(len(s.cache)) {
		if at := &s.cache[i]; at.id != 0 && at.rowShape == x {
			return at.id - 1, true
		}
	}

	id, ok := s.ids[x]
	if !ok {
		if len(s.list) == maxShapes {
			return 0, false
		}
		if s.ids == nil {
			s.ids = map[rowShape]uint16{}
		}
		id = uint16(len(s.list))
		s.ids[x] = id
		s.list = append(s.list, x)
		if n := len(s.cache); n == 0 || len(s.list) > n/16 && n < lastNumbered {
			s.cache = make([]numberedShape, max(4*n, firstNumbered))
			s.shift = uint8(64 - bits.TrailingZeros(uint(len(s.cache))))
		}
	}

	s.cache[hash>>s.shift] = numberedShape{x, id + 1}
	return id, true
}

// Bit offsets in the control word, which holds the length in bytes of each number.
const (
	timeLen     = 0  // 4 bits
	bLen        = 4  // 4 bits
	cLen        = 8  // 4 bits
	lineLen     = 12 // 3 bits, as those that follow
	aHigh       = 15
	aLow        = 18
	dHigh       = 21
	dLow        = 24
	hasText     = 1 << 30 // four bytes of text follow
	inlineShape = 1 << 31 // sixteen bytes of shape follow
)

// rowSize is the maximum size of a row, plus padding for word-sized access at its end.
const rowSize = 6 + 8 + 8 + 8 + 5*4 + 4 + 16 + 8

// add encodes r and appends it to the strip.
func (s *strip) add(r *record, header rowShape, shapes *shapeTable) {
	if cap(s.part)-len(s.part) < rowSize {
		s.from.replacePart(s)
	}

	n := len(s.part)
	p := (*[rowSize]byte)(s.part[n : n+rowSize])
	form, ok := shapes.id(header)
	i := 6
	word := uint32(0)

	long := func(v uint64, shift int) {
		w := (bits.Len64(v) + 7) / 8
		binary.LittleEndian.PutUint64(p[i:], v)
		word |= uint32(w) << shift
		i += w
	}

	short := func(v uint32, shift int) {
		w := (bits.Len32(v) + 7) / 8
		binary.LittleEndian.PutUint32(p[i:], v)
		word |= uint32(w) << shift
		i += w
	}

	d := r.time - s.time
	long(uint64(d<<1^d>>63), timeLen)
	long(r.b, bLen)
	long(r.c, cLen)
	short(r.line-s.line, lineLen)
	short(uint32(r.a>>32), aHigh)
	short(uint32(r.a), aLow)
	short(uint32(r.d>>32), dHigh)
	short(uint32(r.d), dLow)

	if r.text != 0 {
		word |= hasText
		binary.LittleEndian.PutUint32(p[i:], r.text)
		i += 4
	}

	if !ok {
		word |= inlineShape
		binary.LittleEndian.PutUint64(p[i:], header.set)
		binary.LittleEndian.PutUint64(p[i+8:], header.header)
		i += 16
	}

	binary.LittleEndian.PutUint32(p[:], word)
	binary.LittleEndian.PutUint16(p[4:], form)
	s.part = s.part[:n+i]
	switch {
	case s.n == 0:
		s.first = r.line
	case r.line < s.line:
		s.first, s.peak = min(s.first, r.line), max(s.peak, s.line)
	}

	s.time, s.line = r.time, r.line
	s.n++
}

// decodeRows decodes the strip's records into out, which must be large enough.
func (s *strip) decodeRows(out []record, shapes []rowShape, source int) {
	var last int64
	var line uint32
	src := uint64(source) << srcShift
	at := 0
	parts := s.parts
	if s.spilled.size > 0 {
		parts = append(s.from.spill.read(s.spilled), parts...)
	}

	for k := range len(parts) + 1 {
		part := s.part
		if k < len(parts) {
			part = parts[k]
		}

		b, end := part[:cap(part)], len(part)
		for i := 0; i < end; {
			r := &out[at]
			at++
			p := (*[rowSize]byte)(b[i : i+rowSize])
			word := binary.LittleEndian.Uint32(p[:])
			form := binary.LittleEndian.Uint16(p[4:])
			n := 6
			d := binary.LittleEndian.Uint64(p[n:]) & longMask[word>>timeLen&15]
			n += int(word >> timeLen & 15)
			last += int64(d>>1) ^ -int64(d&1)
			r.time = last
			r.b = binary.LittleEndian.Uint64(p[n:]) & longMask[word>>bLen&15]
			n += int(word >> bLen & 15)
			r.c = binary.LittleEndian.Uint64(p[n:]) & longMask[word>>cLen&15]
			n += int(word >> cLen & 15)
			line += binary.LittleEndian.Uint32(p[n:]) & shortMask[word>>lineLen&7]
			n += int(word >> lineLen & 7)
			r.line = line
			high := binary.LittleEndian.Uint32(p[n:]) & shortMask[word>>aHigh&7]
			n += int(word >> aHigh & 7)
			low := binary.LittleEndian.Uint32(p[n:]) & shortMask[word>>aLow&7]
			n += int(word >> aLow & 7)
			r.a = uint64(high)<<32 | uint64(low)
			high = binary.LittleEndian.Uint32(p[n:]) & shortMask[word>>dHigh&7]
			n += int(word >> dHigh & 7)
			low = binary.LittleEndian.Uint32(p[n:]) & shortMask[word>>dLow&7]
			n += int(word >> dLow & 7)
			r.d = uint64(high)<<32 | uint64(low)
			r.text = 0
			var x rowShape

			if word&(hasText|inlineShape) != 0 {
				if word&hasText != 0 {
					r.text = binary.LittleEndian.Uint32(p[n:])
					n += 4
				}
				if word&inlineShape != 0 {
					x = rowShape{binary.LittleEndian.Uint64(p[n:]), binary.LittleEndian.Uint64(p[n+8:])}
					n += 16
				}
			}

			if word&inlineShape == 0 {
				x = shapes[form]
			}

			r.set = x.set | src
			r.setHeader(x.header)
			i += n
		}
	}
}

var longMask, shortMask = func() (long [16]uint64, short [8]uint32) {
	for i := range long {
		long[i] = 1<<(8*min(i, 8)) - 1
	}
	for i := range short {
		short[i] = uint32(1<<(8*min(i, 4)) - 1)
	}
	return long, short
}()

// A columnPool recycles the memory of columns.
type columnPool struct {
	mu    sync.Mutex
	spare [][]record
}

// maxSpare limits the number of pooled columns.
const maxSpare = 64

// get returns uninitialised room for n records. A nil pool allocates.
func (p *columnPool) get(n int) []record {
	if p == nil {
		return makeRecords(n)
	}

	p.mu.Lock()
	defer p.mu.Unlock()

	// Prefer the most recently used, which is still in the CPU cache.
	for k := len(p.spare) - 1; k >= 0; k-- {
		if rows := p.spare[k]; len(rows) >= n {
			p.spare = append(p.spare[:k], p.spare[k+1:]...)
			return rows
		}
	}

	if len(p.spare) > 0 { // discard one, since later requests are unlikely to be smaller
		p.spare = p.spare[:len(p.spare)-1]
	}

	const step = 1 << 10
	return makeRecords((n + n/8 + step - 1) / step * step)
}

// makeRecords allocates a column. A long one gets huge pages, since page faults would take longer than decoding its rows.
func makeRecords(n int) []record {
	const leastBytes = 4 << 20
	rows := make([]record, n)
	if size := n * int(unsafe.Sizeof(record{})); size >= leastBytes {
		preferLargePages(unsafe.Slice((*byte)(unsafe.Pointer(&rows[0])), size))
	}
	return rows
}

// put returns a column's memory to the pool.
func (p *columnPool) put(rows []record) {
	if p == nil || len(rows) == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.spare) < maxSpare {
		p.spare = append(p.spare, rows)
	}
}
