package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/waits"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// followElection follows the candidate that gets furthest. The campaigns of the others fail for that reason or an earlier one.
func followElection(r run.Run, candidates []waits.Wait) []finding.Finding {
	var best stop
	var chosen waits.Wait
	var stopped []model.NodeID

	for _, w := range candidates {
		voters := r.VotersOf(w.From.Lane, w.Until)
		ends := followVotes(r, w, voters.All())
		if len(ends) == 0 {
			continue
		}

		if s := findStop(r, voters, ends); best.End == nil || s.Step() > best.Step() {
			best, chosen, stopped = s, w, nil
			if nodes, isLost := findStoppedVoters(r, voters, ends); isLost {
				stopped = nodes
			}
		}
	}
	if best.End == nil {
		return nil
	}

	claim := finding.Claim{Subject: finding.Election, Period: chosen.Period, Nodes: []model.NodeID{chosen.Node},
		Rules:  []string{causes.NoLeader},
		Detail: fmt.Sprintf("Node %s has campaigned %s.", r.NodeName(chosen.Node), phrase.Times(chosen.Count))}

	if stopped != nil {
		return describeStoppedVoters(r, claim, stopped)
	}
	claim.Says = "No leader: " + best.describe() + "."
	return best.conclude(claim)
}

// followVotes follows the requests of a candidate to each other voter: its votes, or else its pre-votes.
func followVotes(r run.Run, w waits.Wait, voters []model.NodeID) (ends []*exchange.End) {
	for _, voter := range voters {
		if voter == w.Node {
			continue
		}

		q := exchange.Request{Since: w.From, Until: w.Until, To: voter, Types: exchange.Votes}
		end := exchange.Follow(r, q)
		if _, passed := end.Passed(); len(passed) == 0 && w.From.Event().Type == model.MsgPreVote {
			q.Types = exchange.PreVotes
			end = exchange.Follow(r, q)
		}
		ends = append(ends, end)
	}
	return ends
}
