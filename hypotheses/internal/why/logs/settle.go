package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// settle returns the results of all lives as the account of writes leaves them. Writes that succeed up to the end of the logs refute an
// ongoing outage and a doubt about them. Only the ledger's stall, and one after the commit, stand against that.
func (in *input) settle(results []*result) []*result {
	if in.owed == nil {
		return results
	}

	return slices.DeleteFunc(results, func(r *result) bool {
		if r.IsOngoing() && (r.check == laggingVoter || r.check == absentMember) {
			r.To = momentAt(in.owed.FindUnloggedLeader(r.Node))
		}

		isOfEarlierRun := r.Life < in.timeline.Life
		isOfEntry := r.Index != nil || r.IsStuck || r.Freeze != nil
		if !r.IsOngoing() || !isOfEarlierRun && (isOfEntry || r.State != check.Down) {
			return false
		}

		served := in.owed.FindService(r.At)
		switch {
		case !served.OK():
		case isOfEarlierRun:
			r.To = momentAt(served.Lane.Proof(in.lastTenure().Begin))
			if r.check == downNode {
				r.Says = phrase.NodeID(r.Node) + " was down until the cluster started again"
			}
			return r.Point() == nil && len(r.Causes) == 0 // it only says that its logs end too soon
		case r.check == leaderlessEnd, r.check == endlessVotes, r.check == quorumDown, r.check == unservedClients:
			return true
		case r.check == flappingLeader, r.check == disruptiveNode:
			r.State = check.Delayed
		case r.Point() == catalogue.ProposalDropped:
			r.Served = lineOf(served)
		}
		return false
	})
}
