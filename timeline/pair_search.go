package timeline

import (
	"iter"
	"math"

	"github.com/raftdiag/raftdiag/model"
)

// arrivals returns, by send, the position at which each message of p arrived, or may have.
func (t *Timeline) arrivals(p *Pairing) sequence[int] {
	return sequence[int]{&t.memo, memoKey{topic: topicArrivals, channel: p.Channel}, len(p.Sends), p.arrivalOf}
}

// certainArrivals is arrivals without the messages whose pairing is vague.
func (t *Timeline) certainArrivals(p *Pairing) sequence[int] {
	return sequence[int]{&t.memo, memoKey{topic: topicCertainArrivals, channel: p.Channel}, len(p.Sends), func(k int) (int, bool) {
		at, ok := p.arrivalOf(k)
		return at, ok && !p.Vague(k)
	}}
}

func (p *Pairing) arrivalOf(k int) (at int, ok bool) {
	if j := p.ReceiveOf[k]; j >= 0 {
		return int(p.Receives[j]), true
	}
	return 0, false
}

// SendBounds translates the positions [begin, end) of the receiver's lane into the sender's. They begin after the last message of c
// that certainly arrived before, or at -1, and end at the first that certainly arrived later, or at [math.MaxInt32].
func (t *Timeline) SendBounds(c Channel, begin, end int) (lo, hi int) {
	p := t.Pair(c)
	arrivals := t.certainArrivals(p)

	lo, hi = -1, math.MaxInt32
	if k := arrivals.last(func(at int) bool { return at < begin }); k >= 0 {
		lo = int(p.Sends[k]) + 1
	}
	if k := arrivals.first(func(at int) bool { return at >= max(begin, end) }); k < len(p.Sends) {
		hi = int(p.Sends[k])
	}
	return lo, hi
}

// SendsArriving returns a range [first, end) of the [Pairing.Sends] of c. It has all those that certainly arrived between two times
// of the receiver's clock, both included, and may have others.
func (t *Timeline) SendsArriving(c Channel, since, until model.Stamp) (first, end int) {
	p := t.Pair(c)
	key := memoKey{topic: topicArrivalTimes, channel: c}
	times := sequence[model.Stamp]{&t.memo, key, len(p.Sends), func(k int) (model.Stamp, bool) {
		if !p.isDelivered(k) {
			return model.NoStamp, false
		}
		return p.To.StampNear(int(p.Receives[p.ReceiveOf[k]])), true
	}}

	first = times.first(func(came model.Stamp) bool { return came >= since })
	return first, max(first, times.last(func(came model.Stamp) bool { return came <= until })+1)
}

// CountArrivals returns how many of the range [first, end) of the [Pairing.Sends] of c have a receipt.
func (t *Timeline) CountArrivals(c Channel, first, end int) int {
	p := t.Pair(c)
	lost := t.selectSends(p, topicLostSends, func(k int) bool { return p.ReceiveOf[k] < 0 })
	return end - first - len(positionsIn(lost, first, end))
}

// ClearSends yields the indexes in the range [first, end) of the [Pairing.Sends] of c that are not [Pairing.Vague].
func (t *Timeline) ClearSends(c Channel, first, end int) iter.Seq[int] {
	return func(yield func(int) bool) {
		p := t.Pair(c)
		for _, k := range positionsIn(t.selectSends(p, topicClearSends, func(k int) bool { return !p.Vague(k) }), first, end) {
			if !yield(int(k)) {
				return
			}
		}
	}
}

// selectSends returns the indexes of the sends that fit. The condition must be the same in each call with a topic.
func (t *Timeline) selectSends(p *Pairing, of topic, fits func(k int) bool) []int32 {
	return remember(&t.memo, memoKey{topic: of, channel: p.Channel}, len(p.Sends), func() (list []int32) {
		for k := range p.Sends {
			if fits(k) {
				push(&list, int32(k))
			}
		}
		return list
	})
}
