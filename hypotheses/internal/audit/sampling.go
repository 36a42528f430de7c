package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A sampler drops frequent lines without a notice. It is set up for the whole program, so signs of it in any log cast doubt on all.

// A sampling counts the signs of dropped lines.
type sampling struct {
	unasked int // replies for which their own log has no request
	skips   int // appends that start above all earlier ones in the logs of both ends, and are not rejected
	unsent  int // receipts for which the sender's log has no line; a transport that changes messages leaves these too

	appliesUnreceived bool
}

// dropsLines reports whether single logs contradict themselves more often than a cut or a crash explains.
func (s *sampling) dropsLines() bool { return s.appliesUnreceived || s.unasked+s.skips >= repeated }

// mayBeSampled reports whether a sampler may have dropped lines of a log. Only the receipts in a peer's log can rule that out.
func (r *run) mayBeSampled(l *timeline.Lane) bool {
	hasWitness := slices.ContainsFunc(r.timeline.Lanes, func(o *timeline.Lane) bool { return o != l && o.Shows(model.Received) > 0 })
	signs := r.findSampling()
	return !hasWitness || !r.showsReceivedAppends || signs.dropsLines() || signs.unsent >= repeated
}

// findSampling counts when it is first needed, which in most correct runs is never.
func (r *run) findSampling() *sampling {
	if r.sampling != nil {
		return r.sampling
	}

	r.sampling = &sampling{}
	for _, l := range r.timeline.Lanes {
		r.sampling.appliesUnreceived = r.sampling.appliesUnreceived || r.appliesUnreceived(l)
		for _, c := range l.Channels(timeline.Out) {
			r.sampling.addSends(r.timeline, l, c)
		}
		for _, c := range l.Channels(timeline.In) {
			if from := r.timeline.Lane(c.From); from != nil && fieldNames[c.Type] != nil && r.logs(timeline.Out, c.Type) {
				r.sampling.unsent += countUnsent(r.timeline.Pair(c))
			}
		}
	}
	return r.sampling
}

func (s *sampling) addSends(t *timeline.Timeline, l *timeline.Lane, c timeline.Channel) {
	back := func(of model.MessageType) []int32 {
		return l.Receives(timeline.Channel{From: c.To, To: c.From, Type: of})
	}
	switch c.Type {
	case model.MsgVoteResp:
		s.unasked += countUnasked(back(model.MsgVote), l.Sends(c))
	case model.MsgAppResp:
		s.unasked += max(0, countUnasked(back(model.MsgApp), l.Sends(c))-len(back(model.MsgSnap)))
	case model.MsgApp:
		if to := t.Lane(c.To); to != nil {
			explained := len(to.Receives(timeline.Channel{From: c.From, To: c.To, Type: model.MsgSnap}))
			for _, i := range to.Sends(timeline.Channel{From: c.To, To: c.From, Type: model.MsgAppResp}) {
				if to.Event(int(i)).Reject {
					explained++
				}
			}
			s.skips += max(0, min(countSkips(l, l.Sends(c)), countSkips(to, to.Receives(c)))-explained)
		}
	}
}

// appliesUnreceived reports whether a follower applies an entry that no logged message has brought it. That shows a sampler which drops
// the same messages at both ends.
func (r *run) appliesUnreceived(lane *timeline.Lane) bool {
	slack := int64(0)
	if r.findNumbering().hasNegativeIndex { // its applied index may count from one
		slack = 1
	}

	var l line
	held := int64(unbounded)
	for i, hi := lane.Bounds(); i < hi; i++ {
		l.read(lane.Proof(i))
		switch {
		case l.Kind == model.Booted:
			held = orUnbounded(l.last())
			if r.IsOnLibrary { // a bootstrap writes an entry for each member
				held = max(held, int64(len(r.timeline.Nodes)))
			}
		case l.Role == model.Leader, l.Kind == model.Proposed, l.is(model.Sent, model.MsgApp):
			held = unbounded
		case l.is(model.Received, model.MsgSnap), l.is(model.Received, model.MsgApp) && l.entries() != 0:
			held = max(held, r.mostEnd(&l))
		case l.Kind == model.Applied && l.index() > held+slack:
			return true
		}
	}
	return false
}

func countUnasked(requests, replies []int32) (count int) {
	for _, reply := range replies {
		if len(requests) > 0 && requests[0] < reply {
			requests = requests[1:]
		} else {
			count++
		}
	}
	return count
}

// countSkips counts the ranges of entries that lie between the appends of one term, and that none carries. Threads may log their
// appends out of order.
func countSkips(lane *timeline.Lane, appends []int32) (count int) {
	var l line
	var term, end, gap int64
	for _, i := range appends {
		l.read(lane.Proof(int(i)))
		switch {
		case l.index() == unknown || l.entries() == unknown:
			continue
		case l.term() != term:
			term, end, gap = l.term(), 0, 0
		case l.index() > end:
			count++
			gap = end + 1
		case l.index() < gap && l.leastEnd() >= gap:
			count--
			gap = 0
		}
		end = max(end, l.leastEnd())
	}
	return count
}

// countUnsent counts the receipts without a send. It leaves out those before the first pair of a log whose start is cut off.
func countUnsent(p *timeline.Pairing) (count int) {
	isCovered := p.From.BeginsWithBoot()
	for _, k := range p.SendOf {
		if k < 0 && isCovered {
			count++
		}
		isCovered = isCovered || k >= 0
	}
	return count
}
