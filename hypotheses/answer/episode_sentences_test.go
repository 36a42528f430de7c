package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

func TestMemberSentenceNamesOnlyMessagesThatFail(t *testing.T) {
	for name, c := range map[string]struct {
		point    string
		follower model.Place
		want     string
	}{
		"no response at all":  {causes.NoResponse, model.Place{Node: "3"}, ""},
		"heartbeats answered": {causes.NoResponse, model.Place{Node: "3", Traffic: &model.Traffic{HeartbeatResponses: 9}}, "no-response/some"},
		"responses lost":      {causes.NoDelivery, model.Place{Node: "3", Gate: "heard"}, "member/no-delivery/heard"},
		"another member":      {causes.NoDelivery, model.Place{Node: "2", Gate: "heard"}, ""},
	} {
		if got := narrowToMessages(&model.Episode{Followers: []model.Place{c.follower}}, c.point, []string{"3"}); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
