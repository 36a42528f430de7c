package parser

import (
	"cmp"
	"path/filepath"

	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// defaultWindow is how many lines of a stream are inspected in a first pass before any event is emitted. They decide, for
// example, whether the stream mixes several nodes.
const defaultWindow = 1 << 14

// A resolver attributes the items of one stream, in line order.
type resolver struct {
	appends lastAppends

	st            *stream
	window        int64
	line          int64 // lines of the source before the current block
	src           *source
	srcNo         int
	tail          string // the writer named by the latest heading
	defaultWriter string // of the lines that name none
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
	firstTime     model.Stamp // of its first line with a timestamp
	row           lastRow
	claimed       struct { // the newest event of a merged stream
		ev    model.Event
		line  int64
		node  model.NodeID
		block *readyBlock
	}
	panic   *item.Item // held back because its next lines may add detail
	panicAt int64
	kafka   map[string]item.KafkaMode // by writer; kept after the first pass
	failure heldFailure
	crashes crashesSoFar
	node    model.NodeID    // from the label
	named   map[string]bool // groups seen
	only    string          // the group, if named has exactly one

	reading   *meaning.Reading // nil if the stream was read elsewhere
	stored    StreamState      // what stands in for it then
	stated    statedSoFar
	mapped    mappedSoFar
	census    census
	histories map[historyKey]*nodeHistory
	leader    model.NodeID // the node that most recently logged a line as leader
	hasSends  bool         // the window shows messages being sent
	unnamed   unnamedLogs

	earlierDialects [dialect.Count]bool // of the sources before src
}

func newResolver(st *stream, window int64) *resolver {
	r := &resolver{st: st, window: window, kafka: map[string]item.KafkaMode{}, named: map[string]bool{}}
	r.unnamed.mentioned, r.unnamed.loggingNodes = map[model.NodeID]bool{}, map[model.NodeID]bool{}
	r.unnamed.senders = map[model.NodeID]bool{}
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
	r.firstTime = model.NoStamp
	r.src, r.srcNo, r.line = nil, -1, 0
	r.stated, r.mapped = statedSoFar{}, mappedSoFar{time: r.mapped.firstTime}
	r.histories, r.leader = map[historyKey]*nodeHistory{}, 0

	for name, was := range old {
		now := r.writer(name)
		now.all.merged, now.named, now.only = was.merged, was.list[0].named, was.list[0].only
		now.all.hasEnds, now.all.ends, now.all.hasUnnamed = was.hasEnds, was.ends, was.hasUnnamed
		now.all.starts = was.starts
		now.all.heading.isContradicted = was.heading.isContradicted
		for _, w := range was.list {
			now.all.selves = append(now.all.selves, w.self())
		}
	}
	r.recent = nil
}

// beginSource finishes the previous source and switches to s, unless s is current.
func (r *resolver) beginSource(s *source) {
	if r.src == s {
		return
	}
	if r.src != nil {
		r.finish()
		for d := range r.earlierDialects {
			r.earlierDialects[d] = r.hasDialect(dialect.ID(d))
		}
	}

	r.before += r.line
	r.src, r.line, r.row = s, 0, lastRow{}
	r.folder = ""
	if !s.pipe && s.label == "" {
		r.folder = folderName(s.name)
	}
	r.setTail("")

	r.srcNo++
	dir, name := filepath.Split(s.name)
	r.db = ovnDatabase(name)
	if r.db == "" {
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

// addItem emits an item whose time is known.
func (r *resolver) addItem(it *item.Item, at int64) {
	r.at = r.before + at
	switch {
	case r.reading.IsClosed() && r.completeMapped(it, at):
	case it.Shape != nil && it.Shape.IsDocumented && it.Role != item.UnreadLine:
		r.addDeclared(it, at)
	default:
		r.addUndeclared(it, at)
	}
}

// setTail starts the section of a writer, or ends it.
func (r *resolver) setTail(writer string) {
	label := r.src.label
	if r.src.node != 0 {
		label = ""
	}
	r.tail, r.defaultWriter = writer, cmp.Or(writer, label, r.src.writerName, r.folder)
}

// placeLine gives an item its position, and notes what it shows of its writer. It returns the part of that writer which has it.
func (r *resolver) placeLine(w *writer, it *item.Item, at int64) *writer {
	e := &it.Event
	w = r.advanceWriter(w, e.Time)
	w.all.isServer = w.all.isServer || provesServer(it)
	w.all.isDated = w.all.isDated || e.Time != model.NoStamp && e.Symptom != &item.OtherLine

	// Some loggers print whole seconds between the finer timestamps of others. Such a line is no older than the previous one.
	const whole = model.Stamp(1e9)
	mayBeCoarse := it.Envelope == envelope.GoLog || e.Kind == model.SymptomSeen
	isCoarse := mayBeCoarse && e.Time != model.NoStamp && e.Time%whole == 0
	if isCoarse && w.latest > e.Time && w.latest < e.Time+whole {
		e.Time = w.latest
	}

	e.Pos = model.Position{Source: r.src.name, Line: r.src.originalLine(at)}
	return w
}

// addUndeclared sets an item's position, group and node, and emits it.
func (r *resolver) addUndeclared(it *item.Item, at int64) {
	e := &it.Event
	if it.Role == item.FileHead {
		if it.Row != belowPrompt || r.src.label == "" {
			r.setTail(e.Writer)
			r.isBelowPrompt = it.Row == belowPrompt
		}
		return
	}
	isStatusCommand := r.isBelowPrompt && e.Kind == model.StatusSeen // it may query any node
	if r.tail != "" && e.Writer == "" && !isStatusCommand {
		e.Writer = r.tail
	}
	if it.Shape != nil && e.Node == 0 {
		e.Node = r.reading.NodeOf(r.order(), e.Writer)
	}
	if r.src.label != "" && r.src.node == 0 && e.Writer == "" {
		e.Writer = r.src.label
	}
	if e.Writer == "" {
		e.Writer = r.src.writerName
	}
	if e.Kind == model.StatusSeen {
		r.writer(e.Writer).all.isServer = true
		r.addStatusOutput(it, at)
		return
	}
	if it.Dialect == dialect.KRaft || len(r.kafka) > 0 {
		r.checkKafkaMode(it)
	}
	if r.folder != "" && e.Writer == "" {
		e.Writer = r.folder
	}
	if it.Shape != nil && !r.firstPass {
		r.src.countStatement(it, at)
	}
	if it.Role == item.UnreadLine {
		return
	}
	if it.NamesLibrary {
		r.src.namesLibrary[it.Dialect] = true
	}
	if it.Version != nil && !r.firstPass {
		r.src.addVersion(e.Writer, it.Version)
	}
	isHint := it.Role == item.Hint || it.Role == item.RaftHint || it.Role == item.ModuleHint
	if isHint && (r.firstPass || !r.acceptsHint(it)) {
		return
	}
	if it.Role == item.PeerFailure && (r.writers[e.Writer] == nil || !r.writer(e.Writer).printsMessages()) {
		return
	}
	if it.Role == item.MissingAddress && !r.hasSends {
		return
	}
	if it.Role == item.OwnFailure && (r.writers[e.Writer] == nil || !r.acceptsFailures(r.writer(e.Writer))) {
		return
	}
	w := r.writer(e.Writer)
	if it.Role == item.SlogHead {
		w.all.heading.node = e.Node
		return
	}
	w.all.heading.apply(it)
	if w.isPrivateCopy || e.Symptom != nil {
		w.skipPrivateCopy(it)
	}
	w = r.placeLine(w, it, at)
	if it.Effect != crash.None {
		if !r.firstPass {
			r.addCrashItem(w, it)
		}
		return
	}
	if e.Kind == model.Booted {
		w.all.starts.add(it)
	}
	r.hasSends = r.hasSends || e.Has(model.HasType) && e.Kind != model.Received && e.Kind != model.SymptomSeen
	if it.Part != item.NoPart {
		r.addDescriberPart(w, it)
		return
	}
	if r.firstPass {
		if it.Shape == nil || !r.isProse() {
			r.census.addItem(it, r.at)
		}
	}
	if it.Role == item.HarnessLine {
		r.addHarnessLine(w, it)
		return
	}
	if it.Shape != nil {
		r.addGuess(w, it)
		return
	}
	if r.reading.UseOf(r.order()) == meaning.AsRecords && it.Dialect == dialect.RaftRs && e.Kind == model.Sent {
		w.stages.addOfLibrary(e)
	}
	if w.describer != nil && e.Kind != model.SymptomSeen {
		r.flush(w)
	}
	if e.Kind == model.SymptomSeen {
		r.setOVNGroup(it)
		w.all.starts.muteLibrary(it)
		if r.reading.IsClosed() && isUnexplainedError(e.Symptom) && !w.all.merged {
			e.Node = cmp.Or(e.Node, w.namedNode)
		}
		if !r.firstPass {
			w.all.symptoms = w.all.symptoms || it.Dialect != dialect.None
			w.rememberTerm(it)
			w.roleChange.note(it, r.at)
			r.emitInOrder(it, nil, nil)
		}
		return
	}

	var h *head
	switch it.Role {
	case item.ProgressHead, item.MessageHead, item.EntryHead:
		total, first := int64(-1), model.Index(0)
		if e.Has(model.HasCount) {
			total = int64(min(e.Count, 1<<40))
		}
		if e.Has(model.HasFirst) {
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
		case model.State, model.Ready, model.LogRow:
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
	if it.Shape == nil && r.repeatsStatement(it) {
		return
	}

	var id *identity
	if h != nil {
		id = h.id
	} else {
		id = w.ident(e.Group)
	}

	r.noteIdentity(id)
	if e.Node == 0 || it.Dialect.SometimesNamesNode() {
		id.learn(e)
	}
	if r.firstPass {
		w.all.hasUnnamed = w.all.hasUnnamed || e.Node == 0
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
		isOwnMessage := it.Dialect == dialect.Freeform && e.Kind == model.Received && e.From == id.self
		if e.Node == 0 && id.other == 0 && !isOwnMessage {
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
	} else if e.Time != model.NoStamp && !r.isOtherSection(e.Writer) {
		s.lastOther = max(s.lastOther, e.Time)
	}

	if s.emit != nil {
		s.emit(e)
	}
}

// isOtherSection reports whether a writer is a section of the file, such as "==> Audit <==", with no recognised line so far.
// Its clock may be in another zone, so its times do not extend the log.
func (r *resolver) isOtherSection(writer string) bool {
	w := r.writers[writer]
	return r.tail != "" && w != nil && !w.symptoms
}

// noteIdentity notes the group of an identity, once.
func (r *resolver) noteIdentity(id *identity) {
	if !id.noted && id.group != "" {
		r.noteGroup(id.w, id.group)
	}
	id.noted = true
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
func (r *resolver) setOnlyGroup(w *writer, e *model.Event) bool {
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

// emitOrHoldPanic emits an event, but holds back a panic to merge its following lines into it.
func (r *resolver) emitOrHoldPanic(it *item.Item, id *identity) {
	if it.Role == item.PanicPart {
		if p := r.panic; p != nil && isSameWriter(&p.Event, &it.Event) && it.Event.Pos.Line-r.panicAt <= 3 {
			r.panicAt = it.Event.Pos.Line
			e := &p.Event
			e.Node = cmp.Or(it.Event.Node, e.Node)
			if !e.Has(model.HasCommit) && it.Event.Has(model.HasCommit) {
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
		if !r.deferCrash(p) {
			r.emit(p, r.writer(p.Event.Writer).ident(p.Event.Group))
		}
	}
}

// emit gives the event to the caller.
func (r *resolver) emit(it *item.Item, id *identity) {
	if r.failure.isHeld {
		r.flushFailure()
	}

	e := &it.Event
	if r.crashes.isRead && e.Node != 0 {
		r.noteEvent(e)
	}

	s := r.src
	s.events++
	s.formats[it.Dialect][it.Envelope]++
	if e.Kind == model.Garbled {
		s.events--
		s.garbled++
		if it.Dialect == dialect.Events {
			s.lostEvents++
		}
	}

	if it.Dialect == dialect.Openraft {
		r.appends.completeResponse(e)
	}
	if it.Flaw != 0 && it.Dialect == dialect.Events {
		s.countFlaw(it)
	}

	s.countStamp(e.Time)
	if id != nil && id.w.all.merged {
		s.noteNodeless(e, len(r.named) > 0)
	}
	if e.Node == 0 && e.Kind != model.Garbled && e.Kind != model.Called { // the pulse of a process has no node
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
		}
	}

	r.closeAll()
	r.flushFailure()
	r.flushPanic()
	for len(r.crashes.pending) > 0 {
		r.settleOldestCrash()
	}
}
