package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// findRegressions looks for a term, commit or last index that falls within one run.
func (in *input) findRegressions(l *timeline.Lane) (results []*result) {
	who := []raftdiag.NodeID{l.Node}
	for _, f := range l.Falls {
		ev := check.AddQuotes(in.quote(l.Proof(f.Before), "%s is %d", f.What, f.From), in.quote(l.Proof(f.At), "%s is %d", f.What, f.To)...)
		role, _ := l.RoleAt(f.At + 1)
		before, _ := l.RoleAt(f.Before + 1)
		staysLeader := role.Role == raftdiag.Leader && before.Role == raftdiag.Leader
		isSameTerm := role.Term == before.Term && role.Term > 0
		isSameLeadership := staysLeader && isSameTerm

		switch {
		case f.What == "last" && isSameLeadership && !l.RestartBetween(f.Before, f.At):
			results = in.addViolation(results, in.newViolation(causes.LogRegressed, false, who, l.Proof(f.At), role.Term, ev,
				"the last index of leader %s decreased from %d to %d within term %d", l.Node, f.From, f.To, role.Term))
		case f.Restart || l.RestartBetween(f.Before, f.At):
		case f.What == "term" && commitGrows(l, f.Before, f.At): // the log mixes two unnamed groups
		case f.What == "term":
			results = in.addViolation(results, in.newViolation(causes.TermRegressed, true, who, l.Proof(f.At), role.Term, ev,
				"the term of node %s decreased from %d to %d", l.Node, f.From, f.To))
		case f.What == "commit":
			results = in.addViolation(results, in.newViolation(causes.CommitRegressed, true, who, l.Proof(f.At), role.Term, ev,
				"the commit index of node %s decreased from %d to %d", l.Node, f.From, f.To))
		}
	}
	return results
}

// findShrunkLeaderLog finds the one regression that no rule of a library's contract covers. The calls of one node prove it.
func (in *input) findShrunkLeaderLog(l *timeline.Lane) []*result {
	return slices.DeleteFunc(in.findRegressions(l), func(r *result) bool { return r.Violation.Name != causes.LogRegressed })
}

// commitGrows reports whether the commit index at position at is higher than at before.
func commitGrows(l *timeline.Lane, before, at int) bool {
	was, ok := l.CommitAt(before + 1)
	is, also := l.CommitAt(at + 1)
	return ok && also && is > was
}

// findBrokenLogRows looks at rows that contradict themselves, and at a leader's log that
// stays below a peer's match.
func (in *input) findBrokenLogRows(l *timeline.Lane) (results []*result) {
	who := []raftdiag.NodeID{l.Node}
	for _, p := range l.BrokenRows() {
		if e := p.Event(); e.Applied > e.Commit {
			results = in.addViolation(results,
				in.newViolation(causes.AppliedAhead, false, who, p, 0, in.quote(p, "applied %d, commit %d", e.Applied, e.Commit),
					"node %s reports applied index %d, above its commit index %d", l.Node, e.Applied, e.Commit))
		}
	}

	for _, ten := range l.Tenures() {
		if row, match, ok := in.timeline.BelowMatch(ten); ok {
			e := row.Event()
			m := match.Event()
			peer, value := m.Peer, m.Match
			if m.Kind == raftdiag.Received {
				peer, value = m.From, m.Index
			}
			results = in.addViolation(results,
				in.newViolation(causes.LogRegressed, false, who, row, ten.Term,
					check.AddQuotes(in.quote(match, "node %s has entries up to %d", peer, value), in.quote(row, "the leader's log ends at %d", e.Last)...),
					"node %s acknowledged entry %d, but the log of leader %s ends at %d in term %d", peer, value, l.Node, e.Last, ten.Term))
		}
	}
	return results
}

