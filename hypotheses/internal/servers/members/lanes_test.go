package members

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestAwaitedInVain(t *testing.T) {
	for name, c := range map[string]struct {
		isSilent bool
		end      *string
		status   model.MemberStatus
		want     bool
	}{
		"silent":            {true, nil, model.MemberRunning, true},
		"of unknown status": {true, nil, model.MemberUnknown, true},
		"not silent":        {false, nil, model.MemberRunning, false},
		"in a past stall":   {true, new("2026-01-01T10:00:00Z"), model.MemberRunning, false},
		"known to be down":  {true, nil, model.MemberDown, false},
	} {
		stall := model.Episode{End: c.end, Followers: []model.Place{{Node: "2", IsSilent: c.isSilent}, {Node: "3", IsSilent: true}}}
		if got := isAwaitedInVain(model.MemberState{Name: "2", Status: c.status}, []model.Episode{stall}); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
