package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/timeline"
)

// responseCauses explains H2: the blocked voters receive the append but do not respond.
func responseCauses(c *stalledEntry, blocked []*timeline.Place) []cause {
	var out []cause
	for _, p := range blocked {
		f := p.Lane
		who := []raftdiag.NodeID{p.Node}
		if f == nil {
			continue
		}

		_, hi := f.Bounds()
		from := hi
		if p.Receipt.OK() {
			from = p.Receipt.I
		} else if pr := p.Marks[timeline.Answered].Proof; pr.OK() {
			from = pr.I
		}

		if p.Reply.OK() && p.Reply.Lane == f && p.Reply.I > from {
			hi = max(from+1, f.Turn(p.Reply.I)) // the loop iteration that sends the response cannot explain its delay
		}

		receipt := c.in.quote(p.Receipt, "node %s received the append", p.Node)
		was := len(out)
		named := func(name string, ev []raftdiag.Quote, summary string, args ...any) {
			out = append(out, cause{name, who, fmt.Sprintf(summary, args...), check.AddQuotes(check.AddQuotes(nil, receipt...), ev...)})
		}

		if q, ok := f.First(raftdiag.StepFailed, from, hi); ok {
			name := "step-error"
			if errclass.Of(q.Event().Text).InTransport == "undecodable" {
				name = "undecodable"
			}
			named(name, c.in.cite(q, q.Event().Text), "node %s did not pass it to Raft: %s", p.Node, q.Event().Text)
		}

		if q, ok := f.First(raftdiag.StorageFailed, from, hi); ok {
			name := storageCause(q.Event().Text)
			named(name, c.in.cite(q, q.Event().Text), "node %s's storage failed: %s", p.Node, q.Event().Text)
		}

		// The voter's later term counts if it precedes the receipt, or shows in the next Ready. A voter that campaigns in
		// between may not have processed the append.
		role, ok := f.RoleAt(from)
		if !ok || role.Term <= c.Stall.Tenure.Term {
			role, ok = f.RoleAt(min(from+16, hi))
			ok = ok && f.Elections(from, min(from+16, hi)) == 0
		}

		if ok && role.Term > c.Stall.Tenure.Term {
			named("term-mismatch", c.in.quote(timeline.Proof{Lane: f, I: int(role.At)}, "node %s is in term %d", p.Node, role.Term),
				"node %s is in term %d, but the leader is in term %d", p.Node, role.Term, c.Stall.Tenure.Term)
			if n, q := c.findDisruptor(f, role); n != 0 {
				out = append(out, cause{"disruptive-node", []raftdiag.NodeID{n},
					fmt.Sprintf("node %s, which never becomes leader, requested node %s's vote in term %d and so moved it past the leader's term",
						n, p.Node, role.Term),
					c.in.quote(q, "its vote request")})
			}
		}

		campaigns := f.Elections(from, hi)
		grown := f.Grew(from, hi, p.HeadLast)
		unstable, isUnstable := f.StaysUnstable(from, hi)
		loop := f.Count(raftdiag.State, from, hi) + f.Count(raftdiag.Ready, from, hi) + f.Count(raftdiag.LogRow,
			from, hi) + f.Count(raftdiag.Sent, from, hi)
		reply := p.Marks[timeline.Answered].Proof

		switch ready, isUnlisted := f.Unlisted(from, hi, c.in.pat); {
		case len(out) > was:
		case isUnlisted && !isUnstable:
			named("answer-not-sent", c.in.quoteUnlisted(ready), "each Ready of node %s has persisted messages, and none is sent", p.Node)
		case reply.OK() && reply.Event().Kind == raftdiag.Sent && c.countTurnsAfter(reply) == 0:
			made := c.in.quote(reply, "created but never sent")
			if f.Shows(raftdiag.HandedOver) == 0 {
				made = c.in.quote(reply, "created; the Raft loop logs nothing after this")
			}
			named("loop-stalled", made,
				"node %s creates its response, then its Raft loop stops logging: it is blocked before the send, "+
					"at the point where entries are persisted", p.Node)
			named("slow-disk", made, "node %s may be blocked writing the entry, which must finish before it responds", p.Node)
		case reply.OK() && reply.Event().Kind == raftdiag.Sent:
			named("answer-not-sent", c.in.quote(reply, "created but never sent"),
				"node %s creates its response but never hands it to the transport", p.Node)
		case isUnstable:
			named("slow-disk", c.in.quote(unstable, "entries remain unstable"),
				"node %s's entries remain unstable: its storage does not persist them", p.Node)
		case grown.OK():
			named("answer-not-sent", c.in.quote(grown, "node %s's log has grown", p.Node), "node %s stored the entry but sends no response", p.Node)
		case campaigns > 0:
			named("step-error", nil, "node %s receives the leader's messages but still campaigns: they do not reach its Raft module", p.Node)
			named("wrong-state", nil, "node %s is a candidate while the leader's messages arrive", p.Node)
		case loop == 0 && f.Shows(raftdiag.State)+f.Shows(raftdiag.Ready)+f.Shows(raftdiag.Sent) > 0:
			named("loop-stalled", nil, "node %s logs incoming messages but no further Ready: its Raft loop is stalled", p.Node)
		case c.hasLogGap(p):
			named("log-mismatch", nil, "node %s's log ends before the append's previous entry, but it sends no rejection", p.Node)
		default:
			named("step-error", nil, "node %s's Raft loop is running, but its log does not grow: the append does not reach its Raft module", p.Node)
			named("loop-stalled", nil, "node %s's Raft loop does not process the append", p.Node)
		}
	}
	return out
}

