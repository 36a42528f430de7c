package watch

import (
	"bytes"
	"errors"
	"io"
	"sort"

	"github.com/klauspost/compress/s2"
)

// pieceSize is the unit in which text is compressed and evicted.
const pieceSize = 1 << 17

// A logBuffer holds the newest part of a log in memory.
type logBuffer struct {
	pieces []compressedBlock
	rest   []byte // not yet in a piece; it is only appended to
	size   int64  // bytes, before compression
	before int64  // the number of evicted lines
}

// A compressedBlock is a compressed run of lines.
type compressedBlock struct {
	packed []byte
	size   int
	lines  int64

	startsSegment bool
}

func (t *logBuffer) add(data []byte) {
	for len(data) > 0 {
		n := min(len(data), pieceSize)
		t.rest = append(t.rest, data[:n]...)
		t.size += int64(n)
		data = data[n:]
		for len(t.rest) >= pieceSize {
			end := bytes.LastIndexByte(t.rest, '\n') + 1
			if end == 0 {
				if len(t.rest) < 8*pieceSize {
					break // a long line
				}
				end = len(t.rest)
			}
			t.compressBlock(end)
		}
	}
}

// compressBlock compresses the first end uncompressed bytes into a block, which ends before the next segment of a trace.
// Readers may still hold those bytes.
func (t *logBuffer) compressBlock(end int) {
	end = findNextSegment(t.rest[:end])
	b := t.rest[:end]
	packed := bytes.Clone(s2.EncodeSnappy(nil, b)) // the encoder allocates for the worst case
	t.pieces = append(t.pieces, compressedBlock{packed, end, int64(bytes.Count(b, []byte{'\n'})), startsSegment(b)})
	t.rest = append([]byte(nil), t.rest[end:]...)
}

// dropOldest discards the oldest lines and returns their size in bytes.
func (t *logBuffer) dropOldest() int64 {
	if len(t.pieces) == 0 {
		if len(t.rest) == 0 {
			return 0
		}
		end := bytes.LastIndexByte(t.rest, '\n') + 1
		if end == 0 {
			end = len(t.rest)
		}
		t.compressBlock(end)
	}

	p := t.pieces[0]
	t.pieces[0] = compressedBlock{} // release the block, which the backing array would keep alive
	t.pieces = t.pieces[1:]
	t.before += p.lines
	t.size -= int64(p.size)
	return int64(p.size)
}

// A bufferReader reads a snapshot of a logBuffer.
type bufferReader struct {
	pieces []compressedBlock
	ends   []int64 // of each piece
	rest   []byte
	size   int64
	at     int64
	data   []byte // of the piece that was read last
	from   int64  // where that begins
}

// snapshot returns a function that opens the text as it is now, any number of
// times.
func (t *logBuffer) snapshot() func() io.ReadSeekCloser {
	r := bufferReader{pieces: append([]compressedBlock(nil), t.pieces...), rest: t.rest[:len(t.rest):len(t.rest)], size: t.size}
	end := int64(0)
	for _, p := range r.pieces {
		end += int64(p.size)
		r.ends = append(r.ends, end)
	}
	return func() io.ReadSeekCloser {
		return new(r)
	}
}

func (r *bufferReader) Read(b []byte) (int, error) {
	if r.at >= r.size {
		return 0, io.EOF
	}

	if r.at < r.from || r.at >= r.from+int64(len(r.data)) {
		if err := r.loadBlock(); err != nil {
			return 0, err
		}
	}

	n := copy(b, r.data[r.at-r.from:])
	r.at += int64(n)
	return n, nil
}

// loadBlock decompresses the block that holds the next byte.
func (r *bufferReader) loadBlock() error {
	i := sort.Search(len(r.ends), func(i int) bool { return r.ends[i] > r.at })
	if i == len(r.ends) {
		r.data, r.from = r.rest, r.size-int64(len(r.rest))
		return nil
	}
	data, err := s2.Decode(nil, r.pieces[i].packed)
	r.data, r.from = data, r.ends[i]-int64(r.pieces[i].size)
	return err
}

func (r *bufferReader) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += r.at
	case io.SeekEnd:
		offset += r.size
	}

	if offset < 0 {
		return 0, errors.New("seek before the start")
	}

	r.at = offset
	return offset, nil
}

func (r *bufferReader) Close() error { return nil }
