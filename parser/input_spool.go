package parser

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/raftdiag/raftdiag/internal/base/limit"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/pipes"
)

// A spool saves the content of a pipe so that its lines can be quoted later. It uses a temporary file, and falls back to
// memory.
type spool struct {
	ctx    context.Context
	name   string   // of the pipe
	file   *os.File // nil if there is none
	size   int64    // of the file
	tail   []byte   // data received after the file failed
	full   error    // why the file failed
	lost   int64    // bytes that did not fit in memory either
	named  bool     // the file is still linked and must be removed
	chunks chan chunk
	rest   []byte
	err    error
}

// maxTailBytes is how much of a pipe is kept in memory.
const maxTailBytes = 64 << 20

type chunk struct {
	data []byte
	err  error
}

// spool starts reading a pipe. It reads in a goroutine, abandoned if necessary, so that a blocked read cannot delay
// cancellation.
func (r *Result) spool(ctx context.Context, s *source, o *Options) (io.ReadCloser, error) {
	in := o.Stdin
	var named *os.File
	if s.path != "" {
		f, err := os.Open(s.path)
		if err != nil {
			return nil, readError(s, unwrapPath(err))
		}
		in, named = f, f
	}

	if in == nil {
		return nil, errors.New("read -: no standard input")
	}

	sp := &spool{ctx: ctx, name: s.name, chunks: make(chan chunk, 4)}
	s.path, s.copy = sp.create(), sp
	r.texts.Lock()
	r.spools = append(r.spools, sp)
	r.texts.Unlock()

	go func() {
		defer abort.ExitOnPanic()

		if named != nil {
			defer named.Close()
		}

		for data, err := range pipes.Chunks(in) {
			select {
			case sp.chunks <- chunk{data, err}:
			default: // the select above prefers delivering data to cancellation
				select {
				case sp.chunks <- chunk{data, err}:
				case <-ctx.Done():
					return
				}
			}
		}
	}()
	return sp, nil
}

// Read returns what came through the pipe and keeps a copy.
func (s *spool) Read(b []byte) (int, error) {
	for len(s.rest) == 0 {
		if s.err != nil {
			return 0, s.err
		}

		// After an interrupt, what the pipe still has is read. A refused input may never run dry.
		if _, isRefused := errors.AsType[*limit.Error](context.Cause(s.ctx)); isRefused {
			return 0, io.EOF
		}

		select {
		case c := <-s.chunks:
			s.take(c)
		default:
			select {
			case c := <-s.chunks:
				s.take(c)
			case <-s.ctx.Done():
				select {
				case c := <-s.chunks: // keep data that was read before the cancellation
					s.take(c)
				default:
					s.err = io.EOF
				}
			}
		}
	}

	n := copy(b, s.rest)
	s.rest = s.rest[n:]
	return n, nil
}

func (s *spool) take(c chunk) {
	s.rest, s.err = c.data, c.err
	data := c.data
	if s.full == nil {
		n, err := s.file.Write(data)
		s.size += int64(n)
		data, s.full = data[n:], err
	}

	if s.full != nil {
		n := min(len(data), maxTailBytes-len(s.tail))
		s.tail = append(s.tail, data[:n]...)
		s.lost += int64(len(data) - n)
	}
}

// create creates the temporary file and returns a path to it. Where /proc allows, the file is unlinked at once, so that it
// disappears however the process exits.
func (s *spool) create() string {
	s.file, s.full = os.CreateTemp("", "raftdiag-*.log")
	if s.full != nil {
		return ""
	}

	path := fmt.Sprintf("/proc/self/fd/%d", s.file.Fd())
	was, err := s.file.Stat()
	is, procErr := os.Stat(path)
	isInProc := err == nil && procErr == nil && os.SameFile(was, is)
	if isInProc && os.Remove(s.file.Name()) == nil {
		return path
	}

	s.named = true
	return s.file.Name()
}

// remove deletes the file.
func (s *spool) remove() error {
	if s.file == nil {
		return nil
	}

	s.file.Close()
	if !s.named {
		return nil
	}
	if err := os.Remove(s.file.Name()); err != nil {
		return fmt.Errorf("remove the copy of a pipe: %w", err)
	}
	return nil
}

// ReadAt reads the copy.
func (s *spool) ReadAt(b []byte, at int64) (int, error) {
	if at < s.size {
		return s.file.ReadAt(b[:min(int64(len(b)), s.size-at)], at)
	}
	at -= s.size
	if at >= int64(len(s.tail)) {
		return 0, io.EOF
	}
	return copy(b, s.tail[at:]), nil
}

// open returns a reader of the copy. Readers may be used concurrently.
func (s *spool) open() io.ReadSeekCloser {
	return struct {
		*io.SectionReader
		io.Closer
	}{io.NewSectionReader(s, 0, s.size+int64(len(s.tail))), s}
}

// note returns a warning if part of the pipe could not be saved.
func (s *spool) note() string {
	if s.lost == 0 {
		return ""
	}
	return fmt.Sprintf("the end of %s was read but cannot be quoted: %v (hint: piped input is stored in a temporary file under TMPDIR)",
		s.name, unwrapPath(s.full))
}

// Close leaves the copy where it is; Result.Close removes it.
func (s *spool) Close() error { return nil }
