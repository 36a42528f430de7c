package parser

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Where a program has a documented statement, no other line supplies the same fact. The reading has applied that to the statements of
// its sample, and this file applies it to errors, and to the statements that first appear later.

func (r *resolver) statedFacts() item.Facts { return r.reading.Stated | r.stated.facts }

// admitsGuess reports whether a guessed event counts beside the statements, and takes from it what those show.
func (r *resolver) admitsGuess(w *writer, it *item.Item) bool {
	e, s := &it.Event, it.Shape
	stated := r.statedFacts()
	if stated == 0 || s.IsMapped || e.Kind == model.SymptomSeen {
		return true
	}

	isRepeat := s.Repeats(e, stated)
	isBeside := e.Kind == model.State || e.Kind == model.Booted || e.Kind == model.LogRow
	if isBeside && stated&item.CommitIndexes != 0 {
		e.Commit, e.Set = 0, e.Set&^model.HasCommit
	}
	if !r.reading.IsStated() {
		return !isRepeat || e.Kind == model.State // the state of a node may have more than its role
	}

	// In the log of one node, any other that a line names is its subject.
	if !s.IsVariant && !w.all.merged {
		e.Node = w.ident(e.Group).named
	}

	isUnverified := s.NeedsVerification(e) && !s.IsVerified
	mayStartOtherPart := e.Kind == model.Booted && e.Set&(model.HasTerm|model.HasLast|model.HasConfig) == 0
	maySetOtherQuorum := e.Kind == model.ConfigChanged && !s.IsVariant // no count can verify a list of voters
	isDoubtful := isUnverified || mayStartOtherPart || maySetOtherQuorum
	return !isRepeat && !isDoubtful && r.namesOnlyMembers(e)
}

func (r *resolver) isMember(n model.NodeID) bool {
	return r.stated.members[n] || r.reading.IsMember(n)
}

func (r *resolver) namesOnlyMembers(e *model.Event) bool {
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
	if r.firstPass || it.Shape.IsAdditional || e.Time == model.NoStamp {
		return
	}

	other := item.Item{Line: it.Line, Row: -1, Event: model.Event{Pos: e.Pos, Writer: e.Writer}}
	other.SetOtherLine(e.Time, it.Envelope)
	r.emitInOrder(&other, nil, nil)
}

// repeatsStatement reports whether a library's line shows a message or a start that a statement shows too. It would count twice.
func (r *resolver) repeatsStatement(it *item.Item) bool {
	stated := r.statedFacts() & (item.Messages | item.Starts)
	isDeclared := it.Dialect == dialect.Events || it.Dialect == dialect.Custom
	return stated != 0 && !isDeclared && it.Event.Kind != model.NoKind && stated&item.FactOf(&it.Event) != 0
}
