package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/timeline"
)

// broadcastCauses explains H1: the leader sends the blocked voters no append for the entry.
func broadcastCauses(c *stalledEntry, blocked []*timeline.Place) []cause {
	var out []cause
	for _, p := range blocked {
		out = append(out, c.unsentAppendCauses(p)...)
	}
	return append(c.configCauses(), out...)
}

// unsentAppendCauses explains H1 for one voter, from the last step that the leader's log shows.
func (c *stalledEntry) unsentAppendCauses(p *timeline.Place) []cause {
	l := c.Stall.Tenure.Lane
	who := []raftdiag.NodeID{p.Node}

	switch {
	case p.Head.OK():
		return []cause{{causes.DroppedBeforeSend, who,
			fmt.Sprintf("the append for node %s is created but, unlike other messages, never handed to the transport", p.Node),
			c.in.quote(p.Head, "created but never sent")}}

	case p.Row.OK():
		return c.progressCauses(p)

	case l != nil && slices.ContainsFunc(l.Peers(), func(n raftdiag.NodeID) bool { return n != l.Node }):
		return []cause{{causes.NotAVoter, who, fmt.Sprintf("the leader has no Progress row for node %s", p.Node),
			c.in.quote(l.AnyPeer(c.Stall.To), "Progress rows for other peers, but none for node %s", p.Node)}}
	}
	return c.leaderLoopCauses(who)
}

// progressCauses explains from the leader's Progress for a voter why no append is created.
func (c *stalledEntry) progressCauses(p *timeline.Place) []cause {
	who := []raftdiag.NodeID{p.Node}
	named := func(name, format string, args ...any) []cause {
		return []cause{{name, who, fmt.Sprintf(format, args...), c.in.quote(p.Row, "the leader's Progress for node %s", p.Node)}}
	}

	row := p.Row.Event()
	switch {
	case row.Progress.State == raftdiag.Snapshot || row.PendingSnapshot > 0:
		return named(causes.SnapshotPending, "node %s is in state Snapshot, with snapshot %d pending", p.Node, row.PendingSnapshot)
	case row.Paused && row.Progress.State == raftdiag.Replicate:
		return named(causes.InflightFull,
			"node %s is in state Replicate and paused: its inflight window is full, although the first append for the entry has a response", p.Node)
	case row.Paused:
		return named(causes.ProgressPaused, "node %s is in state %s and paused at match index %d with nothing in flight",
			p.Node, row.Progress.State, row.Match)
	case row.Has(raftdiag.HasNext) && row.Next > c.Stall.Index:
		return named(causes.DroppedBeforeSend,
			"the next index of node %s is %d: Raft created the append for entry %d, but it is not among the outgoing messages",
			p.Node, row.Next, c.Stall.Index)
	}

	// Nothing in the Progress holds the append back.
	if loop := c.leaderLoopCauses(who); len(loop) > 0 {
		return loop
	}
	return named(causes.DroppedBeforeSend,
		"node %s is in state %s and not paused, but no append for it is logged", p.Node, row.Progress.State)
}

// leaderLoopCauses returns the fault in the leader's Raft loop, if any, that explains why it sends nothing.
func (c *stalledEntry) leaderLoopCauses(who []raftdiag.NodeID) []cause {
	l := c.Stall.Tenure.Lane
	if l == nil {
		return nil
	}

	by := c.in.quote(timeline.Proof{Lane: l, I: c.Stall.From}, "the entry is in the leader's log from here on")
	states := l.Count(raftdiag.State, c.Stall.From, c.Stall.To)
	readies := l.Count(raftdiag.Ready, c.Stall.From+1, c.Stall.To)
	sent := l.Count(raftdiag.Sent, c.Stall.From, c.Stall.To)
	switch {
	case states >= c.in.patience.Rounds && readies == 0 && l.Shows(raftdiag.Ready) > 0:
		return []cause{{causes.ReadyNotDrained, who, "HAS_READY is logged repeatedly, but no Ready is consumed", by}}
	case readies > 0 && sent == 0 && l.ReadyMessages(c.Stall.From, c.Stall.To) > 0:
		return []cause{{causes.ReadyNotDrained, who, "Ready contains messages, but none is sent", by}}
	case states == 0 && readies == 0 && sent == 0:
		return []cause{{causes.LeaderStalled, who, "the leader's log shows no Ready and no message after the entry", by}}
	}
	return nil
}

// configCauses returns a cause if the leader's application has reported a bad configuration.
func (c *stalledEntry) configCauses() []cause {
	var out []cause
	if l := c.Stall.Tenure.Lane; l != nil {
		if p, ok := l.Last(raftdiag.Misconfigured, c.Stall.To); ok {
			out = append(out, cause{causes.NotAVoter, nil, "the application reports that its configuration has too few voters",
				c.in.cite(p, p.Event().Text)})
		}
	}
	return out
}

