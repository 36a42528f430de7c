package logs

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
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
			out = append(out, cause{causes.LeaderUnmatched, []model.NodeID{p.Node}, matched.Why, c.in.cite(matched.Proof, matched.Why)})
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
		var evidence []model.Quote
		for _, p := range down {
			evidence = check.AddQuotes(evidence, c.in.cite(p.Down, p.DownWhy)...)
		}

		nodes := where.NodesOf(down)
		summary := fmt.Sprintf("%s %s down, which leaves no quorum", phrase.NodeIDs(nodes), phrase.Plural(len(nodes), "is", "are"))
		out = append(out, cause{causes.DeadVoters, nodes, summary, evidence})
	} else if absent := c.AbsentVoters(); c.LacksQuorumWithout(absent) {
		var evidence []model.Quote
		for _, p := range absent {
			evidence = check.AddQuotes(evidence, c.in.quote(cmp.Or(p.Down, p.Ledger.Silent), "the last recognised line of node %s", p.Node)...)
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

	hasEntry := map[model.NodeID]bool{}
	for _, p := range c.Places {
		hasEntry[p.Node] = c.Answer(&p, timeline.Matched) == timeline.Yes
	}

	weigh := func(name string, half []model.NodeID) {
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
	who := []model.NodeID{p.Node}
	heard := p.Marks[timeline.Heard].Proof
	var response model.Event
	if heard.OK() {
		response = heard.Event()
	}
	responds := response.Kind == model.Received && response.Type == model.MsgAppResp
	isCovering := response.Index >= min(p.HeadLast, c.Stall.Index) || !response.Has(model.HasIndex) && response.Has(model.HasReject)
	accepts := responds && !response.Reject && isCovering

	match := p.Match
	row := c.in.quote(p.Row, "the leader's %s for node %s", c.in.nameProgress(), p.Node)
	matched := p.Marks[timeline.Matched]
	if matched.Late && matched.Proof.OK() && matched.Proof.Event().Kind == model.ProgressRow {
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
		q, _ := c.Stall.Tenure.Lane.Last(model.Slow, c.Stall.To)
		return []cause{{c.slowLoopCause(), []model.NodeID{leader},
			fmt.Sprintf("the Raft loop of leader %s is slow (%s took %s), and incoming acknowledgements queue behind it",
				leader, q.Event().Text, q.Event().Duration),
			check.AddQuotes(c.in.quote(q, "a repeated slow operation"), slices.Concat(c.in.quote(heard, "a queued acknowledgement"), row)...)}}

	case accepts && (matched.Late || len(p.Rejects) == 0):
		return []cause{uncountedAccept(c, p.Node, heard, match, row)}

	case len(p.Rejects) == 1 && c.Stall.Rounds < c.in.patience.Rounds:
		return nil // a new leader's first append is often rejected

	case len(p.Rejects) > 0:
		return c.rejectionCauses(p, row)

	case responds && response.Has(model.HasIndex):
		return []cause{{causes.StaleAnswer, who,
			c.in.timeline.Sprintf("node %s's responses acknowledge index %d, which does not cover entry %d",
				p.Node, heard.Event().Index, c.Stall.Index),
			check.AddQuotes(c.in.quote(heard, "a response with a lower index"), row...)}}
	}
	return nil
}

// rejectionCauses returns a voter's rejections, and what the last one shows about their reason. row quotes the leader's Progress.
func (c *stalledEntry) rejectionCauses(p *timeline.Place, row []model.Quote) []cause {
	who := []model.NodeID{p.Node}
	first, last := p.Rejects[0], p.Rejects[len(p.Rejects)-1]
	e := last.Event()

	summary := fmt.Sprintf("node %s rejects appends %s", p.Node, phrase.Times(len(p.Rejects)))
	if e.Has(model.HasIndex) {
		summary += c.in.timeline.Sprintf(", most recently at index %d", e.Index)
	}
	out := []cause{{causes.Rejected, who, summary,
		check.AddQuotes(c.in.quote(first, "the first rejection"), slices.Concat(c.in.quote(last, "the last rejection"), row)...)}}

	if p.Row.OK() {
		if r := p.Row.Event(); r.Has(model.HasMatch) && e.Has(model.HasHint) && e.Hint < r.Match {
			out = append(out, cause{causes.LogLost, who,
				c.in.timeline.Sprintf("node %s's log now ends at %d, below its match index %d: it lost entries that it had acknowledged",
					p.Node, e.Hint, r.Match), row})
		}
	}

	if e.Has(model.HasTerm) && e.Term > c.Stall.Tenure.Term {
		summary := fmt.Sprintf("node %s responds in term %d", p.Node, e.Term)
		out = append(out, cause{causes.TermMismatch, who, summary, c.in.quote(last, "a higher term")})
	}
	return out
}

// uncountedAccept returns the cause for an acknowledgement that the leader receives but does not count.
func uncountedAccept(c *stalledEntry, n model.NodeID, heard timeline.Proof, match model.Index, row []model.Quote) cause {
	summary := c.in.timeline.Sprintf("node %s's acknowledgement arrives, but its match index stays below entry %d", n, c.Stall.Index)
	if e := heard.Event(); e.Has(model.HasIndex) {
		summary = c.in.timeline.Sprintf("node %s's acknowledgement of index %d arrives, but its match index stays at %d", n, e.Index, match)
	}
	return cause{causes.ProgressUninitialised, []model.NodeID{n}, summary,
		check.AddQuotes(c.in.quote(heard, "the acknowledgement"), row...)}
}
