package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// broadcastCauses explains H1: the leader sends the blocked voters no append for the entry.
func broadcastCauses(c *stalledEntry, blocked []*timeline.Place) []cause {
	var out []cause
	l := c.Stall.Tenure.Lane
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
				out[len(out)-1].evidence = c.in.quote(l.AnyPeer(c.Stall.To), "Progress rows for other peers, but none for node %s", p.Node)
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
		case row.Has(raftdiag.HasNext) && row.Next > c.Stall.Index:
			named("dropped-before-send",
				"the next index of node %s is %d: Raft created the append for entry %d, but it is not among the outgoing messages",
				p.Node, row.Next, c.Stall.Index)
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
	l := c.Stall.Tenure.Lane
	if l == nil {
		return nil
	}

	by := c.in.quote(timeline.Proof{Lane: l, I: c.Stall.From}, "the entry is in the leader's log from here on")
	states := l.Count(raftdiag.State, c.Stall.From, c.Stall.To)
	readies := l.Count(raftdiag.Ready, c.Stall.From+1, c.Stall.To)
	sent := l.Count(raftdiag.Sent, c.Stall.From, c.Stall.To)
	switch {
	case states >= c.in.pat.Rounds && readies == 0 && l.Shows(raftdiag.Ready) > 0:
		return []cause{{"ready-not-drained", who, "HAS_READY is logged repeatedly, but no Ready is consumed", by}}
	case readies > 0 && sent == 0 && l.ReadyMessages(c.Stall.From, c.Stall.To) > 0:
		return []cause{{"ready-not-drained", who, "Ready contains messages, but none is sent", by}}
	case states == 0 && readies == 0 && sent == 0:
		return []cause{{"leader-stalled", who, "the leader's log shows no Ready and no message after the entry", by}}
	}
	return nil
}

// configCauses returns a cause if the leader's application has reported a bad configuration.
func (c *stalledEntry) configCauses() []cause {
	var out []cause
	if l := c.Stall.Tenure.Lane; l != nil {
		if p, ok := l.Last(raftdiag.Misconfigured, c.Stall.To); ok {
			out = append(out, cause{"not-a-voter", nil, "the application reports that its configuration has too few voters",
				c.in.cite(p, p.Event().Text)})
		}
	}
	return out
}

// findFrozenLoops looks for leaders whose loops do nothing while proposals come in, so that no
// append can leave.
func (in *input) findFrozenLoops() (results []*result) {
	for _, f := range in.t.Freezes(in.pat) {
		leader := f.Tenure.Leader
		name := "leader-stalled"
		what := "logs nothing"
		detail := fmt.Sprintf("node %s's Raft loop is stalled: its log continues with %d proposals and %d incoming messages, "+
			"but no %s or outgoing message", leader, f.Waiting, f.Received, in.word("Ready, state", "state"))
		if f.States > 1 {
			name, what = "ready-not-drained", "processes no Ready"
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
	for _, ten := range in.t.Tenures() {
		for _, u := range ten.Unsent(in.pat) {
			results = append(results, in.judgeUnsent(&u))
		}
	}
	return results
}

// judgeUnsent judges one such period. Unless an append shows that the proposals became entries, the leader may also have
// dropped them, so that remains a suspect beside H1.
func (in *input) judgeUnsent(u *timeline.Unsent) *result {
	ten := u.Tenure
	lane := u.Tenure.Lane
	point := catalogue.NoBroadcast
	summary := fmt.Sprintf("leader %s accepts %s but sends no append, and commit is stuck at %d", ten.Leader,
		countProposals(u.Proposals), u.Commit)
	switch {
	case u.Appended == timeline.No && !u.Next.OK():
		point = catalogue.ProposalDropped
		summary = fmt.Sprintf("leader %s accepts %s, but its log does not grow beyond entry %d", ten.Leader,
			countProposals(u.Proposals), u.Commit)
	case u.Appended == timeline.No:
		point = catalogue.ProposalDropped
		summary = fmt.Sprintf("leader %s accepted %s while commit was stuck at %d, and most of them never became entries", ten.Leader,
			countProposals(u.Proposals), u.Commit)
	case u.Next.OK():
		summary = fmt.Sprintf("leader %s accepted %s without sending an append, and commit was stuck at %d", ten.Leader,
			countProposals(u.Proposals), u.Commit)
	}

	r := in.newResult(check.Down, u.First, ten.Term, summary)
	r.Leader = new(ten.Leader.String())
	r.IsStuck = !u.Next.OK()
	r.Assumes = u.Assumes
	step := in.word("every MsgApp in {Ready.Messages} reaches the transport. If Ready contains none",
		"every MsgApp reaches the transport. If there is none") + ", log the leader's Progress rows to see why Raft withholds them"
	if point == catalogue.ProposalDropped {
		step = "each proposal is passed to " +
			in.word("{Propose} or {Step}, and log the error that they return", "the library, and log its error")
	}

	r.Remedy = fmt.Sprintf("On node %s, check that %s.", ten.Leader, step)
	_, hi := lane.Bounds()
	if u.Next.OK() {
		r.To = momentAt(u.Next)
	} else if ten.End < hi {
		r.To = momentAt(lane.Proof(ten.End))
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
