package stress

import (
	"slices"
	"sort"
	"time"
)

// A step may have thousands of writes, and each node reads them back. So that a run's cost is linear in its length, only its end reads
// them all. The other steps read those that a fault is most likely to have harmed, and a bounded share of the rest.

const (
	// nearWrites is how many acknowledgements on each side of a fault, or of its end, are all read back.
	nearWrites = 50

	sampledNew = 200 // of the other writes since the node's last reading
	sampledOld = 5   // of those before that
)

// A coverage says which share of all writes a node reads: one in stride, or a sample for 0.
type coverage func(*node) (stride int)

// sample is the coverage after most steps.
func sample(*node) int { return 0 }

// noteFault marks the writes around the present, when a fault begins or ends.
func (c *clients) noteFault() {
	c.mu.Lock()
	defer c.mu.Unlock()

	for _, i := range c.acks[max(len(c.acks)-nearWrites, 0):] {
		c.writes[i].isNearFault = true
	}
	c.lastFault, c.nearUntil = time.Now(), len(c.acks)+nearWrites
}

// A selection is what a node is to read.
type selection struct {
	writes   []write // in the order of their acknowledgements
	earlier  int     // how many writes it could have read
	skipsNew bool    // it leaves out some that the node was never asked for
}

// selectWrites chooses among the writes that were acknowledged before a time. shift makes each node and pass take another share.
func (c *clients) selectWrites(n *node, before time.Time, stride, shift int) selection {
	c.mu.Lock()
	defer c.mu.Unlock()

	count := sort.Search(len(c.acks), func(k int) bool { return !c.writes[c.acks[k]].ended.Before(before) })
	known := min(n.readUpTo, count)
	oldStride, newStride := stride, 1
	if stride == 0 {
		oldStride, newStride = known/sampledOld+1, (count-known)/sampledNew+1
	}

	// Those that an earlier reading has missed, or has not got to, stay due.
	n.due = slices.DeleteFunc(n.due, func(k int) bool { return n.hasFound[c.writes[c.acks[k]].n] })
	s := selection{earlier: count}
	for k := known; k < count; k++ {
		if c.writes[c.acks[k]].isNearFault || (k+shift)%newStride == 0 {
			n.due = append(n.due, k)
		} else {
			s.skipsNew = true
		}
	}
	n.readUpTo = max(n.readUpTo, count)

	chosen := filter(n.due, func(k int) bool { return k < count })
	for k := shift % oldStride; k < known; k += oldStride {
		chosen = append(chosen, k)
	}
	slices.Sort(chosen)

	for _, k := range slices.Compact(chosen) {
		s.writes = append(s.writes, c.writes[c.acks[k]])
	}
	return s
}
