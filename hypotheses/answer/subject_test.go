package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestMainGroup(t *testing.T) {
	r := &model.Report{Groups: []model.Group{
		{Group: "lagging", Verdict: model.Degraded},
		{Group: "recovered", Verdict: model.Fault},
		{Group: "also recovered", Verdict: model.Fault},
	}}
	if g := MainGroup(r); g.Group != "recovered" {
		t.Errorf("without an answer, the main group is %q", g.Group)
	}

	r.Answer = &model.Answer{Group: "lagging"}
	if main, worst := MainGroup(r), GroupOfVerdict(r); main.Group != "lagging" || worst.Group != "recovered" {
		t.Errorf("the main group is %q, and that of the verdict %q", main.Group, worst.Group)
	}
}

func TestShownEpisode(t *testing.T) {
	g := &model.Group{Episodes: []model.Episode{{Impact: model.NoImpact}, {Impact: model.Blocked}}}
	if ShownEpisode(&model.Answer{Episode: new(0)}, g) != &g.Episodes[0] {
		t.Error("the episode that the answer names is not shown")
	}
	for _, a := range []*model.Answer{nil, {}, {Episode: new(-1)}, {Episode: new(2)}} {
		if ShownEpisode(a, g) != &g.Episodes[1] {
			t.Errorf("%+v: the main episode is not shown", a)
		}
	}
}
