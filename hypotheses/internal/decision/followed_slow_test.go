package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
)

func TestBusyMachineIsNoFault(t *testing.T) {
	type episode = raftdiag.Episode
	cause := func(name string) []raftdiag.Cause { return []raftdiag.Cause{{Name: name}} }
	waitsAt := func(node, gate string) []raftdiag.Place {
		return []raftdiag.Place{{Node: node, Gate: gate, Status: "blocked"}}
	}
	index := new(uint64(7))

	for name, c := range map[string]struct {
		episode
		isDropped bool
	}{
		"slow Readys":                   {episode{Impact: raftdiag.NoImpact, Causes: cause("slow-disk")}, true},
		"a disk that blocks writes":     {episode{Impact: raftdiag.Blocked, Causes: cause("slow-disk")}, false},
		"a response in flight":          {episode{Followers: waitsAt("2", "heard")}, true},
		"an overdue response":           {episode{Followers: waitsAt("3", "heard")}, false},
		"a response that was not made":  {episode{Followers: waitsAt("2", "answered")}, false},
		"a new entry":                   {episode{Index: index, IsTentative: true}, true},
		"a new entry with a guess":      {episode{Index: index, IsTentative: true, Causes: cause("unreachable")}, true},
		"an overdue entry with a guess": {episode{Index: index, Causes: cause("unreachable"), FailurePoint: new("no-delivery")}, false},
	} {
		staging := callStaging{test: raftdiag.TestFailed, hidesTransport: true, followed: follow.Findings{UnderWay: []string{"2"}}}
		isDropped := staging.Expects(&c.episode, false)
		if isDropped != c.isDropped {
			t.Errorf("%s: dropped: %t", name, isDropped)
		}
	}
}
