package owed

import (
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The accounts claim only what the logs cover. A node whose log is missing or cut short may lead, and serve writes.

// logs reports whether any node logs events of a kind.
func (j *Judge) logs(kind model.Kind) bool {
	return slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool { return l.Shows(kind) > 0 })
}

func (j *Judge) logsAfter(p timeline.Proof, kind model.Kind) bool {
	return len(j.listAfter(p, kind)) > 0
}

func (j *Judge) seesAllVoters() bool {
	return !j.options.HasUnreadMember && !slices.ContainsFunc(j.voters, func(n model.NodeID) bool { return j.t.Lane(n) == nil })
}

// lastTenure returns the newest leader's tenure, or nil if there is none or its log is missing.
func (j *Judge) lastTenure() *timeline.Tenure {
	tenures, claims := j.t.Tenures(), j.t.Leaders()
	if len(tenures) == 0 || len(claims) > 0 && claims[len(claims)-1].Term > tenures[len(tenures)-1].Term {
		return nil
	}
	return tenures[len(tenures)-1]
}

// lastingTenure returns the last tenure if it lasts to the end of its leader's log, or nil.
func (j *Judge) lastingTenure() *timeline.Tenure {
	ten := j.lastTenure()
	if ten == nil || ten.End < j.endOf(ten.Lane) && ten.Ended != "stop" {
		return nil
	}
	return ten
}

// coversLeader reports whether the newest leader's log is there, and goes on for as long as other nodes hear from it.
func (j *Judge) coversLeader() bool {
	ten := j.lastTenure()
	return ten != nil && !slices.ContainsFunc(j.t.Lanes, func(l *timeline.Lane) bool {
		return j.outlasts(findLastReceipt(l, ten.Leader), ten.Lane.End())
	})
}

// coversQuorum reports whether the logs that do not go on after a line are too few for their nodes to serve writes.
func (j *Judge) coversQuorum(p timeline.Proof) bool {
	return !j.isQuorum(func(n model.NodeID) bool {
		l := j.t.Lane(n)
		_, hasExited := l.Exit()
		_, isIdle := l.IdleSinceBoot()
		return !hasExited && !isIdle && !l.GoesOn && j.align(l.End())-j.align(p) < j.grace/2
	})
}

// outlasts reports whether a line follows another by more than the delay of a message, whether or not their clocks agree.
func (j *Judge) outlasts(p, other timeline.Proof) bool {
	return p.OK() && timeOf(p)-timeOf(other) > j.grace/2 && j.align(p)-j.align(other) > j.grace/2
}

// hearsQuorum reports whether a lasting leader has just heard from a quorum, and no other log goes on without it.
func (j *Judge) hearsQuorum(ten *timeline.Tenure) bool {
	due := j.dueIn(ten)
	isHeard := func(n model.NodeID) bool { return n == ten.Leader || findLastReceipt(ten.Lane, n).I >= due }
	return j.isQuorum(isHeard) && !j.isOutlasted(ten.Lane)
}

func (j *Judge) isOutlasted(l *timeline.Lane) bool {
	return slices.ContainsFunc(j.t.Lanes, func(o *timeline.Lane) bool { return j.outlasts(o.Proof(j.endOf(o)-1), l.End()) })
}

func (j *Judge) isQuorum(counts func(model.NodeID) bool) bool {
	votes := map[model.NodeID]bool{}
	for _, n := range j.voters {
		votes[n] = counts(n)
	}
	return len(votes) > 0 && j.config.Vote(votes) == quorum.VoteWon
}

// findLastReceipt returns the last message that a node receives from a peer, if there is one.
func findLastReceipt(l *timeline.Lane, peer model.NodeID) (last timeline.Proof) {
	for _, receipts := range l.MessagesWith(timeline.In, peer) {
		if len(receipts) > 0 {
			last = l.Proof(max(last.I, int(receipts[len(receipts)-1])))
		}
	}
	return last
}

// DescribeReach says up to which step the logs follow a write, if they do not follow it to the client's result. It is empty otherwise,
// and if they show no commit.
func (j *Judge) DescribeReach() string {
	results := "the clients' results"
	if j.writes.Failed+j.writes.Rejected+j.writes.Refused > 0 {
		results = "a client's success"
	}

	switch hasResults := j.writes.Stage == model.ToResult; {
	case !j.committed.OK(), hasResults && j.logs(model.Applied):
		return ""
	case j.logs(model.Applied):
		return "the logs follow writes until they are applied, and do not show " + results
	case hasResults:
		return "the logs show commits and the clients' results, and do not show that entries are applied"
	}
	return "the logs follow writes to their commit, and show neither applying nor " + results
}
