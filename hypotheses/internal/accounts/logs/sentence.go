package logs

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The values and clauses that the sentences of several files share.

// sayIndex returns an index that a line shows or implies.
func sayIndex(at timeline.Proof, i model.Index) say.Value { return say.Index(at, int64(i)) }

// sayNonzeroIndex is sayIndex for a value that is 0 if the line lacks it.
func sayNonzeroIndex(at timeline.Proof, i model.Index) say.Value {
	if i == 0 {
		return say.Value{}
	}
	return sayIndex(at, i)
}

// sayTerm returns a term that a line shows or implies.
func sayTerm(at timeline.Proof, t model.Term) say.Value { return say.Term(at, int64(t)) }

// sayTenure returns the term of a leader whose log is given.
func sayTenure(ten *timeline.Tenure) say.Value { return sayTerm(ten.Lane.Proof(ten.Begin), ten.Term) }

// sayText returns the error or the operation that a line names, if it does.
func sayText(at timeline.Proof) say.Value {
	if !at.OK() || at.Event().Text == "" {
		return say.Value{}
	}
	return say.Field(at, model.HasText)
}

// sayError is sayText for a sentence that needs the error.
func sayError(at timeline.Proof) say.Value {
	if at.OK() && at.Event().Text == "" {
		return say.Words("an error")
	}
	return sayText(at)
}

// sayType returns the program's name for a type of message.
func (in *input) sayType(t model.MessageType) say.Value { return say.Message(in.shows.Names(), t) }

// sayAre returns "node 2 is" or "nodes 2 and 3 are".
func sayAre(namer model.Namer, nodes []model.NodeID) say.Value {
	return say.Clause("{} {}", say.Nodes(namer, nodes), say.Plural(len(nodes), "is", "are"))
}

func describeLogOf(namer model.Namer, nodes []model.NodeID) string {
	return say.Format("the log of {}", say.Nodes(namer, nodes))
}

// describeSendError says what the transport of a line's node reports about a peer.
func describeSendError(namer model.Namer, at timeline.Proof, to model.NodeID) string {
	return say.Format("the transport from node {} to node {} reports: {}", say.ID(namer, at.Lane.Node), say.ID(namer, to), sayError(at))
}
