package parser

import (
	"path/filepath"
	"slices"
	"strings"
	"unsafe"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// defaultWindow is how many lines of a stream are inspected in a first pass before any event is emitted. They decide, for
// example, whether the stream mixes several nodes.
const defaultWindow = 1 << 14

// A resolver attributes the items of one stream, in line order.
type resolver struct {
	leaders lastLeaders

	st            *stream
	window        int64
	line          int64 // lines of the source before the current block
	src           *source
	srcNo         int
	tail          string // the writer named by the latest heading
	isBelowPrompt bool   // that heading is a prompt
	folder        string // the process name from the path; see folderName
	db            string // the OVN database that the source is named after
	writers       map[string]*writerParts
	recent        *writer
	firstPass     bool      // collect facts about the writers, and emit nothing
	firstPassItem item.Item // scratch copy, so that the first pass leaves the items unchanged
	before        int64     // lines in the earlier sources
	at            int64
	held          []heldItem
	calendar      stamp.Calendar
	undated       []undatedItem
	firstTime     raftdiag.Stamp // of its first line with a timestamp
	row           lastRow
	claimed       struct { // the newest event of a merged stream
		ev    raftdiag.Event
		line  int64
		node  raftdiag.NodeID
		block *readyBlock
	}
	panic     *item.Item // held back because its next lines may add detail
	panicAt   int64
	kafka     map[string]item.KafkaMode // by writer; kept after the first pass
	failure   heldFailure
	node      raftdiag.NodeID // from the label
	named     map[string]bool // groups seen
	only      string          // the group, if named has exactly one
	freeform  freeformLog
	multiline *freeform.Line // created for the first multi-line message
}

// writerParts are the writers that share a name. There is one, unless logs were concatenated: then a new part begins
// wherever the clock jumps back.
type writerParts struct {
	list        []*writer
	merged      bool              // lines of several nodes are interleaved
	namedNode   raftdiag.NodeID   // from the prefix, file name or label, or 0
	selves      []raftdiag.NodeID // the sender ID of each part in the window
	symptoms    bool              // a rule matched one of its lines as a symptom
	isServer    bool              // see provesServer
	isDated     bool              // some event has a time
	isBystander bool              // it is another program in a bundle
	hasEnds     bool
	ends        []raftdiag.NodeID // the nodes that send or receive every described message in the window
}

// maxParts limits the concatenated logs in a source.
const maxParts = 256

// A writer is one process, as identified by its lines.
type writer struct {
	name           string
	all            *writerParts
	part           int
	begin, latest  raftdiag.Stamp
	lines          int
	idents         map[string]*identity
	unused         []identity  // preallocated; see newIdent
	cache          []*identity // keyed by the address of the group's name; grows with the number of groups
	latestID       *identity
	heads          []threadHeads
	evicted        int
	seenExtracting bool
	isPrivateCopy  bool // see skipPrivateCopy
	blocks         map[blockKey]*readyBlock
	newest         *readyBlock
	panics         int
	openRun        bool
	newestLine     int64           // the latest line of newest
	named          map[string]bool // groups seen
	only           string          // the group, if named has exactly one
	namedNode      raftdiag.NodeID // node_id=, 0 if none
	isComplete     bool            // the stream has been read to its end
	sends          raftdiag.NodeID // caches self once isComplete
	terms          map[termKey]raftdiag.Term
	assignedNode   raftdiag.NodeID // see numberUnnamedLogs
	describer      *describerState // nil until Describe output is seen
}

// A lastRow is the latest row, kept to detect duplicated lines.
type lastRow struct {
	by   *writer
	line int64
	role item.Role
	time raftdiag.Stamp
	head *head
	raftdiag.Message
	raftdiag.Progress
}

func (l *lastRow) isRepeatedBy(w *writer, it *item.Item, at int64) bool {
	e := &it.Event
	isNextRow := l.by == w && l.line == at-1 && l.role == it.Role
	if !isNextRow {
		return false
	}
	return l.time == e.Time && l.Message == e.Message && l.Progress == e.Progress
}

// maxThreads limits the threads tracked per writer.
const maxThreads = 128

// An identity collects the evidence about which node is behind one writer and group.
//
// The most used fields come first: with many groups, every cache line touched is a miss.
type identity struct {
	group string
	w     *writer
	self  raftdiag.NodeID // from= of its messages, or leader= while it leads
	other raftdiag.NodeID // a conflicting value for self
	to    raftdiag.NodeID // to= of the messages that it receives
	last  raftdiag.Index  // last index in its latest log row
	noted bool            // noteGroup has been called
	toAll bool            // all received messages agree on to

	// states means that role and now are valid, rows that last is.
	states, rows bool
	role         raftdiag.Role
	sampled      bool
	openRun      bool

	now          [2]uint64      // term and commit
	term, commit uint64         // of this run
	sent         []messageEnds  // distinct endpoints of the received messages
	few          [2]messageEnds // initial backing array of sent
	runs         int
	zero         []int64 // events without a node, by source
}

// A messageEnds is a message's sender and receiver.
type messageEnds struct{ from, to raftdiag.NodeID }

func newResolver(st *stream, window int64) *resolver {
	r := &resolver{st: st, window: window, kafka: map[string]item.KafkaMode{}, named: map[string]bool{}}
	r.freeform.printedResponses, r.freeform.mentioned, r.freeform.loggingNodes = map[raftdiag.MessageType]bool{}, map[raftdiag.NodeID]bool{}, map[raftdiag.NodeID]bool{}
	r.reset()
	for _, s := range st.sources {
		if s.node != 0 {
			r.node = s.node
		}
	}
	return r
}

// reset drops what the first pass collected, except which writers hold several nodes.
func (r *resolver) reset() {
	old := r.writers
	r.writers = map[string]*writerParts{}
	r.recent, r.tail = nil, ""
	r.calendar.Rewind()
	r.firstTime = raftdiag.NoStamp
	r.src, r.srcNo, r.line = nil, -1, 0
	r.freeform.nodes, r.freeform.open = map[freeformKey]*freeformNode{}, map[*writer]*openMessage{}
	for name, was := range old {
		now := r.writer(name)
		now.all.merged, now.named, now.only = was.merged, was.list[0].named, was.list[0].only
		now.all.hasEnds, now.all.ends = was.hasEnds, was.ends
		for _, w := range was.list {
			now.all.selves = append(now.all.selves, w.self())
		}
	}
	r.recent = nil
}

func newWriter(name string, all *writerParts) *writer {
	w := &writer{name: name, all: all, part: len(all.list), idents: map[string]*identity{}, blocks: map[blockKey]*readyBlock{}, named: map[string]bool{}}
	all.list = append(all.list, w)
	return w
}

func (r *resolver) writer(name string) *writer {
	if r.recent != nil && r.recent.name == name {
		return r.recent
	}
	all := r.writers[name]
	if all == nil {
		all = &writerParts{namedNode: r.nodeByName(name)}
		r.writers[name] = all
		newWriter(name, all)
	}
	r.recent = all.list[len(all.list)-1]
	return r.recent
}

// nodeByName derives a writer's node from the label, the prefix or the file name.
func (r *resolver) nodeByName(name string) raftdiag.NodeID {
	if r.node != 0 {
		return r.node
	}
	if n := writerNumber(name); n.ok {
		return raftdiag.NodeID(n.n)
	}
	if s := r.st.sources[0]; !s.pipe {
		return raftdiag.NodeID(s.nameNumber().n)
	}
	return 0
}

// advanceWriter records a line's timestamp. It starts a new part if the clock jumps back far enough to indicate a
// concatenated log.
func (r *resolver) advanceWriter(w *writer, t raftdiag.Stamp) *writer {
	const minJump = raftdiag.Stamp(2e9)
	w.lines++
	isRewound := w.latest-t > minJump && w.lines > 20 && t-w.begin < (w.latest-w.begin)/2
	switch {
	case t == raftdiag.NoStamp:
	case isRewound && !w.all.merged && len(w.all.list) < maxParts:
		w = newWriter(w.name, w.all)
		w.lines, w.begin, w.latest = 1, t, t
		r.recent = w
	case w.latest == raftdiag.NoStamp:
		w.begin, w.latest = t, t
	case t > w.latest:
		w.latest = t
	}
	return w
}

func (w *writer) ident(group string) *identity {
	if w.latestID != nil && identical(w.latestID.group, group) {
		return w.latestID
	}
	if len(w.cache) == 0 {
		w.cache = make([]*identity, 64)
	}
	// Readers intern group names, so hashing the address is enough.
	hash := uint64(uintptr(unsafe.Pointer(unsafe.StringData(group)))) * 0x9e3779b97f4a7c15
	slot := &w.cache[hash>>32&uint64(len(w.cache)-1)]
	if *slot == nil || !identical((*slot).group, group) && (*slot).group != group {
		id := w.idents[group]
		if id == nil {
			id = w.newIdent()
			id.w, id.group = w, group
			w.idents[group] = id
			if n := len(w.cache); len(w.idents) > n/4 && n < maxCachedGroups {
				w.cache = make([]*identity, 4*n)
				w.latestID = id
				return id
			}
		}
		*slot = id
	}
	w.latestID = *slot
	return *slot
}

// identical reports whether two strings are the same bytes in memory.
func identical(a, b string) bool {
	return len(a) == len(b) && unsafe.StringData(a) == unsafe.StringData(b)
}

// newIdent allocates identities in batches that grow with the number of groups.
func (w *writer) newIdent() *identity {
	if len(w.unused) == 0 {
		w.unused = make([]identity, min(len(w.idents)+1, 64))
	}
	id := &w.unused[0]
	w.unused = w.unused[1:]
	return id
}

// maxCachedGroups is how many of a writer's groups are found without a map.
const maxCachedGroups = 1 << 18

func (w *writer) ring(thread uint32, which int) *ring {
	for i := range w.heads {
		if w.heads[i].thread == thread {
			return &w.heads[i].rings[which]
		}
	}
	if len(w.heads) < maxThreads {
		w.heads = append(w.heads, threadHeads{thread: thread})
		return &w.heads[len(w.heads)-1].rings[which]
	}
	w.evicted++
	old := &w.heads[w.evicted%maxThreads]
	*old = threadHeads{thread: thread}
	return &old.rings[which]
}

// endProgressList closes a group's progress lists when the thread logs the next line of its Ready loop.
func (w *writer) endProgressList(thread uint32, group string) {
	for i := range w.heads {
		if w.heads[i].thread != thread {
			continue
		}
		r := &w.heads[i].rings[0]
		for k := range min(r.n, len(r.heads)) {
			if h := &r.heads[k]; h.group == group {
				h.over = true
			}
		}
		return
	}
}

// beginSource finishes the previous source and switches to s, unless s is current.
func (r *resolver) beginSource(s *source) {
	if r.src == s {
		return
	}
	if r.src != nil {
		r.finish()
	}
	r.before += r.line
	r.src, r.line, r.tail, r.row = s, 0, "", lastRow{}
	if r.folder = ""; !s.pipe && s.label == "" {
		r.folder = folderName(s.name)
	}
	r.srcNo++
	dir, name := filepath.Split(s.name)
	if r.db = ovnDatabase(name); r.db == "" {
		r.db = ovnDatabase(filepath.Base(dir))
	}
}

// addBlock processes the items of one block. The first pass stops at the end of the window and emits nothing.
func (r *resolver) addBlock(b *block, total int64) {
	r.beginSource(b.src)
	for i := range b.items {
		it := &b.items[i]
		at := r.line + it.Line + 1
		if r.firstPass {
			if total+it.Line >= r.window {
				break
			}
			r.firstPassItem = *it
			it = &r.firstPassItem
		}
		r.dateItem(it, at)
	}
	r.line += b.lines
}

// addItem sets an item's position, group and node, and emits it.
func (r *resolver) addItem(it *item.Item, at int64) {
	e := &it.Event
	r.at = r.before + at
	if it.Role == item.FileHead {
		if it.Row != belowPrompt || r.src.label == "" {
			r.tail, r.isBelowPrompt = e.Writer, it.Row == belowPrompt
		}
		return
	}
	isStatusCommand := r.isBelowPrompt && e.Kind == raftdiag.StatusSeen // it may query any node
	if r.tail != "" && e.Writer == "" && !isStatusCommand {
		e.Writer = r.tail
	}
	if r.src.label != "" && r.src.node == 0 && e.Writer == "" {
		e.Writer = r.src.label
	}
	if e.Writer == "" {
		e.Writer = r.src.writerName
	}
	if e.Kind == raftdiag.StatusSeen {
		r.writer(e.Writer).all.isServer = true
		r.addStatusOutput(it, at)
		return
	}
	if it.Dialect == dialect.KRaft || len(r.kafka) > 0 {
		r.checkKafkaMode(it)
	}
	if it.Dialect == dialect.Freeform {
		r.freeform.applyCounter(it, r.firstPass)
	}
	if r.folder != "" && e.Writer == "" {
		e.Writer = r.folder
	}
	isHint := it.Role == item.Hint || it.Role == item.RaftHint || it.Role == item.ModuleHint
	if isHint && (r.firstPass || !r.acceptsHint(it)) {
		return
	}
	if it.Role == item.PeerFailure && (r.writers[e.Writer] == nil || !r.writer(e.Writer).printsMessages()) {
		return
	}
	if it.Role == item.OwnFailure && (r.writers[e.Writer] == nil || !r.acceptsFailures(r.writer(e.Writer))) {
		return
	}
	w := r.writer(e.Writer)
	if w.isPrivateCopy || e.Symptom != nil {
		w.skipPrivateCopy(it)
	}
	w = r.advanceWriter(w, e.Time)
	w.all.isServer, w.all.isDated = w.all.isServer || provesServer(it), w.all.isDated || e.Time != raftdiag.NoStamp && e.Symptom != &item.OtherLine
	// Some loggers print whole seconds between the finer timestamps of others. Such a line is no older than the previous
	// one.
	const whole = raftdiag.Stamp(1e9)
	mayBeCoarse := it.Envelope == envelope.GoLog || e.Kind == raftdiag.SymptomSeen
	isCoarse := mayBeCoarse && e.Time != raftdiag.NoStamp && e.Time%whole == 0
	if isCoarse && w.latest > e.Time && w.latest < e.Time+whole {
		e.Time = w.latest
	}
	e.Pos = raftdiag.Position{Source: r.src.name, Line: r.src.originalLine(at)}
	if it.Part != item.NoPart {
		r.addDescriberPart(w, it)
		return
	}
	if r.firstPass {
		r.freeform.addItem(it, r.at)
	}
	if it.Dialect == dialect.Freeform {
		r.addFreeformLine(w, it)
		return
	}
	if w.describer != nil && e.Kind != raftdiag.SymptomSeen {
		r.flush(w)
	}
	if e.Kind == raftdiag.SymptomSeen {
		r.setOVNGroup(it)
		if !r.firstPass {
			w.all.symptoms = w.all.symptoms || it.Dialect != dialect.None
			w.rememberTerm(it)
			r.emitInOrder(it, nil, nil)
		}
		return
	}

	var h *head
	switch it.Role {
	case item.ProgressHead, item.MessageHead, item.EntryHead:
		total, first := int64(-1), raftdiag.Index(0)
		if e.Has(raftdiag.HasCount) {
			total = int64(min(e.Count, 1<<40))
		}
		if e.Has(raftdiag.HasFirst) {
			first = e.First
		}
		h = w.ring(it.Thread, int(it.Role-item.ProgressHead)).open()
		h.group, h.id, h.time, h.touched, h.total, h.first, h.node = e.Group, w.ident(e.Group), e.Time, r.before+at, total, first, e.Node
		if it.Role == item.ProgressHead {
			if w.all.merged && !r.firstPass {
				h.block = r.openBlock(w, blockKey{it.Thread, e.Group})
			}
			if !h.id.noted {
				h.id.noted = true
				r.noteGroup(w, e.Group)
			}
			return
		}
	case item.ProgressRow, item.MessageRow, item.EntryRow:
		if e.Group != "" {
			break
		}
		if r.row.isRepeatedBy(w, it, at) {
			h = r.row.head
			e.Group = h.group
		} else if h = w.ring(it.Thread, int(it.Role-item.ProgressRow)).fit(it, r.before+at, !w.all.merged); h != nil {
			h.addRow(it, r.before+at)
			e.Group = h.group
		} else if !r.setOnlyGroup(w, e) {
			return
		}
		if h != nil {
			if e.Node == 0 {
				e.Node = h.node
			}
			l := &r.row
			l.by, l.line, l.role, l.time, l.head = w, at, it.Role, e.Time, h
			l.Message, l.Progress = e.Message, e.Progress
		}
	case item.OnlyGroup:
		if e.Group == "" && !r.setOnlyGroup(w, e) {
			return
		}
	default:
		switch e.Kind {
		case raftdiag.State, raftdiag.Ready, raftdiag.LogRow:
			if e.Group != "" {
				w.endProgressList(it.Thread, e.Group)
			}
		}
	}
	if e.Node != 0 && it.Dialect.SometimesNamesNode() {
		w.noteNamedNode(e.Node)
	}
	r.attribute(w, h, it)
}

// attribute sets the event's node, if its writer's node is known, and emits it.
func (r *resolver) attribute(w *writer, h *head, it *item.Item) {
	e := &it.Event
	var id *identity
	if h != nil {
		id = h.id
	} else {
		id = w.ident(e.Group)
	}
	if !id.noted {
		id.noted = true
		if e.Group != "" {
			r.noteGroup(w, e.Group)
		}
	}
	if e.Node == 0 || it.Dialect.SometimesNamesNode() {
		id.learn(e)
	}
	if r.firstPass {
		return
	}
	if it.Dialect == dialect.RaftRs {
		w.addTerm(it)
	}
	if r.node != 0 && e.Node == 0 {
		e.Node = r.node
	}
	r.countRuns(it, id)
	switch {
	case w.all.merged:
		r.attributeMerged(w, h, it)
	default:
		if e.Node == 0 && id.other == 0 {
			e.Node = id.self
		}
		if selves := w.all.selves; e.Node == 0 && len(selves) > 1 && w.part < len(selves) {
			e.Node = selves[w.part]
		}
		if len(r.held) == 0 && r.panic == nil && it.Role != item.PanicPart { // the common case
			r.emit(it, id)
			return
		}
		r.emitInOrder(it, id, nil) // behind the held lines of other writers
	}
}

type termKey struct {
	group string
	node  raftdiag.NodeID
}

// rememberTerm remembers the term of a node of raft-rs, which logs a line each time
// that it changes.
func (w *writer) rememberTerm(it *item.Item) {
	e := &it.Event
	isRoleChange := it.Dialect == dialect.RaftRs && e.Symptom.Sign == raftdiag.RoleTaken
	if !isRoleChange || !e.Has(raftdiag.HasTerm) || len(e.Symptom.Self) == 0 {
		return
	}
	if n, ok := ascii.ParseUint([]byte(strings.TrimPrefix(e.Symptom.Self[0], "tikv-peer-"))); ok {
		if w.terms == nil {
			w.terms = map[termKey]raftdiag.Term{}
		}
		w.terms[termKey{e.Group, raftdiag.NodeID(n)}] = e.Term
	}
}

// addTerm completes a message that raft-rs logged before it set the term. Votes
// carry their own.
func (w *writer) addTerm(it *item.Item) {
	e := &it.Event
	lacksTerm := e.Kind == raftdiag.Sent && !e.Has(raftdiag.HasTerm) && e.Type.IsNetwork()
	if !lacksTerm || e.Type == raftdiag.MsgVote || e.Type == raftdiag.MsgPreVote {
		return
	}
	if t := w.terms[termKey{e.Group, e.Node}]; t > 0 {
		e.Term, e.Set = t, e.Set|raftdiag.HasTerm
	}
}

// emitSymptom emits a symptom without attributing it; its node and group are resolved during the diagnosis. A line unrelated
// to Raft only shows that its process is alive, and is not counted as an event.
func (r *resolver) emitSymptom(it *item.Item) {
	s, e := r.src, &it.Event
	if it.Harmless != 0 {
		s.alarm(it.Harmless, e)
	}
	if it.Dialect != dialect.None {
		s.events++
		s.formats[it.Dialect][it.Envelope]++
		s.countStamp(e.Time)
		if isUnexplainedError(e.Symptom) && it.Dialect != dialect.Freeform {
			e.Symptom.Condition = "unknown-error" // a rule identified the system, so the error counts without other evidence
		}
	} else if e.Time != raftdiag.NoStamp {
		s.lastOther = max(s.lastOther, e.Time)
	}
	if s.emit != nil {
		s.emit(e)
	}
}

// noteGroup notes that a writer names a group.
func (r *resolver) noteGroup(w *writer, group string) {
	if group != w.only && !w.named[group] {
		w.named[group] = true
		w.only = group
	}
	if group != r.only && !r.named[group] {
		r.named[group] = true
		r.only = group
	}
}

// setOnlyGroup assigns an event without a group to the only group of its writer, or of the stream if the writer has none. If
// there are several, it counts the event as an orphan and reports false.
func (r *resolver) setOnlyGroup(w *writer, e *raftdiag.Event) bool {
	named, only := w.named, w.only
	if len(named) == 0 {
		named, only = r.named, r.only
	}
	switch len(named) {
	case 0:
		return true
	case 1:
		e.Group = only
		return true
	}
	if !r.firstPass {
		r.src.orphans++
	}
	return false
}

// noteNamedNode notes the node that a line names as its own.
func (w *writer) noteNamedNode(n raftdiag.NodeID) {
	if w.namedNode == 0 {
		w.namedNode = n
	}
	if w.namedNode != n {
		w.all.merged = true
	}
}

// learn updates the identity from one of its events.
func (id *identity) learn(e *raftdiag.Event) {
	var self raftdiag.NodeID
	switch e.Kind {
	case raftdiag.Sent, raftdiag.HandedOver:
		if hasNetworkSender(e) {
			self = e.From
		}
	case raftdiag.LogRow:
		if e.Has(raftdiag.HasLast) {
			id.last, id.rows = e.Last, true
		}
		return
	case raftdiag.State:
		id.role, id.states = e.Role, e.Has(raftdiag.HasTerm|raftdiag.HasCommit|raftdiag.HasRole)
		if id.states {
			id.now = [2]uint64{uint64(e.Term), uint64(e.Commit)}
		}
		if e.Role == raftdiag.Leader && e.Has(raftdiag.HasLead) {
			self = e.Lead
		}
	case raftdiag.Received:
		if e.Has(raftdiag.HasTo) && e.To != 0 {
			if id.to == 0 {
				id.to, id.toAll = e.To, true
			} else if id.to != e.To {
				id.toAll = false
			}
			if hasNetworkSender(e) && len(id.sent) < 16 {
				if x := (messageEnds{e.From, e.To}); !slices.Contains(id.sent, x) {
					if id.sent == nil {
						id.sent = id.few[:0]
					}
					id.sent = append(id.sent, x)
					id.detectMerged()
				}
			}
		}
		return
	}
	if self == 0 || self == id.self {
		return
	}
	if id.self == 0 {
		id.self = self
		id.detectMerged()
		return
	}
	id.other = self
	id.w.all.merged = true
}

// detectMerged marks the stream as merged if the messages of the node arrive at two other nodes in
// it. If the log is named after this node, the node receives its own messages instead: its id is
// used twice, or addresses lead back to it.
func (id *identity) detectMerged() {
	if id.self == 0 || id.self == id.w.all.namedNode {
		return
	}
	var at raftdiag.NodeID
	for _, x := range id.sent {
		switch {
		case x.from != id.self || x.to == id.self || x.to == at:
		case at == 0:
			at = x.to
		default:
			id.w.all.merged = true
		}
	}
}

// countRuns counts process restarts, shown by a boot, a panic, or term and commit both going backwards.
func (r *resolver) countRuns(it *item.Item, id *identity) {
	e := &it.Event
	switch e.Kind {
	case raftdiag.Booted:
		if id.openRun {
			id.runs++
			id.openRun = false
		}
		id.sampled = false
		return
	case raftdiag.Panicked: // ends the run of every group
		if id.w.openRun {
			id.w.panics++
			id.w.openRun = false
		}
		return
	case raftdiag.State:
		isAttributedElsewhere := e.Node != 0 && it.Dialect != dialect.ReadyLoop
		if id.w.all.merged || !e.Has(raftdiag.HasTerm|raftdiag.HasCommit) || isAttributedElsewhere {
			break
		}
		term, commit := uint64(e.Term), uint64(e.Commit)
		if id.sampled && term < id.term && commit < id.commit {
			id.runs++
		}
		id.term, id.commit, id.sampled = term, commit, true
	}
	id.openRun, id.w.openRun = true, true
}

// emitOrHoldPanic emits an event, but holds back a panic to merge its following lines into it.
func (r *resolver) emitOrHoldPanic(it *item.Item, id *identity) {
	if it.Role == item.PanicPart {
		if p := r.panic; p != nil && isSameWriter(&p.Event, &it.Event) && it.Event.Pos.Line-r.panicAt <= 3 {
			r.panicAt = it.Event.Pos.Line
			e := &p.Event
			if !e.Has(raftdiag.HasCommit) && it.Event.Has(raftdiag.HasCommit) {
				e.Commit, e.Last = it.Event.Commit, it.Event.Last
				e.Set |= it.Event.Set
				e.Text = it.Event.Text
			}
			return
		}
		r.flushPanic()
		copied := *it
		r.panic, r.panicAt = &copied, it.Event.Pos.Line
		return
	}
	if r.panic != nil {
		r.flushPanic()
	}
	r.emit(it, id)
}

// flushPanic emits the held panic, if any.
func (r *resolver) flushPanic() {
	if p := r.panic; p != nil {
		r.panic = nil
		r.emit(p, r.writer(p.Event.Writer).ident(p.Event.Group))
	}
}

// emit gives the event to the caller.
func (r *resolver) emit(it *item.Item, id *identity) {
	if r.failure.isHeld {
		r.flushFailure()
	}
	e := &it.Event
	s := r.src
	s.events++
	s.formats[it.Dialect][it.Envelope]++
	if e.Kind == raftdiag.Garbled {
		s.events--
		s.garbled++
		if it.Dialect == dialect.Events {
			s.lostEvents++
		}
	}
	if it.Dialect == dialect.Openraft {
		r.leaders.completeResponse(e)
	}
	if it.Flaw != 0 && it.Dialect == dialect.Events {
		s.countFlaw(it)
	}
	s.countStamp(e.Time)
	if e.Node == 0 && e.Kind != raftdiag.Garbled {
		for len(id.zero) <= r.srcNo {
			id.zero = append(id.zero, 0)
		}
		id.zero[r.srcNo]++
	}
	if s.emit != nil {
		s.emit(e)
	}
}

// finish emits everything that is still held back.
func (r *resolver) finish() {
	r.releaseItems(true)
	for _, all := range r.writers {
		for _, w := range all.list {
			r.flush(w)
			if open := r.freeform.open[w]; open != nil {
				r.closeMessage(w, open)
			}
		}
	}
	r.closeAll()
	r.flushFailure()
	r.flushPanic()
}
