package logs

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/timeline"
)

// findOldTermCommits looks for a leader that commits an entry of an earlier term by counting replicas (Raft, figure 8):
// after acknowledgements, its commit index rises to an entry that its own lines show to predate its term.
func (in *input) findOldTermCommits() (results []*result) {
	for _, ten := range in.timeline.Tenures() {
		l := ten.Lane
		if l == nil || l.Adrift || ten.End-ten.Begin < 2 {
			continue
		}

		shown, ok := findFirstCommit(ten)
		if !ok {
			continue
		}

		before, _ := l.CommitAt(shown.I + 1)
		n := sort.Search(ten.End-shown.I-1, func(i int) bool { now, _ := l.CommitAt(shown.I + i + 2); return now > before })
		if n == ten.End-shown.I-1 {
			continue
		}

		rise := l.Proof(shown.I + 1 + n)
		now, _ := l.CommitAt(rise.I + 1)
		if old, ok := findOlderUpTo(ten, now, rise.I); ok && isAcceptedBetween(l, shown.I, rise.I, 0) {
			e := old.Event()
			next, _ := l.First(raftdiag.Received, rise.I, ten.End)
			then, _ := l.CommitAt(cmp.Or(next.I, ten.End))
			if then > e.Index || rise.Event().Kind == raftdiag.EntryCommitted && isAcceptedBetween(l, shown.I, rise.I, e.Index+1) {
				continue // commits are logged entry by entry, and the leader's own entry follows
			}
			results = in.addViolation(results, in.newViolation(causes.OldTermCommitted, false, []raftdiag.NodeID{l.Node}, rise, ten.Term,
				check.AddQuotes(in.quote(old, "entry %d is from a term before %d", e.Index, ten.Term),
					in.quote(rise, "the commit index is %d", now)...),
				"leader %s of term %d commits entry %d, which is from an earlier term, before any entry of its own term", l.Node, ten.Term, now))
		}
	}
	return results
}

// findFirstCommit returns the first line of a leadership that prints the leader's commit index.
func findFirstCommit(ten *timeline.Tenure) (timeline.Proof, bool) {
	for i := ten.Begin; i < ten.End; i++ {
		e := ten.Lane.Event(i)
		isStateRow := e.Kind == raftdiag.State || e.Kind == raftdiag.LogRow || e.Kind == raftdiag.Ready
		isSentAppend := e.Kind == raftdiag.Sent && e.Type == raftdiag.MsgApp // a heartbeat may carry a lower commit index
		if e.Has(raftdiag.HasCommit) && (isStateRow || isSentAppend) {
			return ten.Lane.Proof(i), true
		}
	}
	return timeline.Proof{}, false
}

// findOlderUpTo returns a line before end that shows the leader's entries up to index to be from earlier terms: its vote
// request, or the append of its first entry.
func findOlderUpTo(ten *timeline.Tenure, index raftdiag.Index, end int) (timeline.Proof, bool) {
	l := ten.Lane
	for _, c := range l.Channels(timeline.Out) {
		if c.Type != raftdiag.MsgVote && c.Type != raftdiag.MsgApp {
			continue
		}

		for _, i := range l.MessagesAround(timeline.Out, c, ten.Term) {
			if int(i) >= end {
				break
			}
			p := l.Proof(int(i))
			e := p.Event()
			if e.Term != ten.Term || !e.Has(raftdiag.HasTerm|raftdiag.HasIndex) || e.Index < index {
				continue
			}
			if c.Type == raftdiag.MsgVote || e.Has(raftdiag.HasLogTerm) && e.LogTerm < ten.Term {
				return p, true
			}
		}
	}
	return timeline.Proof{}, false
}

// isAcceptedBetween reports whether l receives an acknowledgement of at least index between two positions.
func isAcceptedBetween(l *timeline.Lane, from, to int, index raftdiag.Index) bool {
	for _, c := range l.Channels(timeline.In) {
		if c.Type != raftdiag.MsgAppResp {
			continue
		}
		positions := l.Receives(c)
		for _, i := range positions[sort.Search(len(positions), func(k int) bool { return int(positions[k]) > from }):] {
			if int(i) > to {
				break
			}
			if e := l.Event(int(i)); !e.Reject && e.Index >= index {
				return true
			}
		}
	}
	return false
}

// findCommittedConflicts looks for an index that is committed with two different terms.
func (in *input) findCommittedConflicts() (results []*result) {
	type seen struct {
		term raftdiag.Term
		at   timeline.Proof
	}

	if !in.hasSeveralCommittedTerms() {
		return results
	}

	first := map[raftdiag.Index]seen{}
	for _, l := range in.timeline.Lanes {
		if l.Adrift {
			continue
		}

		for p := range l.CommittedEntries() {
			index, term, ok := p.Entry()
			if !ok || term == 0 {
				continue
			}

			was, ok := first[index]
			if !ok {
				first[index] = seen{term, p}
				continue
			}

			if was.term != term {
				results = in.addViolation(results, in.newViolation(causes.CommittedConflict, true,
					[]raftdiag.NodeID{was.at.Lane.Node, l.Node}, p, term,
					check.AddQuotes(in.quote(was.at, "committed in term %d", was.term), in.quote(p, "committed in term %d", term)...),
					"entry %d is committed with term %d on node %s and with term %d on node %s", index, was.term, was.at.Lane.Node, term, l.Node))
			}
		}
	}
	return results
}

// hasSeveralCommittedTerms reports whether the committed entries span more than one term.
func (in *input) hasSeveralCommittedTerms() bool {
	var one raftdiag.Term
	for _, l := range in.timeline.Lanes {
		for p := range l.CommittedEntries() {
			if _, term, ok := p.Entry(); ok && term != 0 && term != one {
				if one != 0 {
					return true
				}
				one = term
			}
		}
	}
	return false
}

// findCommittedTruncation looks for a running node whose log gets shorter and loses a committed entry. Only an Appended
// event with the last index shows a truncation: an index alone may be that of a repeated append.
func (in *input) findCommittedTruncation(l *timeline.Lane) []*result {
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
					return one(in.newViolation(causes.CommittedTruncated, true, []raftdiag.NodeID{l.Node}, p, termAt(p), check.AddQuotes(nil, lines...),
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
func (in *input) quoteCommitted(truncation timeline.Proof, index raftdiag.Index) []raftdiag.Quote {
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

	for _, ten := range in.timeline.Tenures() {
		if ten.Term != term || ten.Leader != ack.Event().To || ten.Lane == nil || ten.Lane.Adrift {
			continue
		}
		if commit := ten.Lane.CommitBetween(incarnationAt(ten.Lane.Proof(ten.Begin)).Begin, ten.End, index); commit.OK() {
			return slices.Concat(in.quote(commit, "leader %s commits entry %d", ten.Leader, index), in.quote(ack, "it had acknowledged that entry"))
		}
	}
	return nil
}
