package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/model"
)

func TestBusyMachineIsNoFault(t *testing.T) {
	type episode = model.Episode
	cause := func(name string) []model.Cause { return []model.Cause{{Name: name}} }
	waitsAt := func(node, gate string) []model.Place {
		return []model.Place{{Node: node, Gate: gate, Status: "blocked"}}
	}
	index := new(uint64(7))

	for name, c := range map[string]struct {
		episode
		isDropped bool
	}{
		"a disk that blocks writes":     {episode{Impact: model.Blocked, Causes: cause("slow-disk")}, false},
		"a response in flight":          {episode{Followers: waitsAt("2", "heard")}, true},
		"an overdue response":           {episode{Followers: waitsAt("3", "heard")}, false},
		"a response that was not made":  {episode{Followers: waitsAt("2", "answered")}, false},
		"a new entry":                   {episode{Index: index, IsTentative: true}, true},
		"a new entry with a guess":      {episode{Index: index, IsTentative: true, Causes: cause("unreachable")}, true},
		"an overdue entry with a guess": {episode{Index: index, Causes: cause("unreachable"), FailurePoint: new("no-delivery")}, false},
	} {
		staging := callStaging{test: model.TestFailed, hidesTransport: true, followed: follow.Findings{UnderWay: []string{"2"}}}
		isDropped := staging.Expects(&c.episode, check.MayBeStaged)
		if isDropped != c.isDropped {
			t.Errorf("%s: dropped: %t", name, isDropped)
		}
	}
}

func TestFailedTestMayStageMembersFault(t *testing.T) {
	for name, c := range map[string]struct {
		origin     check.Origin
		losses     []follow.Loss
		isExpected bool
	}{
		"a member that is cut off, or has slow Readys": {check.MayBeStaged, nil, true},
		"a member that leaves out a step":              {check.OwnStep, nil, false},
		"a member whose messages the program loses":    {check.MayBeStaged, make([]follow.Loss, 1), false},
	} {
		staging := callStaging{test: model.TestFailed, followed: follow.Findings{Losses: c.losses}}
		if got := staging.Expects(&model.Episode{Impact: model.NoImpact}, c.origin); got != c.isExpected {
			t.Errorf("%s: expected: %t", name, got)
		}
	}
}
