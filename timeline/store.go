package timeline

import (
	"slices"
	"strings"
	"sync"
	"unsafe"

	"github.com/raftdiag/raftdiag/model"
)

// A Store collects events by lane in a compact encoding. Beyond 128 MiB it spills them to a temporary file.
//
// Sources may be added concurrently.
type Store struct {
	mu         sync.Mutex
	feeds      []*sourceFeed
	logs       int // number of logs, counting a rotated log once
	nodes      internTable[model.NodeID, uint16]
	texts      internTable[string, uint32]
	names      map[string]string // interned writer and group names
	nodeNames  model.NodeNames   // set by Finish
	sites      []*model.Location // the first is nil
	siteIDs    map[string]uint64
	wide       wideEvents
	contentIDs []uint64 // by wide event: index of the first with the same content
	parts      *allocator
	dropped    int64         // texts and node IDs that overflowed the intern tables
	apart      *remoteGroups // the groups of other shards; nil if the store is not sharded
}

// New makes an empty store.
func New() *Store {
	return &Store{
		parts: &allocator{limit: fullLimit},
		nodes: newIntern[model.NodeID, uint16](1<<16 - 1),
		texts: newIntern[string, uint32](1 << 17),
		names: map[string]string{},

		sites:   []*model.Location{nil},
		siteIDs: map[string]uint64{},
	}
}

// An internTable assigns numbers to values; 0 is the zero value. Beyond its limit it returns 0, and
// the value is lost.
type internTable[T comparable, N ~uint16 | ~uint32] struct {
	ids   map[T]N
	list  []T
	limit int
}

func newIntern[T comparable, N ~uint16 | ~uint32](limit int) internTable[T, N] {
	var zero T
	return internTable[T, N]{ids: map[T]N{zero: 0}, list: []T{zero}, limit: limit}
}

func (in *internTable[T, N]) id(v T) (N, bool) {
	if n, ok := in.ids[v]; ok {
		return n, true
	}
	if len(in.list) >= in.limit {
		return 0, false
	}
	n := N(len(in.list))
	in.ids[v] = n
	in.list = append(in.list, v)
	return n, true
}

// A laneKey identifies a lane within a source.
type laneKey struct {
	writer, group string
	node          model.NodeID
}

// A sourceFeed collects the events of one source.
type sourceFeed struct {
	name      string
	order     int
	index     int
	continues bool // the source is the next file of the previous source's rotated log
	store     *Store
	strips    map[laneKey]*strip
	unused    []strip     // preallocated
	shapes    *shapeTable // nil until the first lane event
	cache     []*strip    // direct-mapped; it grows with the number of lanes
	newest    *strip      // the lane of the newest event
	row       record      // the newest event
	nodes     map[model.NodeID]uint16
	texts     map[string]uint32
	// A direct-mapped cache of nodes.
	lastNode  [8]model.NodeID
	lastNodeN [8]uint16
	processes *processSet // shared by the pieces of a rotated log
	answers   []*model.Event
	nodeNames map[string]bool                 // see noteNames
	members   map[model.NodeID][]model.NodeID // see noteMembers

	extensions []byte
	sites      map[*model.Location]uint64
}

// copyName returns a copy of name, which may be part of a large buffer.
func (s *Store) copyName(name string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	kept, ok := s.names[name]
	if !ok {
		kept = strings.Clone(name)
		s.names[kept] = kept
	}
	return kept
}

const (
	firstCache = 16
	lastCache  = 1 << 18
)

// Continue is like Open for the next file of a rotated log. The previous file is the source at order-1.
func (s *Store) Continue(name string, order int) func(*model.Event) {
	return s.openFeed(name, order, true).add
}

// Open begins a source and returns the function that takes its events, in order. The store retains no pointer into an event
// except Config, the pointers in Trace and the group name.
func (s *Store) Open(name string, order int) func(*model.Event) {
	return s.openFeed(name, order, false).add
}

func (s *Store) openFeed(name string, order int, continues bool) *sourceFeed {
	s.mu.Lock()
	defer s.mu.Unlock()

	f := &sourceFeed{
		name: name, order: order, index: len(s.feeds), continues: continues, store: s, strips: map[laneKey]*strip{},
		nodes: map[model.NodeID]uint16{}, texts: map[string]uint32{}, cache: make([]*strip, firstCache),
	}

	if n := len(s.feeds); continues && n > 0 && s.feeds[n-1].order == order-1 {
		f.processes = s.feeds[n-1].processes
	} else {
		f.processes = &processSet{full: max(manySeen>>(s.logs/fewLogs), fewSeen)}
		s.logs++
	}

	s.feeds = append(s.feeds, f)
	return f
}

