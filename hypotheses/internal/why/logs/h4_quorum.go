package logs

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// quorumCauses explains H4: too few voters acknowledge the entry, or the leader does not count their acknowledgements.
func quorumCauses(c *stalledEntry, blocked []*timeline.Place) []cause {
	out := slices.Concat(c.absentVoterCauses(), c.jointHalfCauses())
	for _, p := range blocked {
		out = append(out, c.unmatchedVoterCauses(p)...)
	}

	for _, p := range c.Places {
		if matched := p.Marks[timeline.Matched]; p.Leader && matched.Answer == timeline.No {
			out = append(out, cause{causes.LeaderUnmatched, []raftdiag.NodeID{p.Node}, matched.Why, c.in.cite(matched.Proof, matched.Why)})
		}

		// A voter that is stopped at an earlier gate also contributes to the lost quorum.
		isLiveFollower := !p.Leader && !p.Down.OK() && !p.Ledger.Silent.OK()
		if g := p.Stop; isLiveFollower && g < timeline.Matched && p.Marks[g].Answer == timeline.No {
			out = append(out, gateCauses(catalogue.PointAt(g), c, []*timeline.Place{&p})...)
		}
	}
	return out
}

// absentVoterCauses returns the voters that are down, and those that are never seen, if no quorum can form without them.
func (c *stalledEntry) absentVoterCauses() (out []cause) {
	if down := c.DownVoters(); c.LacksQuorumWithout(down) {
		var evidence []raftdiag.Quote
		for _, p := range down {
			evidence = check.AddQuotes(evidence, c.in.cite(p.Down, p.DownWhy)...)
		}

		nodes := where.NodesOf(down)
		summary := fmt.Sprintf("%s %s down, which leaves no quorum", phrase.NodeIDs(nodes), phrase.Plural(len(nodes), "is", "are"))
		out = append(out, cause{causes.DeadVoters, nodes, summary, evidence})
	} else if absent := c.AbsentVoters(); c.LacksQuorumWithout(absent) {
		var evidence []raftdiag.Quote
		for _, p := range absent {
			evidence = check.AddQuotes(evidence, c.in.quote(cmp.Or(p.Down, p.Ledger.Silent), "the last line from node %s", p.Node)...)
		}

		nodes := where.NodesOf(absent)
		summary := phrase.NodeIDs(nodes) + " stopped logging and responding, which leaves no quorum"
		out = append(out, cause{causes.DeadVoters, nodes, summary, evidence},
			cause{causes.ProcessPaused, c.listSilent(), "a process that is paused to the end of the logs looks the same", evidence})
	}

	if ghosts := c.GhostVoters(); c.LacksQuorumWithout(ghosts) {
		nodes := where.NodesOf(ghosts)
		summary := fmt.Sprintf("%s %s in the configuration but never seen", phrase.NodeIDs(nodes), phrase.Plural(len(nodes), "is", "are"))
		out = append(out, cause{causes.GhostVoters, nodes, summary, c.in.quote(c.Voters.At, "the configuration")})
	}
	return out
}

// jointHalfCauses returns each half of a joint configuration in which no majority has the entry.
func (c *stalledEntry) jointHalfCauses() (out []cause) {
	if len(c.Voters.Outgoing) == 0 {
		return nil
	}

	hasEntry := map[raftdiag.NodeID]bool{}
	for _, p := range c.Places {
		hasEntry[p.Node] = c.Answer(&p, timeline.Matched) == timeline.Yes
	}

	weigh := func(name string, half []raftdiag.NodeID) {
		if voters := (timeline.Voters{Incoming: half}); voters.Vote(hasEntry) == quorum.VoteLost {
			summary := fmt.Sprintf("the configuration is joint, and its %s half has no majority", name)
			out = append(out, cause{causes.JointHalf, half, summary, c.in.quote(c.Voters.At, "the configuration")})
		}
	}
	weigh("incoming", c.Voters.Incoming)
	weigh("outgoing", c.Voters.Outgoing)
	return out
}

