package decision

import (
	"cmp"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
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

func TestRowsOfFaultAreNotThoseOfOtherWrites(t *testing.T) {
	ticks := where.Ruling{Rows: []where.Row{{Mark: raftdiag.MarkShown}, {Mark: raftdiag.MarkShown}}}
	located := where.Ruling{Rows: []where.Row{{Mark: raftdiag.MarkShown}, {Mark: raftdiag.MarkBroken}}}

	for name, c := range map[string]struct {
		ruling where.Ruling
		state  raftdiag.AnswerState
		owed   raftdiag.Owed
		part   string
		want   bool
	}{
		"a member's fault":           {ticks, raftdiag.Impaired, raftdiag.OwedMember, "", true},
		"a past restart":             {ticks, raftdiag.Recovered, "", "", true},
		"a broken contract":          {ticks, raftdiag.Down, "", "persist", true},
		"a located stall":            {located, raftdiag.Down, "", "", false},
		"a healthy run":              {ticks, raftdiag.Fine, "", "", false},
		"an open answer":             {ticks, raftdiag.Open, "", "", false},
		"clients without a result":   {ticks, raftdiag.Down, raftdiag.OwedResult, "", false},
		"a share of failing writes":  {ticks, raftdiag.Impaired, raftdiag.OwedSuccess, "", false},
		"an entry that is unapplied": {ticks, raftdiag.Down, "", "apply", false},
	} {
		a := &raftdiag.Answer{State: c.state, Deviations: []raftdiag.Deviation{{Parts: []string{c.part}}}}
		if got := isOfOtherWrites(c.ruling, a, &raftdiag.Episode{Overdue: &raftdiag.Overdue{What: c.owed}}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
