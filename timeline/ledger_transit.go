package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// trips counts the fully logged round trips (append and accept) to voter n during a stall, and those that were in transit
// for longer than the patience. slow is 0 if either direction has a gap, since a lost message and its retransmission could
// pass for one slow message.
func (t *Timeline) trips(s *Stall, n model.NodeID, pat Patience) (slow, all int) {
	v := t.newLinkView(s, n, pat)
	if v.l == nil || v.f == nil {
		return 0, 0
	}

	for _, x := range v.listExchanges(0) {
		isComplete := x.sent != absent && x.received != absent && x.answer.isCertain() && x.heard.isCertain()
		if !isComplete || x.outcome() == rejected || int(x.heard.at) < s.From {
			continue
		}

		all++
		if v.isDelayedInTransit(x.sent, x.received, x.answer.at, int(x.heard.at)) {
			slow++
		}
	}

	if v.hasGaps() {
		return 0, all
	}
	return slow, all
}

// HasSlowTrips reports whether most of the [Timeline.trips] to voter n were slow, and at least as many as the patience has rounds.
func (t *Timeline) HasSlowTrips(s *Stall, n model.NodeID, pat Patience) bool {
	// Trips lists the exchanges of the whole tenure. The pairing of the two logs mostly rules slow ones out without that.
	if v := t.newLinkView(s, n, pat); v.countCertainResponses() < pat.Rounds || v.hasGaps() {
		return false
	}

	slow, all := t.trips(s, n, pat)
	return slow >= pat.Rounds && 2*slow > all
}

// countCertainResponses counts the voter's responses that certainly reached the leader during the stall. Each slow trip ends with one.
func (v *linkView) countCertainResponses() (n int) {
	arrivals := v.t.certainArrivals(v.t.Pair(v.back()))
	isLateEnough, isEarlyEnough := func(at int) bool { return at >= v.s.From }, func(at int) bool { return at < v.until }

	for k, last := arrivals.first(isLateEnough), arrivals.last(isEarlyEnough); k <= last; k++ {
		if at, ok := arrivals.value(k); ok && isLateEnough(at) && isEarlyEnough(at) {
			n++
		}
	}
	return n
}

// isDelayedInTransit reports whether a delivered append and its response were in transit for longer than the patience. The voter must
// have responded within a quarter of that time, and both nodes must have kept logging, since a paused process or loop also
// logs its receipts late. It needs timestamps, but compares them only within a lane.
func (v *linkView) isDelayedInTransit(send, receipt, reply int32, heard int) bool {
	there := v.t.Pair(Channel{v.leader, v.p.Node, model.MsgApp})
	back := v.t.Pair(Channel{v.p.Node, v.leader, model.MsgAppResp})
	isRoundTrip := there.isCertainPair(send, receipt) && reply >= receipt && back.isCertainPair(reply, int32(heard))
	if !isRoundTrip || !v.isOverdue(v.l, int(send), heard) {
		return false
	}

	wait := v.l.elapsed(int(send), heard+1)
	since := v.f.rec(int(receipt)).time - int64(wait)
	from := int(receipt)
	for from > v.f.lo && (v.f.rec(from-1).time == 0 || v.f.rec(from-1).time > since) {
		from--
	}

	isMeasurable := wait >= 4*v.l.Grain(heard) && v.f.rec(int(receipt)).time != 0
	isPrompt := isMeasurable && 4*(v.f.elapsed(int(receipt), int(reply)+1)+v.f.Grain(int(receipt))) <= wait
	return isPrompt && 4*v.f.longestGap(max(from-1, v.f.lo), int(reply)+1) <= 3*wait && 4*v.l.longestGap(int(send), heard+1) <= 3*wait
}

// hasGaps reports whether an append or a response of the leader's term did not arrive although a later one did.
func (v *linkView) hasGaps() bool {
	return slices.ContainsFunc([]Channel{v.there(), v.back()}, func(c Channel) bool {
		p, key := v.t.Pair(c), memoKey{topic: topicGaps, channel: c, term: v.term}
		return remember(&v.t.memo, key, len(p.Sends), func() bool { return p.hasGaps(v.term) })
	})
}

func (p *Pairing) hasGaps(term model.Term) bool {
	if p.From == nil {
		return false
	}

	arrived := false
	first, end := p.From.findTermSpan(Out, p.Channel, term)
	for k := end - 1; k >= first; k-- {
		if !p.From.rec(int(p.Sends[k])).mayHaveTerm(term) {
			continue
		}
		if p.ReceiveOf[k] >= 0 {
			arrived = true
		} else if arrived {
			return true
		}
	}
	return false
}

// isCertainPair reports whether the events at positions send and receive are certainly the same message.
func (p *Pairing) isCertainPair(send, receive int32) bool {
	k, ok := slices.BinarySearch(p.Sends, send)
	return ok && p.isDelivered(k) && p.Receives[p.ReceiveOf[k]] == receive
}
