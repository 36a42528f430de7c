package decision

import (
	"cmp"
	"testing"

	"github.com/raftdiag/raftdiag"
)

func TestIsNoStall(t *testing.T) {
	type (
		Answer = raftdiag.Answer
		Group  = raftdiag.Group
	)
	point, down := new("no-delivery"), new("node-down")
	must := []raftdiag.Deviation{{Must: true}}
	loss := []raftdiag.Deviation{{Explains: true, Loss: &raftdiag.MessageLoss{Point: *point}}}
	exited := Group{Stress: &raftdiag.StressRun{Outcome: raftdiag.StressExited}}

	for name, c := range map[string]struct {
		a    Answer
		g    Group
		want bool
	}{
		"unsafe beside a stall":   {a: Answer{Unsafe: true, FailurePoint: point}, want: true},
		"unsafe with its stall":   {a: Answer{Unsafe: true, FailurePoint: point, Episode: new(0)}},
		"unsafe with a loss":      {a: Answer{Unsafe: true, Deviations: loss}},
		"crash":                   {a: Answer{Cause: down, Episode: new(0)}, want: true},
		"crash with an entry":     {a: Answer{Cause: down, Episode: new(0)}, g: Group{Episodes: []raftdiag.Episode{{Index: new(uint64(4))}}}},
		"crash with a point":      {a: Answer{Cause: down, FailurePoint: point}},
		"crash that stops writes": {a: Answer{Cause: down, State: raftdiag.Down}},
		"exit":                    {g: exited, want: true},
		"incident beside an exit": {a: Answer{Episode: new(0)}, g: exited},
		"violation":               {a: Answer{Cause: new("log-lost")}, g: Group{Violations: []raftdiag.Violation{{Name: "log-lost"}}}, want: true},
		"invariant":               {a: Answer{Deviations: []raftdiag.Deviation{{IsInvariant: true}}}, want: true},
		"rule of safety":          {a: Answer{Deviations: must}, want: true},
		"rule of progress":        {a: Answer{Deviations: []raftdiag.Deviation{{}}}},
		"rule of a library":       {a: Answer{Deviations: must}, g: Group{Replay: &raftdiag.Replay{Contract: "etcd"}}},
		"rule with an incident":   {a: Answer{Deviations: must, Episode: new(0)}},
		"another headline":        {a: Answer{Deviations: must, Headline: "Node 2 is slow."}},
	} {
		c.a.State = cmp.Or(c.a.State, raftdiag.Impaired)
		if got := isNoStall(&c.a, &c.g); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
