package fetch

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// A spool orders each writer's lines when they arrive in several runs, such as the partitions of a topic. Each run is
// ordered, but its lag behind the others is unknown, so all lines are buffered in files until the end.
type spool struct {
	dir     string
	runs    map[runKey]*run
	order   []*run
	pending int // bytes that are not yet in files
}

type runKey struct {
	writer Writer
	number int
}

type run struct {
	runKey
	path string
	text bytes.Buffer
}

// A record is a line of a run.
type record struct {
	at     int64 // nanoseconds; orders the lines
	offset int64 // in the file that the collector read, or 0; orders those of one time
	line   Line
}

// newSpool returns a spool with its files in a new directory within dir; empty means
// the system's directory for temporary files.
func newSpool(dir string) (*spool, error) {
	dir, err := os.MkdirTemp(dir, ".raftdiag-fetch-")
	if err != nil {
		return nil, fmt.Errorf("create a directory for buffered lines: %w", err)
	}
	return &spool{dir: dir, runs: map[runKey]*run{}}, nil
}

func (s *spool) remove() error { return os.RemoveAll(s.dir) }

// add puts a record at the end of a run.
func (s *spool) add(number int, r record) error {
	key := runKey{r.line.Writer, number}
	to := s.runs[key]
	if to == nil {
		to = &run{runKey: key, path: filepath.Join(s.dir, fmt.Sprint(len(s.order)))}
		s.runs[key] = to
		s.order = append(s.order, to)
	}

	before := to.text.Len()
	head := binary.AppendVarint(to.text.AvailableBuffer(), r.at)
	head = binary.AppendVarint(head, r.offset)
	head = binary.AppendVarint(head, r.line.Time.UnixNano())
	head = binary.AppendUvarint(head, uint64(len(r.line.Text)))
	to.text.Write(head)
	to.text.WriteString(r.line.Text)
	s.pending += to.text.Len() - before
	if to.text.Len() > maxFileBuffer {
		return s.flush(to)
	}

	if s.pending > maxTotalBuffer {
		for _, r := range s.order {
			if err := s.flush(r); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *spool) flush(r *run) error {
	s.pending -= r.text.Len()
	return appendTo(r.path, &r.text)
}

// appendTo moves a text to the end of a file. No file stays open, so there may be any
// number of them.
func appendTo(path string, text *bytes.Buffer) error {
	if text.Len() == 0 {
		return nil
	}
	out, err := os.OpenFile(path, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = text.WriteTo(out)
	*text = bytes.Buffer{}
	return errors.Join(err, out.Close())
}

// drain sends all lines to the sink in order, one writer at a time.
func (s *spool) drain(to Sink) error {
	return s.eachWriter(func(w Writer, runs []io.Reader) error { return MergeRuns(w, runs, to) })
}

// eachWriter calls each with the runs of each writer, in the order of their numbers.
func (s *spool) eachWriter(each func(Writer, []io.Reader) error) error {
	of := map[Writer][]*run{}
	for _, r := range s.order {
		of[r.writer] = append(of[r.writer], r)
	}

	one := func(w Writer) error {
		slices.SortFunc(of[w], func(a, b *run) int { return a.number - b.number })
		var runs []io.Reader
		for _, r := range of[w] {
			if err := s.flush(r); err != nil {
				return err
			}
			f, err := os.Open(r.path)
			if err != nil {
				return err
			}
			defer f.Close()
			runs = append(runs, f)
		}

		delete(of, w)
		return each(w, runs)
	}

	for _, r := range s.order {
		if of[r.writer] == nil {
			continue
		}
		if err := one(r.writer); err != nil {
			return err
		}
	}
	return nil
}

// MergeRuns gives the lines of w to the sink in order. runs are what Kafka.ReadPartition
// gave for w, in the order of the partitions.
func MergeRuns(w Writer, runs []io.Reader, to Sink) error {
	type reader struct {
		in     *bufio.Reader
		next   record
		number int
	}

	var open []*reader
	for number, run := range runs {
		in := &reader{in: bufio.NewReader(run), number: number}
		var err error
		if in.next, err = readRecord(in.in, w); err != nil {
			return err
		}
		open = append(open, in)
	}

	for len(open) > 0 {
		first := slices.MinFunc(open, func(a, b *reader) int {
			return cmp.Or(cmp.Compare(a.next.at, b.next.at), cmp.Compare(a.next.offset, b.next.offset), cmp.Compare(a.number, b.number))
		})
		if err := to.Line(first.next.line); err != nil {
			return err
		}
		var err error
		if first.next, err = readRecord(first.in, first.next.line.Writer); errors.Is(err, io.EOF) {
			open = slices.DeleteFunc(open, func(r *reader) bool { return r == first })
		} else if err != nil {
			return err
		}
	}
	return nil
}

func readRecord(in *bufio.Reader, w Writer) (record, error) {
	at, err := binary.ReadVarint(in)
	if err != nil {
		return record{}, err
	}

	offset, err1 := binary.ReadVarint(in)
	when, err2 := binary.ReadVarint(in)
	size, err3 := binary.ReadUvarint(in)
	if err := errors.Join(err1, err2, err3); err != nil {
		return record{}, fmt.Errorf("read the buffered lines: %v", err)
	}

	text := make([]byte, size)
	if _, err := io.ReadFull(in, text); err != nil {
		return record{}, fmt.Errorf("read the buffered lines: %v", err)
	}
	return record{at, offset, Line{Writer: w, Time: time.Unix(0, when), Text: string(text)}}, nil
}
