package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// broadcastCauses explains H1: the leader sends the blocked voters no append for the entry.
func broadcastCauses(c *stalledEntry, blocked []*timeline.Place) []cause {
	out := c.configCauses()
	var unexplained []model.NodeID
	for _, p := range blocked {
		found := c.unsentAppendCauses(p)
		if len(found) == 0 {
			unexplained = append(unexplained, p.Node)
		}
		out = append(out, found...)
	}

	if len(unexplained) == 0 {
		return out
	}
	return append(out, c.leaderLoopCauses(unexplained)...)
}

// unsentAppendCauses explains H1 for one voter, from the last step that the leader's log shows for it.
func (c *stalledEntry) unsentAppendCauses(p *timeline.Place) []cause {
	l := c.Stall.Tenure.Lane
	who := []model.NodeID{p.Node}

	switch {
	case p.Head.OK() && p.Marks[timeline.Sent].Late && c.place(p).Traffic.AppendsHeld == 0: // it was created late
	case p.Head.OK():
		return []cause{{causes.DroppedBeforeSend, who,
			say.Format("the append for node {} is created but, unlike other messages, never handed to the transport", say.ID(c, p.Node)),
			c.in.quote(p.Head, heldCaption)}}

	case p.Row.OK():
		return c.progressCauses(p)

	// Other programs log a match index only when it changes.
	case c.in.shows.IsOnReadyLibrary() && l != nil && slices.ContainsFunc(l.Peers(), func(n model.NodeID) bool { return n != l.Node }):
		return []cause{{causes.NotAVoter, who, say.Format("the leader logs no Progress row for node {}", say.ID(c, p.Node)),
			c.in.quote(l.AnyPeer(c.Stall.To), "Progress rows for other peers, but none for node {}", say.ID(c, p.Node))}}
	}
	return nil
}

// progressCauses explains from the leader's Progress for a voter why no append is created.
func (c *stalledEntry) progressCauses(p *timeline.Place) []cause {
	who := []model.NodeID{p.Node}
	named := func(name string, template say.Phrase, values ...say.Value) []cause {
		return []cause{{name, who, say.Format(template, values...), c.quoteRow(p)}}
	}

	row := p.Row.Event()
	switch {
	case row.Progress.State == model.Snapshot || row.PendingSnapshot > 0:
		return named(causes.SnapshotPending, "node {} is in state Snapshot[[, with snapshot {} pending]]",
			say.ID(c, p.Node), sayNonzeroIndex(p.Row, row.PendingSnapshot))
	case row.Paused && row.Progress.State == model.Replicate:
		return named(causes.InflightFull,
			"node {} is in state Replicate and paused: its inflight window is full, although the first append for the entry has a response",
			say.ID(c, p.Node))
	case row.Paused:
		return named(causes.ProgressPaused, "node {} is in state {} and paused[[ at match index {}]] with nothing in flight",
			say.ID(c, p.Node), say.Part(row.Progress.State.String()), say.Field(p.Row, model.HasMatch))
	case c.in.shows.IsOnReadyLibrary() && row.Has(model.HasNext) && row.Next > c.Stall.Index:
		return named(causes.DroppedBeforeSend,
			"the next index of node {} is {}: Raft created the append for entry {}, but it is not among the outgoing messages",
			say.ID(c, p.Node), sayIndex(p.Row, row.Next), c.sayIndex())
	}

	return nil
}

// leaderLoopCauses returns the fault in the leader's Raft loop, if any, that explains why it sends nothing.
func (c *stalledEntry) leaderLoopCauses(who []model.NodeID) []cause {
	l := c.Stall.Tenure.Lane
	if l == nil {
		return nil
	}

	by := c.in.quote(timeline.Proof{Lane: l, I: c.Stall.From}, "the entry is in the leader's log from here on")
	states := l.Count(model.State, c.Stall.From, c.Stall.To)
	readies := l.Count(model.Ready, c.Stall.From+1, c.Stall.To)
	sent := l.Count(model.Sent, c.Stall.From, c.Stall.To)
	lacks := func(kind model.Kind, count int) bool {
		return c.in.prove(expectUntil(c.Begin(), c.Stall.To, timeline.LineOf(kind), count)).OK()
	}

	switch messages := l.ReadyMessages(c.Stall.From, c.Stall.To); {
	case states >= c.in.patience.Rounds && readies == 0 && lacks(model.Ready, states):
		return []cause{{causes.ReadyNotDrained, who, "HAS_READY is logged repeatedly, but no Ready is consumed", by}}
	case sent == 0 && messages > 0 && lacks(model.Sent, messages):
		return []cause{{causes.ReadyNotDrained, who, "Ready contains messages, but none is sent", by}}
	case c.Stall.Until > 0: // it was deposed within the patience, and its loop handled that
	case states == 0 && readies == 0 && sent == 0:
		return []cause{{causes.LeaderStalled, who, c.in.word("the leader's log shows no Ready and no message after the entry",
			"the leader's log shows no message after the entry"), by}}
	}
	return nil
}

// configCauses returns a cause if the leader's application has reported a bad configuration.
func (c *stalledEntry) configCauses() []cause {
	var out []cause
	if l := c.Stall.Tenure.Lane; l != nil {
		if p, ok := l.Last(model.Misconfigured, c.Stall.To); ok {
			out = append(out, cause{causes.NotAVoter, nil, "the application reports that its configuration has too few voters",
				c.in.cite(p, p.Event().Text)})
		}
	}
	return out
}