// unmatchedVoterCauses explains why the leader's match index for a voter does not reach the entry.
func (c *stalledEntry) unmatchedVoterCauses(p *timeline.Place) []cause {
	who := []raftdiag.NodeID{p.Node}
	heard := p.Marks[timeline.Heard].Proof
	var response raftdiag.Event
	if heard.OK() {
		response = heard.Event()
	}
	responds := response.Kind == raftdiag.Received && response.Type == raftdiag.MsgAppResp
	isCovering := response.Index >= min(p.HeadLast, c.Stall.Index) || !response.Has(raftdiag.HasIndex) && response.Has(raftdiag.HasReject)
	accepts := responds && !response.Reject && isCovering

	match := p.Match
	row := c.in.quote(p.Row, "the leader's %s for node %s", c.in.nameProgress(), p.Node)
	matched := p.Marks[timeline.Matched]
	if matched.Late && matched.Proof.OK() && matched.Proof.Event().Kind == raftdiag.ProgressRow {
		// The newest row is from after the recovery.
		match = matched.Proof.Event().Match
		row = c.in.cite(matched.Proof, matched.Why)
	}

	switch {
	case p.Down.OK():
		return []cause{{causes.NodeDown, who, fmt.Sprintf("node %s is down: %s", p.Node, p.DownWhy), c.in.cite(p.Down, p.DownWhy)}}

	case p.Ledger.Silent.OK():
		return nil

	case accepts && c.slowLoopCause() != "":
		leader := c.Stall.Tenure.Leader
		q, _ := c.Stall.Tenure.Lane.Last(raftdiag.Slow, c.Stall.To)
		return []cause{{c.slowLoopCause(), []raftdiag.NodeID{leader},
			fmt.Sprintf("the Raft loop of leader %s is slow (%s took %s), and incoming acknowledgements queue behind it",
				leader, q.Event().Text, q.Event().Duration),
			check.AddQuotes(c.in.quote(q, "a repeated slow operation"), slices.Concat(c.in.quote(heard, "a queued acknowledgement"), row)...)}}

	case accepts && (matched.Late || len(p.Rejects) == 0):
		return []cause{uncountedAccept(c, p.Node, heard, match, row)}

	case len(p.Rejects) == 1 && c.Stall.Rounds < c.in.patience.Rounds:
		return nil // a new leader's first append is often rejected

	case len(p.Rejects) > 0:
		return c.rejectionCauses(p, row)

	case responds && response.Has(raftdiag.HasIndex):
		return []cause{{causes.StaleAnswer, who,
			fmt.Sprintf("node %s's responses acknowledge index %d, which does not cover entry %d", p.Node, heard.Event().Index, c.Stall.Index),
			check.AddQuotes(c.in.quote(heard, "a response with a lower index"), row...)}}
	}
	return nil
}

// rejectionCauses returns a voter's rejections, and what the last one shows about their reason. row quotes the leader's Progress.
func (c *stalledEntry) rejectionCauses(p *timeline.Place, row []raftdiag.Quote) []cause {
	who := []raftdiag.NodeID{p.Node}
	first, last := p.Rejects[0], p.Rejects[len(p.Rejects)-1]
	e := last.Event()

	summary := fmt.Sprintf("node %s rejects appends %s", p.Node, phrase.Times(len(p.Rejects)))
	if e.Has(raftdiag.HasIndex) {
		summary += fmt.Sprintf(", most recently at index %d", e.Index)
	}
	out := []cause{{causes.Rejected, who, summary,
		check.AddQuotes(c.in.quote(first, "the first rejection"), slices.Concat(c.in.quote(last, "the last rejection"), row)...)}}

	if p.Row.OK() {
		if r := p.Row.Event(); r.Has(raftdiag.HasMatch) && e.Has(raftdiag.HasHint) && e.Hint < r.Match {
			out = append(out, cause{causes.LogLost, who,
				fmt.Sprintf("node %s's log now ends at %d, below its match index %d: it lost entries that it had acknowledged",
					p.Node, e.Hint, r.Match), row})
		}
	}

	if e.Has(raftdiag.HasTerm) && e.Term > c.Stall.Tenure.Term {
		summary := fmt.Sprintf("node %s responds in term %d", p.Node, e.Term)
		out = append(out, cause{causes.TermMismatch, who, summary, c.in.quote(last, "a higher term")})
	}
	return out
}

