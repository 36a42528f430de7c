package screen_test

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func TestAsidesLeaveAFault(t *testing.T) {
	type (
		Answer = model.Answer
		Group  = model.Group
	)
	deviating := func(d model.Deviation) Answer {
		d.Summary = "Node 2 sent twice."
		return Answer{Deviations: []model.Deviation{{}, d}, Also: []string{answer.SayDeviation(&d)}}
	}
	noting := func(name string) Group { return Group{Notes: []model.Note{{Name: name, Summary: "it is so"}}} }
	missing, unlogged := []string{"The log of node 3 is missing."}, Group{Nodes: []model.NodeState{{Node: "3"}}}

	for name, c := range map[string]struct {
		a      Answer
		g      Group
		inputs []string
		stays  bool
	}{
		"slowdown":          {g: Group{Latency: &model.Latency{Slowdown: &model.Slowdown{}}}},
		"early campaign":    {a: Answer{Also: []string{"Hint: it is so."}}, g: noting("needless-election")},
		"several runs":      {a: Answer{Unknown: []string{"It is so."}}, g: noting(answer.SeveralRuns)},
		"empty restart":     {a: Answer{Also: []string{"It is so."}}, g: noting(answer.RestartedEmpty), stays: true},
		"repeated":          {a: Answer{Also: []string{"Node 2 crashed."}, Detail: "Node 2 crashed."}},
		"repeated in part":  {a: Answer{Also: []string{"Node 2 crashed."}, Detail: "Node 2 crashed: no memory."}},
		"other incident":    {a: Answer{Also: []string{"Node 2 crashed."}}, stays: true},
		"harmless":          {a: deviating(model.Deviation{})},
		"rule of safety":    {a: deviating(model.Deviation{Must: true}), stays: true},
		"invariant":         {a: deviating(model.Deviation{IsInvariant: true}), stays: true},
		"violation":         {a: deviating(model.Deviation{Unsafe: true}), stays: true},
		"other cause":       {a: deviating(model.Deviation{Explains: true}), stays: true},
		"suspect":           {a: deviating(model.Deviation{IsSuspect: true}), stays: true},
		"hang":              {a: deviating(model.Deviation{Stacks: []model.Stack{{}}}), stays: true},
		"stall, and no log": {a: Answer{Unknown: missing}, g: unlogged, stays: true},
		"crash, and no log": {a: Answer{Unknown: missing, Hypotheses: []model.HypothesisRow{{IsInapplicable: true}}}, g: unlogged},
		"routine reading": {inputs: []string{"3 logs read, 1 other file skipped", "a is identical to b and was read only once",
			"a is sorted newest first; it was read in reverse"}},
		"lost lines": {inputs: []string{"3 logs read, 2 other files skipped", "a.zip was not read in full: EOF"}, stays: true},
	} {
		r := &model.Report{Notes: c.inputs}
		layOutAs := func(state model.AnswerState) *screen.Screen {
			c.a.State = state
			return screen.Of(answer.NewSource(r), r, &c.a, &c.g, screen.Options{})
		}

		down, unknown := layOutAs(model.Down), layOutAs(model.Open)
		if (len(down.Notes) > 0) != c.stays || len(unknown.Notes) == 0 {
			t.Errorf("%s: got %v beside a fault, and %v without one", name, down.Notes, unknown.Notes)
		} else if !slices.Contains(slices.Concat(down.Notes, down.Details), unknown.Notes[0]) {
			t.Errorf("%s: the full report lacks %v", name, unknown.Notes[0])
		}
	}
}

func TestLatencyBesideAFault(t *testing.T) {
	g := &model.Group{Latency: &model.Latency{Slowdown: &model.Slowdown{}}}
	if notes := layOut(&model.Answer{State: model.Impaired}, g).Notes; len(notes) != 1 || notes[0].Kind != screen.SlowdownNote {
		t.Errorf("got %v, want only the slowdown", notes)
	}
	if notes := layOut(&model.Answer{State: model.Impaired, Unsafe: true}, g).Notes; len(notes) != 0 {
		t.Errorf("got %v beside a violation", notes)
	}
}
