package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/status"
)

// The output of a status command may be a separate file or embedded in a log. Package status parses it; this file removes it
// from the lines, so that no dialect matches them.

// A lineRange is a half-open range of 0-based line numbers.
type lineRange struct{ from, to int64 }

// readStatusOutput consumes a status output and advances rest, if one starts at the line that ends at offset lineEnd.
func (b *block) readStatusOutput(p *reader, lineEnd int, rest *[]byte) bool {
	from := bytes.LastIndexByte(b.data[:max(lineEnd-1, 0)], '\n') + 1
	out := p.outputs.At(b.data, from)
	if out == nil {
		return false
	}

	first := b.lines - 1 // from 0
	for i := range out.Events {
		it := b.add()
		it.Event, it.Line, it.Row, it.Dialect = out.Events[i], first+out.Events[i].Pos.Line-1, first, dialect.Status
		it.Event.Pos = model.Position{}
	}

	*rest = b.data[from+out.Bytes:]
	b.lines += int64(out.Lines) - 1
	b.outputs = append(b.outputs, lineRange{first - int64(out.Above), first + int64(out.Lines)})
	return true
}

// addStatusOutput converts the line numbers of a status output to source positions, and emits its event.
func (r *resolver) addStatusOutput(it *item.Item, at int64) {
	if r.firstPass {
		return
	}

	e, s := &it.Event, it.Event.Status
	before := at - 1 // lines above the output
	if it.Row >= 0 {
		before += it.Row - it.Line
	}

	position := func(line int64) int64 { return r.src.originalLine(before + line) }
	e.Pos = model.Position{Source: r.src.name, Line: r.src.originalLine(at)}
	s.Begin = position(s.Begin)
	if s.LeaderLine > 0 {
		s.LeaderLine = position(s.LeaderLine)
	}

	for i := range s.Lines {
		s.Lines[i] = position(s.Lines[i])
	}

	for i := range s.Timings {
		s.Timings[i].Line = position(s.Timings[i].Line)
	}

	for i := range s.Peers {
		if l := &s.Peers[i].Line; *l > 0 {
			*l = position(*l)
		}
	}

	if e.Time == model.NoStamp {
		if w := r.src.written(); !w.IsZero() {
			s.Saved = model.Stamp(w.UnixNano())
		}
	}

	if r.src.statusSystem == model.UnknownSystem {
		r.src.statusSystem = s.System
	}
	r.emitInOrder(it, nil, nil)
}

// maxOutputBytes is the largest block for a file of status outputs. An output must fit in one block.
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

// beginsWithOutput reports whether a text begins with a status output, which intake must not convert even if it looks like a
// table or a document.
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

// maxOutputs limits the status output ranges recorded per source.
const maxOutputs = 1 << 12

// isStatusLine reports whether a 1-based line is part of a status output.
func (s *source) isStatusLine(line int64) bool {
	for _, o := range s.outputs {
		if line-1 >= o.from && line-1 < o.to {
			return true
		}
	}
	return false
}
