package decision

import (
	"cmp"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

func TestIsNoStall(t *testing.T) {
	type (
		Answer = model.Answer
		Group  = model.Group
	)
	point, down := new("no-delivery"), new("node-down")
	must := []model.Deviation{{Must: true}}
	loss := []model.Deviation{{Explains: true, Loss: &model.MessageLoss{Point: *point}}}
	exited := Group{Stress: &model.StressRun{Outcome: model.StressExited}}

	for name, c := range map[string]struct {
		a    Answer
		g    Group
		want bool
	}{
		"unsafe beside a stall":   {a: Answer{Unsafe: true, FailurePoint: point}, want: true},
		"unsafe with its stall":   {a: Answer{Unsafe: true, FailurePoint: point, Episode: new(0)}},
		"unsafe with a loss":      {a: Answer{Unsafe: true, Deviations: loss}},
		"crash":                   {a: Answer{Cause: down, Episode: new(0)}, want: true},
		"crash with an entry":     {a: Answer{Cause: down, Episode: new(0)}, g: Group{Episodes: []model.Episode{{Index: new(uint64(4))}}}},
		"crash with a point":      {a: Answer{Cause: down, FailurePoint: point}},
		"crash that stops writes": {a: Answer{Cause: down, State: model.Down}},
		"doubt about a member": {a: Answer{State: model.Open, Episode: new(0)}, want: true,
			g: Group{Episodes: []model.Episode{{Overdue: &model.Overdue{What: model.OwedMember}}}}},
		"exit":                    {g: exited, want: true},
		"incident beside an exit": {a: Answer{Episode: new(0)}, g: exited},
		"violation":               {a: Answer{Cause: new("log-lost")}, g: Group{Violations: []model.Violation{{Name: "log-lost"}}}, want: true},
		"invariant":               {a: Answer{Deviations: []model.Deviation{{IsInvariant: true}}}, want: true},
		"rule of safety":          {a: Answer{Deviations: must}, want: true},
		"rule of progress":        {a: Answer{Deviations: []model.Deviation{{}}}},
		"rule of a library":       {a: Answer{Deviations: must}, g: Group{Replay: &model.Replay{Contract: "etcd"}}},
		"rule with an incident":   {a: Answer{Deviations: must, Episode: new(0)}},
		"another symptom":         {a: Answer{Deviations: []model.Deviation{{Must: true, Rule: "double-vote"}}}},
	} {
		c.a.State = cmp.Or(c.a.State, model.Impaired)
		if got := isNoStall(facts.FindingsOf(&c.a), &c.g); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestRowsOfFaultAreNotThoseOfOtherWrites(t *testing.T) {
	ticks := where.Ruling{Rows: []where.Row{{Mark: model.MarkShown}, {Mark: model.MarkShown}}}
	located := where.Ruling{Rows: []where.Row{{Mark: model.MarkShown}, {Mark: model.MarkBroken}}}

	for name, c := range map[string]struct {
		ruling where.Ruling
		state  model.AnswerState
		owed   model.Owed
		part   string
		want   bool
	}{
		"a member's fault":           {ticks, model.Impaired, model.OwedMember, "", true},
		"a past restart":             {ticks, model.Recovered, "", "", true},
		"a broken contract":          {ticks, model.Down, "", "persist", true},
		"a located stall":            {located, model.Down, "", "", false},
		"a healthy run":              {ticks, model.Fine, "", "", false},
		"an open answer":             {ticks, model.Open, "", "", false},
		"clients without a result":   {ticks, model.Down, model.OwedResult, "", false},
		"a share of failing writes":  {ticks, model.Impaired, model.OwedSuccess, "", false},
		"an entry that is unapplied": {ticks, model.Down, "", "apply", false},
	} {
		a := &model.Answer{State: c.state, Deviations: []model.Deviation{{Parts: []string{c.part}}}}
		if got := isOfOtherWrites(c.ruling, facts.FindingsOf(a), &model.Episode{Overdue: &model.Overdue{What: c.owed}}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
