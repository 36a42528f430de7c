package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// askExact is the advice for a finding that depends on inferred fields.
const askExact = "log the term, index and recipient of each message (raftdiag explain logging)"

// askFormat is the advice for a finding that depends on heuristically parsed lines.
const askFormat = "check the quoted lines against the program's source, or describe the log in a format file " +
	"(raftdiag explain format-files)"

// restsOnInference reports whether p is weak evidence: some of its fields were inferred from earlier lines, and the log at
// the message's other end does not confirm them.
func (in *input) restsOnInference(p timeline.Proof) bool {
	// An inferred role or commit index is reliable, since it persists from line to line.
	const keyFields = model.InferredTerm | model.InferredTo | model.InferredIndex
	e := p.Event()
	if e.Set&keyFields == 0 {
		return false
	}

	c := timeline.Channel{From: e.From, To: e.To, Type: e.Type}
	here := int32(p.I)
	switch e.Kind {
	case model.Sent:
		c.From = p.Lane.Node
		pair := in.timeline.Pair(c)
		k, ok := slices.BinarySearch(pair.Sends, here)
		return !ok || pair.ReceiveOf[k] < 0
	case model.Received:
		c.To = p.Lane.Node
		pair := in.timeline.Pair(c)
		k, ok := slices.BinarySearch(pair.Receives, here)
		return !ok || pair.SendOf[k] < 0
	}
	return true
}

// isHeuristic reports whether p was parsed heuristically rather than by an exact rule.
func (in *input) isHeuristic(p timeline.Proof) bool {
	switch e := p.Event(); e.Kind {
	case model.RuleBroken:
		return e.Has(model.InferredText)
	case model.Panicked: // the runtime's wording is the same in any log
		return false
	}
	return in.shows.IsGuessedAt(p)
}

// isProven reports whether the lines of a violation prove it. Heuristically parsed lines prove no fault of safety or
// identity, since they may be attributed to the wrong node.
func (in *input) isProven(v *violation) bool {
	needsExactLines := v.Unsafe || causes.Has(v.Name, causes.NeedsExactLines)
	return !slices.ContainsFunc(v.Evidence, func(q model.Quote) bool {
		return in.inferred[q.Position()] || needsExactLines && q.IsHeuristic
	})
}

// isInferred reports whether a line that has been quoted rests on inferred fields.
func (in *input) isInferred(q model.Quote) bool { return in.inferred[q.Position()] }

// areAllInferred reports whether one wrong guess at a term or a recipient would give the same lines.
func (in *input) areAllInferred(proof []model.Quote) bool {
	return !slices.ContainsFunc(proof, func(q model.Quote) bool { return !in.isInferred(q) })
}
