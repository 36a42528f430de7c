package main

import (
	"bytes"
	"errors"
	"io"
	"os"
	"sync"
)

// A tail holds the end of a long text in files: at least half of its size.
type tail struct {
	dir  string
	half int64

	follower io.Writer // gets what is added, and may read the tail meanwhile; may be nil

	mu      sync.Mutex
	old     *os.File // what was written before now; may be nil
	oldSize int64
	current *os.File
	size    int64 // of now
	cut     bool  // the beginning is gone
	dropped int64 // how many bytes of it
	err     error // of writing; then nothing more is kept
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
	if s.follower != nil { // also when the disk is full: it may pass the output on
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

// reader returns what is kept. Nothing may be added while it is used.
func (s *tail) reader() *io.SectionReader { return io.NewSectionReader(s, 0, s.oldSize+s.size) }

// whole returns what is kept, at the offsets that it had in the whole text.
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

// unnamed creates a file that is gone with the process, however that ends, where an
// open file can be removed. Elsewhere remove does it.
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

// A lineWriter gives a tail the text of one stream line by line, so that the lines
// of two streams do not mix.
type lineWriter struct {
	to   *tail
	rest []byte // of a line that has not ended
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
	if w.rest = append(w.rest, text[end:]...); len(w.rest) > maxPartialLine {
		w.end()
	}
}

func (w *lineWriter) end() {
	if len(w.rest) > 0 {
		w.to.add(w.rest)
		w.rest = w.rest[:0]
	}
}
