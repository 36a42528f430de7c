package messages

import (
	"fmt"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// quorumCauses explains H4: too few voters acknowledge the entry, or the leader does not count their acknowledgements.
func quorumCauses(c *stalledEntry, blocked []*timeline.Place) []cause {
	var out []cause
	if gone := c.downVoters(); c.lacksQuorumWithout(gone) {
		var ev []raftdiag.Quote
		for _, p := range gone {
			ev = check.AddQuotes(ev, c.in.cite(p.Down, p.DownWhy)...)
		}
		out = append(out, cause{"dead-voters", nodesOf(gone),
			fmt.Sprintf("%s %s down, which leaves no quorum", phrase.NodeIDs(nodesOf(gone)), phrase.Plural(len(gone), "is", "are")), ev})
	}
	if ghosts := c.ghostVoters(); c.lacksQuorumWithout(ghosts) {
		out = append(out, cause{"ghost-voters", nodesOf(ghosts),
			fmt.Sprintf("%s %s in the configuration but never seen", phrase.NodeIDs(nodesOf(ghosts)), phrase.Plural(len(ghosts), "is", "are")),
			c.in.quote(c.voters.At, "the configuration")})
	}
	if len(c.voters.Outgoing) > 0 {
		for i, half := range [][]raftdiag.NodeID{c.voters.Incoming, c.voters.Outgoing} {
			v := timeline.Voters{Incoming: half}
			votes := map[raftdiag.NodeID]bool{}
			for _, p := range c.places {
				votes[p.Node] = c.answer(&p, timeline.Matched) == timeline.Yes
			}
			if v.Vote(votes) == quorum.VoteLost {
				out = append(out, cause{"joint-half", half, fmt.Sprintf("the configuration is joint, and its %s half has no majority",
					[2]string{"incoming", "outgoing"}[i]), c.in.quote(c.voters.At, "the configuration")})
			}
		}
	}
	for _, p := range blocked {
		who := []raftdiag.NodeID{p.Node}
		heard := p.Marks[timeline.Heard].Proof
		row := c.in.quote(p.Row, "the leader's Progress for node %s", p.Node)
		match := p.Match
		late := p.Marks[timeline.Matched]
		answers := heard.OK() && heard.Event().Kind == raftdiag.Received && heard.Event().Type == raftdiag.MsgAppResp
		accepts := answers && !heard.Event().Reject && heard.Event().Index >= min(p.HeadLast, c.s.Index)
		if late.Late && late.Proof.OK() && late.Proof.Event().Kind == raftdiag.ProgressRow {
			row = c.in.cite(late.Proof, late.Why) // the newest row is from after the recovery
			match = late.Proof.Event().Match
		}
		switch {
		case p.Down.OK():
			out = append(out, cause{"node-down", who, fmt.Sprintf("node %s is down: %s", p.Node, p.DownWhy), c.in.cite(p.Down, p.DownWhy)})
		case accepts && c.slowLoopCause() != "":
			q, _ := c.s.Tenure.Lane.Last(raftdiag.Slow, c.s.To)
			out = append(out, cause{c.slowLoopCause(), []raftdiag.NodeID{c.s.Tenure.Leader},
				fmt.Sprintf("the Raft loop of leader %s is slow (%s took %s), and incoming acknowledgements queue behind it",
					c.s.Tenure.Leader, q.Event().Text, q.Event().Duration),
				check.AddQuotes(check.AddQuotes(c.in.quote(q, "a repeated slow operation"), c.in.quote(heard, "a queued acknowledgement")...), row...)})
		case accepts && late.Late:
			out = append(out, uncountedAccept(c, p.Node, heard, match, row))
		case len(p.Rejects) > 0:
			first, last := p.Rejects[0], p.Rejects[len(p.Rejects)-1]
			e := last.Event()
			out = append(out, cause{"rejected", who,
				fmt.Sprintf("node %s rejects appends %s, most recently at index %d", p.Node, phrase.Times(len(p.Rejects)), e.Index),
				check.AddQuotes(check.AddQuotes(c.in.quote(first, "the first rejection"), c.in.quote(last, "the last rejection")...), row...)})
			if p.Row.OK() {
				if r := p.Row.Event(); r.Has(raftdiag.HasMatch) && e.Has(raftdiag.HasHint) && e.Hint < r.Match {
					out = append(out, cause{"log-lost", who,
						fmt.Sprintf("node %s's log now ends at %d, below its match index %d: it lost entries that it had acknowledged",
							p.Node, e.Hint, r.Match), row})
				}
			}
			if e.Has(raftdiag.HasTerm) && e.Term > c.s.Tenure.Term {
				out = append(out, cause{"term-mismatch", who, fmt.Sprintf("node %s responds in term %d", p.Node, e.Term),
					c.in.quote(last, "a higher term")})
			}
		case accepts:
			out = append(out, uncountedAccept(c, p.Node, heard, match, row))
		case answers:
			out = append(out, cause{"stale-answer", who,
				fmt.Sprintf("node %s's responses acknowledge index %d, which does not cover entry %d", p.Node, heard.Event().Index, c.s.Index),
				check.AddQuotes(c.in.quote(heard, "a response with a lower index"), row...)})
		}
	}
	for _, p := range c.places {
		if p.Leader && p.Marks[timeline.Matched].Answer == timeline.No {
			out = append(out, cause{"leader-unmatched", []raftdiag.NodeID{p.Node}, p.Marks[timeline.Matched].Why,
				c.in.cite(p.Marks[timeline.Matched].Proof, p.Marks[timeline.Matched].Why)})
		}
		// A voter that is stopped at an earlier gate also contributes to the lost quorum.
		isLiveFollower := !p.Leader && !p.Down.OK()
		if g := p.Stop; isLiveFollower && g < timeline.Matched && p.Marks[g].Answer == timeline.No {
			out = append(out, gateCauses(catalogue.PointAt(g), c, []*timeline.Place{&p})...)
		}
	}
	return out
}

// uncountedAccept returns the cause for an acknowledgement that the leader receives but does not count.
func uncountedAccept(c *stalledEntry, n raftdiag.NodeID, heard timeline.Proof, match raftdiag.Index, row []raftdiag.Quote) cause {
	return cause{"progress-uninitialised", []raftdiag.NodeID{n},
		fmt.Sprintf("node %s's acknowledgement of index %d arrives, but its match index stays at %d", n, heard.Event().Index, match),
		check.AddQuotes(c.in.quote(heard, "the acknowledgement"), row...)}
}
