package timeline

import (
	"cmp"
	"iter"
	"math"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// A Channel is one message type from one node to another.
type Channel struct {
	From, To model.NodeID
	Type     model.MessageType
}

func compareChannels(a, b Channel) int {
	return cmp.Or(cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To), cmp.Compare(a.Type, b.Type))
}

// less reports whether c sorts before o.
func (c *Channel) less(o *Channel) bool {
	if c.From != o.From {
		return c.From < o.From
	}
	if c.To != o.To {
		return c.To < o.To
	}
	return c.Type < o.Type
}

// A traffic indexes a lane's messages in one direction by channel. There are few channels, so binary search is faster than a
// map.
type traffic struct {
	channels  []Channel // sorted
	positions [][]int32 // parallel to channels
}

// positionsOf returns the positions of the messages of c.
func (x *traffic) positionsOf(c Channel) []int32 {
	lo, hi := 0, len(x.channels)
	for lo < hi {
		if mid := int(uint(lo+hi) >> 1); x.channels[mid].less(&c) {
			lo = mid + 1
		} else {
			hi = mid
		}
	}

	if lo < len(x.channels) && x.channels[lo] == c {
		return x.positions[lo]
	}
	return nil
}

// all yields each channel with its positions, in order.
func (x *traffic) all() iter.Seq2[Channel, []int32] {
	return func(yield func(Channel, []int32) bool) {
		for k, c := range x.channels {
			if !yield(c, x.positions[k]) {
				return
			}
		}
	}
}

// messagesOf returns the positions of the lane's sends or receipts on a channel.
func (l *Lane) messagesOf(d Direction, c Channel) []int32 {
	if d == In {
		return l.Receives(c)
	}
	return l.Sends(c)
}

// MessagesAround returns the positions of the lane's sends or receipts on a channel, from the first that may be of a term to the last.
// Messages of other terms may be among them.
func (l *Lane) MessagesAround(d Direction, c Channel, term model.Term) []int32 {
	first, end := l.findTermSpan(d, c, term)
	return l.messagesOf(d, c)[first:max(first, end)]
}

// findTermSpan returns bounds in [Lane.messagesOf]: the messages before first are of earlier terms, and those from end on of later
// ones. A message whose row has no term may be of any.
func (l *Lane) findTermSpan(d Direction, c Channel, term model.Term) (first, end int) {
	positions := l.messagesOf(d, c)
	terms := func(ifUnlogged model.Term) sequence[model.Term] {
		key := memoKey{topic: topicTerms, direction: d, channel: c}
		return sequence[model.Term]{&l.memo, key, len(positions), func(k int) (model.Term, bool) {
			if r := l.rec(int(positions[k])); r.has(model.HasTerm) && !r.isWide() {
				return r.term(), true
			}
			return ifUnlogged, true
		}}
	}

	if len(positions) == 0 {
		return 0, 0
	}

	// The first and the last term of a lane need no pass over it.
	end = len(positions)
	if oldest, _ := terms(math.MaxUint64).value(0); oldest < term {
		first = terms(math.MaxUint64).first(func(t model.Term) bool { return t >= term })
	}
	if newest, _ := terms(0).value(end - 1); newest > term {
		end = terms(0).last(func(t model.Term) bool { return t <= term }) + 1
	}
	return first, end
}

// MessagesWith yields the channels on which the lane sends to a peer (d is Out) or receives from it, in order, each with the positions
// of its messages.
func (l *Lane) MessagesWith(d Direction, peer model.NodeID) iter.Seq2[Channel, []int32] {
	return func(yield func(Channel, []int32) bool) {
		x, first, end := l.findChannelsWith(d, peer)
		for k := first; k < end; k++ {
			if c := x.channels[k]; c.peer(d) == peer && !yield(c, x.positions[k]) {
				return
			}
		}
	}
}

// findChannelsWith returns the lane's traffic in one direction, and a range of it that has all channels of a peer.
func (l *Lane) findChannelsWith(d Direction, peer model.NodeID) (x *traffic, first, end int) {
	x = &l.sends
	if d == In {
		x = &l.receives
	}

	// The channels are sorted by sender first. Sends can be searched by their recipient if they have one sender, as they normally do.
	n := len(x.channels)
	if n <= shortList || d == Out && x.channels[0].From != x.channels[n-1].From {
		return x, 0, n
	}
	return x, sort.Search(n, func(k int) bool { return x.channels[k].peer(d) >= peer }),
		sort.Search(n, func(k int) bool { return x.channels[k].peer(d) > peer })
}

// peer returns the other end of the channel, for the node that logs it in direction d.
func (c Channel) peer(d Direction) model.NodeID {
	if d == In {
		return c.From
	}
	return c.To
}
