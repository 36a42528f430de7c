package picture

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestTimelineCommand(t *testing.T) {
	for _, c := range []struct {
		inputs []string
		ofRun  string // the trace of the page's group, if that is a run of a test
		want   string
	}{
		{[]string{"logs/1.log", "logs/2.log"}, "", "logs/1.log logs/2.log"},
		{[]string{"/srv/m1/raft.log", "/srv/m2/raft.log"}, "", "/srv/m1/raft.log /srv/m2/raft.log"},
		{[]string{"a/trace.log", "b/trace.log"}, "b/trace.log", "b/trace.log"},
		{[]string{"all.zip/1.log", "all.zip/2.log"}, "", "all.zip"},
		{[]string{"/srv/all.tar.gz/1.log", "/srv/all.tar.gz/2.log"}, "", "/srv/all.tar.gz"},
		{[]string{"/srv/d/1", "/srv/d/2", "/srv/d/3", "/srv/d/4", "/srv/d/5", "/srv/d/6", "/srv/d/7"}, "", "/srv/d/"},
	} {
		b := &builder{Input: Input{Report: &model.Report{}, Group: &model.Group{}}}
		for _, source := range c.inputs {
			b.Report.Inputs = append(b.Report.Inputs, model.Input{Source: source, Events: 1})
		}
		if c.ofRun != "" {
			b.Group.Test, b.Group.Nodes = "TestA", []model.NodeState{{Sources: []string{c.ofRun}}}
		}

		if got := b.timelineCommand(); got != "raftdiag timeline "+c.want {
			t.Errorf("%v: %s, want %s", c.inputs, got, c.want)
		}
	}
}
