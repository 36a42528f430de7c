package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/mistakes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// raft-rs logs "Sending from 1 to 2" when it creates a message. It logs neither the send nor the receipt, so its own log
// cannot tell a message that the program never sends from one that the network loses.

// logsCreationOnly reports whether all message lines are those of raft-rs itself.
func (in *input) logsCreationOnly() bool {
	return !slices.ContainsFunc(in.timeline.Lanes, func(l *timeline.Lane) bool {
		return l.Shows(model.Ready)+l.Shows(model.State)+l.Shows(model.Received)+l.Shows(model.HandedOver) > 0
	}) && in.shows.Library == model.RaftRs
}

// suggestUnsentResponses explains a stall in which every follower creates a response, and the leader never sends a second
// append. Any response that arrived, even to a heartbeat, would make it send the next entries or repeat its probe.
func (c *stalledEntry) suggestUnsentResponses() []model.Cause {
	ten := c.Stall.Tenure
	if !c.in.patience.CreatedOnly || !c.Stall.Open || ten.Lane == nil {
		return nil
	}

	unsent := cause{name: causes.AnswerNotSent, summary: "the leader reacts to no response that its followers create"}
	for _, p := range c.Places {
		if p.Leader {
			continue
		}
		appends := ten.Lane.Sends(timeline.Channel{From: ten.Leader, To: p.Node, Type: model.MsgApp})
		if !p.Reply.OK() || len(appends) > 1 && int(appends[len(appends)-2]) >= ten.Begin {
			return nil
		}
		unsent.nodes = append(unsent.nodes, p.Node)
		unsent.evidence = check.AddQuotes(unsent.evidence, c.in.quote(p.Reply, "created; raft-rs does not log the send")...)
	}
	if len(unsent.nodes) == 0 {
		return nil
	}

	list := mergeCauses(c, []cause{unsent})
	list[0].Suggested = true
	return list
}

// suggestUnsentVotes explains a leaderless period in which all voters keep creating vote requests, and none
// creates anything else. The first request to arrive would get a response.
func (in *input) suggestUnsentVotes(found []model.Cause) explanation {
	isUnexplained := len(found) > 0 && found[0].Name == causes.QuorumLost
	if !in.patience.CreatedOnly || !isUnexplained || len(in.votersWithoutLog()) > 0 || len(in.timeline.Leaders()) > 0 {
		return explanation{causes: found}
	}

	for _, l := range in.timeline.Lanes {
		requests := l.Prints(timeline.Out, model.MsgVote) + l.Prints(timeline.Out, model.MsgPreVote)
		if requests < in.patience.Rounds || requests < l.Shows(model.Sent) {
			return explanation{causes: found}
		}
	}

	const mistake, says = "votes-not-received", "no leader: every voter creates vote requests, and none receives one"
	guess := mergeCauses(in, []cause{{causes.DroppedBeforeSend, in.timeline.Nodes, says, found[0].Evidence}})
	guess[0].Suggested = true
	return explanation{causes: append(guess, found...), mistake: mistake, says: says, remedy: mistakes.Advice(mistake, model.RaftRs)}
}
