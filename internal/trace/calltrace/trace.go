package calltrace

import (
	"sync"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// A Trace holds the calls of any number of processes. Fill it with [Trace.Tap], then call [Trace.Join]. It must be closed.
type Trace struct {
	Clusters []*Cluster // in the order of their start

	processes []*process
	instances []*Instance // in the order of their creation
	keepsRaw  bool        // each call keeps its JSON, for Split

	mu         sync.Mutex // guards the following while sources are read
	segments   []*segment
	spool      spool
	dictionary dictionary
}

// A Gap is the point from which calls are missing.
type Gap struct {
	Pos       model.Position
	Time      model.Stamp
	IsAtLimit bool // the tracer stopped at its size limit; otherwise a line is missing or damaged
}

// A tap takes the calls of one source.
type tap struct {
	trace   *Trace
	next    func(*model.Event)
	decoder decoder
	byPID   map[uint64]*segment
	marks   testMarks
}

// Tap returns a function that keeps the calls of a source, and passes its other events to next.
// Different sources may be read concurrently.
func (t *Trace) Tap(next func(*model.Event)) func(*model.Event) {
	var calls *tap // nil until the first, since most sources have none
	return func(e *model.Event) {
		switch {
		case e.Kind == model.Called && e.Trace.Call != nil:
			if calls == nil {
				calls = &tap{trace: t, next: next, decoder: decoder{findSite: t.findSite}, byPID: map[uint64]*segment{}}
			}
			calls.add(e)
		case e.Kind == model.Garbled && calls != nil:
			// A damaged call shows as a gap, unless a kill cut off the last one.
		default:
			next(e)
		}
	}
}

// add decodes a call, which is the only time that its JSON is read.
func (t *tap) add(e *model.Event) {
	raw := *e.Trace.Call
	c := t.decoder.decode(raw)
	if c != nil && t.marks.add(c.Op, e.Time) {
		return
	}

	var s *segment
	if c != nil {
		s = t.findSegment(c.pid, e, c)
	} else {
		s = t.findSegment(gjson.Get(raw, "pid").Uint(), e, nil)
	}
	if s == nil {
		return
	}

	previous := s.end
	s.lastSeq = e.Trace.Seq
	s.end = max(s.end, e.Time) // the clock may step back

	if c == nil || c.Op == Cut {
		s.gap = &Gap{Pos: e.Pos, Time: s.end, IsAtLimit: c != nil}
		return
	}

	c.Time = s.end
	c.Pos = e.Pos
	c.Site = e.Trace.Site
	c.node = e.Node
	if t.trace.keepsRaw {
		c.raw = raw
	}

	s.lateness.add(c)
	t.trace.store(s, c, previous)
}

// findSegment returns the segment whose next line e is. It returns nil if e repeats a line, or follows a gap. c may be nil.
func (t *tap) findSegment(pid uint64, e *model.Event, c *Call) *segment {
	s := t.byPID[pid]
	seq := e.Trace.Seq

	switch {
	case c != nil && c.Op == Segment && (s == nil || seq != s.firstSeq || e.Time != s.start):
		s = t.openSegment(processID{pid, t.decoder.started}, e)
		s.isOfRing = true
	case s == nil, seq == 1 && e.Time != s.start: // a process ID can be reused, and a process has a trace for each subtest
		s = t.openSegment(processID{pid, e.Time}, e)
	case s.gap != nil, seq != 0 && seq <= s.lastSeq:
		return nil
	case seq != s.lastSeq+1:
		s.gap = &Gap{Pos: e.Pos, Time: s.end}
		return nil
	}
	return s
}

func (t *tap) openSegment(id processID, e *model.Event) *segment {
	s := &segment{processID: id, source: e.Pos.Source, emit: t.next, marks: &t.marks, start: e.Time, firstSeq: e.Trace.Seq}
	t.byPID[id.pid] = s

	t.trace.mu.Lock()
	defer t.trace.mu.Unlock()
	t.trace.segments = append(t.trace.segments, s)
	return s
}

// findSite returns the one site that has a text, or nil if the text is malformed.
func (t *Trace) findSite(text string) *Site {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.dictionary.findSite(text)
}

// store appends c to the calls of s, of which the last was at previous.
func (t *Trace) store(s *segment, c *Call, previous model.Stamp) {
	t.mu.Lock()
	defer t.mu.Unlock()

	out := packer{dictionary: &t.dictionary, data: s.tail}
	out.call(c, previous)
	s.tail = out.data

	if len(s.tail) >= chunkSize {
		s.chunks = append(s.chunks, t.spool.put(s.tail))
		s.tail = s.tail[:0]
	}
}

// Close removes the temporary file. t may be nil.
func (t *Trace) Close() error {
	if t == nil {
		return nil
	}
	return t.spool.close()
}
