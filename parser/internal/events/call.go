package events

import (
	"encoding/binary"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A callReader checks and copies the member "call" of events, which package calltrace decodes.
//
// The calls of a trace differ in little but their numbers. So it checks the syntax only once for each shape, which is the text with
// its digits made equal.
type callReader struct {
	shape       []byte // of the current line
	validShapes map[string]struct{}

	// Copies are allocated many at a time.
	texts   strings.Builder
	headers []string
}

// These bound the memory of validShapes.
const (
	maxShapes    = 4096
	maxShapeSize = 1024
)

// skip returns the index after the JSON value at i, or -1 if there is none.
func (r *callReader) skip(line []byte, i int) int {
	end := len(line) - len("}") // tracers write the call last
	if end <= i || end-i > maxShapeSize || line[end] != '}' {
		return scan.SkipValue(line, i, 0)
	}

	r.shape = appendShape(r.shape[:0], line[i:end])
	if _, isValid := r.validShapes[string(r.shape)]; isValid {
		return end
	}

	next := scan.SkipValue(line, i, 0)
	if next == end {
		if r.validShapes == nil || len(r.validShapes) == maxShapes {
			r.validShapes = map[string]struct{}{}
		}
		r.validShapes[string(r.shape)] = struct{}{}
	}
	return next
}

// appendShape appends text with most of its digits replaced by 1. It keeps a 0 that follows no digit, since JSON forbids leading
// zeros. So a shape is valid JSON if and only if its text is.
func appendShape(shape, text []byte) []byte {
	const ones, tops = 0x0101010101010101, 0x8080808080808080

	start := len(shape)
	shape = append(shape, text...)

	// This takes eight bytes at a time, and marks each in its top bit.
	var previous uint64 // the digits of the eight before
	size := len(shape)
	shape = append(shape, "       "...)
	for rest := shape[start:]; len(rest) >= 8; rest = rest[8:] {
		x := binary.LittleEndian.Uint64(rest)
		values := x ^ '0'*ones
		low := values &^ tops
		digits := ^(low + (0x80-10)*ones | values) & tops
		nonZero := low + (0x80-1)*ones
		replaced := digits & (nonZero | digits<<8 | previous>>56) >> 7

		binary.LittleEndian.PutUint64(rest, x&^(replaced*0x0f)|replaced)
		previous = digits
	}
	return shape[:size]
}

// clone returns a copy of text.
func (r *callReader) clone(text []byte) *string {
	const textsAtOnce, headersAtOnce = 16 << 10, 32

	if r.texts.Cap()-r.texts.Len() < len(text) {
		r.texts.Reset()
		r.texts.Grow(max(len(text), textsAtOnce))
	}
	if len(r.headers) == cap(r.headers) {
		r.headers = make([]string, 0, headersAtOnce)
	}

	start := r.texts.Len()
	r.texts.Write(text)
	r.headers = append(r.headers, r.texts.String()[start:])
	return &r.headers[len(r.headers)-1]
}
