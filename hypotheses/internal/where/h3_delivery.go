package where

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// H3 holds if the entries that a voter lacks, or its responses to them, are sent and do not arrive. After a lost append, a
// follower rightly rejects the next one, and that is still H3.
//
//	node1.log  sent MsgApp 1->2 index=10 entries=1        node2.log lacks this one
//	node2.log  received MsgApp 1->2 index=11 entries=0
//	node2.log  sent MsgAppResp 2->1 index=11 reject=true
var delivery = &hypothesis{
	Point: catalogue.NoDelivery,
	Step:  "delivery",
	claim: "messages sent and not received",

	breaksAt: func(l *timeline.Ledger) timeline.Gate { return firstBroken(l, timeline.Received, timeline.Heard) },

	inLog: (*Path).countAllReceipts,
	works: (*Path).describeReceipts,
	fails: (*Path).describeLoss,
}

func (p *Path) countAllReceipts() fact {
	appends, name := p.sumAppends()
	responses := sumPairs(p.group, model.MsgAppResp)
	all := int(appends.Delivered + responses.Delivered)
	if all == 0 {
		return fact{}
	}

	// Beside a tick, a count of 0 means that those receipts are not logged.
	if responses.Delivered == 0 {
		return newFact("{} {} received", say.Total(appends.Delivered), name).counting(all)
	}
	if appends.Delivered == 0 {
		return newFact("{} {} received", say.Total(responses.Delivered), p.responses).counting(all)
	}
	return newFact("{} {} and {} {} received", say.Total(appends.Delivered), name, say.Total(responses.Delivered), p.responses).counting(all)
}

// mostInFlight is how many responses of one node may be under way when the logs end. A larger gap beside a tick needs a word.
const mostInFlight = 3

// describeReceipts counts the responses if the entry gets that far, and otherwise the appends.
func (p *Path) describeReceipts() fact {
	if heard := p.followers.thatPassed(timeline.Heard); p.at(timeline.Heard) == passed {
		if n := heard.count(responsesReceived); n.total > 0 {
			sent := heard.count(responsesSent)
			f := n.outOf(sent, say.Clause("{} received", p.leader), p.responses)
			if sent.total-n.total > mostInFlight*n.nodes {
				f.text += "; one from each node is enough"
			}
			return f
		}
		return newFact("{} received the responses of {}", p.leader, heard.names())
	}

	silent := p.followers.with("unknown").where(func(f *model.Place) bool { return f.Logged })
	reached := p.followers.thatPassed(timeline.Received)
	missed := p.followers.with("blocked").at(timeline.Received)

	switch n := reached.count(appendsReceived); {
	case len(silent) > 0 && p.mayLackRunningVoters():
		return newFact("{}", p.describeSilence(silent))
	case n.total > 0:
		return n.outOf(reached.count(appendsSent), say.Clause("{} received", reached.names()), p.append)
	case len(reached) > 0:
		return newFact("{} received {}", reached.names(), p.entry)
	case len(missed) > 0:
		return newFact("{} does not reach {}", p.entry, missed.names())
	}
	return fact{}
}

// describeLoss counts the appends that reached the followers in at, or their responses that reached the leader.
func (p *Path) describeLoss(at followers) fact {
	receiver := at.names()
	messageType := p.append
	received, sent := at.count(appendsReceived), at.count(appendsSent)
	if p.findBreak() == timeline.Heard {
		receiver, messageType = p.leader, p.responses
		received, sent = at.count(responsesReceived), at.count(responsesSent)
	}
	action := say.Clause("{} received", receiver)
	if hidesTransport(p.group) {
		action = say.Clause("{} stepped", receiver)
	}

	f := received.outOf(sent, action, messageType)
	if !received.isKnown {
		f = newFact("{} no {} for {}", action, messageType, p.entry)
	} else if received.total > 0 {
		f.text += say.Format(", none for {}", p.entry)
	}

	if at.count(heartbeatResponses).least > 1 { // one may have been in flight
		f.text += "; heartbeats arrive"
	}
	return f
}
