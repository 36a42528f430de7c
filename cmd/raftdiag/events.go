package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

func newEvents() *cobra.Command {
	var (
		inputs  []string
		formats []string
		jobs    int
		quiet   bool
	)

	cmd := &cobra.Command{
		Use:   "events [INPUT...]",
		Short: "Print the parsed events as JSON lines",
		Long: `events prints each event in the logs as one line of JSON (docs/event.schema.json),
in input order, with the node that logged it. raftdiag accepts these lines as a
log. Output starts once all input has been read.`,
		Example: `  raftdiag events node1.log
  raftdiag events logs/ | jq -c 'select(.kind == "role")'
  raftdiag events app.log.gz > events.jsonl && raftdiag analyze events.jsonl`,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if inputs, err = inputsOr(cmd, args); err != nil {
				return err
			}

			described, err := formatFiles(formats)
			if err != nil {
				return err
			}

			stderr := cmd.ErrOrStderr()
			m := newMeter(stderr, quiet)
			if quiet {
				stderr = io.Discard
			}

			o := parser.Options{Stdin: cmd.InOrStdin(), Workers: jobs, Formats: described, Progress: m.progress()}
			return events(cmd.Context(), inputs, o, m, cmd.OutOrStdout(), stderr)
		},
	}

	formatFileFlag(cmd, &formats)
	cmd.Flags().IntVar(&jobs, "jobs", 0, "use `N` CPUs (default all)")
	cmd.Flags().BoolVarP(&quiet, "quiet", "q", false, "suppress progress and warnings")
	return cmd
}

func events(ctx context.Context, inputs []string, o parser.Options, m *meter, stdout, stderr io.Writer) (err error) {
	var (
		mu     sync.Mutex
		spools []*eventSpool
	)

	defer func() {
		for _, s := range spools {
			err = errors.Join(err, s.close())
		}
	}()

	o.Open = func(source string, order int) func(*model.Event) {
		mu.Lock()
		defer mu.Unlock()
		s := &eventSpool{source: source, order: order, writers: map[writerKey]uint64{}}
		spools = append(spools, s)
		return s.add
	}

	r, err := parser.Read(ctx, inputs, o)
	m.clear()
	if err != nil {
		return err
	}
	defer r.Close()

	warn(stderr, slices.Concat(r.Inputs, r.PassedOver), r.Notes)
	slices.SortStableFunc(spools, func(a, b *eventSpool) int { return a.order - b.order })
	var count int64
	err = buffered(stdout, func(w io.Writer) error {
		for _, s := range spools {
			count += s.count
			if err := s.writeTo(w, r.Node); err != nil {
				return err
			}
		}
		return nil
	})

	switch {
	case stream.IsClosed(err):
		return nil
	case err != nil:
		return fmt.Errorf("write events: %w", err)
	case count == 0:
		return analysis.NoEventError()
	}
	return nil
}

// A writerKey identifies the origin, within a source, of a line that has no node ID.
type writerKey struct{ writer, group string }

// An eventSpool buffers the events of one source as JSON, because lines without a node ID can be attributed only after all input
// has been read. Each record is a writer number (0 if the line has a node ID), the length of the JSON, and the JSON. Large
// spools spill to a temporary file.
type eventSpool struct {
	source  string
	order   int
	count   int64
	writers map[writerKey]uint64
	list    []writerKey
	buf     bytes.Buffer
	file    *os.File
	line    []byte
	err     error
}

const spoolInMemory = 4 << 20

func (s *eventSpool) add(e *model.Event) {
	if s.err != nil || e.Kind == model.SymptomSeen && e.Symptom.Sign == model.OtherLine {
		return
	}

	s.count++
	var who uint64
	if e.Node == 0 {
		v := writerKey{e.Writer, e.Group}
		who = s.writers[v]
		if who == 0 {
			s.list = append(s.list, v)
			who = uint64(len(s.list))
			s.writers[v] = who
		}
	}

	s.line = e.AppendJSON(s.line[:0])
	var head [2 * binary.MaxVarintLen64]byte
	n := binary.PutUvarint(head[:], who)
	n += binary.PutUvarint(head[n:], uint64(len(s.line)))
	s.buf.Write(head[:n])
	s.buf.Write(s.line)
	if s.buf.Len() >= spoolInMemory {
		s.err = s.spill()
	}
}

func (s *eventSpool) spill() (err error) {
	if s.file == nil {
		if s.file, err = spool.CreateUnlinked(""); err != nil {
			return err
		}
	}
	_, err = s.buf.WriteTo(s.file)
	return err
}

// writeTo writes one event per line, calling node to fill in missing node IDs.
func (s *eventSpool) writeTo(w io.Writer, node func(source, writer, group string) model.NodeID) error {
	if s.err != nil {
		return s.err
	}

	var from io.Reader = &s.buf
	if s.file != nil {
		if _, err := s.file.Seek(0, io.SeekStart); err != nil {
			return err
		}
		from = io.MultiReader(s.file, &s.buf)
	}

	nodes := make([]model.NodeID, len(s.list)+1)
	for i, v := range s.list {
		nodes[i+1] = node(s.source, v.writer, v.group)
	}

	in := bufio.NewReaderSize(from, 64<<10)
	for range s.count {
		who, err := binary.ReadUvarint(in)
		if err != nil {
			return err
		}

		size, err := binary.ReadUvarint(in)
		if err != nil {
			return err
		}

		s.line = append(s.line[:0], make([]byte, size)...)
		if _, err := io.ReadFull(in, s.line); err != nil {
			return err
		}
		if _, err := w.Write(append(report.Harmless(insertNode(s.line, nodes[who])), '\n')); err != nil {
			return err
		}
	}
	return nil
}

// insertNode adds the node field where AppendJSON would: after the time, which comes first and contains no comma.
func insertNode(line []byte, n model.NodeID) []byte {
	if n == 0 {
		return line
	}
	at := 1
	if bytes.HasPrefix(line, []byte(`{"time":`)) {
		at = bytes.IndexByte(line, ',') + 1
	}
	return slices.Insert(line, at, fmt.Appendf(nil, `"node":"%v",`, n)...)
}

func (s *eventSpool) close() error {
	if s.file == nil {
		return nil
	}
	defer os.Remove(s.file.Name()) // for systems that cannot unlink an open file
	return s.file.Close()
}
