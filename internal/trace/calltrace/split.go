package calltrace

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// A File is the trace of one test.
type File struct {
	Test, Path string // Test is empty for the clusters that no test's thread created
}

// Split reads the files that a tracer wrote, and writes one self-contained trace for each program and test to the path
// that pathOf returns. An empty path skips the test, and tests with the same path share the File of the first.
func Split(paths []string, testOf TestOf, pathOf func(program, test string) string) ([]File, error) {
	t := &Trace{keepsRaw: true}
	defer t.Close()

	for _, path := range paths {
		if err := t.readFile(path); err != nil {
			return nil, fmt.Errorf("read a trace: %w", err)
		}
	}
	if err := t.Join(testOf); err != nil {
		return nil, err
	}
	return t.split(pathOf)
}

func (t *Trace) readFile(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()

	add := t.Tap(func(*model.Event) {})
	sites := map[string]*model.Location{}
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, math.MaxInt)

	for number := int64(1); lines.Scan(); number++ {
		line := lines.Text()
		if !gjson.Valid(line) {
			continue // the next line shows the gap
		}
		v := gjson.GetMany(line, "time", "node", "seq", "at", "call")
		time, node, seq, at, call := v[0], v[1], v[2], v[3].Str, v[4]

		// Decoding the whole event is too slow for every line.
		if _, isKnown := sites[at]; !isKnown {
			var e model.Event
			if e.UnmarshalJSON(lines.Bytes()) == nil {
				sites[at] = e.Trace.Site
			}
		}

		add(&model.Event{
			Kind:  model.Called,
			Time:  model.Stamp(time.Time().UnixNano()),
			Node:  model.NodeID(node.Uint()),
			Pos:   model.Position{Source: path, Line: number},
			Trace: model.EventTrace{Seq: seq.Uint(), Site: sites[at], Call: &call.Raw},
		})
	}
	return lines.Err()
}

func (t *Trace) split(pathOf func(program, test string) string) (files []File, err error) {
	writers, writerOf := t.createWriters(pathOf)
	if writers == nil {
		return nil, nil
	}

	for c := range t.merge(borrowed) {
		n := c.Instance
		if n == nil || writerOf[n.Cluster] == nil {
			continue
		}
		if c.Op == New {
			c.raw = withTest(c.raw, n.Cluster.Test)
		}
		writerOf[n.Cluster].write(c)
	}

	for _, w := range writers {
		if err := w.finish(); err != nil {
			return nil, fmt.Errorf("write the trace of a test: %w", err)
		}
		files = append(files, w.File)
	}
	return files, nil
}

// createWriters creates an empty file for each path. A cluster that is skipped has no writer.
func (t *Trace) createWriters(pathOf func(program, test string) string) (writers []*writer, writerOf map[*Cluster]*writer) {
	writerOf = map[*Cluster]*writer{}
	byPath := map[string]*writer{}

	for _, c := range t.Clusters {
		if first := c.Siblings[0]; c != first {
			writerOf[c] = writerOf[first]
			continue
		}

		path := pathOf(c.Program, c.Test)
		if path != "" && byPath[path] == nil {
			w := &writer{File: File{Test: c.Test, Path: path}, copies: map[*process]*processCopy{}}
			w.err = cmp.Or(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, nil, 0o666))
			byPath[path] = w
			writers = append(writers, w)
		}
		writerOf[c] = byPath[path]
	}
	return writers, writerOf
}

// withTest replaces the thread of a creation by its test, so that a reader need not guess.
func withTest(raw, test string) string {
	name, _ := json.Marshal(test) // strings always marshal
	text := "{"
	gjson.Parse(raw).ForEach(func(key, v gjson.Result) bool {
		if key.Str != "thread" && key.Str != "test" {
			text += key.Raw + ":" + v.Raw + ","
		}
		return true
	})
	return text + `"test":` + string(name) + "}"
}

// A writer opens its file for each flush, because a run can have more tests than a process may have open files.
type writer struct {
	File
	copies map[*process]*processCopy
	buffer []byte
	err    error
}

// A processCopy is what a writer has written of one process.
type processCopy struct {
	started model.Stamp
	lastSeq uint64
	segment *segment // of the last line
}

func (w *writer) write(c *Call) {
	copied := w.copies[c.process]
	if copied == nil {
		copied = &processCopy{started: c.ownTime(), segment: c.segment}
		w.copies[c.process] = copied
	}

	isAfterHole := c.segment.window != copied.segment.window
	copied.segment = c.segment
	if isAfterHole {
		copied.lastSeq++
		header := fmt.Sprintf(`{"pid":%d,"op":%q,"started":%d}`, c.pid, Segment, int64(copied.started))
		w.write(&Call{process: c.process, segment: c.segment, Time: c.ownTime(), raw: header})
	}

	copied.lastSeq++
	e := model.Event{Kind: model.Called, Time: c.ownTime(), Node: c.node,
		Trace: model.EventTrace{Seq: copied.lastSeq, Site: c.Site, Call: &c.raw}}

	w.buffer = append(e.AppendJSON(w.buffer), '\n')
	if len(w.buffer) >= chunkSize {
		w.flush()
	}
}

// finish ends the calls of each process, and returns the first error of w.
func (w *writer) finish() error {
	byStart := func(a, b *process) int { return a.number - b.number }
	for _, p := range slices.SortedFunc(maps.Keys(w.copies), byStart) {
		w.writeEnd(p)
	}

	w.flush()
	return w.err
}

// writeEnd records how long a process lived, and whether its trace is cut.
func (w *writer) writeEnd(p *process) {
	copied := w.copies[p]
	last := p.segments[len(p.segments)-1]

	op := Op("alive")
	switch {
	case copied.segment.window != last.window: // the ring may have removed the end of this test
		op = Cut
		last = copied.segment
	case p.gap == nil:
	case p.gap.IsAtLimit:
		op = Cut
	default:
		copied.lastSeq++ // keep the gap
	}

	w.write(&Call{process: p, segment: last, Time: last.end, raw: fmt.Sprintf(`{"pid":%d,"op":%q}`, p.pid, op)})
}

func (w *writer) flush() {
	f, err := os.OpenFile(w.Path, os.O_WRONLY|os.O_APPEND, 0)
	if err == nil {
		_, err = f.Write(w.buffer)
		err = cmp.Or(err, f.Close())
	}

	w.buffer = w.buffer[:0]
	w.err = cmp.Or(w.err, err)
}
