package timeline

import "github.com/raftdiag/raftdiag"

// Writer returns the node that logged the event at a position, or 0.
func (t *Timeline) Writer(at raftdiag.Position) raftdiag.NodeID {
	for _, l := range t.Lanes {
		for i := l.lo; i < l.hi; i++ {
			if l.Position(i) == at {
				return l.Node
			}
		}
	}
	return 0
}
