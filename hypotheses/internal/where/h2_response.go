package where

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// H2 holds if the entries that a voter lacks arrive, and it sends no response to them. Its responses to heartbeats, its
// rejections of later appends, and one early rejection among many unanswered appends do not rule it out.
//
//	node2.log  received AppendEntries prevLogIndex=10 entries=[e11]    no reply follows
//	node2.log  received AppendEntries prevLogIndex=10 entries=[]
//	node2.log  sent reply success=true                                 that of the heartbeat
var response = &hypothesis{
	Point: catalogue.NoResponse,
	Step:  "response",
	claim: "no response sent to the leader",

	breaksAt: func(l *timeline.Ledger) timeline.Gate { return firstBroken(l, timeline.Answered) },

	inLog: (*Path).countAllResponses,
	works: (*Path).describeResponses,
	fails: (*Path).describeMissingResponses,
	holds: (*Path).describeHeldResponses,
}

func (p *Path) countAllResponses() fact {
	return countSent(sumPairs(p.group, model.MsgAppResp).Sent, p.responses)
}

func (p *Path) describeResponses() fact {
	from, unseen := p.splitBySend(timeline.Answered)

	switch n := from.count(responsesSent); {
	case len(unseen) > 0:
		return p.describeCreated(unseen.names(), unseen.count(responsesCreated), p.responses, say.Value{})
	case len(from) == 0:
		return fact{}
	case n.total == 1:
		return newFact("{} sent {}", from.names(), n.of(p.response)).counting(n.total)
	case n.total > 0:
		return newFact("{} sent {}", from.names(), n.of(p.responses)).counting(n.total)
	}
	return newFact("{} responded to {}", from.names(), p.entry)
}

func (p *Path) describeMissingResponses(at followers) fact {
	switch created, sent := at.count(responsesCreated), at.count(responsesSent); {
	case !sent.isKnown || sent.total > 0:
		return newFact("{} sent no {} for {}", at.names(), p.response, p.entry).counting(0)
	case created.least > 0:
		return newFact("{} created {} and sent none", at.names(), created.of(p.responses)).counting(0).outOf(created.total)
	}
	return newFact("{} sent 0 {}", at.names(), p.responses).counting(0)
}

func (p *Path) describeHeldResponses(at followers) fact {
	if at.count(responsesHeld).total == 0 {
		return fact{}
	}
	n := at.count(responsesCreated)
	return newFact("{} created {}", at.names(), n.of(p.responses)).counting(n.total)
}
