package timeline

import (
	"cmp"
	"iter"

	"github.com/raftdiag/raftdiag"
)

// A Channel is one message type from one node to another.
type Channel struct {
	From, To raftdiag.NodeID
	Type     raftdiag.MessageType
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