// uncountedAccept returns the cause for an acknowledgement that the leader receives but does not count.
func uncountedAccept(c *stalledEntry, n raftdiag.NodeID, heard timeline.Proof, match raftdiag.Index, row []raftdiag.Quote) cause {
	summary := fmt.Sprintf("node %s's acknowledgement arrives, but its match index stays below entry %d", n, c.Stall.Index)
	if e := heard.Event(); e.Has(raftdiag.HasIndex) {
		summary = fmt.Sprintf("node %s's acknowledgement of index %d arrives, but its match index stays at %d", n, e.Index, match)
	}
	return cause{causes.ProgressUninitialised, []raftdiag.NodeID{n}, summary,
		check.AddQuotes(c.in.quote(heard, "the acknowledgement"), row...)}
}

// findQuorumDown looks for a quorum that is lost because voters are down, whether or not an entry is pending.
func (in *input) findQuorumDown() []*result {
	voters := in.allVoters()
	down := in.findDownNodes()
	who := slices.DeleteFunc(generic.SortedKeys(down), func(n raftdiag.NodeID) bool { return !voters.Has(n) })
	if len(who) == 0 || !lacksQuorum(down, &voters) || in.areStoppedTogether(down) {
		return nil
	}
	if !voters.Printed() && len(voters.All()) <= 1 {
		return nil // a single log that lists no voters does not show the size of the cluster
	}

	last := down[who[0]]
	var why []raftdiag.Quote
	for _, n := range who {
		why = check.AddQuotes(why, in.quote(down[n], "node %s is down", n)...)
		if down[n].Event().Time > last.Event().Time {
			last = down[n]
		}
	}

	summary := fmt.Sprintf("%s of %d voters are down, which leaves no quorum: no write can commit", phrase.NodeIDs(who), len(voters.All()))
	r := in.confirm(in.newResult(check.Down, last, termAt(last), summary), catalogue.NoQuorum)
	r.SetCauses(mergeCauses([]cause{{causes.DeadVoters, who, summary, why}}))
	return one(r)
}

// findDownNodes maps each node that is down to the line that proves it.
func (in *input) findDownNodes() (down map[raftdiag.NodeID]timeline.Proof) {
	for _, n := range in.timeline.Nodes {
		if by, _ := in.timeline.DownProof(n, in.patience); by.OK() {
			if down == nil {
				down = map[raftdiag.NodeID]timeline.Proof{}
			}
			down[n] = by
		}
	}

	// Once one stop is known not to be part of a shutdown, neither are the others that precede a client's write.
	if write, ok := in.findUnservedWrite(); ok && len(down) > 0 {
		for _, l := range in.timeline.Lanes {
			if stop, ok := l.FinalStop(); ok && precedesWrite(stop, write) {
				down[l.Node] = stop
			}
		}
	}
	return down
}

// findUnservedWrite returns the last proposal to the last leader, if nothing commits after it.
func (in *input) findUnservedWrite() (timeline.Proof, bool) {
	ten := in.lastTenure()
	if ten == nil {
		return timeline.Proof{}, false
	}
	p, ok := ten.Lane.Last(raftdiag.Proposing, ten.End)
	return p, ok && p.I > ten.Begin && ten.Lane.Commits(p.I) == 0
}

