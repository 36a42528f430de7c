package waits

import (
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// campaignsOfSplitVote is how many a node may need by chance, beyond those of the patience.
const campaignsOfSplitVote = 1

// listElections returns the periods in which a node campaigned in vain. It is a member that waits if a majority follows a leader meanwhile.
func listElections(r run.Run) (waits []Wait) {
	for _, l := range r.Lanes {
		for _, w := range listCampaigns(r, l) {
			switch {
			case !w.IsOpen() && isFirstElection(r, w):
			case hasWorkingLeader(r, w):
			default:
				waits = append(waits, w)
			}
		}
	}
	return waits
}

// listCampaigns returns the periods in which a node campaigned repeatedly, without leading or following in between.
func listCampaigns(r run.Run, l *timeline.Lane) (waits []Wait) {
	var open *Wait
	asked := map[model.NodeID]bool{}

	foldAll(l, func(line timeline.Proof, e *model.Event) {
		switch {
		case isVoteRequest(r, e):
			if open == nil {
				open = begin(finding.Election, NoStage, l.Node, line)
			}

			// Pre-votes have no new term, so a campaign ends where a voter is asked again.
			if open.Count == 0 || asked[e.To] {
				open.Count++
				clear(asked)
			}
			asked[e.To] = true

		case open != nil && showsLeader(e):
			if open.Count >= r.Patience.Rounds+campaignsOfSplitVote {
				waits = append(waits, open.closedAt(line))
			}
			open = nil
		}
	})

	if open != nil && open.Count >= r.Patience.Rounds {
		waits = append(waits, *open)
	}
	return waits
}

// isVoteRequest reports whether e is the first line of its own node about a request for a vote.
func isVoteRequest(r run.Run, e *model.Event) bool {
	if e.Type != model.MsgVote && e.Type != model.MsgPreVote {
		return false
	}
	if r.Logs(model.Created) {
		return e.Kind == model.Created
	}
	return e.Kind == model.Sent
}

// showsLeader reports whether the node of e leads, or accepts a leader.
func showsLeader(e *model.Event) bool {
	switch e.Kind {
	case model.RoleChanged:
		return e.Role == model.Leader
	case model.Created, model.Sent:
		isAccept := e.Type == model.MsgAppResp && !e.Reject
		return isAccept || slices.Contains([]model.MessageType{model.MsgApp, model.MsgHeartbeat, model.MsgHeartbeatResp}, e.Type)
	}
	return false
}

// isFirstElection reports whether no node has led before a wait, in which the others may not have been started yet.
func isFirstElection(r run.Run, w Wait) bool {
	return !slices.ContainsFunc(r.Leaders(), func(c timeline.Claim) bool { return c.Term < w.Term })
}

// hasWorkingLeader reports whether a majority kept replying to another node's heartbeats while a candidate waited.
func hasWorkingLeader(r run.Run, w Wait) bool {
	for _, ten := range r.Tenures() {
		isOverlapping := ten.Leader != w.Node && (!w.IsOpen() || ten == r.LastTenure())
		if isOverlapping && isFollowedWithout(r, ten, w.Node) {
			return true
		}
	}
	return false
}

// isFollowedWithout reports whether a majority replies to a leader at the end of its tenure, long after one node last did.
func isFollowedWithout(r run.Run, ten *timeline.Tenure, node model.NodeID) bool {
	replies := findLastReplies(ten)
	since := ten.Lane.Proof(max(ten.Begin, replies[node].I))

	follows := map[model.NodeID]bool{ten.Leader: true}
	for peer, reply := range replies {
		follows[peer] = r.IsOverdue(since, reply.I) && !r.IsOverdue(reply, ten.End)
	}

	voters := r.VotersOf(ten.Lane, ten.End)
	return voters.Vote(follows) == quorum.VoteWon
}

// findLastReplies returns the last reply of each peer in a tenure.
func findLastReplies(ten *timeline.Tenure) map[model.NodeID]timeline.Proof {
	replies := map[model.NodeID]timeline.Proof{}
	fold(ten.Lane, ten.Begin, ten.End, func(line timeline.Proof, e *model.Event) {
		if isReplyToLeader(e) {
			replies[e.From] = line
		}
	})
	return replies
}

func isReplyToLeader(e *model.Event) bool {
	return e.Kind == model.Received && (e.Type == model.MsgAppResp || e.Type == model.MsgHeartbeatResp)
}
