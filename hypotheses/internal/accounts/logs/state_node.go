package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findShrunkLeaderLog looks for a leader whose last index falls within its term, which blocks its writes.
func (in *input) findShrunkLeaderLog(l *timeline.Lane) (found []*violation) {
	for _, f := range l.Falls {
		role, _ := l.RoleAt(f.At + 1)
		before, _ := l.RoleAt(f.Before + 1)
		staysLeader := role.Role == model.Leader && before.Role == model.Leader
		isSameTerm := role.Term == before.Term && role.Term > 0
		if f.What != "last" || !staysLeader || !isSameTerm || l.RestartBetween(f.Before, f.At) {
			continue
		}

		lines := check.AddQuotes(in.quote(l.Proof(f.Before), "last is %d", f.From), in.quote(l.Proof(f.At), "last is %d", f.To)...)
		found = in.addViolation(found, in.newViolation(causes.LogRegressed, false, []model.NodeID{l.Node}, l.Proof(f.At), role.Term, lines,
			"the last index of leader %s decreased from %d to %d within term %d", l.Node, f.From, f.To, role.Term))
	}
	return found
}

// findBrokenLogRows looks for a leader's log that stays below a peer's match index.
func (in *input) findBrokenLogRows(l *timeline.Lane) (found []*violation) {
	who := []model.NodeID{l.Node}
	for _, ten := range l.Tenures() {
		if row, match, ok := in.timeline.BelowMatch(ten); ok {
			e := row.Event()
			m := match.Event()
			peer, value := m.Peer, m.Match
			if m.Kind == model.Received {
				peer, value = m.From, m.Index
			}
			found = in.addViolation(found,
				in.newViolation(causes.LogRegressed, false, who, row, ten.Term,
					check.AddQuotes(in.quote(match, "node %s has entries up to %d", peer, value), in.quote(row, "the leader's log ends at %d", e.Last)...),
					"node %s acknowledged entry %d, but the log of leader %s ends at %d in term %d", peer, value, l.Node, e.Last, ten.Term))
		}
	}
	return found
}

// findStrayMessages looks at received messages that are for another node, or from the
// node itself.
func (in *input) findStrayMessages(l *timeline.Lane) (found []*violation) {
	for _, c := range l.Channels(timeline.In) {
		if !c.Type.IsNetwork() {
			continue
		}

		p := l.Proof(int(l.Receives(c)[0]))
		switch {
		case c.From == l.Node && c.To != l.Node && !l.EverLed() && !isLoopedBack(l, c):
			// A node that never led receives a message from its own ID, so another process uses that ID.
			found = in.addViolation(found, in.newViolation(causes.DuplicateID, false, []model.NodeID{l.Node}, p, 0,
				in.quote(p, "from its own ID"), "node %s receives %s from its own ID", l.Node, c.Type))
		case c.To != l.Node && c.To != 0 && c.From != 0: // a line that names only its peer may have been read in the wrong direction
			found = in.addViolation(found, in.newViolation(causes.WrongPeerAddress, false, []model.NodeID{l.Node}, p, 0,
				in.quote(p, "from node %s to node %s, received by node %s", c.From, c.To, l.Node),
				"node %s receives messages that node %s sends to node %s", l.Node, c.From, c.To))
		case c.From == l.Node && c.To == l.Node:
			if c.Type.IsResponse() || slices.Contains(l.Channels(timeline.Out), c) {
				continue // async storage writes send responses to the node itself, and some programs broadcast to themselves
			}
			found = in.addViolation(found, in.newViolation(causes.DuplicateID, false, []model.NodeID{l.Node}, p, 0,
				in.quote(p, "from its own ID"), "node %s receives %s from its own ID", l.Node, c.Type))
		}
	}
	return found
}

// isLoopedBack reports whether the messages that l receives on c are the ones that the same process has just sent: its
// address for the peer is its own.
func isLoopedBack(l *timeline.Lane, c timeline.Channel) bool {
	if l.Shows(model.Booted) > 2 {
		return false // several processes share the stream; one start has at most a line of the program and one of its library
	}

	receipts := l.Receives(c)
	source := l.Position(int(receipts[0])).Source
	if slices.ContainsFunc(l.Sends(c), func(i int32) bool { return l.Position(int(i)).Source != source }) {
		return false // another log has the same sender, and the pre-votes of two processes are identical
	}

	return !slices.ContainsFunc(receipts[:min(len(receipts), lookBack)], func(i int32) bool {
		received := l.Event(int(i))
		isOwn := func(e *model.Event) bool {
			return e.Message == received.Message && e.Pos.Source == received.Pos.Source
		}
		return !findLastBefore(l.Proof(int(i)), timeline.Out, func(o timeline.Channel) bool { return o == c }, isOwn).OK()
	})
}

// findReportedViolations returns the violations that the program's own assertions, or its test harness, reported.
func (in *input) findReportedViolations(l *timeline.Lane) (found []*violation) {
	lo, hi := l.Bounds()
	for _, p := range l.All(model.RuleBroken, lo, hi) {
		e := p.Event()
		doc, ok := catalogue.Lookup(e.Text)
		if !ok {
			continue
		}

		nodes := []model.NodeID{l.Node}
		if e.Has(model.HasPeer) {
			nodes = append(nodes, e.Peer)
		}

		about := " of " + phrase.NodeIDs(nodes)
		if e.Has(model.InferredNode) {
			nodes, about = nil, ""
		}

		switch {
		case e.Has(model.HasIndex):
			about += in.timeline.Sprintf(" at entry %d", e.Index)
		case e.Has(model.HasTerm):
			about += fmt.Sprintf(" in term %d", e.Term)
		}

		r := in.newViolation(e.Text, causes.Has(e.Text, causes.BreaksSafety), nodes, p, e.Term,
			in.cite(p, "the program's own check"), "the program's own check reports a violation%s: %s", about, doc.Title)
		r.SelfReported = true
		found = in.addViolation(found, r)
	}
	return found
}
