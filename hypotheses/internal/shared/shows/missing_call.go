package shows

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A MissingCall is a call that a check has looked for in a part of one node's trace, and has not found. The zero value is none.
type MissingCall struct {
	Node  model.NodeID
	Due   *calltrace.Call // of any node; it made the missing one due
	Until model.Stamp     // the end of that part, which lies within the trace
	Count int             // of such calls; 0 means one
}

// Prove decides whether a missing call counts. lives are the timelines of its cluster.
//
// A timeline has only the last calls of a long trace. For an earlier call, its first line stands in.
func (m MissingCall) Prove(lives []*timeline.Timeline) timeline.AbsenceProof {
	t := m.findLife(lives)
	e := timeline.Expectation{Line: timeline.LineOf(model.Called), Count: m.Count, Log: t.Lane(m.Node)}
	if e.Log != nil {
		e.From, _ = e.Log.PlaceAt(m.Due.Time)
		e.To, _ = e.Log.PlaceAt(m.Until)
	}

	// Some calls, such as a tick, imply no event.
	if l := t.Lane(m.Due.Instance.ID); l != nil && l.Len() > 0 {
		i, _ := l.PlaceAt(m.Due.Time)
		e.Due = l.Proof(min(i, l.End().I))
	}

	// The trace says for how long each node ran, so a lane that ends early is of a node that fell silent.
	p := timeline.DefaultPatience
	p.IsTrace, p.Whole = true, true
	return t.ProveAbsence(e, p)
}

// findLife returns the last timeline in which the node has begun by the end of the wait, or else the first that has the node.
func (m MissingCall) findLife(lives []*timeline.Timeline) *timeline.Timeline {
	found := lives[0]
	for _, t := range slices.Backward(lives) {
		l := t.Lane(m.Node)
		if l == nil || l.Len() == 0 {
			continue
		}

		found = t
		if first, _ := l.Bounds(); l.StampNear(first) <= m.Until {
			break
		}
	}
	return found
}