// isEarlierInLog reports whether a precedes b in one file, which needs no comparison of clocks.
func isEarlierInLog(a, b timeline.Proof) bool {
	return a.Position().Source == b.Position().Source && a.Position().Line < b.Position().Line
}

// precedesWrite is isEarlierInLog for a file in which the nodes' lines are interleaved. One node's log after another's shows no order.
func precedesWrite(stop, write timeline.Proof) bool {
	begin, _ := write.Lane.Bounds()
	return isEarlierInLog(stop, write) && !isEarlierInLog(stop, write.Lane.Proof(begin))
}

// lacksQuorum reports whether the voters in down leave the others without a quorum.
func lacksQuorum(down map[raftdiag.NodeID]timeline.Proof, voters *timeline.Voters) bool {
	votes := map[raftdiag.NodeID]bool{}
	for _, v := range voters.All() {
		_, gone := down[v]
		votes[v] = !gone
	}
	return len(down) > 0 && voters.Vote(votes) != quorum.VoteWon
}

// areStoppedTogether reports whether the nodes in down were shut down cleanly at about the time when all other logs end. The
// order of nodes in a shutdown of the whole cluster is not a fault.
func (in *input) areStoppedTogether(down map[raftdiag.NodeID]timeline.Proof) bool {
	var last raftdiag.Stamp
	write, isUnserved := in.findUnservedWrite()
	for _, p := range down {
		if p.Event().Kind != raftdiag.Stopped || isUnserved && precedesWrite(p, write) {
			return false
		}
		last = max(last, p.Event().Time)
	}

	return !slices.ContainsFunc(in.timeline.Lanes, func(l *timeline.Lane) bool {
		_, gone := down[l.Node]
		_, end := l.Bounds()
		return !gone && l.Event(end-1).Time.Time().Sub(last.Time()) > in.patience.Clock
	})
}

// A refusal is a follower's repeated rejection of appends at one index.
type refusal struct {
	follower, leader raftdiag.NodeID
	index            raftdiag.Index
	times            int
	isCommitted      bool // the follower has committed that index
	first, last      timeline.Proof
}

// findEndlessRejections looks for followers whose rejections never end. A correct leader backs up by one entry per
// rejection, or follows the hint, until it reaches an index at which both logs agree (Raft, section 5.3).
func (in *input) findEndlessRejections() (results []*result) {
	reported := map[[2]raftdiag.NodeID]bool{}
	for _, l := range in.timeline.Lanes {
		for _, d := range [...]timeline.Direction{timeline.In, timeline.Out} {
			for _, c := range l.Channels(d) {
				if c.Type != raftdiag.MsgAppResp || reported[[2]raftdiag.NodeID{c.From, c.To}] {
					continue
				}

				positions := l.Receives(c)
				if d == timeline.Out {
					positions = l.Sends(c)
				}

				r, ok := in.findRejections(l, positions)
				if ok && !in.rejectsAfterBreak(c.From) && !in.acceptsLaterLeader(c) && !in.deposesLeader(c.To, r.first) {
					r.follower, r.leader = c.From, c.To
					reported[[2]raftdiag.NodeID{c.From, c.To}] = true
					found := in.judgeRejections(r)
					found.Node = r.follower
					results = append(results, found)
				}
			}
		}
	}
	return results
}

// deposesLeader reports whether a rejection has the later term of another leader, and its recipient adopts that term. That is
// the correct response to a leader that has missed an election.
func (in *input) deposesLeader(leader raftdiag.NodeID, rejection timeline.Proof) bool {
	l := in.timeline.Lane(leader)
	term, hasTerm := rejection.Term()
	if l == nil || !hasTerm || len(l.Tenures()) == 0 {
		return false
	}

	hasSuccessor := slices.ContainsFunc(in.timeline.Leaders(), func(c timeline.Claim) bool { return c.Term >= term && c.Leader != leader })
	return hasSuccessor && l.Tenures()[len(l.Tenures())-1].Term < term && l.Term() >= term
}

