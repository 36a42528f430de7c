package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Where a program has a documented statement, no other line supplies the same fact. The reading knows the statements of its sample,
// and this file adds those that first appear later.

// statedSoFar is what the statements of a stream have shown.
type statedSoFar struct {
	facts   item.Facts
	members map[raftdiag.NodeID]bool // those that lines of a start or of the membership name
}

func (r *resolver) statedFacts() item.Facts { return r.reading.Stated | r.stated.facts }

// addDocumented emits the event of a statement.
func (r *resolver) addDocumented(w *writer, it *item.Item) {
	e := &it.Event
	r.stated.facts |= item.StatedBy(e, it.Shape.IsOfLibrary)
	if it.Shape.IsMessage {
		r.addStatedMessage(w, it)
		return
	}

	if e.Kind == raftdiag.Booted || e.Kind == raftdiag.ConfigChanged {
		if r.stated.members == nil {
			r.stated.members = map[raftdiag.NodeID]bool{}
		}
		for n := range item.NodesOf(e) {
			r.stated.members[n] = true
		}
	}

	if isBeforeBootstrap := e.Kind == raftdiag.ConfigChanged && e.Config == nil; isBeforeBootstrap {
		r.addSignOfLife(it)
		return
	}
	r.addFact(w, it)
}

// admitsGuess reports whether a guessed event counts beside the statements, and takes from it what those show.
func (r *resolver) admitsGuess(it *item.Item) bool {
	e, s := &it.Event, it.Shape
	stated := r.statedFacts()
	if stated == 0 || s.IsMapped || e.Kind == raftdiag.SymptomSeen {
		return true
	}

	fact := item.FactOf(e)
	if s.IsFailure {
		fact = item.FailedSends
	}

	if stated&item.Commits != 0 && !s.IsMessage && e.Kind != raftdiag.RuleBroken {
		e.Commit, e.Set = 0, e.Set&^raftdiag.HasCommit
	}
	isRepeat := fact != 0 && stated&fact == fact && !s.IsVariant
	if !r.reading.StatesMessages() {
		return !isRepeat || fact == item.Roles // the state of a node may have more than its role
	}

	isUnverified := s.NeedsVerification(e) && !s.IsVerified && !s.IsVariant
	return !isRepeat && !isUnverified && r.namesOnlyMembers(e)
}

func (r *resolver) namesOnlyMembers(e *raftdiag.Event) bool {
	for n := range item.NodesOf(e) {
		if !r.reading.IsMember(n) && !r.stated.members[n] {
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
