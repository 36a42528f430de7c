package fetch

import (
	"bufio"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/klauspost/compress/zstd"
)

// A Stream is a sink that writes all lines to one stream, each with its writer
// in brackets in front. Compressed objects are unpacked.
type Stream struct {
	out   *bufio.Writer
	lines int
	seen  map[string]bool
}

// NewStream returns a sink that writes to w. Close it after the last line.
func NewStream(w io.Writer) *Stream {
	return &Stream{out: bufio.NewWriterSize(w, 64<<10), seen: map[string]bool{}}
}

// Line writes a record.
func (s *Stream) Line(l Line) error {
	name := l.Writer.Name
	if l.Writer.Container != "" {
		name = "pod/" + name + "/" + l.Writer.Container
	}
	return s.write(name, withTimestamp(l))
}

func (s *Stream) write(name, text string) error {
	name = clean(name, true)
	s.seen[name] = true
	s.lines++
	for line := range strings.SplitSeq(text, "\n") {
		if _, err := fmt.Fprintf(s.out, "[%s] %s\n", name, line); err != nil {
			return err
		}
	}
	return nil
}

// Object writes the lines of a file.
func (s *Stream) Object(name string, _ time.Time, content io.Reader) error {
	plain, err := unpack(content)
	if err != nil {
		return err
	}

	r := bufio.NewReaderSize(plain, 64<<10)
	for {
		line, err := r.ReadString('\n')
		if line != "" {
			if err := s.write(name, strings.TrimRight(line, "\r\n")); err != nil {
				return err
			}
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// Counts returns the number of records received, and the number of writers.
func (s *Stream) Counts() (records, writers int) { return s.lines, len(s.seen) }

// Close flushes the buffered output.
func (s *Stream) Close() error { return s.out.Flush() }

// unpack returns the content of a file that may be compressed with gzip or zstd.
func unpack(r io.Reader) (io.Reader, error) {
	in := bufio.NewReader(r)
	head, err := in.Peek(4)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}

	switch {
	case strings.HasPrefix(string(head), "\x1f\x8b"):
		return gzip.NewReader(in)
	case string(head) == "\x28\xb5\x2f\xfd":
		d, err := zstd.NewReader(in, zstd.WithDecoderConcurrency(1))
		if err != nil {
			return nil, err
		}
		return d.IOReadCloser(), nil
	}
	return in, nil
}
