package say

import "github.com/raftdiag/raftdiag/timeline"

// Interruption returns what a node did in place of a step, as in "node 2 restarted". It is missing if it did nothing of that kind.
func Interruption(x timeline.Interruption) Value {
	if !x.OK() {
		return Value{}
	}
	return Value{lines: []timeline.Proof{x.Proof}, render: func() any { return x.String() }}
}
