package timeline

import (
	"fmt"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// In each of ten rounds, node 1 sends a message that has one header, and an append that has its own.
func TestUnpairedTailOfEqualMessages(t *testing.T) {
	for name, c := range map[string]struct {
		logged, equalLogged []int // the rounds with a receipt of the append, and of the other message
		want                int
	}{
		"whole logs":                 {[]int{0, 1, 2, 3, 4, 5, 6}, []int{0, 1, 2, 3, 4, 5, 6}, 3},
		"the receiver's begins late": {[]int{4, 5, 6}, []int{4, 5, 6}, 3},
		"it begins late, no loss":    {[]int{6, 7, 8, 9}, []int{6, 7, 8, 9}, 0},
		"an earlier loss":            {[]int{0, 1, 5, 6}, []int{0, 1, 5, 6}, 3},
		"only one type is lost":      {[]int{2, 3, 4, 5, 6, 7, 8, 9}, []int{2, 3, 4}, 5},
	} {
		for _, equal := range []model.MessageType{model.MsgProp, model.MsgHeartbeat} {
			var script string
			for round := range 10 {
				script += fmt.Sprintf("1 %d.1 sent 1->2 MsgApp term=1 index=%[1]d;", round)
				if slices.Contains(c.logged, round) {
					script += fmt.Sprintf("2 %d.2 received 1->2 MsgApp term=1 index=%[1]d;", round)
				}

				script += fmt.Sprintf("1 %d.3 sent 1->2 %s term=1;", round, equal)
				if slices.Contains(c.equalLogged, round) {
					script += fmt.Sprintf("2 %d.4 received 1->2 %s term=1;", round, equal)
				}
			}

			if got := buildScript(t, script).UnpairedTail(Channel{1, 2, equal}); len(got) != c.want {
				t.Errorf("%s: the tail has %d %s, want %d", name, len(got), equal, c.want)
			}
		}
	}
}
