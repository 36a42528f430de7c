package traced

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
)

func TestProfile(t *testing.T) {
	const boot = "3 boot term=0 vote=0 last=0 "
	for _, c := range []struct {
		script    string
		isChecked bool
		skipped   string
	}{
		{"running", true, ""},
		{"running; 1 state term=1; 1 state term=1", true, ""},
		{boot + "tracer=mine; running", true, ""},
		{boot + "tracer=mine covers=term,vote,log,commit,apply,messages; running", true,
			"command-refused, proposal-stuck, sent-beyond-log, which need a trace of every proposal"},
		{boot + "tracer=etcdtrace; running", false, "uses a Raft library"},
		{"running; 1 ready", false, ""},
	} {
		p := ProfileOf(buildScript(t, c.script), check.Options{})
		if got := p.DescribeSkipped(); p.HasEachStep() != c.isChecked || !strings.Contains(got, c.skipped) || c.skipped == "" && got != "" {
			t.Errorf("%s: checked %v, skipped %q", c.script, p.HasEachStep(), got)
		}
	}
}

func TestEnding(t *testing.T) {
	stall := &model.Episode{Leader: new("1"), Term: new(uint64(1))}
	for script, want := range map[string][2]bool{ // injected, healed
		"3 injected text=disconnected":                                        {},
		"1 injected text=disconnected":                                        {true, false},
		"1 injected text=disconnected; 1 injected text=connected":             {},
		"2 injected text=crashed; 3 stop; wait 5s; 1 stop":                    {true, false},
		"1 stop; 2 stop; 3 stop":                                              {},
		"elect 2 3 2 1/1; propose 2 2/2; replicate 2 3 2 1/1 2; commit 2 2/2": {false, true},
	} {
		end := judgeFailed(t, "running; "+script, "").Ending
		if got := [2]bool{end.IsInjected(stall), end.HasHealed(stall)}; got != want {
			t.Errorf("%s: got %v, want %v", script, got, want)
		}
	}
}
