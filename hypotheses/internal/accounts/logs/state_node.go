package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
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

		earlier, at := l.Proof(f.Before), l.Proof(f.At)
		from, to := sayIndex(earlier, model.Index(f.From)), sayIndex(at, model.Index(f.To))
		lines := check.AddQuotes(in.quote(earlier, "last is {}", from), in.quote(at, "last is {}", to)...)
		summary := say.Format("the last index of leader {} decreased from {} to {} within term {}",
			say.ID(in, l.Node), from, to, sayTerm(at, role.Term))
		found = in.addViolation(found, in.newViolation(causes.LogRegressed, false, []model.NodeID{l.Node}, at, role.Term, lines, summary))
	}
	return found
}

// findBrokenLogRows looks for a leader's log that stays below a peer's match index.
func (in *input) findBrokenLogRows(l *timeline.Lane) (found []*violation) {
	who := []model.NodeID{l.Node}
	for _, ten := range l.Tenures() {
		if row, match, ok := in.timeline.BelowMatch(ten); ok {
			m := match.Event()
			peer, value := say.ID(in, m.Peer), sayIndex(match, m.Match)
			if m.Kind == model.Received {
				peer, value = say.ID(in, m.From), sayIndex(match, m.Index)
			}

			last := sayIndex(row, row.Event().Last)
			lines := check.AddQuotes(in.quote(match, "node {} has entries up to {}", peer, value),
				in.quote(row, "the leader's log ends at {}", last)...)
			summary := say.Format("node {} acknowledged entry {}, but the log of leader {} ends at {} in term {}",
				peer, value, say.ID(in, l.Node), last, sayTenure(ten))
			found = in.addViolation(found, in.newViolation(causes.LogRegressed, false, who, row, ten.Term, lines, summary))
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
			found = in.addViolation(found, in.newDuplicateID(p))
		case c.To != l.Node && c.To != 0 && c.From != 0: // a line that names only its peer may have been read in the wrong direction
			found = in.addViolation(found, in.newViolation(causes.WrongPeerAddress, false, []model.NodeID{l.Node}, p, 0,
				in.quote(p, "from node {} to node {}, received by node {}", say.ID(in, c.From), say.ID(in, c.To), say.ID(in, l.Node)),
				say.Format("node {} receives messages that node {} sends to node {}", say.ID(in, l.Node), say.ID(in, c.From), say.ID(in, c.To))))
		case c.From == l.Node && c.To == l.Node:
			if c.Type.IsResponse() || slices.Contains(l.Channels(timeline.Out), c) {
				continue // async storage writes send responses to the node itself, and some programs broadcast to themselves
			}
			found = in.addViolation(found, in.newDuplicateID(p))
		}
	}
	return found
}

// newDuplicateID returns the violation for the receipt of a message from the node's own ID.
func (in *input) newDuplicateID(p timeline.Proof) *violation {
	n := p.Lane.Node
	return in.newViolation(causes.DuplicateID, false, []model.NodeID{n}, p, 0, in.quote(p, "from its own ID"),
		say.Format("node {} receives {} from its own ID", say.ID(in, n), in.sayType(p.Event().Type)))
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

		who := say.Nodes(in, nodes)
		if e.Has(model.InferredNode) {
			nodes, who = nil, say.Value{}
		}
		place := cmp.Or(say.Format("at entry {}", say.Field(p, model.HasIndex)), say.Format("in term {}", say.Field(p, model.HasTerm)))
		summary := say.Format("the program's own check reports a violation[[ of {}]][[ {}]]: {}", who, say.Part(place), say.Part(doc.Title))

		r := in.newViolation(e.Text, causes.Has(e.Text, causes.BreaksSafety), nodes, p, e.Term, in.cite(p, "the program's own check"), summary)
		r.SelfReported = true
		found = in.addViolation(found, r)
	}
	return found
}
