package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/stage"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Where a program has a documented statement, no other line supplies the same fact. The reading knows the statements of its sample,
// and this file adds those that first appear later.

// statedSoFar is what the statements of a stream have shown.
type statedSoFar struct {
	facts   item.Facts
	members map[raftdiag.NodeID]bool     // the writers of messages, and the nodes in a start or a membership
	recent  [cachedNodes]raftdiag.NodeID // some of the members

	lastSend struct {
		raftdiag.Message
		group string
		time  raftdiag.Stamp
		line  int64
	}
}

func (s *statedSoFar) addMember(n raftdiag.NodeID) {
	cached := &s.recent[n%cachedNodes]
	if n == *cached {
		return
	}
	if s.members == nil {
		s.members = map[raftdiag.NodeID]bool{}
	}
	s.members[n], *cached = true, n
}

func (r *resolver) statedFacts() item.Facts { return r.reading.Stated | r.stated.facts }

// addDocumented emits the event of a statement.
func (r *resolver) addDocumented(w *writer, it *item.Item) {
	e := &it.Event
	if !it.Shape.IsMessage && isResult(it.Shape.Text) && it.Shape.Rule == 0 && !r.countsResults() {
		return
	}

	r.stated.facts |= item.StatedBy(e, it.Shape.IsOfLibrary)
	r.src.recordStats.IsStated = r.reading.IsStated()
	if it.Shape.IsMessage {
		r.stated.addMember(e.Node)
		r.addStatedMessage(w, it)
		return
	}

	// In a program's own "send failed", the key node may have the receiver. A member has logged its start or a message before.
	if e.Kind == raftdiag.SendFailed && it.Shape.Rule == 0 && r.reading.IsStated() && !r.isMember(e.Node) {
		e.Node = 0
	}
	if e.Kind == raftdiag.SendFailed && e.Has(raftdiag.HasType|raftdiag.HasPeer) {
		e.From, e.To, e.Set = e.Node, e.Peer, e.Set|raftdiag.HasTo
		if e.From != 0 {
			e.Set |= raftdiag.HasFrom
		}
	}
	if e.Kind == raftdiag.Booted || e.Kind == raftdiag.ConfigChanged {
		for n := range item.NodesOf(e) {
			r.stated.addMember(n)
		}
	}

	if isBeforeBootstrap := e.Kind == raftdiag.ConfigChanged && e.Config == nil; isBeforeBootstrap {
		r.addSignOfLife(it)
		return
	}
	r.addFact(w, it)
}

// namesItsNode reports whether an item is a statement that needs no attribution.
func namesItsNode(it *item.Item) bool {
	return it.Shape != nil && it.Shape.IsDocumented && it.Event.Node != 0
}

// noteStatedLink tracks the message of a statement for the send errors that name no node. A duplicated line counts once.
func (r *resolver) noteStatedLink(w *writer, e *raftdiag.Event) {
	if e.Kind == raftdiag.Sent {
		last := &r.stated.lastSend
		isAtOnce := e.Time == last.time && e.Time != raftdiag.NoStamp && r.at == last.line+1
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

// admitsGuess reports whether a guessed event counts beside the statements, and takes from it what those show.
func (r *resolver) admitsGuess(it *item.Item) bool {
	e, s := &it.Event, it.Shape
	stated := r.statedFacts()
	if stated == 0 || s.IsMapped || e.Kind == raftdiag.SymptomSeen {
		return true
	}

	isRepeat := s.Repeats(e, stated)
	isBeside := e.Kind == raftdiag.State || e.Kind == raftdiag.Booted || e.Kind == raftdiag.LogRow
	if isBeside && stated&item.CommitIndexes != 0 {
		e.Commit, e.Set = 0, e.Set&^raftdiag.HasCommit
	}
	if !r.reading.IsStated() {
		return !isRepeat || e.Kind == raftdiag.State // the state of a node may have more than its role
	}

	isUnverified := s.NeedsVerification(e) && !s.IsVerified
	mayStartOtherPart := e.Kind == raftdiag.Booted && e.Set&(raftdiag.HasTerm|raftdiag.HasLast|raftdiag.HasConfig) == 0
	maySetOtherQuorum := e.Kind == raftdiag.ConfigChanged && !s.IsVariant // no count can verify a list of voters
	return !isRepeat && !isUnverified && !mayStartOtherPart && !maySetOtherQuorum && r.namesOnlyMembers(e)
}

func (r *resolver) isMember(n raftdiag.NodeID) bool {
	return r.stated.members[n] || r.reading.IsMember(n)
}

func (r *resolver) namesOnlyMembers(e *raftdiag.Event) bool {
	for n := range item.NodesOf(e) {
		if !r.isMember(n) {
			return false
		}
	}
	return true
}

// addSignOfLife emits a line that only shows that its process runs.
func (r *resolver) addSignOfLife(it *item.Item) {
	e := &it.Event
	if r.firstPass || it.Shape.IsAdditional || e.Time == raftdiag.NoStamp {
		return
	}

	other := item.Item{Line: it.Line, Row: -1, Event: raftdiag.Event{Pos: e.Pos, Writer: e.Writer}}
	other.SetOtherLine(e.Time, it.Envelope)
	r.emitInOrder(&other, nil, nil)
}

// repeatsStatement reports whether a library's line shows a message or a start that a statement shows too. It would count twice.
func (r *resolver) repeatsStatement(it *item.Item) bool {
	stated := r.statedFacts() & (item.Messages | item.Starts)
	isDeclared := it.Dialect == dialect.Events || it.Dialect == dialect.Custom
	return stated != 0 && !isDeclared && it.Event.Kind != raftdiag.NoKind && stated&item.FactOf(&it.Event) != 0
}
