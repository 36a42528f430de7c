package calltrace

import (
	"container/heap"
	"iter"
	"slices"
)

// A lifetime says for how long the calls of a pass stay valid.
type lifetime int

const (
	// A borrowed call, its State and the parts in its room are overwritten when the loop goes on, unless it is a creation.
	borrowed lifetime = iota
	owned
)

// merge yields the lines of all processes in the order of time.
func (t *Trace) merge(life lifetime) iter.Seq[*Call] {
	return func(yield func(*Call) bool) {
		var open cursorHeap
		waiting := t.processes
		senders := requesters{}

		for len(waiting)+len(open) > 0 {
			// A process gets its cursor only when it starts, so the memory grows with those that run at a time.
			if len(waiting) > 0 && (len(open) == 0 || waiting[0].start <= open[0].call.Time) {
				r := t.newCursor(waiting[0], life)
				waiting = waiting[1:]
				if r.advance() {
					heap.Push(&open, r)
				}
				continue
			}

			r := open[0]
			senders.resolve(r.call)
			if !yield(r.call) {
				return
			}

			if !r.advance() {
				heap.Pop(&open)
			} else if len(open) > 1 {
				heap.Fix(&open, 0)
			}
		}
	}
}

// A cursorHeap has the cursor with the earliest call first. On a tie, that of the older process is.
type cursorHeap []*cursor

func (h cursorHeap) Len() int      { return len(h) }
func (h cursorHeap) Swap(i, j int) { h[i], h[j] = h[j], h[i] }
func (h *cursorHeap) Push(r any)   { *h = append(*h, r.(*cursor)) }

func (h cursorHeap) Less(i, j int) bool {
	a, b := h[i], h[j]
	return a.call.Time < b.call.Time || a.call.Time == b.call.Time && a.process.number < b.process.number
}

func (h *cursorHeap) Pop() any {
	last := len(*h) - 1
	r := (*h)[last]
	*h = slices.Delete(*h, last, last+1)
	return r
}
