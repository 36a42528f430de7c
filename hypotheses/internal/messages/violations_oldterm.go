package messages

import (
	"sort"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// findOldTermCommits looks for a leader that commits an entry of an earlier term by counting replicas (Raft, figure 8):
// after acknowledgements, its commit index rises to an entry that its own lines show to predate its term.
func (in *Input) findOldTermCommits() (results []*Result) {
	for _, ten := range in.t.Tenures() {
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
			if rise.Event().Kind == raftdiag.EntryCommitted && isAcceptedBetween(l, shown.I, rise.I, e.Index+1) {
				continue // commits are logged entry by entry, and the leader's own entry follows
			}
			results = in.AddViolation(results, in.newViolation("old-term-committed", false, []raftdiag.NodeID{l.Node}, rise, ten.Term,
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
		for _, i := range l.Sends(c) {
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
		places := l.Receives(c)
		for _, i := range places[sort.Search(len(places), func(k int) bool { return int(places[k]) > from }):] {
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

// findStaleMatch looks for a leader that raises a match index on a response from an earlier term. The entries that the
// follower had then may have been replaced since.
func (in *Input) findStaleMatch(l *timeline.Lane) (results []*Result) {
	if !l.HasOldAnswer(rowsAfterAnswer) {
		return results
	}
	lo, hi := l.Bounds()
	last := map[raftdiag.NodeID]raftdiag.Index{}
	for _, p := range l.All(raftdiag.ProgressRow, lo, hi) {
		e := p.Event()
		if !e.Has(raftdiag.HasMatch) || e.Peer == l.Node {
			continue
		}
		before, known := last[e.Peer]
		last[e.Peer] = e.Match
		if !known || e.Match <= before {
			continue
		}
		answer, ok := in.findStaleAnswer(l, p)
		if !ok {
			continue
		}
		if a := answer.Event(); a.Reject || !a.Has(raftdiag.HasIndex) || a.Index != e.Match {
			continue
		}
		role, _ := l.RoleAt(p.I + 1)
		results = in.AddViolation(results, in.newViolation("stale-match", false, []raftdiag.NodeID{l.Node}, p, role.Term,
			check.AddQuotes(in.quote(answer, "a response from term %d", answer.Event().Term), in.quote(p, "match is %d", e.Match)...),
			"leader %s of term %d updates the match index of node %s from a response of term %d", l.Node, role.Term, e.Peer, answer.Event().Term))
		return results
	}
	return results
}