// Discard drops the events of the sources for which unwanted is true. Call it before Finish.
func (s *Store) Discard(unwanted func(source string) bool) {
	for _, f := range s.feeds {
		if unwanted(f.name) {
			clear(f.strips)
			f.processes = &processSet{}
		}
	}
}

// DiscardSpeakers drops the symptoms of the unwanted writers. Call it before Finish.
func (s *Store) DiscardSpeakers(unwanted func(source, writer string) bool) {
	for _, f := range s.feeds {
		f.processes.list = slices.DeleteFunc(f.processes.list, func(proc *Speaker) bool { return unwanted(proc.Source, proc.Writer) })
	}
}

func (f *sourceFeed) internNode(n model.NodeID) uint16 {
	if slot := n % 8; f.lastNode[slot] == n {
		return f.lastNodeN[slot]
	}
	return f.findNode(n)
}

func (f *sourceFeed) findNode(n model.NodeID) uint16 {
	id, ok := f.nodes[n]
	if !ok {
		f.store.mu.Lock()
		if id, ok = f.store.nodes.id(n); !ok {
			f.store.dropped++
		}
		f.store.mu.Unlock()
		f.nodes[n] = id
	}

	f.lastNode[n%8], f.lastNodeN[n%8] = n, id
	return id
}

func (f *sourceFeed) internText(t string) uint32 {
	id, ok := f.texts[t]
	if !ok {
		t = strings.Clone(t) // it may be part of a large buffer
		f.store.mu.Lock()
		if id, ok = f.store.texts.id(t); ok {
			f.texts[t] = id
		} else {
			f.store.dropped++
		}
		f.store.mu.Unlock()
	}
	return id
}

// stripFor returns the strip of e's lane. Consecutive lines belong to few lanes, so the cache nearly always hits. It hashes
// the addresses of the names, which the parser interns, because that is cheaper than reading them.
func (f *sourceFeed) stripFor(e *model.Event) *strip {
	if f.newest != nil && f.newest.holdsLaneOf(e) {
		return f.newest
	}

	h := uint64(e.Node)*0x9e3779b97f4a7c15 ^ uint64(stringAddress(e.Group))*0xd6e8feb86659fd93 ^
		uint64(stringAddress(e.Writer))*0xa0761d6478bd642f
	at := &f.cache[h>>32&uint64(len(f.cache)-1)]
	if *at == nil || !(*at).holdsLaneOf(e) {
		key := laneKey{e.Writer, e.Group, e.Node}
		s := f.strips[key]
		if s == nil {
			key.writer, key.group = f.store.copyName(key.writer), f.store.copyName(key.group)
			if len(f.unused) == 0 {
				f.unused = make([]strip, min(len(f.strips)+1, 64))
			}
			s, f.unused = &f.unused[0], f.unused[1:]
			*s = strip{from: f.store.parts, key: key, group: e.Group, node: e.Node, writerLen: uint32(len(e.Writer))}
			f.strips[key] = s
			if n := len(f.cache); len(f.strips) > n/4 && n < lastCache {
				f.cache = make([]*strip, 4*n)
				f.newest = s
				return s
			}
		}
		*at = s
	}

	f.newest = *at
	return *at
}

// stringAddress returns the address of a string's bytes.
func stringAddress(s string) uintptr { return uintptr(unsafe.Pointer(unsafe.StringData(s))) }

func (f *sourceFeed) add(e *model.Event) {
	if e.Kind == model.StatusSeen {
		f.addStatus(e)
		return
	}

	if isProcessEvent(e.Kind) {
		f.processes.add(f, e)
		if e.Kind == model.SymptomSeen {
			return
		}
	}

	if e.From == unnamed {
		e.From, e.Set = 0, e.Set&^model.HasFrom
	} else if e.To == unnamed {
		e.To, e.Set = 0, e.Set&^model.HasTo
	}

	if e.Trace.Names != nil {
		f.noteNames(*e.Trace.Names)
	}
	if e.Trace.Tracer != nil {
		f.noteTracer(e)
	}
	if e.Config != nil {
		f.noteMembers(e)
	}

	r := &f.row
	if !f.pack(r, e) || needsExtension(e) && !f.extend(r, e) {
		f.store.mu.Lock()
		*r = record{time: int64(e.Time), line: uint32(e.Pos.Line), kind: e.Kind, mtype: e.Type,
			set: uint64(e.Set)&setMask | wideBit, a: f.store.wide.add(e)}
		f.store.mu.Unlock()
	}

	if f.shapes == nil {
		f.shapes = new(shapeTable)
	}
	f.stripFor(e).add(r, shapeOf(r, e.Kind, e.Type), f.shapes)
}
