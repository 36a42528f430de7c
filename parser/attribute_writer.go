package parser

import (
	"cmp"
	"slices"
	"strings"
	"unsafe"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// writerParts are the writers that share a name. There is one, unless logs were concatenated: then a new part begins
// wherever the clock jumps back.
type writerParts struct {
	heading     slogHeading
	list        []*writer
	merged      bool           // lines of several nodes are interleaved
	hasUnnamed  bool           // some event in the window does not name its node
	namedNode   model.NodeID   // from the prefix, file name or label, or 0
	selves      []model.NodeID // the sender ID of each part in the window
	symptoms    bool           // a rule matched one of its lines as a symptom
	isServer    bool           // see provesServer
	isDated     bool           // some event has a time
	isBystander bool           // it is another program in a bundle
	starts      declaredStarts
	hasEnds     bool
	ends        []model.NodeID // the nodes that send or receive every described message in the window
}

// maxParts limits the concatenated logs in a source.
const maxParts = 256

// A writer is one process, as identified by its lines.
type writer struct {
	name           string
	all            *writerParts
	part           int
	begin, latest  model.Stamp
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
	links          openLinks
	panics         int
	lastCrash      model.Position
	openRun        bool
	named          map[string]bool // groups seen
	only           string          // the group, if named has exactly one
	namedNode      model.NodeID    // node_id=, 0 if none
	isComplete     bool            // the stream has been read to its end
	sends          model.NodeID    // caches self once isComplete
	terms          map[termKey]model.Term
	assignedNode   model.NodeID // see numberUnnamedLogs
	roleChange     roleChange
	stages         messageStages
	describer      *describerState // nil until Describe output is seen
}

// An identity collects the evidence about which node is behind one writer and group.
//
// The most used fields come first: with many groups, every cache line touched is a miss.
type identity struct {
	group string
	w     *writer
	self  model.NodeID // from= of its messages, or leader= while it leads
	other model.NodeID // a conflicting value for self
	to    model.NodeID // to= of the messages that it receives
	named model.NodeID // the first writer that its statements name
	last  model.Index  // last index in its latest log row
	noted bool         // noteGroup has been called
	toAll bool         // all received messages agree on to

	selfName string // of self; empty in an identity that was restored from a state

	// states means that role and now are valid, rows that last is.
	states, rows bool
	role         model.Role
	sampled      bool
	openRun      bool

	histories    []cachedHistory
	now          [2]uint64      // term and commit
	term, commit uint64         // of this run
	sent         []messageEnds  // distinct endpoints of the received messages
	few          [2]messageEnds // initial backing array of sent
	runs         int
	zero         []int64 // events without a node, by source
}

// A messageEnds is a message's sender and receiver.
type messageEnds struct{ from, to model.NodeID }

func newWriter(name string, all *writerParts) *writer {
	w := &writer{name: name, all: all, part: len(all.list),
		idents: map[string]*identity{}, blocks: map[blockKey]*readyBlock{}, named: map[string]bool{}}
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
func (r *resolver) nodeByName(name string) model.NodeID {
	if r.node != 0 {
		return r.node
	}
	if n := writerNumber(name); n.ok {
		return model.NodeID(n.n)
	}
	if s := r.st.sources[0]; !s.pipe {
		return model.NodeID(s.nameNumber().n)
	}
	return 0
}

// advanceWriter records a line's timestamp. It starts a new part if the clock jumps back far enough to indicate a
// concatenated log.
func (r *resolver) advanceWriter(w *writer, t model.Stamp) *writer {
	const minJump = model.Stamp(2e9)
	w.lines++
	isRewound := w.latest-t > minJump && w.lines > 20 && t-w.begin < (w.latest-w.begin)/2
	switch {
	case t == model.NoStamp:
	case isRewound && !w.all.merged && len(w.all.list) < maxParts:
		w = newWriter(w.name, w.all)
		w.lines, w.begin, w.latest = 1, t, t
		r.recent = w
	case w.latest == model.NoStamp:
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

type termKey struct {
	group string
	node  model.NodeID
}

// rememberTerm remembers the term of a node of raft-rs, which logs a line each time
// that it changes.
func (w *writer) rememberTerm(it *item.Item) {
	e := &it.Event
	isRoleChange := it.Dialect == dialect.RaftRs && e.Symptom.Sign == model.RoleTaken
	if !isRoleChange || !e.Has(model.HasTerm) || len(e.Symptom.Self) == 0 {
		return
	}

	if n, ok := ascii.ParseUint([]byte(strings.TrimPrefix(e.Symptom.Self[0], "tikv-peer-"))); ok {
		if w.terms == nil {
			w.terms = map[termKey]model.Term{}
		}
		w.terms[termKey{e.Group, model.NodeID(n)}] = e.Term
	}
}

// addTerm completes a message that raft-rs logged before it set the term. Votes
// carry their own.
func (w *writer) addTerm(it *item.Item) {
	e := &it.Event
	lacksTerm := e.Kind == model.Sent && !e.Has(model.HasTerm) && e.Type.IsNetwork()
	if !lacksTerm || e.Type == model.MsgVote || e.Type == model.MsgPreVote {
		return
	}
	if t := w.terms[termKey{e.Group, e.Node}]; t > 0 {
		e.Term, e.Set = t, e.Set|model.HasTerm
	}
}

// noteNamedNode notes the node that a line names as its own.
func (w *writer) noteNamedNode(n model.NodeID) {
	if w.namedNode == 0 {
		w.namedNode = n
	}
	if w.namedNode != n {
		w.all.merged = true
	}
}

// noteWriter notes the node that an event names as its writer, if any. A process may have another ID in each group.
func (id *identity) noteWriter(e *model.Event) {
	if e.Node == 0 {
		return
	}

	id.named = cmp.Or(id.named, e.Node)
	if e.Group == "" || id.named != e.Node {
		id.w.noteNamedNode(id.named)
		id.w.noteNamedNode(e.Node)
	}
}

// namesIn returns the names behind the hashed IDs of an event.
func namesIn(e *model.Event) model.NodeNames {
	names := model.NodeNames{}
	if e.Writer != "" {
		names.Add(e.Writer)
	}
	if e.Trace.Names != nil {
		for _, name := range *e.Trace.Names {
			names.Add(name)
		}
	}
	return names
}

// learn updates the identity from one of its events.
func (id *identity) learn(e *model.Event) {
	var self model.NodeID
	switch e.Kind {
	case model.Sent, model.HandedOver:
		if hasNetworkSender(e) {
			self = e.From
		}
	case model.LogRow:
		if e.Has(model.HasLast) {
			id.last, id.rows = e.Last, true
		}
		return
	case model.State:
		id.role, id.states = e.Role, e.Has(model.HasTerm|model.HasCommit|model.HasRole)
		if id.states {
			id.now = [2]uint64{uint64(e.Term), uint64(e.Commit)}
		}
		if e.Role == model.Leader && e.Has(model.HasLead) {
			self = e.Lead
		}
	case model.Received:
		if e.Has(model.HasTo) && e.To != 0 {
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
		id.self, id.selfName = self, namesIn(e).NodeName(self)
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

	var at model.NodeID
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
	case model.Booted:
		if id.openRun {
			id.runs++
			id.openRun = false
		}
		id.sampled = false
		return
	case model.Panicked: // ends the run of every group
		if id.w.openRun && !errclass.IsThreadPanic(e.Text) {
			id.w.panics++
			id.w.openRun = false
		}
		return
	case model.State:
		isAttributedElsewhere := e.Node != 0 && it.Dialect != dialect.ReadyLoop
		if id.w.all.merged || !e.Has(model.HasTerm|model.HasCommit) || isAttributedElsewhere {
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
