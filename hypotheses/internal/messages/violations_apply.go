package messages

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// findAppliedOutOfOrder looks for a node that skips ahead and later applies the skipped entries, in logs that print each
// entry as it is applied.
func (in *Input) findAppliedOutOfOrder(l *timeline.Lane) (results []*Result) {
	if !in.isAllReadByWords() {
		return nil
	}
	const gap = 3 // a smaller skip may be two threads logging out of order
	lo, hi := l.Bounds()
	var before, ahead timeline.Proof
	single := 0
	for _, p := range l.All(raftdiag.Applied, lo, hi) {
		e := p.Event()
		if before.OK() {
			last := before.Event().Index
			switch {
			case l.RestartBetween(before.I, p.I):
				single, ahead = 0, timeline.Proof{}
			case e.Index == last+1:
				single++
			case e.Index > last+gap && single >= gap:
				ahead = p
				continue // the entries between are still to come
			case ahead.OK() && e.Index < ahead.Event().Index && e.Index > last:
			default:
				single = 0
			}
			if ahead.OK() && e.Index > last && e.Index < ahead.Event().Index {
				a := ahead.Event()
				results = in.AddViolation(results, in.newViolation("applied-out-of-order", true, []raftdiag.NodeID{l.Node}, ahead, 0,
					check.AddQuotes(in.quote(before, "entry %d is applied", last),
						check.AddQuotes(in.quote(ahead, "then entry %d", a.Index), in.quote(p, "and only then entry %d", e.Index)...)...),
					"node %s applied entry %d before entry %d", l.Node, a.Index, e.Index))
				return results
			}
		}
		before = p
	}
	return results
}
