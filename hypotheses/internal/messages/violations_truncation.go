package messages

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// findCommittedTruncation looks for a running node whose log gets shorter and loses a committed entry. Only an Appended
// event with the last index shows a truncation: an index alone may be that of a repeated append.
func (in *Input) findCommittedTruncation(l *timeline.Lane) []*Result {
	if !statesLogEnd(l) || l.Adrift {
		return nil
	}
	for _, inc := range l.Incarnations {
		var before logEnd
		for _, p := range l.All(raftdiag.Appended, inc.Begin, inc.End) {
			e := p.Event()
			if !e.Has(raftdiag.HasLast) {
				continue
			}
			if e.Last < before.index {
				if proof := in.quoteCommitted(p, e.Last+1); proof != nil {
					lines := slices.Concat(in.quote(before.at, "its log ends at index %d", before.index),
						in.quote(p, "then at index %d", e.Last), proof)
					return one(in.newViolation("committed-truncated", true, []raftdiag.NodeID{l.Node}, p, termAt(p), check.AddQuotes(nil, lines...),
						"node %s truncated its log from index %d to %d, although entry %d is committed", l.Node, before.index, e.Last, e.Last+1))
				}
			}
			before = logEnd{e.Term, e.Last, p}
		}
	}
	return nil
}

// quoteCommitted returns the lines that show a node's entry at index to be committed when a truncation removes it: the
// node's own commit, or its acknowledgment and the commit of the leader that it still follows.
func (in *Input) quoteCommitted(truncation timeline.Proof, index raftdiag.Index) []raftdiag.Quote {
	l := truncation.Lane
	if commit := l.CommitBetween(incarnationAt(truncation).Begin, truncation.I, index); commit.OK() {
		return in.quote(commit, "it had committed entry %d", index)
	}
	term := termAt(truncation)
	ack := findLastBefore(truncation, timeline.Out, isAppendResponse,
		func(e *raftdiag.Event) bool { return isAccept(e) && e.Term == term && e.Index >= index })
	if !ack.OK() || l.Prints(timeline.In, raftdiag.MsgApp) == 0 {
		return nil
	}
	for _, ten := range in.t.Tenures() {
		isAckedLeader := ten.Term == term && ten.Leader == ack.Event().To
		if !isAckedLeader || ten.Lane == nil || ten.Lane.Adrift {
			continue
		}
		if commit := ten.Lane.CommitBetween(incarnationAt(ten.Lane.Proof(ten.Begin)).Begin, ten.End, index); commit.OK() {
			return slices.Concat(in.quote(commit, "leader %s commits entry %d", ten.Leader, index), in.quote(ack, "it had acknowledged that entry"))
		}
	}
	return nil
}
