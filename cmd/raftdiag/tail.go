package main

import (
	"bytes"
	"errors"
	"io"
	"os"
	"sync"
)

// A tail keeps the end of a long text in two rotating files. It retains at least half of its size limit.
type tail struct {
	dir  string
	half int64

	follower io.Writer // receives each addition, and may read the tail during the call; may be nil

	mu      sync.Mutex
	old     *os.File // the previous file; may be nil
	oldSize int64
	current *os.File
	size    int64 // of current
	cut     bool  // the beginning was discarded
	dropped int64 // bytes discarded
	err     error // a write error, after which nothing more is stored
}

func newTail(dir string, size int64) (*tail, error) {
	f, err := createUnlinked(dir)
	if err != nil {
		return nil, err
	}
	return &tail{dir: dir, half: size / 2, current: f}, nil
}

// add appends whole lines.
func (s *tail) add(lines []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.follower != nil { // even if the disk is full, since it may forward the output
		defer func() { _, _ = s.follower.Write(lines) }()
	}
	if s.err != nil {
		return
	}

	if s.size+int64(len(lines)) > s.half && s.size > 0 {
		f, err := createUnlinked(s.dir)
		if err != nil {
			s.err = err
			return
		}
		if s.old != nil {
			s.cut, s.dropped = true, s.dropped+s.oldSize
			remove(s.old)
		}
		s.old, s.oldSize, s.current, s.size = s.current, s.size, f, 0
	}

	n, err := s.current.Write(lines)
	s.size += int64(n)
	s.err = errors.Join(s.err, err)
}

// reader returns the retained text. Nothing may be added while it is in use.
func (s *tail) reader() *io.SectionReader { return io.NewSectionReader(s, 0, s.oldSize+s.size) }

// whole returns the retained text at its original offsets.
func (s *tail) whole() io.ReaderAt { return shifted{s, s.dropped} }

type shifted struct {
	text io.ReaderAt
	by   int64
}

func (s shifted) ReadAt(b []byte, at int64) (int, error) { return s.text.ReadAt(b, at-s.by) }

// ReadAt implements io.ReaderAt.
func (s *tail) ReadAt(b []byte, at int64) (n int, err error) {
	if at < s.oldSize {
		if n, err = s.old.ReadAt(b, at); !errors.Is(err, io.EOF) {
			return n, err
		}
	}
	more, err := s.current.ReadAt(b[n:], max(at-s.oldSize, 0))
	return n + more, err
}

func (s *tail) close() {
	for _, f := range []*os.File{s.old, s.current} {
		if f != nil {
			remove(f)
		}
	}
}

// createUnlinked creates a temporary file and unlinks it, so that it disappears even if the process is killed. On systems
// that cannot unlink an open file, remove deletes it.
func createUnlinked(dir string) (*os.File, error) {
	f, err := os.CreateTemp(dir, "raftdiag-output-*")
	if err == nil {
		_ = os.Remove(f.Name())
	}
	return f, err
}

func remove(f *os.File) {
	f.Close()
	_ = os.Remove(f.Name())
}

// A lineWriter passes only whole lines to a tail, so that two streams do not interleave within a line.
type lineWriter struct {
	to   *tail
	rest []byte // an unterminated line
}

const maxPartialLine = 256 << 10

func (w *lineWriter) add(text []byte) {
	end := bytes.LastIndexByte(text, '\n') + 1
	if end > 0 {
		if len(w.rest) > 0 {
			w.rest = append(w.rest, text[:end]...)
			w.to.add(w.rest)
			w.rest = w.rest[:0]
		} else {
			w.to.add(text[:end])
		}
	}

	w.rest = append(w.rest, text[end:]...)
	if len(w.rest) > maxPartialLine {
		w.end()
	}
}

func (w *lineWriter) end() {
	if len(w.rest) > 0 {
		w.to.add(w.rest)
		w.rest = w.rest[:0]
	}
}
