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
	case p.Head.OK() && p.Marks[timeline.Sent].Late && c.place(p).Traffic.AppendsHeld == 0: // it was created late
	case p.Head.OK():
		return []cause{{causes.DroppedBeforeSend, who,
			fmt.Sprintf("the append for node %s is created but, unlike other messages, never handed to the transport", p.Node),
			c.in.quote(p.Head, heldCaption)}}

	case p.Row.OK():
		return c.progressCauses(p)

	// Other programs log a match index only when it changes.
	case c.in.shows.IsOnReadyLibrary() && l != nil && slices.ContainsFunc(l.Peers(), func(n raftdiag.NodeID) bool { return n != l.Node }):
		return []cause{{causes.NotAVoter, who, fmt.Sprintf("the leader has no Progress row for node %s", p.Node),
			c.in.quote(l.AnyPeer(c.Stall.To), "Progress rows for other peers, but none for node %s", p.Node)}}
	}
	return c.leaderLoopCauses(who)
}

// progressCauses explains from the leader's Progress for a voter why no append is created.
func (c *stalledEntry) progressCauses(p *timeline.Place) []cause {
	who := []raftdiag.NodeID{p.Node}
	named := func(name, format string, args ...any) []cause {
		return []cause{{name, who, fmt.Sprintf(format, args...), c.in.quote(p.Row, "the leader's %s for node %s", c.in.nameProgress(), p.Node)}}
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
	case c.in.shows.IsOnReadyLibrary() && row.Has(raftdiag.HasNext) && row.Next > c.Stall.Index:
		return named(causes.DroppedBeforeSend,
			"the next index of node %s is %d: Raft created the append for entry %d, but it is not among the outgoing messages",
			p.Node, row.Next, c.Stall.Index)
	}

	return c.leaderLoopCauses(who)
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
		if in.shows.IsOwnRaft() && in.shows.Log(f.Last.Lane).MayHideMessages || in.patience.Untrusted.Has(timeline.Sent) {
			continue // its activity may be in the lines that were not read
		}
		if in.patience.MayUseCalls && f.MayAwaitResponse() {
			continue
		}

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
		} else if l := f.Tenure.Lane; l.Shows(raftdiag.Ready)+l.Shows(raftdiag.State) == 0 {
			// A log of messages alone does not show that the node still takes itself for the leader.
			commit, _ := l.CommitAt(f.Tenure.End)
			r.To = momentAt(in.timeline.CommitUnderLaterLeader(&timeline.Stall{Tenure: f.Tenure, Index: commit + 1, Last: commit}))
		}
		results = append(results, in.confirm(r, catalogue.NoBroadcast))
	}
	return results
}

// doubtProposals completes H1 for a stall that only proposals show. Unless a later append has their entries, the leader may also
// have dropped them, so that remains a suspect. It returns the proof with the proposals in front.
func (c *stalledEntry) doubtProposals(r *result, u *timeline.Unsent, proof []raftdiag.Quote) []raftdiag.Quote {
	if u.Appended != timeline.Yes {
		*r.Finding(catalogue.ProposalDropped) = check.Finding{Says: "no line shows whether the leader appended these proposals",
			Missing: []string{"the leader's last index"}, Ask: "log the leader's last index, or the result of each proposal"}
	}
	return check.AddQuotes(c.in.quoteUnsent(u), proof...)
}

func (in *input) quoteUnsent(u *timeline.Unsent) []raftdiag.Quote {
	return check.AddQuotes(nil, slices.Concat(
		in.quote(u.First, "the first proposal without an append"),
		in.quote(u.Heartbeat, "heartbeats are sent, but the commit index is still %d", u.Commit),
		in.quote(u.Next, "appends are sent again"),
		in.quote(u.Last, "the last proposal without an append"))...)
}

// findDroppedProposals looks for periods in which a leader accepts proposals, and its log shows that they become no entries.
func (in *input) findDroppedProposals() (results []*result) {
	for _, ten := range in.timeline.Tenures() {
		for _, u := range ten.Unsent(in.patience) {
			if u.Appended == timeline.No {
				results = append(results, in.judgeDroppedProposals(&u))
			}
		}
	}
	return results
}

func (in *input) judgeDroppedProposals(u *timeline.Unsent) *result {
	ten, proposals := u.Tenure, countProposals(u.Proposals)
	summary := fmt.Sprintf("leader %s accepts %s, but its log does not grow beyond entry %d", ten.Leader, proposals, u.Commit)
	if u.Next.OK() {
		summary = fmt.Sprintf("leader %s accepted %s while commit was stuck at %d, and most of them never became entries",
			ten.Leader, proposals, u.Commit)
	}

	r := in.newResult(check.Lost, u.First, ten.Term, summary)
	r.Leader = new(ten.Leader.String())
	r.IsStuck = !u.Next.OK()
	r.Assumes = u.Assumes
	r.Remedy = fmt.Sprintf("On node %s, check that each proposal is passed to %s.", ten.Leader,
		in.word("{Propose} or {Step}, and log the error that they return", "Raft, and log its error"))

	// It ends with the next append, or else with the leadership.
	_, hi := ten.Lane.Bounds()
	if u.Next.OK() {
		r.To = momentAt(u.Next)
	} else if ten.End < hi {
		r.To = momentAt(ten.Lane.Proof(ten.End))
	}

	r.ruleOutOthers(catalogue.ProposalDropped)
	r.Confirm(catalogue.ProposalDropped, in.quoteUnsent(u))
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