// findStrayMessages looks at received messages that are for another node, or from the
// node itself.
func (in *input) findStrayMessages(l *timeline.Lane) (results []*result) {
	for _, c := range l.Channels(timeline.In) {
		if !c.Type.IsNetwork() {
			continue
		}

		p := l.Proof(int(l.Receives(c)[0]))
		switch {
		case c.From == l.Node && c.To != l.Node && !l.EverLed() && !isLoopedBack(l, c):
			// A node that never led receives a message from its own ID, so another process uses that ID.
			results = in.addViolation(results, in.newViolation(causes.DuplicateID, false, []raftdiag.NodeID{l.Node}, p, 0,
				in.quote(p, "from its own ID"), "node %s receives %s from its own ID", l.Node, c.Type))
		case c.To != l.Node && c.To != 0 && c.From != 0: // a line that names only its peer may have been read in the wrong direction
			results = in.addViolation(results, in.newViolation(causes.WrongPeerAddress, false, []raftdiag.NodeID{l.Node}, p, 0,
				in.quote(p, "from node %s to node %s, received by node %s", c.From, c.To, l.Node),
				"node %s receives messages that node %s sends to node %s", l.Node, c.From, c.To))
		case c.From == l.Node && c.To == l.Node:
			if c.Type.IsResponse() || slices.Contains(l.Channels(timeline.Out), c) {
				continue // async storage writes send responses to the node itself, and some programs broadcast to themselves
			}
			results = in.addViolation(results, in.newViolation(causes.DuplicateID, false, []raftdiag.NodeID{l.Node}, p, 0,
				in.quote(p, "from its own ID"), "node %s receives %s from its own ID", l.Node, c.Type))
		}
	}
	return results
}

// isLoopedBack reports whether the messages that l receives on c are the ones that the same process has just sent: its
// address for the peer is its own.
func isLoopedBack(l *timeline.Lane, c timeline.Channel) bool {
	if l.Shows(raftdiag.Booted) > 2 {
		return false // several processes share the stream; one start has at most a line of the program and one of its library
	}

	receipts := l.Receives(c)
	source := l.Position(int(receipts[0])).Source
	if slices.ContainsFunc(l.Sends(c), func(i int32) bool { return l.Position(int(i)).Source != source }) {
		return false // another log has the same sender, and the pre-votes of two processes are identical
	}

	return !slices.ContainsFunc(receipts[:min(len(receipts), lookBack)], func(i int32) bool {
		received := l.Event(int(i))
		isOwn := func(e *raftdiag.Event) bool {
			return e.Message == received.Message && e.Pos.Source == received.Pos.Source
		}
		return !findLastBefore(l.Proof(int(i)), timeline.Out, func(o timeline.Channel) bool { return o == c }, isOwn).OK()
	})
}

// findRetractedAccept looks for a node that accepts entries up to an index and then, in
// the same term, rejects an append at or below it.
func (in *input) findRetractedAccept(l *timeline.Lane) (results []*result) {
	ack, reject, ok := l.TakenBack()
	if !ok {
		return results
	}

	a := ack.Event()
	r := reject.Event()
	diedBeforeSend := a.Kind == raftdiag.Sent && l.RestartBetween(ack.I, reject.I) && !in.timeline.HasLeft(ack)
	if diedBeforeSend || r.Hint == 0 && in.timeline.WasRemovedAfter(ack) {
		return results
	}

	// A bare refusal does not say that the entry is missing. The append may have had the wrong previous term.
	// A library's rejection always has a hint, so a line without one shows only a part of the message.
	mayOmitHint := l.Prints(timeline.Out, raftdiag.MsgHeartbeatResp) > 0
	isBare := r.Has(raftdiag.InferredIndex) || mayOmitHint && !l.RestartBetween(ack.I, reject.I)
	if isBare && !r.Has(raftdiag.HasHint) {
		return results
	}

	commit, _ := l.CommitAt(reject.I)
	mayBeCompacted := r.Kind == raftdiag.Sent && r.Index < commit
	if mayBeCompacted && !l.RestartBetween(ack.I, reject.I) {
		return results // a follower may reject an append below its snapshot
	}
	if keepsCommitted(in.timeline.Lane(a.From), r.Index) {
		return results
	}

	results = in.addViolation(results, in.newViolation(causes.LogLost, false, []raftdiag.NodeID{a.From}, reject, a.Term,
		check.AddQuotes(in.quote(ack, "node %s has entries up to %d", a.From, a.Index),
			in.quote(reject, "in the same term it rejects entry %d", r.Index)...),
		"node %s accepted entry %d, then rejects entry %d in the same term %d: its log lost entries", a.From, a.Index, r.Index, a.Term))
	return results
}

