package calltrace

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"path/filepath"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
)

// A File is the trace of one test.
type File struct {
	Test, Path string // Test is empty for the clusters that no test's thread created
}

// Split reads the files that a tracer wrote, and writes one self-contained trace for each program and test to the path
// that pathOf returns. An empty path skips the test, and tests with the same path share the File of the first.
func Split(paths []string, testOf TestOf, pathOf func(program, test string) string) ([]File, error) {
	t := &Trace{}
	defer t.Close()
	for _, path := range paths {
		if err := t.readFile(path); err != nil {
			return nil, fmt.Errorf("read a trace: %w", err)
		}
	}
	t.Join(testOf)
	return t.split(pathOf)
}

func (t *Trace) readFile(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()

	add, sites, lines := t.Tap(func(*raftdiag.Event) {}), map[string]*raftdiag.Location{}, bufio.NewScanner(f)
	lines.Buffer(nil, math.MaxInt)
	for number := int64(1); lines.Scan(); number++ {
		line := lines.Text()
		if !gjson.Valid(line) {
			continue // the next line shows the gap
		}
		v := gjson.GetMany(line, "time", "node", "seq", "at", "call")
		site, ok := sites[v[3].Str]
		if e := new(raftdiag.Event); !ok && e.UnmarshalJSON(lines.Bytes()) == nil { // too slow for every line
			site, sites[v[3].Str] = e.Trace.Site, e.Trace.Site
		}
		add(&raftdiag.Event{Kind: raftdiag.Called, Time: raftdiag.Stamp(v[0].Time().UnixNano()), Node: raftdiag.NodeID(v[1].Uint()),
			Pos: raftdiag.Position{Source: path, Line: number}, Trace: raftdiag.EventTrace{Seq: v[2].Uint(), Site: site, Call: &v[4].Raw}})
	}
	return lines.Err()
}

func (t *Trace) split(pathOf func(program, test string) string) (files []File, err error) {
	var writers []*writer
	writerOf, byPath := map[*Cluster]*writer{}, map[string]*writer{}
	for _, c := range t.Clusters {
		if c != c.Siblings[0] {
			writerOf[c] = writerOf[c.Siblings[0]]
		} else if path := pathOf(c.Program, c.Test); path == "" || byPath[path] != nil {
			writerOf[c] = byPath[path]
		} else {
			w := &writer{File: File{Test: c.Test, Path: path}, seq: map[*process]uint64{}}
			w.err = cmp.Or(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, nil, 0o666))
			writerOf[c], byPath[path], writers = w, w, append(writers, w)
		}
	}

	if writers == nil {
		return nil, nil
	}

	for c := range t.merged {
		if n := c.Instance; n != nil && writerOf[n.Cluster] != nil {
			w := writerOf[n.Cluster]
			if c.Op == New {
				c.raw = withTest(c.raw, n.Cluster.Test)
			}
			w.write(c)
		}
	}

	for _, w := range writers {
		for _, p := range t.processes {
			w.writeEnd(p)
		}
		w.flush()
		if w.err != nil {
			return nil, fmt.Errorf("write the trace of a test: %w", w.err)
		}
		files = append(files, w.File)
	}
	return files, nil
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
	seq    map[*process]uint64
	buffer []byte
	err    error
}

func (w *writer) write(c *Call) {
	w.seq[c.process]++
	e := raftdiag.Event{Kind: raftdiag.Called, Time: c.Time, Node: c.node,
		Trace: raftdiag.EventTrace{Seq: w.seq[c.process], Site: c.Site, Call: &c.raw}}
	w.buffer = append(e.AppendJSON(w.buffer), '\n')
	if len(w.buffer) >= chunkSize {
		w.flush()
	}
}

// writeEnd records how long a process lived, and whether its trace is cut.
func (w *writer) writeEnd(p *process) {
	op := Op("alive")
	switch {
	case w.seq[p] == 0:
		return
	case p.cut != nil && p.cut.IsAtLimit:
		op = Cut
	case p.cut != nil:
		w.seq[p]++ // keep the gap
	}
	w.write(&Call{process: p, Time: p.end, raw: fmt.Sprintf(`{"pid":%d,"op":%q}`, p.pid, op)})
}

func (w *writer) flush() {
	f, err := os.OpenFile(w.Path, os.O_WRONLY|os.O_APPEND, 0)
	if err == nil {
		_, err = f.Write(w.buffer)
		err = cmp.Or(err, f.Close())
	}
	w.buffer, w.err = w.buffer[:0], cmp.Or(w.err, err)
}
