package parser

import (
	"cmp"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// A statement or a mapped line says what it is and who wrote it, so it goes from its reader to the store without attribution. It takes
// only two things from earlier lines: the request that a response answers, and the group of a log that has one. In return it tells the
// resolver whose log this is, for the lines that name no node.

// statedSoFar is what the statements of a stream have shown.
type statedSoFar struct {
	facts   item.Facts
	members map[model.NodeID]bool     // the writers of messages, and the nodes in a start or a membership
	recent  [cachedNodes]model.NodeID // some of the members

	lastSend struct {
		model.Message
		group string
		time  model.Stamp
		line  int64
	}
}

func (s *statedSoFar) addMember(n model.NodeID) {
	cached := &s.recent[n%cachedNodes]
	if n == *cached {
		return
	}
	if s.members == nil {
		s.members = map[model.NodeID]bool{}
	}
	s.members[n], *cached = true, n
}

// addDeclared emits the event of a statement or of a mapped line.
func (r *resolver) addDeclared(it *item.Item, at int64) {
	e, shape := &it.Event, it.Shape
	if e.Writer == "" {
		e.Writer = r.defaultWriter
	}
	w := r.placeLine(r.writer(e.Writer), it, at)
	if w.describer != nil {
		r.flush(w)
	}

	if !r.firstPass {
		r.src.countStatement(it, at)
	} else if !r.isProse() {
		r.census.addItem(it, r.at)
	}
	if !shape.IsMessage && shape.Rule == 0 && isResult(shape.Text) && !r.countsResults() {
		return
	}

	r.stated.facts |= item.StatedBy(e, shape.IsOfLibrary)
	r.src.recordStats.IsStated = r.reading.IsStated()
	if shape.Text == stage.Created.Text || shape.Text == stage.Stepped.Text {
		r.addMessageAtLibrary(w, it)
		return
	}

	r.hasSends = r.hasSends || e.Has(model.HasType) && e.Kind != model.Received
	if shape.IsMessage {
		r.addDeclaredMessage(w, it)
	} else {
		r.addDeclaredFact(w, it)
	}
}

func (r *resolver) addDeclaredMessage(w *writer, it *item.Item) {
	e, shape := &it.Event, it.Shape
	r.stated.addMember(e.Node)
	if shape.IsOfLibrary && r.addMessageToItself(w, it) || isLocal(e.Type) {
		return
	}

	setOwnEnd(e)
	if isToItself := e.From == e.To && e.From != 0; isToItself && r.reading.AddressesItself {
		return
	}

	// A response has its receiver in its request. The user wants a mapped line read, and check asks for its peer.
	if !hasPeer(e) {
		isReturned := e.Kind == model.Sent && e.Type.IsResponse() && !shape.IsOfLibrary
		isOutsideLedger := r.reading.IsVerified && shape.Stages == 0
		if !isReturned && !isOutsideLedger && shape.Rule == 0 {
			r.skipMessage(it, lacksPeer)
			return
		}
	}

	if !r.firstPass && r.reading.UseOf(r.order()) != meaning.AsProse {
		r.src.recordStats.addMessage(it)
	}
	r.emitDeclared(w, it)
}

// addMessageAtLibrary emits a message that the library has created or has been given, unless it is one of the library's own, such as
// MsgStorageAppend, or the leader's acknowledgement to itself.
func (r *resolver) addMessageAtLibrary(w *writer, it *item.Item) {
	e := &it.Event
	if e.Kind == model.StepFailed && e.Node != 0 {
		e.To, e.Set = cmp.Or(e.To, e.Node), e.Set|model.HasTo
	}
	setOwnEnd(e)

	if isOwn := !e.Type.IsNetwork() || markStorageThreads(it) || e.From == e.To; !isOwn {
		r.emitDeclared(w, it)
	}
}

func (r *resolver) addDeclaredFact(w *writer, it *item.Item) {
	e := &it.Event
	switch e.Kind {
	case model.SendFailed:
		r.completeFailedSend(it)

	case model.Booted, model.ConfigChanged:
		w.all.heading.apply(it)
		for n := range item.NodesOf(e) {
			r.stated.addMember(n)
		}

		if e.Kind == model.Booted {
			w.all.starts.add(it)
		} else if isBeforeBootstrap := e.Config == nil; isBeforeBootstrap {
			r.addSignOfLife(it)
			return
		}

	case model.Applied:
		if !r.reading.HasCommits(r.order()) {
			r.emitDeclared(w, inferCommit(it))
		}
	}
	r.emitDeclared(w, it)
}

func (r *resolver) completeFailedSend(it *item.Item) {
	// In a program's own "send failed", the key node may have the receiver. A member has logged its start or a message before.
	e := &it.Event
	if it.Shape.Rule == 0 && r.reading.IsStated() && !r.isMember(e.Node) {
		e.Node = 0
	}

	if e.Has(model.HasType | model.HasPeer) {
		e.From, e.To, e.Set = e.Node, e.Peer, e.Set|model.HasTo
		if e.From != 0 {
			e.Set |= model.HasFrom
		}
	}
}

// emitDeclared gives an event to the store, behind the lines that are held back.
func (r *resolver) emitDeclared(w *writer, it *item.Item) {
	e, shape := &it.Event, it.Shape
	if e.Group == "" && item.Ungrouped(e.Kind) == item.OnlyGroup && !r.setOnlyGroup(w, e) {
		return
	}

	id := w.ident(e.Group)
	id.noteWriter(e)
	r.noteLeader(e)
	it.Dialect = dialectOf(it)
	if !r.firstPass {
		r.src.recordStats.addStatement(it)
		if isOfRPC := shape.IsMessage && !shape.IsOfLibrary; isOfRPC || r.reading.HasRPCs(r.order()) {
			r.completeFromHistory(w, it)
		}
	}

	// A mapping may have no hole for the node, and a Ready of a merged stream gets its node from the lines within it.
	if e.Node == 0 || len(w.blocks) > 0 {
		r.attribute(w, nil, it)
		return
	}

	r.noteIdentity(id)
	if e.Kind == model.Sent && e.From != id.self && !shape.IsWhole {
		id.learn(e)
	}
	if r.firstPass {
		return
	}

	r.countRuns(it, id)
	if w.all.merged {
		r.noteStatedLink(w, e)
	}
	if len(r.held) == 0 && r.panic == nil {
		r.emit(it, id)
	} else {
		r.emitInOrder(it, id, nil)
	}
}

// noteStatedLink tracks the message of a statement for the send errors that name no node. A duplicated line counts once.
func (r *resolver) noteStatedLink(w *writer, e *model.Event) {
	if e.Kind == model.Sent {
		last := &r.stated.lastSend
		isAtOnce := e.Time == last.time && e.Time != model.NoStamp && r.at == last.line+1
		last.line = r.at
		if isAtOnce && e.Message == last.Message && e.Group == last.group {
			return
		}
		last.Message, last.group, last.time = e.Message, e.Group, e.Time
	}
	w.links.attribute(e, r.at)
}

// isResult reports whether a text is that of a client's result, which a program on a library may log as its only statement.
func isResult(text string) bool {
	return text == stage.ProposalDone.Text || text == stage.ProposalFailed.Text
}

// countsResults reports whether other lines show the log to be about Raft.
func (r *resolver) countsResults() bool {
	return r.reading.UseOf(r.order()).IsOfProgram() || r.census.hasExactRaft
}
