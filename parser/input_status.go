package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/status"
)

// Outputs of status commands are in a text of their own or between the lines of a
// log. Package status reads them; here they are taken out of the lines, so that no
// dialect tries them.

// A lineRange is some lines, counted from 0; to is after the last.
type lineRange struct{ from, to int64 }

// readStatusOutput takes the output of a status command out of the block, if one begins with the
// line that ends at behind. rest is what follows.
func (b *block) readStatusOutput(p *reader, behind int, rest *[]byte) bool {
	from := bytes.LastIndexByte(b.data[:max(behind-1, 0)], '\n') + 1
	out := p.outputs.At(b.data, from)
	if out == nil {
		return false
	}
	first := b.lines - 1 // from 0
	for i := range out.Events {
		it := b.add()
		it.Event, it.Line, it.Row, it.Dialect = out.Events[i], first+out.Events[i].Pos.Line-1, first, dialect.Status
		it.Event.Pos = raftdiag.Position{}
	}
	*rest = b.data[from+out.Bytes:]
	b.lines += int64(out.Lines) - 1
	b.outputs = append(b.outputs, lineRange{first - int64(out.Above), first + int64(out.Lines)})
	return true
}

// addStatusOutput gives the lines of a status output their positions, and passes its event on.
func (r *resolver) addStatusOutput(it *item.Item, at int64) {
	if r.firstPass {
		return
	}
	e, s := &it.Event, it.Event.Status
	before := at - 1 // lines above the output
	if it.Row >= 0 {
		before += it.Row - it.Line
	}
	place := func(line int64) int64 { return r.src.place(before + line) }
	e.Pos = raftdiag.Position{Source: r.src.name, Line: r.src.place(at)}
	s.Begin = place(s.Begin)
	if s.LeaderLine > 0 {
		s.LeaderLine = place(s.LeaderLine)
	}
	for i := range s.Lines {
		s.Lines[i] = place(s.Lines[i])
	}
	for i := range s.Timings {
		s.Timings[i].Line = place(s.Timings[i].Line)
	}
	for i := range s.Peers {
		if l := &s.Peers[i].Line; *l > 0 {
			*l = place(*l)
		}
	}
	if e.Time == raftdiag.NoStamp {
		if w := r.src.written(); !w.IsZero() {
			s.Saved = raftdiag.Stamp(w.UnixNano())
		}
	}
	if r.src.statusSystem == raftdiag.UnknownSystem {
		r.src.statusSystem = s.System
	}
	r.emitInOrder(it, nil, nil)
}

// maxOutputBytes is how much of a file of outputs is read at a time: one of them may be
// as long.
const maxOutputBytes = 16 << 20

// opensWithOutput reports whether one of the first lines can begin an output.
func opensWithOutput(head []byte) bool {
	for line := range bytes.Lines(head) {
		if status.Opens(bytes.TrimRight(line, "\r\n")) {
			return true
		}
	}
	return false
}

// beginsWithOutput reports whether a text begins with the output of a status command: it is
// read as it stands, though it looks like a table or a document.
func beginsWithOutput(head []byte) bool {
	var f status.Finder
	for at, n := 0, 0; at < len(head) && n < 20; n++ {
		line := head[at:]
		if nl := bytes.IndexByte(line, '\n'); nl >= 0 {
			line = line[:nl]
		}
		if status.Opens(line) && f.At(head, at) != nil {
			return true
		}
		at += len(line) + 1
	}
	return false
}

// maxOutputs is how many outputs of a source are remembered by their lines.
const maxOutputs = 1 << 12

// isStatusLine reports whether a line, counted from 1, is of an output.
func (s *source) isStatusLine(line int64) bool {
	for _, o := range s.outputs {
		if line-1 >= o.from && line-1 < o.to {
			return true
		}
	}
	return false
}
