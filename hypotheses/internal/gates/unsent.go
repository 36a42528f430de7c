package gates

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// findUnsent files the times in which a leader takes proposals and sends no append for
// them, in logs that show only what is sent and received.
func (j *judgement) findUnsent() {
	for _, ten := range j.t.Tenures() {
		for _, u := range ten.Unsent(j.pat) {
			j.addUnsent(&u)
		}
	}
}

// addUnsent files one such time. Until an append shows that the proposals became
// entries, the leader may as well have dropped them, and that stays open beside H1.
func (j *judgement) addUnsent(u *timeline.Unsent) {
	ten, lane := u.Tenure, u.Tenure.Lane
	point, gate := catalogue.NoBroadcast, timeline.Sent
	summary := fmt.Sprintf("leader %s takes %s and sends no append, and commit stands at %d", ten.Leader, countProposals(u.Proposals), u.Commit)
	switch {
	case u.Appended == timeline.No:
		point, gate = catalogue.ProposalDropped, timeline.Proposed
		summary = fmt.Sprintf("leader %s took %s while commit stood at %d, and most of them never became entries", ten.Leader, countProposals(u.Proposals), u.Commit)
	case u.Next.OK():
		summary = fmt.Sprintf("leader %s took %s and sent no append meanwhile, and commit stood at %d", ten.Leader, countProposals(u.Proposals), u.Commit)
	}
	ep := j.plain(point, gate, u.First, ten.Term, summary)
	ep.Leader, ep.froze = new(ten.Leader.String()), !u.Next.OK()
	if point == catalogue.NoBroadcast {
		ep.Remedy = fmt.Sprintf("On node %s, check that every MsgApp in Ready.Messages reaches the transport. If Ready holds none, log the leader's Progress rows: they show why Raft holds them back.", ten.Leader)
	}
	if _, hi := lane.Bounds(); u.Next.OK() {
		ep.End, ep.EndAt = phrase.Stamp(lane.StampNear(u.Next.I)), where(u.Next)
	} else if ten.End < hi {
		ep.End, ep.EndAt = phrase.Stamp(lane.StampNear(ten.End)), where(lane.Proof(ten.End))
	}
	evidence := j.quote(u.First, "the first proposal without an append")
	evidence = check.AddQuotes(evidence, j.quote(u.Heartbeat, "heartbeats leave, and commit is still %d", u.Commit)...)
	evidence = check.AddQuotes(evidence, j.quote(u.Next, "appends leave again")...)
	evidence = check.AddQuotes(evidence, j.quote(u.Last, "the last proposal without an append")...)
	ep.Hypotheses[slices.Index(catalogue.Points, point)].Evidence = evidence
	switch u.Appended {
	case timeline.Yes:
		ep.Index, ep.Impact = new(uint64(u.Commit+1)), raftdiag.SlowedBy
	case timeline.No:
		ep.Impact = raftdiag.Lost
	default:
		f := check.NewFinding(catalogue.ProposalDropped, raftdiag.Unknown, "no line shows whether the leader made entries of these proposals")
		f.Missing, f.Ask = []string{"the leader's last index"}, "log the leader's last index, or the result of each proposal"
		ep.Hypotheses[slices.Index(catalogue.Points, catalogue.ProposalDropped)] = f
		ep.Suspects = append(ep.Suspects, raftdiag.Suspect{Name: catalogue.ProposalDropped.Name, Score: 0.5})
	}
	j.episodes = append(j.episodes, ep)
}
