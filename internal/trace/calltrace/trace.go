package calltrace

import (
	"cmp"
	"encoding/binary"
	"iter"
	"slices"
	"strings"
	"sync"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
)

// A Trace holds the calls of any number of processes. Fill it with [Trace.Tap], then call [Trace.Join]. It must be closed.
type Trace struct {
	Clusters []*Cluster // in the order of their start

	mu        sync.Mutex
	spool     spool
	processes []*process
	sites     []*raftdiag.Location
	siteIDs   map[siteKey]uint64 // from 1
}

type siteKey struct {
	file, function string
	line           int
}

// A process is the calls of one process in one source.
type process struct {
	source     string
	emit       func(*raftdiag.Event) // takes the ordinary events of the source
	number     int                   // from 1, in the order of the starts
	pid, seq   uint64
	start, end raftdiag.Stamp
	isHeadless bool
	hasLate    bool
	hasManyIDs bool            // it runs nodes with different IDs, as a test does
	firstID    raftdiag.NodeID // of its first instance
	cut        *Gap
	chunks     []chunk
	tail       []byte // not yet in a chunk
	instances  map[uint64]*Instance
}

// A Gap is the point from which calls are missing.
type Gap struct {
	Pos       raftdiag.Position
	Time      raftdiag.Stamp
	IsAtLimit bool // the tracer stopped at its size limit; otherwise a line is missing or damaged
}

// Tap returns a function that keeps the calls of a source, and passes its other events to next.
// Different sources may be read concurrently.
func (t *Trace) Tap(next func(*raftdiag.Event)) func(*raftdiag.Event) {
	byPID := map[uint64]*process{}
	return func(e *raftdiag.Event) {
		switch {
		case e.Kind == raftdiag.Called && e.Trace.Call != nil:
			t.add(byPID, e, next)
		case e.Kind != raftdiag.Garbled || len(byPID) == 0: // a damaged call shows as a gap, unless a kill cut off the last one
			next(e)
		}
	}
}

func (t *Trace) add(byPID map[uint64]*process, e *raftdiag.Event, emit func(*raftdiag.Event)) {
	raw, seq := *e.Trace.Call, e.Trace.Seq
	pid := gjson.Get(raw, "pid").Uint()
	t.mu.Lock()
	defer t.mu.Unlock()

	p := byPID[pid]
	switch {
	case p == nil, seq == 1 && e.Time != p.start: // a process ID can be reused, and a process has a trace for each subtest
		p = &process{source: e.Pos.Source, emit: emit, pid: pid, start: e.Time, isHeadless: seq != 1, instances: map[uint64]*Instance{}}
		byPID[pid], t.processes = p, append(t.processes, p)
	case p.cut != nil, seq != 0 && seq <= p.seq: // a repeated line
		return
	case seq != p.seq+1:
		p.cut = &Gap{Pos: e.Pos, Time: p.end}
		return
	}

	p.hasLate = p.hasLate || strings.Contains(raw, `"late":true`)
	p.seq, p.end = seq, max(p.end, e.Time) // the clock may step back
	for _, n := range [...]uint64{uint64(p.end), uint64(e.Node), uint64(e.Pos.Line), t.internSite(e.Trace.Site), uint64(len(raw))} {
		p.tail = binary.AppendUvarint(p.tail, n)
	}

	p.tail = append(p.tail, raw...)
	if len(p.tail) >= chunkSize {
		p.chunks, p.tail = append(p.chunks, t.spool.put(p.tail)), p.tail[:0]
	}
}

func (t *Trace) internSite(l *raftdiag.Location) uint64 {
	if l == nil {
		return 0
	}

	key := siteKey{l.File, l.Function, l.Line}
	if t.siteIDs == nil {
		t.siteIDs = map[siteKey]uint64{}
	}
	if t.siteIDs[key] == 0 {
		t.sites = append(t.sites, l)
		t.siteIDs[key] = uint64(len(t.sites))
	}
	return t.siteIDs[key]
}

// Close removes the temporary file. t may be nil.
func (t *Trace) Close() error {
	if t == nil {
		return nil
	}
	return t.spool.close()
}

