package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// findMinorityCommit looks for a last leader that keeps committing entries which no majority has. Both ends must show that, since
// either log alone may just lack lines:
//
//	node1.log  progress peer=2 match=9
//	node1.log  sent AppendEntries to=2 prevLogIndex=9 leaderCommit=29    no response follows, and node2.log ends at entry 9
func (in *input) findMinorityCommit() []*result {
	ten := in.lastTenure()
	if ten == nil {
		return nil
	}

	l := ten.Lane
	commit, _ := l.CommitAt(ten.End)
	voters := in.timeline.VotersOf(l, ten.End)
	if !voters.Printed() || l.Reconfigured() {
		return nil
	}

	lacking := map[raftdiag.NodeID]timeline.Proof{}
	var nodes []raftdiag.NodeID
	var lines []raftdiag.Quote
	for _, n := range voters.All() {
		if row := in.findMatchLeftBehind(ten, n, commit); row.OK() {
			lacking[n] = row
			nodes = append(nodes, n)
			lines = append(lines, in.quote(row, "the last match index of node %s", n)...)
		}
	}

	at := l.CommitBetween(ten.Begin, ten.End, commit)
	if !lacksQuorum(lacking, &voters) || !at.OK() {
		return nil
	}
	return one(in.newViolation(causes.MinorityCommit, true, []raftdiag.NodeID{ten.Leader}, at, ten.Term,
		check.AddQuotes(in.quote(at, "it commits entry %d", commit), lines...),
		"leader %s commits entry %d, although %s never received it", ten.Leader, commit, phrase.NodeIDs(nodes)))
}

// findMatchLeftBehind returns the leader's last Progress row for a voter, if the leader has since committed several times up to
// commit, and keeps sending the voter those entries without any response.
func (in *input) findMatchLeftBehind(ten *timeline.Tenure, n raftdiag.NodeID, commit raftdiag.Index) timeline.Proof {
	l, f := ten.Lane, in.timeline.Lane(n)
	there := timeline.Channel{From: ten.Leader, To: n, Type: raftdiag.MsgApp}
	sends, responses := l.Sends(there), l.Receives(timeline.Channel{From: n, To: ten.Leader, Type: raftdiag.MsgAppResp})
	if f == nil || f.Adrift || len(sends) == 0 || len(responses) == 0 {
		return timeline.Proof{}
	}

	heard := int(responses[len(responses)-1])
	last := l.Event(int(sends[len(sends)-1]))
	commitsOn := l.Commits(heard)-l.Commits(ten.End) >= manyRounds*in.patience.Rounds
	isLeftBehind := commitsOn && last.Has(raftdiag.HasIndex) && last.Index < last.Commit
	if !isLeftBehind || in.timeline.Chance(l, heard, ten.End) > 1 {
		return timeline.Proof{}
	}

	mayReachCommit := func(i int32) bool {
		e := f.Event(int(i))
		return !e.Has(raftdiag.HasIndex|raftdiag.HasEntries) || e.LastIndex() >= commit
	}
	rows, receipts := l.Rows(n, ten.Begin, ten.End), f.Receives(there)
	if len(rows) == 0 || len(receipts) == 0 || slices.ContainsFunc(receipts[max(0, len(receipts)-lookBack):], mayReachCommit) {
		return timeline.Proof{}
	}

	if row := rows[len(rows)-1].Event(); !row.Has(raftdiag.HasMatch) || row.Match >= commit {
		return timeline.Proof{}
	}
	return rows[len(rows)-1]
}
