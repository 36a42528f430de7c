package where

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// H1 holds if there is demand, the leader sends no entries that the voter lacks, no probe and no snapshot, and awaits no response
// to an earlier one. Heartbeats, and empty appends that are not probes, do not rule it out.
//
//	node1.log  proposing
//	node1.log  sent AppendEntries to=2 prevLogIndex=10 entries=[]    no append carries entry 11
//	node1.log  received reply from=2 success=true
var broadcast = &hypothesis{
	Point: catalogue.NoBroadcast,
	Step:  "broadcast",
	claim: "no append sent with the new entries",

	breaksAt: func(l *timeline.Ledger) timeline.Gate { return firstBroken(l, timeline.Sent) },

	inLog: (*Path).countAllAppends,
	works: (*Path).describeAppends,
	fails: (*Path).describeMissingAppends,
	holds: (*Path).describeHeldAppends,
}

func (p *Path) countAllAppends() fact {
	appends, name := p.sumAppends()
	return countSent(appends.Sent, name)
}

// sumAppends sums the appends of the whole log, or else its snapshots, which a follower acknowledges too.
func (p *Path) sumAppends() (sum model.PairRow, name say.Value) {
	appends := sumPairs(p.group, model.MsgApp)
	if appends.Sent+appends.Delivered == 0 {
		return sumPairs(p.group, model.MsgSnap), p.snapshot
	}
	return appends, p.append
}

func (p *Path) describeAppends() fact {
	to, unseen := p.splitBySend(timeline.Sent)
	appends, snapshots := to.count(appendsSent), to.count(snapshotsSent)
	open := p.followers.with("unknown").at(timeline.Sent)

	// The count of the appends with entries includes the snapshots.
	if snapshots.total > 0 && to[0].Traffic.WithEntries != nil {
		appends.total -= snapshots.total
	}

	switch {
	case len(unseen) > 0:
		return p.describeCreated(p.leader, unseen.count(appendsCreated), p.append, unseen.names())
	case len(to) == 0 && open.count(appendsCreated).isKnown: // appends are logged, and do not decide it
		return fact{text: open[0].Summary}
	case len(to) == 0:
		return fact{}
	case snapshots.total > 0 && appends.total <= 0:
		return newFact("{} sent {} to {}", p.leader, snapshots.of(p.snapshot), to.names()).counting(snapshots.total)
	case snapshots.total > 0:
		return newFact("{} sent {} {} and {} {} to {}", p.leader, say.Total(appends.total), p.append,
			say.Total(snapshots.total), p.snapshot, to.names()).counting(appends.total + snapshots.total)
	case appends.total > 0:
		return newFact("{} sent {} to {}", p.leader, appends.of(p.append), to.names()).counting(appends.total)
	}
	return newFact("{} sent {} to {}", p.leader, p.entry, to.names())
}

func (p *Path) describeMissingAppends(at followers) fact {
	if n := at.count(appendsCreated); n.least > 0 && at.count(appendsSent).total == 0 {
		return newFact("{} created {} {} for {} and sent none", p.leader, say.Total(n.total), p.append, at.names()).counting(0).outOf(n.total)
	}
	return newFact("{} sent 0 {} with {} to {}", p.leader, p.append, p.entry, at.names()).counting(0)
}

func (p *Path) describeHeldAppends(at followers) fact {
	if at.count(appendsHeld).total == 0 {
		return fact{}
	}
	n := at.count(appendsCreated)
	return newFact("{} created {}", p.leader, n.of(p.append)).counting(n.total)
}
