package timeline

import (
	"slices"
	"time"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/model"
)

// split sets the latency and the steps of a write whose links are known. It reports false if the lines do not show a latency.
func (x *tenureWrites) split(w *Write) bool {
	l, at := x.l, int32(w.Start.I)
	isTimed := l.rec(int(at)).time != 0

	// advance ends a step of the leader at a position. A clock that is set back spoils the whole write.
	advance := func(step model.LatencyStep, to int32) {
		took := l.between(at, to)
		isTimed = isTimed && took >= 0
		w.Steps = append(w.Steps, model.StepTime{Step: step, Node: l.Node, Took: took})
		at = to
	}

	last := model.CommitStep
	switch link := x.findDecider(w); {
	case link == nil && w.EndsAtQuorum:
		return false
	case link == nil && len(x.t.Nodes) > 1:
		last = model.UnsplitStep
	case link == nil: // a single node
	case link.Steps == nil:
		advance(model.ReplicationStep, int32(link.Lines[Heard].I))
	default:
		if link.left != at {
			advance(model.LeaderStep, link.left)
		}
		w.Steps, at = append(w.Steps, link.Steps...), int32(link.Lines[Heard].I)
	}

	if !w.EndsAtQuorum {
		advance(last, int32(w.Committed.I))
	}
	w.Latency = w.Total()

	if applied := x.findApply(w); applied >= at && w.EndsAtQuorum {
		advance(model.CommitApplyStep, applied)
	} else if applied >= at {
		advance(model.ApplyStep, applied)
	}
	return isTimed
}

// findDecider returns the link whose response completed the quorum, or nil if no line shows which that is.
func (x *tenureWrites) findDecider(w *Write) *WriteLink {
	var inTime []*WriteLink
	for k := range w.Links {
		if heard := w.Links[k].Lines[Heard]; heard.OK() && heard.I < w.Committed.I {
			inTime = append(inTime, &w.Links[k])
		}
	}
	slices.SortFunc(inTime, func(a, b *WriteLink) int { return a.Lines[Heard].I - b.Lines[Heard].I })

	voters, votes := x.votersAt(w.Committed.I), map[model.NodeID]bool{x.l.Node: true}
	if voters.Vote(votes) == quorum.VoteWon {
		return nil
	}
	for _, link := range inTime {
		votes[link.Node] = true
		if voters.Vote(votes) == quorum.VoteWon {
			return link
		}
	}
	return x.findTrigger(w)
}

// findTrigger returns the link whose response the commit follows at once, and gives it that line. It returns nil if there is none.
// This decides where responses have no index, and neither counts nor match indexes tie them to their appends.
func (x *tenureWrites) findTrigger(w *Write) *WriteLink {
	const (
		handlerLines = 4                // that a handler logs between a response and the commit
		handlerTime  = time.Millisecond // that it takes; a wait for the leader's own disk is longer
	)

	response, ok := x.l.Last(model.Received, w.Committed.I)
	if !ok || w.EndsAtQuorum || w.Committed.I-response.I > handlerLines {
		return nil
	}

	r := x.l.rec(response.I)
	isBareAccept := r.mtype == model.MsgAppResp && !r.isReject() && !r.statesIndex()
	if !isBareAccept || r.isWide() || x.l.between(int32(response.I), int32(w.Committed.I)) > max(handlerTime, x.resolution) {
		return nil
	}

	for k, v := range x.links {
		link := &w.Links[k]
		_, isOfLink := slices.BinarySearch(v.back.Receives, int32(response.I))
		if isOfLink && link.left != absent && int(link.left) < response.I {
			link.Lines[Heard], link.Steps = response, nil
			v.complete(link)
			return link
		}
	}
	return nil
}