// sortProcesses makes the result independent of the order of the sources, and keeps the longest of several copies.
func (t *Trace) sortProcesses() {
	slices.SortFunc(t.processes, func(a, b *process) int {
		return cmp.Or(cmp.Compare(a.start, b.start), cmp.Compare(a.pid, b.pid), cmp.Compare(b.seq, a.seq), cmp.Compare(a.source, b.source))
	})
	t.processes = slices.CompactFunc(t.processes, func(a, b *process) bool { return a.start == b.start && a.pid == b.pid })
	for i, p := range t.processes {
		p.number = i + 1
	}
}

// A cursor reads the calls of one process.
type cursor struct {
	*process
	rest  []chunk
	data  []byte
	call  *Call
	ahead []*Call // read, and after call
	lines uint64  // read so far
}

func (r *cursor) number() uint64 {
	n, size := binary.Uvarint(r.data)
	r.data = r.data[size:]
	return n
}

// mostAhead is by how many lines a late one may follow the effects of its call.
const mostAhead = 4096

// advance moves to the next call, and reports whether there is one.
//
// A Node of etcd's raft learns that its Ready was taken only afterwards, when a peer may already have stepped its messages.
// Such a line moves to when the Ready was offered, which is right after the node's previous line.
func (r *cursor) advance(t *Trace) bool {
	for len(r.ahead) == 0 || r.hasLate && len(r.ahead) < mostAhead {
		c, i := r.read(t), len(r.ahead)
		if c == nil {
			break
		}
		for c.isLate && i > 0 && r.ahead[i-1].instance != c.instance {
			i--
		}
		if c.isLate && len(r.ahead) > 0 {
			c.Time = r.ahead[max(i-1, 0)].Time
		}
		r.ahead = slices.Insert(r.ahead, i, c)
	}

	if len(r.ahead) == 0 {
		return false
	}

	r.call, r.ahead = r.ahead[0], r.ahead[1:]
	r.call.Instance = r.instances[r.call.instance]
	return true
}

// read returns the call of the next line, or nil. A malformed call is a gap.
func (r *cursor) read(t *Trace) *Call {
	for len(r.data) == 0 {
		if len(r.rest) == 0 {
			return nil
		}
		r.data, r.rest = t.spool.get(r.rest[0]), r.rest[1:]
	}

	c := &Call{process: r.process, Time: raftdiag.Stamp(r.number()), node: raftdiag.NodeID(r.number()),
		Pos: raftdiag.Position{Source: r.source, Line: int64(r.number())}}
	if site := r.number(); site > 0 {
		c.Site = t.sites[site-1]
	}

	size := r.number()
	if !c.decode(string(r.data[:size])) || c.Op == Cut {
		if r.cut == nil || r.cut.Pos != c.Pos { // only the first pass writes
			r.cut, r.end = &Gap{c.Pos, c.Time, c.Op == Cut}, c.Time
		}
		r.data, r.rest = nil, nil
		return nil
	}

	r.data = r.data[size:]
	r.lines++
	c.written, c.number = c.Time, r.lines
	return c
}

// merged yields the lines of all processes in the order of time.
func (t *Trace) merged(yield func(*Call) bool) {
	var open []*cursor
	known := requesters{}
	for waiting := t.processes; len(waiting)+len(open) > 0; {
		var first *cursor
		if len(open) > 0 {
			first = slices.MinFunc(open, func(a, b *cursor) int { return cmp.Compare(a.call.Time, b.call.Time) })
		}

		if len(waiting) > 0 && (first == nil || waiting[0].start <= first.call.Time) {
			p := waiting[0]
			first = &cursor{process: p, rest: append(slices.Clip(p.chunks), chunk{data: p.tail})}
			open, waiting = append(open, first), waiting[1:]
		} else if known.resolve(first.call); !yield(first.call) {
			return
		}

		if !first.advance(t) {
			open = slices.DeleteFunc(open, func(r *cursor) bool { return r == first })
		}
	}
}

// Calls yields the calls of all clusters in the order of time, each cluster's up to its gap. The caller may keep them.
func (t *Trace) Calls() iter.Seq[*Call] {
	return func(yield func(*Call) bool) {
		ticks := map[*Instance]int{}
		for c := range t.merged {
			n := c.Instance
			if n == nil || n.Cluster.Gap != nil && c.Time > n.Cluster.Gap.Time {
				continue
			}
			switch c.Op {
			case Tick:
				ticks[n]++
			case Drop:
				c.IsOutlived = slices.ContainsFunc(n.Cluster.Instances, func(p *Instance) bool { return p.ticks-ticks[p] >= p.ElectionTick })
			}
			if !yield(c) {
				return
			}
		}
	}
}
