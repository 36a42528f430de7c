package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// responseWasSent reports whether a response left the node before its incarnation ended. A response
// that waits for the disk is logged when it is created, and a process that dies meanwhile has
// promised nothing. The evidence is its hand-over or its receipt or, in a lane without hand-overs,
// that the lane continues.
func (t *Timeline) responseWasSent(l *Lane, i, end int) bool {
	r := l.rec(i)
	if ready, ok := l.Last(model.Ready, i); ok && ready.Event().Persisted > 0 {
		// A program may take raft-rs's persisted messages early, and hold them until its write completes.
		return t.isReceived(l, i) || t.isMatched(l, i, end)
	}
	if l.handed.has(r.mtype) {
		return l.handOver(i, DefaultPatience) == Yes
	}
	if t.isReceived(l, i) || t.isMatched(l, i, end) { // replies without an index look alike, so the last may stay unpaired
		return true
	}
	if l.IsRaftlog() && l.kinds[model.HardStateSaved] == 0 {
		return false // with asynchronous storage writes the loop continues while responses wait for the disk
	}

	loop := l.kinds[model.Ready]+l.kinds[model.State] > 0
	// raft-rs's own log continues while the response waits, until it reports the entry as persisted.
	awaitsStorage := !loop && !l.ShowsIn() && l.kinds[model.Appended] > 0 && r.mtype == model.MsgAppResp
	for k := i + 1; k < end; k++ {
		switch kind := l.rec(k).kind; {
		case awaitsStorage && (kind != model.Appended || l.Event(k).Index < r.index()):
		case kind == model.Ready, kind == model.State:
			return true
		case !loop && isRaft(kind) && kind != model.Sent:
			return true
		}
	}
	return false
}

// isMatched reports whether the leader's match index covers the accept at position i, although no accept from position end
// on can account for that.
func (t *Timeline) isMatched(l *Lane, i, end int) bool {
	r := l.rec(i)
	if r.mtype != model.MsgAppResp {
		return false
	}

	later := positionsIn(l.Sends(Channel{l.Node, l.store.nodes.list[r.to], r.mtype}), end, l.hi)
	return slices.ContainsFunc(t.Tenures(), func(ten *Tenure) bool {
		if ten.Term != r.term() {
			return false
		}
		match, _ := ten.Match(l.Node)
		return match >= r.index()
	}) && !slices.ContainsFunc(later, func(k int32) bool {
		o := l.rec(int(k))
		return o.hasTerm(r.term()) && o.accepts(r.index())
	})
}

// HasLeft reports whether a response left its node before the process ended.
func (t *Timeline) HasLeft(p Proof) bool {
	return t.responseWasSent(p.Lane, p.I, p.Lane.Incarnations[p.Lane.incarnationAt(p.I)].End)
}

// IsReceived reports whether the receiver has logged a sent message.
func (t *Timeline) IsReceived(sent Proof) bool { return t.isReceived(sent.Lane, sent.I) }

// isReceived reports whether the receiver logged the message that l sends at position i.
func (t *Timeline) isReceived(l *Lane, i int) bool {
	r := l.rec(i)
	p := t.Pair(Channel{l.Node, l.store.nodes.list[r.to], r.mtype})
	k, ok := slices.BinarySearch(p.Sends, int32(i))
	return ok && p.ReceiveOf[k] >= 0
}

// isHandedOver reports whether the message that l creates at position i is known to have reached the transport.
func (t *Timeline) isHandedOver(l *Lane, i int) bool {
	return t.isReceived(l, i) || l.handOver(i, DefaultPatience) == Yes
}
