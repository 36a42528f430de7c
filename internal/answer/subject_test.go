package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

func TestMainGroup(t *testing.T) {
	r := &raftdiag.Report{Groups: []raftdiag.Group{
		{Group: "lagging", Verdict: raftdiag.Degraded},
		{Group: "recovered", Verdict: raftdiag.Fault},
		{Group: "also recovered", Verdict: raftdiag.Fault},
	}}
	if g := MainGroup(r); g.Group != "recovered" {
		t.Errorf("without an answer, the main group is %q", g.Group)
	}

	r.Answer = &raftdiag.Answer{Group: "lagging"}
	if main, worst := MainGroup(r), GroupOfVerdict(r); main.Group != "lagging" || worst.Group != "recovered" {
		t.Errorf("the main group is %q, and that of the verdict %q", main.Group, worst.Group)
	}
}

func TestShownEpisode(t *testing.T) {
	g := &raftdiag.Group{Episodes: []raftdiag.Episode{{Impact: raftdiag.NoImpact}, {Impact: raftdiag.Blocked}}}
	if ShownEpisode(&raftdiag.Answer{Episode: new(0)}, g) != &g.Episodes[0] {
		t.Error("the episode that the answer names is not shown")
	}
	for _, a := range []*raftdiag.Answer{nil, {}, {Episode: new(-1)}, {Episode: new(2)}} {
		if ShownEpisode(a, g) != &g.Episodes[1] {
			t.Errorf("%+v: the main episode is not shown", a)
		}
	}
}
