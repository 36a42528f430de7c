package messages

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// broadcastCauses explains H1: the leader sends the blocked voters no append for the entry.
func broadcastCauses(c *stalledEntry, blocked []*timeline.Place) []cause {
	var out []cause
	l := c.s.Tenure.Lane
	for _, p := range blocked {
		who := []raftdiag.NodeID{p.Node}
		named := func(name, summary string, args ...any) {
			ev := c.in.quote(p.Row, "the leader's Progress for node %s", p.Node)
			out = append(out, cause{name, who, fmt.Sprintf(summary, args...), ev})
		}
		if p.Head.OK() {
			out = append(out, cause{"dropped-before-send", who,
				fmt.Sprintf("the append for node %s is created but, unlike other messages, never handed to the transport", p.Node),
				c.in.quote(p.Head, "created but never sent")})
			continue
		}
		if !p.Row.OK() {
			switch {
			case l != nil && slices.ContainsFunc(l.Peers(), func(n raftdiag.NodeID) bool { return n != l.Node }):
				named("not-a-voter", "the leader has no Progress row for node %s", p.Node)
				out[len(out)-1].evidence = c.in.quote(l.AnyPeer(c.s.To), "Progress rows for other peers, but none for node %s", p.Node)
			default:
				out = append(out, c.leaderLoopCauses(who)...)
			}
			continue
		}
		row := p.Row.Event()
		switch {
		case row.Progress.State == raftdiag.Snapshot || row.PendingSnapshot > 0:
			named("snapshot-pending", "node %s is in state Snapshot, with snapshot %d pending", p.Node, row.PendingSnapshot)
		case row.Paused && row.Progress.State == raftdiag.Replicate:
			named("inflight-full",
				"node %s is in state Replicate and paused: its inflight window is full, although the first append for the entry has a response", p.Node)
		case row.Paused:
			named("progress-paused", "node %s is in state %s and paused at match index %d with nothing in flight",
				p.Node, row.Progress.State, row.Match)
		case row.Has(raftdiag.HasNext) && row.Next > c.s.Index:
			named("dropped-before-send",
				"the next index of node %s is %d: Raft created the append for entry %d, but it is not among the outgoing messages",
				p.Node, row.Next, c.s.Index)
		default:
			if loop := c.leaderLoopCauses(who); len(loop) > 0 {
				out = append(out, loop...)
			} else {
				named("dropped-before-send", "node %s is in state %s and not paused, but no append for it is logged", p.Node, row.Progress.State)
			}
		}
	}
	return append(c.configCauses(), out...)
}

// leaderLoopCauses returns the fault in the leader's Raft loop, if any, that explains why it sends nothing.
func (c *stalledEntry) leaderLoopCauses(who []raftdiag.NodeID) []cause {
	l := c.s.Tenure.Lane
	if l == nil {
		return nil
	}
	by := c.in.quote(timeline.Proof{Lane: l, I: c.s.From}, "the entry is in the leader's log from here on")
	states, readies, sent := l.Count(raftdiag.State, c.s.From, c.s.To), l.Count(raftdiag.Ready, c.s.From+1, c.s.To),
		l.Count(raftdiag.Sent, c.s.From, c.s.To)
	switch {
	case states >= c.in.pat.Rounds && readies == 0 && l.Shows(raftdiag.Ready) > 0:
		return []cause{{"ready-not-drained", who, "HAS_READY is logged repeatedly, but no Ready is consumed", by}}
	case readies > 0 && sent == 0 && l.ReadyMessages(c.s.From, c.s.To) > 0:
		return []cause{{"ready-not-drained", who, "Ready contains messages, but none is sent", by}}
	case states == 0 && readies == 0 && sent == 0:
		return []cause{{"leader-stalled", who, "the leader's log shows no Ready and no message after the entry", by}}
	}
	return nil
}

// configCauses returns a cause if the leader's application has reported a bad configuration.
func (c *stalledEntry) configCauses() []cause {
	var out []cause
	if l := c.s.Tenure.Lane; l != nil {
		if p, ok := l.Last(raftdiag.Misconfigured, c.s.To); ok {
			out = append(out, cause{"not-a-voter", nil, "the application reports that its configuration has too few voters",
				c.in.cite(p, p.Event().Text)})
		}
	}
	return out
}
