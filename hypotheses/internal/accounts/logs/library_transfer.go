package logs

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findAwaitedTransfer returns an open span if, in a trace of calls, a follower lags only because its leader waits for the
// program to build or deliver a snapshot. That has no deadline, and the trace does not show whether it is under way.
// Otherwise it returns nil.
func (in *input) findAwaitedTransfer(n model.NodeID) *span {
	ten := in.lastTenure()
	follower := in.timeline.Lane(n)
	if ten == nil || follower == nil || ten.Lane == follower || ten.Lane.Tracer() != calltrace.TracerName {
		return nil
	}

	_, isBehind := ten.Behind(n, in.patience)
	since, isResponding := check.RespondsSince(ten, n, in.patience)
	if !isBehind || !isResponding {
		return nil
	}

	// The library answers each response of a lagging follower with an append or a snapshot, unless it waits for the program.
	leader := ten.Lane
	appended := max(since, lastSend(leader, n, model.MsgApp).I)
	x := transfer{in, follower, ten}
	if !x.isOverdue(leader.Proof(appended)) {
		return nil
	}

	at := leader.Proof(appended)
	point := catalogue.NoBroadcast
	awaited := "Storage to return a snapshot or entries"
	rows := leader.Rows(n, appended, ten.End)
	if len(rows) == 0 {
		return nil
	}

	if rows[len(rows)-1].Event().State == model.Snapshot {
		sent := lastSend(leader, n, model.MsgSnap)
		if !sent.OK() || x.hasEnded(sent) {
			return nil
		}
		at = sent
		point = catalogue.NoDelivery
		awaited = say.Format("{} to arrive", saySnapshot(sent))
	} else if lastSend(leader, n, model.MsgSnap).I > appended { // snapshots are built, and their transfers fail
		return nil
	}

	r := in.newSpan(check.Open, at, ten.Term,
		say.Format("node {} is behind, and leader {} still waits for {}", say.ID(in, n), say.ID(in, ten.Leader), say.Part(awaited)))
	r.setLeader(ten.Leader)
	return in.suspect(r, point, "let the program run until that snapshot is due", "the end of the transfer")
}

// lastSend returns the last message of a type from l to a node. It is not OK if there is none.
func lastSend(l *timeline.Lane, to model.NodeID, kind model.MessageType) timeline.Proof {
	sends := l.Sends(timeline.Channel{From: l.Node, To: to, Type: kind})
	if len(sends) == 0 {
		return timeline.Proof{}
	}
	return l.Proof(int(sends[len(sends)-1]))
}

// hasEnded reports whether a snapshot can no longer be in transit: it has arrived, failed or not left, or its recipient
// has restarted.
func (x transfer) hasEnded(sent timeline.Proof) bool {
	f := x.follower
	isToFollower := func(e model.Event) bool { return isSnapshot(e) && e.To == f.Node }
	channel := timeline.Channel{From: sent.Lane.Node, To: f.Node, Type: model.MsgSnap}
	if sent.Next(model.SendFailed, isToFollower).OK() || len(sent.Lane.HeldBack(channel, sent.I, x.tenure.End, x.patience)) > 0 {
		return true
	}

	start := f.Proof(f.Incarnations[len(f.Incarnations)-1].Begin)
	isThatSnapshot := func(e model.Event) bool { return isSnapshot(e) && max(e.Snapshot, e.Index) >= snapshotIndex(sent) }
	return f.StampNear(start.I) > sent.Time() || start.Next(model.Received, isThatSnapshot).OK()
}
