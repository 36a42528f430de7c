package messages

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// AskExact settles what rests on inferred facts.
const AskExact = "log the term, index and recipient of each message (raftdiag explain logging)"

// askFormat settles what rests on lines that were read by their words.
const askFormat = "check the quoted lines against the program's source, or describe the log in a format file " +
	"(raftdiag explain format-files)"

// restsOnInference reports whether a line proves little: it leaves out a part of what it says, which
// was inferred from the lines before it, and the log of the message's other end does not agree.
func (in *Input) restsOnInference(p timeline.Proof) bool {
	const telling = raftdiag.InferredTerm | raftdiag.InferredTo | raftdiag.InferredIndex // a role and a commit index last
	e := p.Event()
	if e.Set&telling == 0 {
		return false
	}
	c := timeline.Channel{From: e.From, To: e.To, Type: e.Type}
	here := int32(p.I)
	switch e.Kind {
	case raftdiag.Sent:
		c.From = p.Lane.Node
		pair := in.t.Pair(c)
		k := slices.Index(pair.Sends, here)
		return k < 0 || pair.ReceiveOf[k] < 0
	case raftdiag.Received:
		c.To = p.Lane.Node
		pair := in.t.Pair(c)
		k := slices.Index(pair.Receives, here)
		return k < 0 || pair.SendOf[k] < 0
	}
	return true
}

// isReadByWords reports whether no exact rule read a line.
func (in *Input) isReadByWords(p timeline.Proof) bool {
	if in.o.ByWords == nil {
		return false
	}
	if e := p.Event(); e.Kind == raftdiag.RuleBroken {
		return e.Has(raftdiag.InferredText)
	}
	return in.o.ByWords(p.Position().Source)
}

// IsProven reports whether the lines of a violation prove it. Lines that were read by their words
// prove nothing unsafe, and no duplicate id: words can mistake who wrote a line.
func (in *Input) IsProven(v *raftdiag.Violation) bool {
	needsExactLines := v.Unsafe || v.Name == "duplicate-id"
	return !slices.ContainsFunc(v.Evidence, func(q raftdiag.Quote) bool {
		return in.inferred[q.Position()] || needsExactLines && in.guessed[q.Position()]
	})
}

// IsInferred reports whether a line that a check has quoted rests on inferred fields.
func (in *Input) IsInferred(q raftdiag.Quote) bool { return in.inferred[q.Position()] }