// acceptsLaterLeader reports whether the responses of a channel go to a former leader, and the last one has an accept of their sender.
func (in *input) acceptsLaterLeader(c timeline.Channel) bool {
	ten := in.lastTenure()
	return ten != nil && c.To != 0 && ten.Leader != c.To && ten.FirstAccept(c.From, 0) < ten.End
}

// rejectsAfterBreak reports whether a follower lags because the append that it needs stops at an earlier stage. Its rejections of
// later appends are then correct.
func (in *input) rejectsAfterBreak(n raftdiag.NodeID) bool {
	ten := in.lastTenure()
	if ten == nil || ten.Leader == n {
		return false
	}

	s, isBehind := ten.Behind(n, in.patience)
	if !isBehind {
		return false
	}
	p := in.timeline.Place(&s, n, in.patience)
	return p.Stop < timeline.Matched && p.Ledger.Stages[p.Stop].IsBroken()
}

// findRejections examines the responses at the given positions that follow the last accept.
func (in *input) findRejections(l *timeline.Lane, positions []int32) (r refusal, ok bool) {
	count := map[raftdiag.Index]int{}
	isCommitted := true // all are at an entry that the follower has committed, which no leader may lack
	for _, i := range slices.Backward(positions) {
		p := l.Proof(int(i))
		e := p.Event()
		isAtCommit := e.Has(raftdiag.HasIndex|raftdiag.HasCommit) && e.Index > 0 && e.Index == e.Commit
		isCommitted = isCommitted && isAtCommit
		if !e.Reject && isCommitted {
			continue // a follower responds to a stale append with its commit index, and appends nothing
		} else if !e.Reject {
			break
		}

		if !r.last.OK() {
			r.last = p
		}

		r.first = p
		if e.Has(raftdiag.HasIndex) {
			count[e.Index]++
			if count[e.Index] > r.times {
				r.times = count[e.Index]
				r.index = e.Index
				r.isCommitted = isCommitted
			}
		}
	}

	isRepeated := r.times > in.patience.Rounds || r.isCommitted && r.times > 1
	return r, isRepeated && !l.RestartBetween(r.first.I, r.last.I) && !l.MayBeReordered(positions, r.first.I, r.last.I, in.patience)
}

// isBackingOff reports whether the last of some rejections are at falling indexes: the leader
// is still searching for the entry at which the two logs agree.
func isBackingOff(rejects []timeline.Proof, rounds int) bool {
	n := len(rejects)
	return n > 1 && rejects[n-1].Event().Index < rejects[max(0, n-1-2*rounds)].Event().Index
}

// judgeRejections reports a fault of one follower if the group commits afterwards, and otherwise suspects a lost quorum.
func (in *input) judgeRejections(r refusal) *result {
	leader := "the leader"
	if r.leader != 0 {
		leader = "leader " + r.leader.String()
	}

	summary := fmt.Sprintf("node %s rejects appends from %s at entry %d (%s) and never accepts one",
		r.follower, leader, r.index, phrase.Times(r.times))
	if r.isCommitted {
		summary = fmt.Sprintf("node %s rejects appends from %s at entry %d (%s), although it has committed that entry",
			r.follower, leader, r.index, phrase.Times(r.times))
	}

	found := []cause{{causes.Rejected, []raftdiag.NodeID{r.follower}, summary,
		check.AddQuotes(in.quote(r.first, "it rejects entry %d", r.index), in.quote(r.last, "it still rejects it")...)}}
	if in.findCommitSince(r.first).OK() {
		degraded := in.newDegraded(r.first, found, summary)
		degraded.stopMember(timeline.Matched, r.leader)
		return degraded
	}

	return in.suspect(in.newResult(check.Down, r.first, termAt(r.first), summary, found...), catalogue.NoQuorum,
		"add the logs of the other nodes to show whether a majority accepts", "the logs of the other nodes")
}
