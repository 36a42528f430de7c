package where

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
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
		return say("%s %s received", phrase.Count(appends.Delivered), name).counting(all)
	}
	if appends.Delivered == 0 {
		return say("%s %s received", phrase.Count(responses.Delivered), p.Responses).counting(all)
	}
	return say("%s %s and %s %s received", phrase.Count(appends.Delivered), name, phrase.Count(responses.Delivered), p.Responses).counting(all)
}

// mostInFlight is how many responses of one node may be under way when the logs end. A larger gap beside a tick needs a word.
const mostInFlight = 3

// describeReceipts counts the responses if the entry gets that far, and otherwise the appends.
func (p *Path) describeReceipts() fact {
	if heard := p.followers.thatPassed(timeline.Heard); p.at(timeline.Heard) == passed {
		if n := heard.count(responsesReceived); n.total > 0 {
			sent := heard.count(responsesSent)
			f := n.outOf(sent, p.Responses).after(p.leader + " received ")
			if sent.total-n.total > mostInFlight*n.nodes {
				f.text += "; one from each node is enough"
			}
			return f
		}
		return say("%s received the responses of %s", p.leader, heard.names())
	}

	silent := p.followers.with("unknown").where(func(f *model.Place) bool { return f.Logged })
	reached := p.followers.thatPassed(timeline.Received)
	missed := p.followers.with("blocked").at(timeline.Received)

	switch n := reached.count(appendsReceived); {
	case len(silent) > 0 && p.mayLackRunningVoters():
		return say("%s", p.describeSilence(silent))
	case n.total > 0:
		return n.outOf(reached.count(appendsSent), p.Append).after(reached.names() + " received ")
	case len(reached) > 0:
		return say("%s received %s", reached.names(), p.entry)
	case len(missed) > 0:
		return say("%s does not reach %s", p.entry, missed.names())
	}
	return fact{}
}

// describeLoss counts the appends that reached the followers in at, or their responses that reached the leader.
func (p *Path) describeLoss(at followers) fact {
	receiver := at.names()
	messageType := p.Append
	received, sent := at.count(appendsReceived), at.count(appendsSent)
	if p.findBreak() == timeline.Heard {
		receiver, messageType = p.leader, p.Responses
		received, sent = at.count(responsesReceived), at.count(responsesSent)
	}
	verb := " received "
	if hidesTransport(p.group) {
		verb = " stepped "
	}

	f := received.outOf(sent, messageType).after(receiver + verb)
	if !received.isKnown {
		f = say("%s%sno %s for %s", receiver, verb, messageType, p.entry)
	} else if received.total > 0 {
		f.text += ", none for " + p.entry
	}

	if at.count(heartbeatResponses).least > 1 { // one may have been in flight
		f.text += "; heartbeats arrive"
	}
	return f
}
