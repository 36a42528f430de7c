package timeline

import (
	"cmp"
	"maps"
	"slices"
	"sort"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// Timelines are the groups of a store, ready to be built one by one.
type Timelines struct {
	store  *Store
	groups map[string]map[model.NodeID]*nodeRows
	common map[model.NodeID][]segment // lines that name no group
	names  []string
	// Names has the nodes whose IDs are strings.
	Names model.NodeNames
	// Unattributed counts, by source, the events whose node is not known.
	Unattributed map[string]int64
	// Mixed is set if lines from several unidentified processes could not be separated, so their groups were skipped.
	Mixed bool
	// Thinned counts the lines without a group that were left out, see keepFirstAndLast.
	Thinned int64
	// Dropped counts the node IDs and texts that overflowed the intern tables. Their events are kept without those fields.
	Dropped       int64
	processes     []*Speaker
	hintProcesses []*Speaker
	answers       []*model.Event
	pool          columnPool
	only          []*Timeline // see buildOnlyGroup
}

// A nodeRows holds one node's rows of one group: as segments and, from the first Build on, as one
// column.
type nodeRows struct {
	segments []segment
	col      *column
}

// Finish ends the intake. node names the writer of events that carry no node,
// or 0; it may be nil.
//
// Lines that name no group concern every group of their node. If no line names
// a group, they are one group without a name.
func (s *Store) Finish(node func(source, writer, group string) model.NodeID) *Timelines {
	s.nodeNames = s.collectNames()
	t := &Timelines{
		store: s, groups: map[string]map[model.NodeID]*nodeRows{}, common: map[model.NodeID][]segment{},
		Unattributed: map[string]int64{}, Dropped: s.dropped, Names: s.nodeNames,
	}

	s.parts.finish(s.feeds)
	s.contentIDs = s.wide.contentIDs()
	t.collectProcesses(s.feeds, node)
	t.collectStatuses(s.feeds)
	named := false
	var nameless []segment // columns whose node is not known
	var orphans []laneKey

	for _, f := range s.feeds {
		for key := range f.strips {
			named = named || key.group != ""
		}
	}

	named = named || s.apart.hasNamedGroup()
	for _, f := range s.feeds {
		for _, key := range slices.SortedFunc(maps.Keys(f.strips), compareKeys) {
			strip := f.strips[key]
			id := key.node
			if id == 0 && node != nil {
				id = node(f.name, key.writer, key.group)
			}
			if id == 0 && key.group == "" {
				id = f.soleNode(key.writer, node)
			}

			if id == 0 {
				if key.group != "" || !s.apart.ungroupedIsRemote() {
					t.Unattributed[f.name] += int64(strip.n)
				}
				nameless, orphans = append(nameless, segment{feed: f, strip: strip}), append(orphans, key)
				continue
			}

			if key.group == "" && named {
				// Every group needs these rows.
				t.common[id] = append(t.common[id], segment{feed: f, col: f.decodeStrip(strip)})
				continue
			}

			into := t.groups[key.group]
			if into == nil {
				into = map[model.NodeID]*nodeRows{}
				t.groups[key.group] = into
			}
			if into[id] == nil {
				into[id] = &nodeRows{}
			}
			into[id].segments = append(into[id].segments, segment{feed: f, strip: strip})
		}

		f.strips, f.cache, f.newest, f.nodes, f.texts = nil, nil, nil, nil, nil
		if f.shapes != nil {
			f.shapes.ids, f.shapes.cache = nil, nil
		}
		f.processes = &processSet{}
	}

	if len(t.groups) == 0 && len(t.common) == 0 && !s.apart.hasKnownNode(node) {
		t.addAnonymousLog(nameless, orphans)
	}
	if s.apart.ungroupedIsRemote() {
		delete(t.groups, "")
	}

	t.splitClusters()
	t.names = slices.Sorted(maps.Keys(t.groups))
	if s.apart.countGroups(t.names, node) > manyGroups {
		for _, segments := range t.common {
			for i := range segments {
				if g := &segments[i]; g.col.n > manyCommon {
					n := g.col.n
					g.col = s.keepFirstAndLast(g.col)
					t.Thinned += int64(n - g.col.n)
				}
			}
		}
	}
	return t
}

// addAnonymousLog adds the log of one process that never identifies itself, as node 0. Copies of that log count as one. Logs
// of several such processes are indistinguishable and are omitted.
func (t *Timelines) addAnonymousLog(segments []segment, keys []laneKey) {
	groups := map[string]map[model.NodeID]*nodeRows{}
	first := map[string]*column{} // the first segment of each group
	for k, seg := range segments {
		s := groups[keys[k].group]
		if s == nil {
			s = map[model.NodeID]*nodeRows{0: {}}
			groups[keys[k].group] = s
		}

		col := seg.feed.decodeStrip(seg.strip)
		switch other := first[keys[k].group]; {
		case other == nil:
			first[keys[k].group] = col
		case !other.equal(col, t.store):
			t.Mixed = true
			return
		}

		if col.mixesNodes() {
			t.Mixed = true
			return
		}
		s[0].segments = append(s[0].segments, seg)
	}
	t.groups = groups
}

// mixesNodes reports whether the rows cannot come from a single node: two different nodes report themselves as leader, or
// the term or last index decreases more than once.
func (c *column) mixesNodes() bool {
	var term uint64
	var leader uint16
	var last uint64
	falls := 0
	for i := range c.n {
		r := c.at(i)
		if r.kind == model.LogRow && !r.isWide() && r.has(model.HasLast) {
			if r.a < last {
				falls++
			}
			last = r.a
		}

		if r.kind != model.State || r.isWide() {
			continue
		}

		if r.has(model.HasTerm) {
			if r.a < term {
				falls++
			}
			term = r.a
		}

		if r.has(model.HasLead) && r.role() == model.Leader && r.to != 0 {
			if leader != 0 && r.to != leader {
				return true
			}
			leader = r.to
		}
	}
	return falls > 1
}

// equal reports whether two columns have the same content, ignoring source positions.
func (c *column) equal(o *column, s *Store) bool {
	for i := range min(c.n, o.n) {
		if c.at(i).contentKey(s) != o.at(i).contentKey(s) {
			return false
		}
	}
	return c.n == o.n
}

func compareKeys(a, b laneKey) int {
	return cmp.Or(cmp.Compare(a.group, b.group), cmp.Compare(a.writer, b.writer), cmp.Compare(a.node, b.node))
}

// soleNode returns the one node that all named groups of a writer belong to, or 0.
func (f *sourceFeed) soleNode(writer string, node func(source, writer, group string) model.NodeID) model.NodeID {
	var id model.NodeID
	for key := range f.laneKeys() {
		if key.writer != writer || key.group == "" {
			continue
		}
		n := key.node
		if n == 0 && node != nil {
			n = node(f.name, writer, key.group)
		}
		if n != 0 && id != 0 && n != id {
			return 0
		}
		id = max(id, n)
	}
	return id
}

// Groups are the names of the groups, sorted.
func (t *Timelines) Groups() []string { return t.names }

// A Timeline holds the lanes of one group for one life of the cluster, that is, from one bootstrap to the next.
type Timeline struct {
	Group string
	Life  int // counted from 0
	Lives int
	Lanes []*Lane         // by node
	Nodes []model.NodeID  // all nodes that appear, with or without a lane
	Names model.NodeNames // as in Timelines

	// IsCutOff is set if the lanes of the group end at the first failure of a test, or at its teardown, although the trace goes on.
	IsCutOff bool

	running []model.NodeID // see MarkRunning
	whole   *Timeline      // of which this is a window, or nil
	tenures []*Tenure
	claimed sync.Once // initializes claims
	claims  []Claim
	memo    memo

	mu    sync.Mutex // guards the fields below and Lane.losses
	pairs []*Pairing // cached by Pair, sorted by channel
	arena pairArena
}

// NodeName returns what reports call a node: its name if its program gives it one, or else its number.
func (t *Timeline) NodeName(id model.NodeID) string { return t.Names.NodeName(id) }

// Lane is a node's lane, or nil.
func (t *Timeline) Lane(n model.NodeID) *Lane {
	if k := sort.Search(len(t.Lanes), func(k int) bool { return t.Lanes[k].Node >= n }); k < len(t.Lanes) && t.Lanes[k].Node == n {
		return t.Lanes[k]
	}
	return nil
}

// Lines without a group are copied into every group. Above both of these limits they are sampled first.
const (
	manyGroups = 16
	manyCommon = 4096
)

// Build returns a group's timelines, one for each life of the cluster. It may be called concurrently for different groups.
func (t *Timelines) Build(group string) []*Timeline { return t.buildGroup(group, false, nil) }

// CountNodes returns how many nodes have a lane in a group.
func (t *Timelines) CountNodes(group string) int { return len(t.groups[group]) }

// Visit is like Build, but recycles the memory when see returns. The timelines, their lanes and their proofs must not be
// used afterwards.
func (t *Timelines) Visit(group string, see func([]*Timeline)) { t.visit(group, false, see) }

func (t *Timelines) visit(group string, isUncut bool, see func([]*Timeline)) {
	if len(t.groups) == 1 && t.groups[group] != nil {
		see(t.buildOnlyGroup(group, isUncut))
		return
	}

	lives := t.buildGroup(group, isUncut, &t.pool)
	see(lives)
	for _, tl := range lives {
		tl.arena.release()
		for _, l := range tl.Lanes {
			l.release()
			*l = Lane{}
			spareLanes.Put(l)
		}
	}

	for _, st := range t.groups[group] {
		st.releaseColumn(&t.pool)
	}
}

// spareLanes pools zeroed lanes. A Lane takes kilobytes, more than the events of a small group.
var spareLanes = sync.Pool{New: func() any { return new(Lane) }}

// buildOnlyGroup keeps the timelines for the next visit, since no other group could use their memory.
func (t *Timelines) buildOnlyGroup(group string, isUncut bool) []*Timeline {
	if isUncut {
		return t.buildGroup(group, true, &t.pool)
	}

	isChangedByJudge := func(tl *Timeline) bool { return slices.ContainsFunc(tl.Lanes, func(l *Lane) bool { return l.GoesOn }) }
	if t.only == nil || slices.ContainsFunc(t.only, isChangedByJudge) {
		t.only = t.buildGroup(group, false, &t.pool)
	}
	return t.only
}

// buildGroup builds the timelines of a group. With a pool, they are valid until their columns and
// lanes are released.
func (t *Timelines) buildGroup(group string, isUncut bool, from *columnPool) []*Timeline {
	nodes := t.groups[group]
	lanes := make([]*Lane, 0, len(nodes))
	add := func(id model.NodeID, st *nodeRows) {
		if st.col == nil {
			segments := st.segments
			if common := t.common[id]; len(common) > 0 {
				segments = slices.Concat(segments, common)
			}
			st.col = t.store.mergeSegments(segments, from)
			st.col.provenance = t.store.findProvenance(st.col, segments)
			if from == nil {
				st.segments = nil
			}
		}

		l := spareLanes.Get().(*Lane)
		l.Node, l.Group, l.store, l.col, l.hi = id, group, t.store, st.col, st.col.n
		lanes = append(lanes, l)
	}

	ids := make([]model.NodeID, 0, 16)
	for id := range nodes {
		ids = append(ids, id)
	}

	slices.Sort(ids)
	for _, id := range ids {
		add(id, nodes[id])
	}

	for _, id := range t.ungroupedNodes(nodes) {
		add(id, &nodeRows{})
	}

	lanes = dropLateLines(lanes)
	mark := findCutoff(lanes)
	isCutOff := mark != nil && !isUncut
	if isCutOff {
		lanes = cutOff(lanes, mark)
	}
	for _, l := range lanes {
		l.findIncarnations()
	}

	slices.SortFunc(lanes, func(a, b *Lane) int { return cmp.Compare(a.Node, b.Node) })
	out := splitAtBootstraps(group, lanes)
	for _, tl := range out {
		tl.Names = t.Names
		tl.IsCutOff = isCutOff
	}

	if from == nil {
		for _, tl := range out {
			for _, l := range tl.Lanes {
				l.detachFromScratch()
			}
		}
	}
	return out
}

// releaseColumn returns the column's memory to the pool, if the segments still exist.
func (st *nodeRows) releaseColumn(to *columnPool) {
	if st.segments != nil && st.col != nil {
		to.put(st.col.rows)
		st.col = nil
	}
}

// ungroupedNodes returns the nodes that have only lines without a group, but that the group's own
// lines mention: a process that dies during start-up may never name a group. The nodes' segments
// must be merged already.
func (t *Timelines) ungroupedNodes(nodes map[model.NodeID]*nodeRows) []model.NodeID {
	var out []model.NodeID
	want := map[uint16]model.NodeID{}
	for id := range t.common {
		if nodes[id] == nil {
			if n, ok := t.store.nodes.ids[id]; ok {
				want[n] = id
			}
		}
	}

	for _, st := range nodes {
		for i := 0; i < st.col.n && len(want) > 0; i++ {
			r := st.col.at(i)
			switch r.kind {
			case model.Sent, model.Received, model.ProgressRow, model.SendFailed, model.HandedOver:
				for _, n := range [...]uint16{r.from, r.to} {
					if id, ok := want[n]; ok {
						delete(want, n)
						out = append(out, id)
					}
				}
			}
		}
	}
	return out
}

// keepFirstAndLast keeps the first and the last rows of each kind, peer and text.
func (s *Store) keepFirstAndLast(col *column) *column {
	type what struct {
		kind model.Kind
		peer uint16
		text uint32
	}

	const keep = 64
	total, seen := map[what]int{}, map[what]int{}
	of := func(r *record) what { return what{r.kind, r.from, s.textOf(r)} }
	for i := range col.n {
		total[of(col.at(i))]++
	}

	out := &column{}
	for i := range col.n {
		r := col.at(i)
		w := of(r)
		seen[w]++
		if seen[w] <= keep || seen[w] > total[w]-keep {
			*out.appendRow() = *r
		}
	}
	return out
}