// findAppliedOutOfOrder looks for a node that skips ahead and later applies the skipped entries, in logs that print each
// entry as it is applied.
func (in *input) findAppliedOutOfOrder(l *timeline.Lane) (results []*result) {
	if !in.shows.IsAllGuessed() {
		return nil
	}

	const gap = 3 // a smaller skip may be two threads logging out of order
	lo, hi := l.Bounds()
	var before, ahead timeline.Proof
	single := 0
	for _, p := range l.All(raftdiag.Applied, lo, hi) {
		e := p.Event()
		if before.OK() {
			last := before.Event().Index
			switch {
			case l.RestartBetween(before.I, p.I):
				single = 0
				ahead = timeline.Proof{}
			case e.Index == last+1:
				single++
			case e.Index > last+gap && single >= gap:
				ahead = p
				continue // the entries between are still to come
			case ahead.OK() && e.Index < ahead.Event().Index && e.Index > last:
			default:
				single = 0
			}

			if ahead.OK() && e.Index > last && e.Index < ahead.Event().Index {
				a := ahead.Event()
				results = in.addViolation(results, in.newViolation(causes.AppliedOutOfOrder, true, []raftdiag.NodeID{l.Node}, ahead, 0,
					check.AddQuotes(in.quote(before, "entry %d is applied", last),
						check.AddQuotes(in.quote(ahead, "then entry %d", a.Index), in.quote(p, "and only then entry %d", e.Index)...)...),
					"node %s applied entry %d before entry %d", l.Node, a.Index, e.Index))
				return results
			}
		}
		before = p
	}
	return results
}

// findReportedViolations returns the violations that the program's own assertions, or its test harness, reported.
func (in *input) findReportedViolations(l *timeline.Lane) (results []*result) {
	lo, hi := l.Bounds()
	for _, p := range l.All(raftdiag.RuleBroken, lo, hi) {
		e := p.Event()
		doc, ok := catalogue.Lookup(e.Text)
		if !ok {
			continue
		}

		nodes := []raftdiag.NodeID{l.Node}
		if e.Has(raftdiag.HasPeer) {
			nodes = append(nodes, e.Peer)
		}

		about := " of " + phrase.NodeIDs(nodes)
		if e.Has(raftdiag.InferredNode) {
			nodes, about = nil, ""
		}

		switch {
		case e.Has(raftdiag.HasIndex):
			about += fmt.Sprintf(" at entry %d", e.Index)
		case e.Has(raftdiag.HasTerm):
			about += fmt.Sprintf(" in term %d", e.Term)
		}

		r := in.newViolation(e.Text, causes.Has(e.Text, causes.BreaksSafety), nodes, p, e.Term,
			in.cite(p, "the program's own check"), "the program's own check reports a violation%s: %s", about, doc.Title)
		r.Violation.SelfReported = true
		results = in.addViolation(results, r)
	}
	return results
}

// keepsCommitted reports whether a follower runs on with an entry committed, and no line shows where its log ends. A rejection of
// that entry then proves no loss: it is also the right response to a wrong prevLogTerm. f may be nil.
func keepsCommitted(f *timeline.Lane, i raftdiag.Index) bool {
	if f == nil || len(f.Incarnations) > 1 || f.Shows(raftdiag.LogRow) > 0 {
		return false
	}
	commit, _ := f.CommitAt(f.End().I + 1)
	_, hasExited := f.Exit()
	return commit >= i && !hasExited && f.Prints(timeline.Out, raftdiag.MsgHeartbeatResp) > 0
}
