package replay

import (
	"iter"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostAhead is how many of a node's next events are searched.
const mostAhead = 256

// A cursor is the next event of a node.
type cursor struct {
	lanes []*timeline.Lane // empty at the end
	pos   int
	head  model.Event
	skew  model.Stamp // how far the node's clock is known to be behind

	isChecked bool           // awaits has been computed for head
	awaits    timeline.Proof // the send that head must follow
}

func (c *cursor) open() {
	if len(c.lanes) > 0 {
		c.pos, _ = c.lanes[0].Bounds()
		c.lanes[0].ReadEvent(c.pos, &c.head)
	}
}

func (c *cursor) advance() {
	c.pos++
	c.isChecked = false
	c.awaits = timeline.Proof{}
	if _, hi := c.lanes[0].Bounds(); c.pos < hi {
		c.lanes[0].ReadEvent(c.pos, &c.head)
		return
	}
	c.lanes = c.lanes[1:]
	c.open()
}

func (c *cursor) isBefore(o *cursor) bool {
	a := c.head.Time + c.skew
	b := o.head.Time + o.skew
	return a < b || a == b && c.head.Pos.Line < o.head.Pos.Line
}

// ahead yields up to mostAhead events starting at position from, and stops at the node's next restart.
func (c *cursor) ahead(from int) iter.Seq2[timeline.Proof, model.Event] {
	return func(yield func(timeline.Proof, model.Event) bool) {
		l := c.lanes[0]
		_, hi := l.Bounds()
		for i := from; i < min(hi, from+mostAhead); i++ {
			if e := l.Event(i); e.Kind == model.Booted && i > c.pos || !yield(l.Proof(i), e) {
				return
			}
		}
	}
}

// logsSoon reports whether the node logs a matching event right after the current one.
// A hand-placed trace call may follow the action that it should precede.
func (c *cursor) logsSoon(kind model.Kind, matches func(model.Event) bool) bool {
	for _, e := range c.ahead(c.pos + 1) {
		if time.Duration(e.Time-c.head.Time) > slack {
			break
		}
		if e.Kind == kind && (matches == nil || matches(e)) {
			return true
		}
	}
	return false
}

// nextNode returns the node whose event comes next, or nil at the end. Events are ordered by time, then by line.
// Separate logs may have different clocks, so there a receipt also waits for its send.
func (r *replay) nextNode() *node {
	for {
		var next, blocked *node
		for _, n := range r.nodes {
			switch {
			case len(n.lanes) == 0:
			case r.isWaiting(n):
				blocked = earlier(blocked, n)
			default:
				next = earlier(next, n)
			}
		}

		if next == nil {
			return blocked
		}
		if next.isChecked || !r.hasSeparateLogs || next.head.Kind != model.Received {
			return next
		}
		next.isChecked = true
		next.awaits = r.findLaterSend(next)
	}
}

func earlier(best, n *node) *node {
	if best == nil || n.isBefore(&best.cursor) {
		return n
	}
	return best
}

func (r *replay) isWaiting(n *node) bool {
	if !n.awaits.OK() {
		return false
	}
	sender := r.node(n.head.From)
	return len(sender.lanes) > 0 && sender.lanes[0] == n.awaits.Lane && sender.pos <= n.awaits.I
}

// findLaterSend returns the send of the message that n is about to receive, if that has not been replayed yet.
func (r *replay) findLaterSend(n *node) timeline.Proof {
	sender := r.node(n.head.From)
	h := headerOf(&n.head)
	if len(sender.lanes) == 0 || sender.link(n).find(h) != nil {
		return timeline.Proof{}
	}
	for p, e := range sender.ahead(sender.pos) {
		if e.Kind == model.Sent && e.To == n.id && h.matches(headerOf(&e)) {
			return p
		}
	}
	return timeline.Proof{}
}

// areSeparate reports whether some lanes come from different logs, or from logs that were concatenated.
func areSeparate(lanes []*timeline.Lane) bool {
	first := firstEvent(lanes[0]).Pos
	last := lastEvent(lanes[0]).Pos
	for _, l := range lanes[1:] {
		if start := firstEvent(l).Pos; start.Source != first.Source || start.Line > last.Line || lastEvent(l).Pos.Line < first.Line {
			return true
		}
	}
	return false
}

// tick advances the clock to the next event of n. Without timestamps, sending a peer another
// request starts a round, which counts as the shortest election timeout.
func (r *replay) tick(n *node) {
	e := &n.head
	switch {
	case r.covers(rules.CoversClock) && e.Time != model.NoStamp:
		if r.start == model.NoStamp {
			r.start = e.Time
		}
		at := time.Duration(e.Time + n.skew - r.start)
		// A message cannot arrive before it was sent, so the receiver's clock is behind by at least the difference.
		if n.awaits.OK() && at < r.now {
			n.skew += model.Stamp(r.now - at)
		}
		r.now = max(r.now, at)
	case e.Kind == model.Sent && handlerOf(e.Type) != "":
		if l := n.link(r.node(e.To)); l.lastRequest != nil && l.lastRequest.time == r.now {
			r.now += minTimeout
		}
	}
}
