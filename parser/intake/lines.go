package intake

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// MaxLine is how many bytes of a line are read. The rest of a longer line is skipped.
const MaxLine = 1 << 18

// maxTraceLine is the limit for the lines of our own traces, in which a Ready lists all its entries and a dump all stacks.
const maxTraceLine = 1 << 26

// LineLimit returns how many bytes are read of the line that has this beginning.
func LineLimit(start []byte) int {
	const beforeKind = 128 // bytes; the time and the node come first
	head := start[:min(len(start), beforeKind)]

	isCall := bytes.HasPrefix(head, []byte(`{"time":"`)) && bytes.Contains(head, []byte(`,"kind":"call",`))
	if isCall || bytes.HasPrefix(head, []byte(`{"`+testKey+`":`)) {
		return maxTraceLine
	}
	return MaxLine
}

// EachLine calls each with every line of r, including its line end, and its number, counted from
// 1. It stops at the first error of each or of r. The line is valid until each returns.
//
// Memory is bounded: zero bytes before a line are dropped, and a line is truncated to its [LineLimit].
func EachLine(r io.Reader, each func(line []byte, n int64) error) error {
	in := bufio.NewReaderSize(r, 1<<16)
	var long []byte
	for n := int64(1); ; {
		part, err := in.ReadSlice('\n')
		if len(long) == 0 {
			part = TrimZeros(part)
		}

		if isPartial := errors.Is(err, bufio.ErrBufferFull); isPartial || len(long) > 0 {
			long = append(long, part[:min(len(part), LineLimit(long)-len(long))]...)
			if isPartial {
				continue
			}
			part = long
			if err == nil && long[len(long)-1] != '\n' {
				part = append(long, '\n')
			}
		}

		if len(part) > 0 {
			if err := each(part, n); err != nil {
				return err
			}
		}

		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}

		long = long[:0]
		n++
	}
}

var zeroPage [4096]byte

// TrimZeros returns s without its leading zero bytes. Rotation by copytruncate leaves as many of
// them as the old log was long, if the writer did not open the file for appending.
func TrimZeros(s []byte) []byte {
	if len(s) == 0 || s[0] != 0 {
		return s
	}
	for bytes.HasPrefix(s, zeroPage[:]) {
		s = s[len(zeroPage):]
	}
	return bytes.TrimLeft(s, "\x00")
}

// discardZeros skips a run of zero bytes at the start of in. Read errors show at the next read.
func discardZeros(in *bufio.Reader) {
	for {
		head, _ := in.Peek(in.Size())
		n, _ := in.Discard(len(head) - len(TrimZeros(head)))
		if n < in.Size() {
			return
		}
	}
}

// hasCRLineEnds reports whether the lines of a text end with a carriage return alone.
func hasCRLineEnds(head []byte) bool {
	n := bytes.IndexByte(head, '\r')
	return n >= 0 && n < len(head)-1 && bytes.IndexByte(head, '\n') < 0
}

// A crToLFReader replaces \r line ends with \n.
type crToLFReader struct{ r io.Reader }

func (s crToLFReader) Read(b []byte) (int, error) {
	n, err := s.r.Read(b)
	for i, c := range b[:n] {
		if c == '\r' {
			b[i] = '\n'
		}
	}
	return n, err
}
