package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestMarkSilentMembers(t *testing.T) {
	for name, c := range map[string]struct {
		isSilent     bool
		end          *string
		status, want model.MemberStatus
	}{
		"silent":            {true, nil, model.MemberRunning, model.MemberUnreachable},
		"of unknown status": {true, nil, model.MemberUnknown, model.MemberUnreachable},
		"not silent":        {false, nil, model.MemberRunning, model.MemberRunning},
		"in a past stall":   {true, new("2026-01-01T10:00:00Z"), model.MemberRunning, model.MemberRunning},
		"known to be down":  {true, nil, model.MemberDown, model.MemberDown},
	} {
		g := model.Group{
			Members:  model.Members{{Name: "2", Status: c.status}},
			Episodes: []model.Episode{{End: c.end, Followers: []model.Place{{Node: "2", IsSilent: c.isSilent}, {Node: "3", IsSilent: true}}}},
		}
		markSilentMembers(&g)
		if got := g.Members[0].Status; got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
