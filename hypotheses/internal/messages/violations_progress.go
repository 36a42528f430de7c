package messages

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// findNextZero looks for a next index of 0, which is invalid since the first entry has index 1.
func (in *Input) findNextZero(l *timeline.Lane) (results []*Result) {
	for _, p := range l.RowsWithNextZero() {
		e := p.Event()
		if e.Peer == l.Node || e.Has(raftdiag.HasMatch) && e.Match == 0 {
			continue // an uninitialised row
		}
		ev := in.quote(p, "next is 0")
		summary := "leader %s sets the next index of node %s to 0"
		if answer, ok := in.findStaleAnswer(l, p); ok {
			ev = check.AddQuotes(in.quote(answer, "a response from term %d", answer.Event().Term), ev...)
			summary += ", after a response from an earlier term"
		}
		results = in.AddViolation(results,
			in.newViolation("progress-broken", false, []raftdiag.NodeID{l.Node}, p, 0, ev, summary, l.Node, e.Peer))
		return results
	}
	return results
}

// rowsAfterResponse is the number of events within which a leader logs the Progress row that a response changed.
const rowsAfterAnswer = 4

// findStaleResponse returns the peer's response just before a Progress row, and whether it predates the leader's term.
func (in *Input) findStaleAnswer(l *timeline.Lane, row timeline.Proof) (timeline.Proof, bool) {
	lo, _ := l.Bounds()
	for i := row.I - 1; i >= max(lo, row.I-rowsAfterAnswer); i-- {
		e := l.Event(i)
		isPeerResponse := e.Kind == raftdiag.Received && e.Type == raftdiag.MsgAppResp && e.From == row.Event().Peer
		if !isPeerResponse || !e.Has(raftdiag.HasTerm) {
			continue
		}
		role, ok := l.RoleAt(row.I + 1)
		return l.Proof(i), ok && role.Term > e.Term
	}
	return timeline.Proof{}, false
}
