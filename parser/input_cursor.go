package parser

import (
	"bufio"
	"bytes"
	"io"
	"math"
	"sort"

	"github.com/raftdiag/raftdiag/parser/intake"
)

// A cursor rereads lines of one source, moving forwards where possible.
type cursor struct {
	file   io.ReadSeekCloser
	r      *bufio.Reader
	done   func() error
	line   int64 // the line that comes next
	cache  map[int64]string
	buffer []byte

	seekable bool  // file is plain text, so that the marks of the source apply
	unpacked int64 // lines that were read from a compressed file
	copied   bool  // a copy of the compressed file was made, or tried
}

func (c *cursor) close() {
	if c.file != nil {
		c.done()
		c.file.Close()
		c.file = nil
	}
}

// seek returns a line, starting at the nearest mark in a plain file, or reading sequentially in a compressed one. The line is
// valid until the next call.
func (c *cursor) seek(s *source, line int64) ([]byte, error) {
	if isNext := c.file != nil && c.line == line; !isNext {
		if err := c.moveBefore(s, line); err != nil {
			return nil, err
		}
	}
	return c.readUpTo(line)
}

// moveBefore opens the source if necessary, and goes to a place that is not after the start of a line.
func (c *cursor) moveBefore(s *source, line int64) error {
	i := sort.Search(len(s.marks), func(i int) bool { return s.marks[i].line >= line }) - 1
	at := mark{}
	if i >= 0 {
		at = s.marks[i]
	}

	canSeek := c.file != nil && c.seekable
	switch {
	case canSeek && (c.line > line || at.line+1 > c.line):
		if _, err := c.file.Seek(at.offset, io.SeekStart); err != nil {
			return err
		}
		c.r.Reset(c.file)
		c.line = at.line + 1
	case c.file == nil || c.line > line:
		c.close()
		f, err := s.open()
		if err != nil {
			return err
		}

		c.file, c.done = f, func() error { return nil }
		c.seekable = s.kind == intake.Unpacked
		if c.seekable {
			if _, err := f.Seek(at.offset, io.SeekStart); err != nil {
				return err
			}
			c.r, c.line = bufio.NewReaderSize(f, 1<<15), at.line+1
		} else {
			z, err := intake.Unpack(f, s.kind)
			if err != nil {
				return err
			}
			c.r, c.line, c.done = bufio.NewReaderSize(z, 1<<16), 1, z.Close
		}
	}

	if c.seekable {
		c.skipTo(line)
	}
	return nil
}

func (c *cursor) readUpTo(line int64) ([]byte, error) {
	for {
		kept := c.buffer[:0]
		for {
			part, err := c.r.ReadSlice('\n')
			if len(kept) == 0 {
				part = intake.TrimZeros(part)
			}
			if c.line == line && len(kept) < 1<<14 {
				kept = append(kept, part[:min(len(part), 1<<14)]...)
			}
			if err == bufio.ErrBufferFull {
				continue
			}
			if err != nil && (c.line != line || len(kept) == 0) {
				return nil, err
			}
			break
		}

		c.line++
		if !c.seekable {
			c.unpacked++
		}
		if c.line > line {
			c.buffer = kept
			return kept, nil
		}
	}
}

// skipTo discards whole chunks that end before the given line. It may stop in the middle of an earlier line.
func (c *cursor) skipTo(line int64) {
	const piece = 2 << 10
	for c.line < line {
		text, err := c.r.Peek(piece)
		n := int64(bytes.Count(text, []byte{'\n'}))
		if err != nil || c.line+n >= line {
			return
		}
		c.line += n
		_, _ = c.r.Discard(piece) // Peek has read them
	}
}

// copyLimits bound the seekable copies of compressed files.
var copyLimits = intake.Limits{Text: math.MaxInt64, Memory: 32 << 20, Disk: 64 << 30}

// makeSeekable gives c a seekable copy of a compressed source once it has decompressed the file twice. Each backward seek
// decompresses from the start, and a report on many groups needs thousands. If there is no space for the copy, c is
// unchanged.
func (r *Result) makeSeekable(c *cursor, s *source) {
	if c.copied || c.unpacked < 2*s.lines {
		return
	}

	c.copied = true
	f, err := s.open()
	if err != nil {
		return
	}
	defer f.Close()

	z, err := intake.Unpack(f, s.kind)
	if err != nil {
		return
	}
	defer z.Close()

	if r.copies == nil {
		r.copies = intake.New(copyLimits)
	}

	text, err := r.copies.Keep(z)
	if err != nil {
		return
	}

	c.close()
	c.file, c.done, c.seekable = text, func() error { return nil }, true
	c.r, c.line = bufio.NewReaderSize(text, 1<<15), 1
}
