package parser

import (
	"cmp"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// addGuess completes a guessed item with what the earlier lines have shown, and emits it.
func (r *resolver) addGuess(w *writer, it *item.Item) {
	e, s := &it.Event, it.Shape
	if w.describer != nil {
		r.flush(w)
	}

	switch {
	case !r.admitsGuess(w, it):
		r.addSignOfLife(it)
	case e.Kind == model.SymptomSeen:
		if !r.firstPass {
			r.src.countFreeform(e)
			r.emitInOrder(it, nil, nil)
		}
	case s.IsMessage:
		r.addStatedMessage(w, it)
	case r.census.usesLibrary && (e.Kind == model.Booted || e.Kind == model.ConfigChanged):
		// The library logs these itself, and a second boot would be a restart.
	case s.RepeatsRole && (r.firstPass || r.historyOf(w, e).isRoleRedundant(e)):
	default:
		r.addFact(w, it)
	}
}

func (r *resolver) addFact(w *writer, it *item.Item) {
	e := &it.Event
	if e.Kind == model.ProgressRow && e.Peer == e.Node && r.leader != 0 && !e.Has(model.HasMatch) {
		e.Node = r.leader // "S4 not accepted, nextIndex[4]: 3" is the leader's line about S4
	}

	if e.Kind == model.Applied && !r.reading.HasCommits(r.order()) {
		r.emitStatement(w, inferCommit(it))
	}
	r.emitStatement(w, it)
}

// inferCommit returns the commit of an applied entry. Without it, a log that has no commit index would seem stuck at its first entry.
func inferCommit(applied *item.Item) *item.Item {
	commit := *applied
	commit.Event.Kind = model.EntryCommitted
	commit.Event.Set |= model.InferredIndex
	return &commit
}

// addHarnessLine emits a violation that a test harness states. One without a node concerns the group, and any lane can hold it.
func (r *resolver) addHarnessLine(w *writer, it *item.Item) {
	e := &it.Event
	if e.Node == 0 {
		e.Node, e.Set = cmp.Or(r.leader, w.namedNode, 1), e.Set|model.InferredNode
	} else {
		w.noteNamedNode(e.Node)
	}
	r.attribute(w, nil, it)
}

// addStatedMessage decides the direction and the stage of a message.
func (r *resolver) addStatedMessage(w *writer, it *item.Item) {
	e := &it.Event
	if r.addMessageToItself(w, it) || isLocal(e.Type) {
		return
	}

	r.setDirection(w, it)
	if isToItself := e.From == e.To && e.From != 0; isToItself && e.Type == model.MsgProp { // a client's request to its own node
		e.Kind, e.Node, e.Message, e.Set = model.Proposing, e.To, model.Message{}, 0
		r.emitStatement(w, it)
		return
	} else if isToItself && r.reading.AddressesItself {
		return
	}

	isReturned := e.Kind == model.Sent && e.Type.IsResponse() && !it.Shape.IsOfLibrary // its request has the receiver

	// The broadcast of a vote is one of these.
	isHarmless := it.Shape.IsVerified || r.reading.IsVerified && it.Shape.Stages == 0

	switch {
	case e.Kind == model.NoKind:
		r.skipMessage(it, `nothing says whether they were sent or received; add "direction" or "node"`)
	case !hasPeer(e) && !isReturned && !isHarmless && it.Dialect == dialect.Fields:
		r.skipMessage(it, lacksPeer)
	case it.Shape.IsFailure:
		r.addFailedMessage(w, it)
	default:
		if !r.firstPass && r.reading.UseOf(r.order()) != meaning.AsProse {
			r.src.recordStats.addMessage(it)
		}
		r.emitStage(w, it)
	}
}

const lacksPeer = `no field has the other node; add "to" and "from"`

func hasPeer(e *model.Event) bool {
	return e.Kind == model.Sent && e.Has(model.HasTo) || e.Kind == model.Received && e.Has(model.HasFrom)
}

// addMessageToItself reports whether a library sends a message to its own node or to a storage thread, and emits what that shows.
func (r *resolver) addMessageToItself(w *writer, it *item.Item) bool {
	e := &it.Event
	isToItself := e.From == e.To && e.From != 0 && it.Shape.IsOfLibrary
	if !markStorageThreads(it) && !isToItself {
		return false
	}

	it.Dialect = dialectOf(it)
	r.resolveDirection(w, w.openDescriber(), it)
	return true
}

// isLocal reports whether messages of a type never leave their node.
func isLocal(t model.MessageType) bool {
	return t < model.MsgProp || t >= model.MsgUnreachable && t <= model.MsgCheckQuorum
}

// markStorageThreads replaces the IDs that etcd's raft reserves for its storage threads by flags, and reports whether it did.
func markStorageThreads(it *item.Item) bool {
	const applyThread = 1<<64 - 2 // the append thread follows
	e := &it.Event
	if e.From >= applyThread {
		e.From = 0
		it.Row |= item.FromThread
	}
	if e.To >= applyThread {
		e.To = 0
		it.Row |= item.ToThread
	}
	return it.Row&(item.FromThread|item.ToThread) != 0
}

// setDirection decides by the writer's ID what the words leave open, and fills in the writer's end of the message.
func (r *resolver) setDirection(w *writer, it *item.Item) {
	e := &it.Event
	if e.Kind == model.NoKind || it.Shape.HasWeakDirection {
		if r.firstPass {
			w.all.noteEnds(e.From, e.To)
		}
		meaning.Orient(e, it.Shape, r.knownNode(w, w.openDescriber(), e))
	}

	// "replying to AppendEntries from=1" names the sender of the request.
	namesRequester := e.Kind == model.Sent && e.Type.IsResponse() && !e.Has(model.HasTo) && e.Node != 0 && e.From != e.Node
	if namesRequester && e.Has(model.HasFrom) {
		e.To, e.From, e.Set = e.From, e.Node, e.Set|model.HasTo
	}
	setOwnEnd(e)
}

// setOwnEnd fills in the writer's end of a message.
func setOwnEnd(e *model.Event) {
	switch {
	case e.Node == 0:
	case (e.Kind == model.Sent || e.Kind == model.Created) && !e.Has(model.HasFrom):
		e.From, e.Set = e.Node, e.Set|model.HasFrom
	case (e.Kind == model.Received || e.Kind == model.Stepped) && !e.Has(model.HasTo):
		e.To, e.Set = e.Node, e.Set|model.HasTo
	}
}

// addFailedMessage emits the failure to send or to step a message.
func (r *resolver) addFailedMessage(w *writer, it *item.Item) {
	e := &it.Event
	switch {
	case e.Kind == model.Sent:
		// Raft created the message, even if only its failure is logged.
		made := *it
		made.Event.Text = ""
		made.Event.Set &^= model.HasText
		isLogged := r.statedFacts()&item.FactOf(e) != 0
		if e.Has(model.HasTerm) && it.Dialect == dialect.Fields && !isLogged && w.stages.add(&made) == firstStage {
			r.emitStatement(w, &made)
		}
		e.Kind, e.Peer, e.Set = model.SendFailed, e.To, e.Set|model.HasPeer
	case e.Type.IsResponse() && !it.Shape.IsOfLibrary: // a call has returned an error, so no response arrived
		e.Kind, e.Peer, e.Message, e.Set = model.SendFailed, e.From, model.Message{}, e.Set&model.HasText|model.HasPeer
	default:
		e.Kind = model.StepFailed
	}

	if e.Kind != model.SendFailed || e.Peer != 0 {
		r.emitStatement(w, it)
	}
}

// emitStage emits a message, unless an earlier line has reported the same step of its path.
func (r *resolver) emitStage(w *writer, it *item.Item) {
	switch w.stages.add(it) {
	case firstStage:
		r.emitStatement(w, it)
	case handOver:
		it.Event.Kind = model.HandedOver
		r.emitStatement(w, it)
	}
}

// skipMessage counts a line that looks like a message and cannot be read. Without a term it may be of another protocol.
func (r *resolver) skipMessage(it *item.Item, why string) {
	if s := it.Shape; !r.firstPass && !s.IsFailure && (it.Event.Has(model.HasTerm) || s.IsOfLibrary) && it.Dialect == dialect.Fields {
		r.src.recordStats.Unread.add(it.Event.Pos.Line, cmp.Or(s.Problem, why))
	}
}

// emitStatement attributes an event and emits it.
func (r *resolver) emitStatement(w *writer, it *item.Item) {
	e := &it.Event
	if e.Group == "" && item.Ungrouped(e.Kind) == item.OnlyGroup && !r.setOnlyGroup(w, e) {
		return
	}

	w.ident(e.Group).noteWriter(e)
	if !r.firstPass {
		r.src.recordStats.addStatement(it)
	}

	isProse := it.Dialect == dialect.Freeform
	needsHistory := !r.firstPass && (isProse || r.reading.HasRPCs(r.order()))
	commits := needsHistory && r.completeFromHistory(w, it) && isProse
	r.noteLeader(e)
	if isProse {
		r.noteMentions(e)
		if !r.firstPass {
			r.src.countFreeform(e)
		}
	}

	it.Dialect = dialectOf(it)
	r.attribute(w, nil, it)
	if commits {
		x := *it
		x.Event = model.Event{Kind: model.Committed, Set: model.HasCommit, Time: e.Time, Writer: e.Writer, Pos: e.Pos,
			Node: e.Node, Group: e.Group, Message: model.Message{Commit: e.Commit}}
		r.attribute(w, nil, &x)
	}
}

func (r *resolver) noteLeader(e *model.Event) {
	if e.Node != 0 && (e.Role == model.Leader || e.Kind == model.Sent && isAppendOrHeartbeat(e.Type)) {
		r.leader = e.Node
	}
}

// dialectOf returns the format under which an item is counted. A whole raftpb.Message identifies its library.
func dialectOf(it *item.Item) dialect.ID {
	switch {
	case it.Shape.IsOfRaftRs:
		return dialect.RaftRs
	case it.Shape.IsWhole:
		return dialect.Describe
	}
	return it.Dialect
}
