package traced

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestStallOfFormerLeader(t *testing.T) {
	stall := &model.Episode{Leader: new("1"), Term: new(uint64(4))}
	for name, c := range map[string]struct {
		end  Ending
		want bool
	}{
		"the leader is left behind":   {Ending{leading: []string{"1"}, heardIn: 5, lastLed: 4}, true},
		"another node leads":          {Ending{leading: []string{"2"}, heardIn: 5, lastLed: 5}, true},
		"it has only stepped down":    {Ending{heardIn: 5, lastLed: 4}, false},
		"no majority in a later term": {Ending{leading: []string{"1"}, heardIn: 4, lastLed: 4}, false},
	} {
		if got := c.end.NeedsElection(stall); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
