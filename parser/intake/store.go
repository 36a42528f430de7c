package intake

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"sort"
	"sync"

	"github.com/klauspost/compress/s2"
)

// frameSize is how much text is compressed at a time.
const frameSize = 1 << 17

// A store keeps texts compressed: in memory, and beyond a limit in a temporary
// file.
type store struct {
	mu     sync.Mutex
	limits *Limits
	memory int64 // compressed bytes in memory
	file   *os.File
	end    int64 // of the file
	total  int64 // bytes before compression
}

// A frame is a piece of a text.
type frame struct {
	from int64  // of its first byte in the text
	data []byte // nil if it is in the file
	at   int64
	len  int
}

// compressFrame compresses and stores one frame.
func (s *store) compressFrame(from int64, piece []byte) (frame, error) {
	f := frame{from: from}
	packed := s2.EncodeSnappy(nil, piece)
	f.len = len(packed)
	s.mu.Lock()
	defer s.mu.Unlock()

	s.total += int64(len(piece))
	if s.total > s.limits.Text {
		return f, archiveLimitError{&Refusal{fmt.Sprintf("it contains more than %s of text", formatSize(s.limits.Text)),
			"unpack it and pass only the logs from the relevant time"}}
	}

	if s.memory+int64(len(packed)) <= s.limits.Memory {
		s.memory += int64(len(packed))
		f.data = packed[:len(packed):len(packed)]
		return f, nil
	}

	if s.end+int64(len(packed)) > s.limits.Disk {
		return f, archiveLimitError{&Refusal{fmt.Sprintf("its text needs more than %s of temporary space", formatSize(s.limits.Disk)),
			"unpack it and pass only the logs from the relevant time"}}
	}

	if s.file == nil {
		file, err := os.CreateTemp("", "raftdiag-*.s2")
		if err != nil {
			return f, tempSpaceError(err)
		}
		s.file = file
		// Unlink the file so that it disappears however the process exits. Where open files cannot be removed, close does
		// it.
		os.Remove(file.Name())
	}

	if _, err := s.file.WriteAt(packed, s.end); err != nil {
		return f, tempSpaceError(err)
	}

	f.at = s.end
	s.end += int64(len(packed))
	return f, nil
}

func tempSpaceError(err error) error {
	var pe *fs.PathError
	if errors.As(err, &pe) {
		err = pe.Err
	}
	return archiveLimitError{&Refusal{"its text does not fit in memory, and no temporary space is available: " + err.Error(),
		"set TMPDIR to a directory with free space"}}
}

func (s *store) close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.file == nil {
		return nil
	}
	err := s.file.Close()
	os.Remove(s.file.Name()) // for systems that cannot remove open files
	s.file = nil
	return err
}

// A storedText is a byte stream in a store. It is written once, sequentially, and may then be read
// concurrently.
type storedText struct {
	in     *store
	frames []frame
	size   int64
	rest   []byte // not yet in a frame
}

func (t *storedText) Write(b []byte) (int, error) {
	n := len(b)
	for len(b) > 0 {
		k := min(len(b), frameSize-len(t.rest))
		t.rest = append(t.rest, b[:k]...)
		t.size += int64(k)
		b = b[k:]
		if len(t.rest) == frameSize {
			if err := t.flush(); err != nil {
				return n - len(b), err
			}
		}
	}
	return n, nil
}

// flush ends the newest frame.
func (t *storedText) flush() error {
	if len(t.rest) == 0 {
		return nil
	}

	f, err := t.in.compressFrame(t.size-int64(len(t.rest)), t.rest)
	if err != nil {
		t.size -= int64(len(t.rest))
		t.rest = t.rest[:0]
		return err
	}

	t.frames = append(t.frames, f)
	t.rest = t.rest[:0]
	return nil
}

// finish ends writing.
func (t *storedText) finish() error {
	err := t.flush()
	t.rest = nil
	return err
}

// frameAt returns the decompressed frame that contains the offset at.
func (t *storedText) frameAt(at int64, buf []byte) (data []byte, from int64, err error) {
	i := sort.Search(len(t.frames), func(i int) bool { return t.frames[i].from > at }) - 1
	if i < 0 || at >= t.size {
		return nil, 0, io.EOF
	}

	f := t.frames[i]
	packed := f.data
	if packed == nil {
		packed = make([]byte, f.len)
		if _, err := t.in.file.ReadAt(packed, f.at); err != nil {
			return nil, 0, err
		}
	}

	data, err = s2.Decode(buf, packed)
	return data, f.from, err
}

// A textReader is a seekable reader of a storedText.
type textReader struct {
	t    *storedText
	at   int64
	data []byte
	from int64
}

func (t *storedText) reader() *textReader { return &textReader{t: t} }

func (r *textReader) Read(b []byte) (int, error) {
	if r.at < r.from || r.at >= r.from+int64(len(r.data)) {
		data, from, err := r.t.frameAt(r.at, r.data[:cap(r.data)])
		if err != nil {
			r.data = r.data[:0]
			return 0, err
		}
		r.data, r.from = data, from
	}

	n := copy(b, r.data[r.at-r.from:])
	r.at += int64(n)
	return n, nil
}

func (r *textReader) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += r.at
	case io.SeekEnd:
		offset += r.t.size
	}

	if offset < 0 {
		return 0, errors.New("seek before the start")
	}

	r.at = offset
	return offset, nil
}

func (r *textReader) ReadAt(b []byte, at int64) (int, error) {
	own := textReader{t: r.t, at: at}
	return io.ReadFull(&own, b)
}

func (r *textReader) Close() error { return nil }