// findFrozenLoops looks for leaders whose loops do nothing while proposals come in, so that no
// append can leave.
func (in *input) findFrozenLoops() (results []*result) {
	for _, f := range in.timeline.Freezes(in.patience) {
		leader := f.Tenure.Leader
		name := causes.LeaderStalled
		what := "logs nothing"
		detail := fmt.Sprintf("node %s's Raft loop is stalled: its log continues with %d proposals and %d incoming messages, "+
			"but no %s or outgoing message", leader, f.Waiting, f.Received, in.word("Ready, state", "state"))
		if f.States > 1 {
			name, what = causes.ReadyNotDrained, "processes no Ready"
			detail = fmt.Sprintf("node %s logs %d times that a Ready is available, but none is consumed and no message is sent", leader, f.States)
		}

		evidence := check.AddQuotes(in.quote(f.Last, "the loop's last activity"), in.quote(f.First, "the first proposal after that")...)
		evidence = check.AddQuotes(evidence, in.quote(f.Next, "the loop resumes")...)
		says := fmt.Sprintf("leader %s of term %d receives %s, and its Raft loop %s after that",
			leader, f.Tenure.Term, countProposals(f.Waiting), what)
		r := in.newResult(check.Down, f.First, f.Tenure.Term, says, cause{name, []raftdiag.NodeID{leader}, detail, evidence})
		r.Leader = new(leader.String())
		r.Freeze = &f
		r.IsStuck = !f.Next.OK()
		if f.Next.OK() {
			r.State = check.Delayed
			r.To = momentAt(f.Next)
		}
		results = append(results, in.confirm(r, catalogue.NoBroadcast))
	}
	return results
}

// findUnsent looks for periods in which a leader accepts proposals but sends no append, in logs that show only messages.
func (in *input) findUnsent() (results []*result) {
	for _, ten := range in.timeline.Tenures() {
		for _, u := range ten.Unsent(in.patience) {
			results = append(results, in.judgeUnsent(&u))
		}
	}
	return results
}

// judgeUnsent judges one such period. Unless an append shows that the proposals became entries, the leader may also have
// dropped them, so that remains a suspect beside H1.
func (in *input) judgeUnsent(u *timeline.Unsent) *result {
	ten := u.Tenure
	point := catalogue.NoBroadcast
	if u.Appended == timeline.No {
		point = catalogue.ProposalDropped
	}

	r := in.newResult(check.Down, u.First, ten.Term, describeUnsent(u))
	r.Leader = new(ten.Leader.String())
	r.IsStuck = !u.Next.OK()
	r.Assumes = u.Assumes
	r.Remedy = in.adviseOnUnsent(ten.Leader, point)

	// It ends with the next append, or else with the leadership.
	_, hi := ten.Lane.Bounds()
	if u.Next.OK() {
		r.To = momentAt(u.Next)
	} else if ten.End < hi {
		r.To = momentAt(ten.Lane.Proof(ten.End))
	}

	evidence := in.quote(u.First, "the first proposal without an append")
	evidence = check.AddQuotes(evidence, in.quote(u.Heartbeat, "heartbeats are sent, but the commit index is still %d", u.Commit)...)
	evidence = check.AddQuotes(evidence, in.quote(u.Next, "appends are sent again")...)
	evidence = check.AddQuotes(evidence, in.quote(u.Last, "the last proposal without an append")...)
	r.ruleOutOthers(point)
	r.Confirm(point, evidence)

	switch u.Appended {
	case timeline.Yes:
		r.Index = new(uint64(u.Commit + 1))
		r.State = check.Delayed
	case timeline.No:
		r.State = check.Lost
	default:
		*r.Finding(catalogue.ProposalDropped) = check.Finding{Says: "no line shows whether the leader appended these proposals",
			Missing: []string{"the leader's last index"}, Ask: "log the leader's last index, or the result of each proposal"}
		r.AddSuspect(catalogue.ProposalDropped, 0.5)
	}
	return r
}

func describeUnsent(u *timeline.Unsent) string {
	leader := u.Tenure.Leader
	proposals := countProposals(u.Proposals)

	switch isDropped, hasEnded := u.Appended == timeline.No, u.Next.OK(); {
	case isDropped && hasEnded:
		return fmt.Sprintf("leader %s accepted %s while commit was stuck at %d, and most of them never became entries",
			leader, proposals, u.Commit)
	case isDropped:
		return fmt.Sprintf("leader %s accepts %s, but its log does not grow beyond entry %d", leader, proposals, u.Commit)
	case hasEnded:
		return fmt.Sprintf("leader %s accepted %s without sending an append, and commit was stuck at %d", leader, proposals, u.Commit)
	}
	return fmt.Sprintf("leader %s accepts %s but sends no append, and commit is stuck at %d", leader, proposals, u.Commit)
}

func (in *input) adviseOnUnsent(leader raftdiag.NodeID, point *catalogue.Hypothesis) string {
	if point == catalogue.ProposalDropped {
		return fmt.Sprintf("On node %s, check that each proposal is passed to %s.", leader,
			in.word("{Propose} or {Step}, and log the error that they return", "the library, and log its error"))
	}

	return fmt.Sprintf("On node %s, check that %s, log the leader's Progress rows to see why Raft withholds them.", leader,
		in.word("every MsgApp in {Ready.Messages} reaches the transport. If Ready contains none",
			"every MsgApp reaches the transport. If there is none"))
}

// countProposals formats a number of local proposals. If it is 0, they were all forwarded by other nodes.
func countProposals(n int) string {
	switch n {
	case 0:
		return "proposals from other nodes"
	case 1:
		return "a proposal"
	}
	return fmt.Sprintf("%d proposals", n)
}