// findDisruptor returns the candidate that moved a voter into its term, and the vote request, if that candidate never led.
func (c *stalledEntry) findDisruptor(f *timeline.Lane, role timeline.RoleStep) (raftdiag.NodeID, timeline.Proof) {
	for _, ch := range f.Channels(timeline.In) {
		if ch.Type != raftdiag.MsgVote || ch.From == f.Node ||
			slices.ContainsFunc(c.in.t.Leaders(), func(l timeline.Claim) bool { return l.Leader == ch.From }) {
			continue
		}
		for _, i := range f.Receives(ch) {
			p := f.Proof(int(i))
			if term, ok := p.Term(); ok && term == role.Term && i <= role.At {
				return ch.From, p
			}
		}
	}
	return 0, timeline.Proof{}
}

// countTurnsAfter counts the State and Ready events after a message, which show that the Raft loop is still running.
func (c *stalledEntry) countTurnsAfter(made timeline.Proof) int {
	l := made.Lane
	_, hi := l.Bounds()
	return l.Count(raftdiag.State, made.I, hi) + l.Count(raftdiag.Ready, made.I, hi)
}

// hasLogGap reports whether the voter's log ends before the previous entry of the pending append, or of several later ones.
// The later ones count only if a Ready follows most of them: if appends are never stepped, the gap is a consequence and not
// the cause.
func (c *stalledEntry) hasLogGap(p *timeline.Place) bool {
	if !p.Receipt.OK() {
		return false
	}

	beyond := func(at timeline.Proof) bool {
		e := at.Event()
		last, ok := p.Lane.LastAt(at.I)
		return ok && e.Type == raftdiag.MsgApp && e.Has(raftdiag.HasIndex) && e.Index > last
	}

	if beyond(p.Receipt) {
		return true
	}

	_, hi := p.Lane.Bounds()
	n, stepped := 0, 0
	list := p.Lane.All(raftdiag.Received, p.Receipt.I+1, hi)
	for k, at := range list {
		if e := at.Event(); e.From != c.Stall.Tenure.Leader || e.Term != c.Stall.Tenure.Term || !beyond(at) {
			continue
		}
		n++
		until := hi
		if k+1 < len(list) {
			until = list[k+1].I
		}
		if p.Lane.Count(raftdiag.Ready, at.I+1, until) > 0 {
			stepped++
		}
	}
	return stepped >= c.in.pat.Rounds && 4*stepped >= 3*n
}
