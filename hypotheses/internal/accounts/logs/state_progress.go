package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findNextZero looks for a next index of 0, if the follower makes no progress after it. Where the first entry has index 0, or the
// program treats 0 as 1, the leader just sends its whole log.
func (in *input) findNextZero(l *timeline.Lane) (found []*violation) {
	progressAt := map[model.NodeID]int{}
	for _, p := range l.RowsWithNextZero() {
		e := p.Event()
		isUninitialised := e.Has(model.HasMatch) && e.Match == 0
		if e.Peer == l.Node || isUninitialised || p.I < progressAt[e.Peer] {
			continue
		}

		isProgress := func(row model.Event) bool {
			return row.Peer == e.Peer && int64(row.Next) > int64(max(e.Match, 1)) // an underflow is none
		}
		if row := p.Next(model.ProgressRow, isProgress); row.OK() {
			progressAt[e.Peer] = row.I
			continue
		}

		ev := in.quote(p, "next is {}", sayIndex(p, e.Next))
		summary := say.Format("leader {} sets the next index of node {} to {}", say.ID(in, l.Node), say.ID(in, e.Peer), sayIndex(p, e.Next))
		if answer, ok := in.findStaleResponse(l, p); ok {
			ev = check.AddQuotes(in.quote(answer, "a response from term {}", sayTerm(answer, answer.Event().Term)), ev...)
			summary += ", after a response from an earlier term"
		}
		found = in.addViolation(found,
			in.newViolation(causes.ProgressBroken, false, []model.NodeID{l.Node}, p, 0, ev, summary))
		return found
	}
	return found
}

// rowsAfterResponse is the number of events within which a leader logs the Progress row that a response changed.
const rowsAfterResponse = 4

// findStaleResponse returns the peer's response just before a Progress row, and whether it predates the leader's term.
func (in *input) findStaleResponse(l *timeline.Lane, row timeline.Proof) (timeline.Proof, bool) {
	lo, _ := l.Bounds()
	for i := row.I - 1; i >= max(lo, row.I-rowsAfterResponse); i-- {
		e := l.Event(i)
		isPeerResponse := e.Kind == model.Received && e.Type == model.MsgAppResp && e.From == row.Event().Peer
		if !isPeerResponse || !e.Has(model.HasTerm) {
			continue
		}
		role, ok := l.RoleAt(row.I + 1)
		return l.Proof(i), ok && role.Term > e.Term
	}
	return timeline.Proof{}, false
}

// findStaleMatch looks for a leader that raises a match index on a response from an earlier term. The entries that the
// follower had then may have been replaced since.
func (in *input) findStaleMatch(l *timeline.Lane) (found []*violation) {
	if !l.HasOldAnswer(rowsAfterResponse) {
		return found
	}

	lo, hi := l.Bounds()
	last := map[model.NodeID]model.Index{}
	for _, p := range l.All(model.ProgressRow, lo, hi) {
		e := p.Event()
		if !e.Has(model.HasMatch) || e.Peer == l.Node {
			continue
		}

		before, known := last[e.Peer]
		last[e.Peer] = e.Match
		if !known || e.Match <= before {
			continue
		}

		// A deposed leader may log the receipt of a later term before it has handled the response.
		answer, ok := in.findStaleResponse(l, p)
		if !ok || l.TenureAt(p.I) == nil {
			continue
		}
		if a := answer.Event(); a.Reject || !a.Has(model.HasIndex) || a.Index != e.Match || !mayHaveLed(l, a.Term) {
			continue
		}

		role, _ := l.RoleAt(p.I + 1)
		found = in.addViolation(found, in.newViolation(causes.StaleMatch, false, []model.NodeID{l.Node}, p, role.Term,
			check.AddQuotes(in.quote(answer, "a response from term {}", sayTerm(answer, answer.Event().Term)),
				in.quote(p, "match is {}", sayIndex(p, e.Match))...),
			say.Format("leader {} of term {} updates the match index of node {} from a response of term {}",
				say.ID(in, l.Node), sayTerm(p, role.Term), say.ID(in, e.Peer), sayTerm(answer, answer.Event().Term))))
		return found
	}
	return found
}

// mayHaveLed reports whether a node may have sent appends in a term. If it has not, a response with that term belongs to a newer append,
// and the follower has given it the term that it had before.
func mayHaveLed(l *timeline.Lane, term model.Term) bool {
	beginsLater := len(l.Roles()) == 0 || l.Roles()[0].Term >= term
	return beginsLater || slices.ContainsFunc(l.Tenures(), func(t *timeline.Tenure) bool { return t.Term == term })
}

// findNextBelowMatch looks for a follower that makes no progress while its next index is at or below its match index.
func (in *input) findNextBelowMatch(l *timeline.Lane) (found []*violation) {
	for _, ten := range l.Tenures() {
		var at timeline.Proof
		var ev []model.Quote
		var of []model.NodeID
		for _, peer := range l.Peers() {
			if p, ok := ten.StuckBelowMatch(peer, in.patience); ok && !in.followsRejection(l, p) {
				if !at.OK() {
					at = p
				}
				e := p.Event()
				ev = check.AddQuotes(ev, in.quote(p, "next {}, match {}", sayIndex(p, e.Next), sayIndex(p, e.Match))...)
				of = append(of, peer)
			}
		}

		if at.OK() {
			e := at.Event()
			found = in.addViolation(found, in.newViolation(causes.ProgressBroken, false, []model.NodeID{l.Node}, at, ten.Term, ev,
				say.Format("leader {}'s Progress for {} has next at or below match (next {}, match {})",
					say.ID(in, l.Node), say.Nodes(in, of), sayIndex(at, e.Next), sayIndex(at, e.Match))))
		}
	}
	return found
}

// followsRejection reports whether a Progress row of the paper's Raft found from a rejection. Its leader lowers the next index
// without regard to the match index.
func (in *input) followsRejection(l *timeline.Lane, row timeline.Proof) bool {
	responses := l.Receives(timeline.Channel{From: row.Event().Peer, To: l.Node, Type: model.MsgAppResp})
	k, _ := slices.BinarySearch(responses, int32(row.I))
	return in.patience.MayUseCalls && k > 0 && l.Event(int(responses[k-1])).Reject
}

// findOwnMatchBehind looks for a leader whose own match stays behind what it persisted.
func (in *input) findOwnMatchBehind(l *timeline.Lane) (found []*violation) {
	for _, ten := range l.Tenures() {
		from, to, match, stored, ok := l.OwnMatchBehind(ten, in.patience)
		if ok {
			found = in.addViolation(found, in.newViolation(causes.LeaderUnmatched, false, []model.NodeID{l.Node}, from, ten.Term,
				check.AddQuotes(in.quote(from, "its own match index is {}", sayIndex(from, match)),
					in.quote(to, "it has persisted up to {}", sayIndex(to, stored))...),
				say.Format("leader {} has persisted entry {}, but its own match index stays at {}",
					say.ID(in, l.Node), sayIndex(to, stored), sayIndex(from, match))))
		}
	}
	return found
}
