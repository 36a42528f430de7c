package logs

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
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

	}

	// A voter that is stopped at an earlier gate also contributes to the lost quorum.
	for g := timeline.Sent; g < timeline.Matched; g++ {
		var stopped []*timeline.Place
		for i, p := range c.Places {
			isLiveFollower := !p.Leader && !p.Down.OK() && !p.Ledger.Silent.OK()
			if isLiveFollower && p.Stop == g && p.Marks[g].Answer == timeline.No {
				stopped = append(stopped, &c.Places[i])
			}
		}
		if len(stopped) > 0 {
			out = append(out, gateCauses(catalogue.PointAt(g), c, stopped)...)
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

		out = append(out, downVotersCause(c, where.NodesOf(down), evidence))
	} else if absent := c.AbsentVoters(); c.LacksQuorumWithout(absent) {
		var evidence []model.Quote
		for _, p := range absent {
			evidence = check.AddQuotes(evidence,
				c.in.quote(cmp.Or(p.Down, p.Ledger.Silent), "the last recognised line of node {}", say.ID(c, p.Node))...)
		}

		out = append(out, silentVotersCause(c, where.NodesOf(absent), evidence),
			cause{causes.ProcessPaused, c.listSilent(), "a process that is paused to the end of the logs looks the same", evidence})
	}

	if ghosts := c.GhostVoters(); c.LacksQuorumWithout(ghosts) {
		out = append(out, ghostVotersCause(c, where.NodesOf(ghosts), c.in.quote(c.Voters.At, "the configuration")))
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

	weigh := func(name say.Phrase, half []model.NodeID) {
		if voters := (timeline.Voters{Incoming: half}); voters.Vote(hasEntry) == quorum.VoteLost {
			summary := say.Format("the configuration is joint, and its {} half has no majority", say.Words(name))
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

	match, row := sayIndex(p.Row, p.Match), c.quoteRow(p)
	matched := p.Marks[timeline.Matched]
	if matched.Late && matched.Proof.OK() && matched.Proof.Event().Kind == model.ProgressRow {
		// The newest row is from after the recovery.
		match = say.Field(matched.Proof, model.HasMatch)
		row = c.in.cite(matched.Proof, matched.Why)
	}

	switch {
	case p.Down.OK():
		return []cause{c.in.downCause(p.Node, p.Down, p.DownWhy)}

	case p.Ledger.Silent.OK():
		return nil

	case accepts && c.slowLoopCause() != "":
		leader := c.Stall.Tenure.Leader
		q, _ := c.Stall.Tenure.Lane.Last(model.Slow, c.Stall.To)
		return []cause{{c.slowLoopCause(), []model.NodeID{leader},
			say.Format("the Raft loop of leader {} is slow[[ ({} took {})]], and incoming acknowledgements queue behind it",
				say.ID(c, leader), sayText(q), say.Took(q)),
			check.AddQuotes(c.in.quote(q, "a repeated slow operation"), slices.Concat(c.in.quote(heard, "a queued acknowledgement"), row)...)}}

	case accepts && (matched.Late || len(p.Rejects) == 0):
		return []cause{uncountedAccept(c, p.Node, heard, match, row)}

	case len(p.Rejects) == 1 && c.Stall.Rounds < c.in.patience.Rounds:
		return nil // a new leader's first append is often rejected

	case len(p.Rejects) > 0:
		return c.rejectionCauses(p, row)

	case responds && response.Has(model.HasIndex):
		return []cause{{causes.StaleAnswer, who,
			say.Format("node {}'s responses acknowledge index {}, which does not cover entry {}",
				say.ID(c, p.Node), sayIndex(heard, response.Index), c.sayIndex()),
			check.AddQuotes(c.in.quote(heard, "a response with a lower index"), row...)}}
	}
	return nil
}

// rejectionCauses returns a voter's rejections, and what the last one shows about their reason. row quotes the leader's Progress.
func (c *stalledEntry) rejectionCauses(p *timeline.Place, row []model.Quote) []cause {
	who := []model.NodeID{p.Node}
	first, last := p.Rejects[0], p.Rejects[len(p.Rejects)-1]
	e := last.Event()

	summary := say.Format("node {} rejects appends {}[[, most recently at index {}]]",
		say.ID(c, p.Node), say.Times(len(p.Rejects)), say.Field(last, model.HasIndex))
	out := []cause{{causes.Rejected, who, summary,
		check.AddQuotes(c.in.quote(first, "first in the incident"), slices.Concat(c.in.quote(last, "the last rejection"), row)...)}}

	if p.Row.OK() {
		if r := p.Row.Event(); r.Has(model.HasMatch) && e.Has(model.HasHint) && e.Hint < r.Match {
			out = append(out, cause{causes.LogLost, who,
				say.Format("node {}'s log now ends at {}, below its match index {}: it lost entries that it had acknowledged",
					say.ID(c, p.Node), sayIndex(last, e.Hint), sayIndex(p.Row, r.Match)), row})
		}
	}

	if e.Has(model.HasTerm) && e.Term > c.Stall.Tenure.Term {
		summary := say.Format("node {} responds in term {}", say.ID(c, p.Node), sayTerm(last, e.Term))
		out = append(out, cause{causes.TermMismatch, who, summary, c.in.quote(last, "a higher term")})
	}
	return out
}

// uncountedAccept returns the cause for an acknowledgement that the leader receives but does not count.
func uncountedAccept(c *stalledEntry, n model.NodeID, heard timeline.Proof, match say.Value, row []model.Quote) cause {
	summary := cmp.Or(
		say.Format("node {}'s acknowledgement of index {} arrives, but its match index stays at {}",
			say.ID(c, n), say.Field(heard, model.HasIndex), match),
		say.Format("node {}'s acknowledgement arrives, but its match index stays below entry {}", say.ID(c, n), c.sayIndex()))
	return cause{causes.ProgressUninitialised, []model.NodeID{n}, summary,
		check.AddQuotes(c.in.quote(heard, "the acknowledgement"), row...)}
}
