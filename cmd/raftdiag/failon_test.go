package main

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestFailOn(t *testing.T) {
	levels := [...]failLevel{"never", "unsafe", "fault", "undecided", "degraded", "down", "impaired"}
	for _, c := range []struct {
		verdict model.RunVerdict
		state   model.AnswerState
		want    [len(levels)]int
	}{
		{model.Healthy, model.Fine, [...]int{0, 0, 0, 0, 0, 0, 0}},
		{model.Degraded, model.Impaired, [...]int{0, 0, 0, 0, 1, 0, 1}},
		{model.Undecided, model.Fine, [...]int{0, 0, 0, 2, 2, 0, 0}},
		{model.Undecided, model.Open, [...]int{0, 0, 0, 2, 2, 0, 0}},
		{model.Undecided, model.Down, [...]int{0, 0, 0, 2, 2, 1, 1}},
		{model.Fault, model.Recovered, [...]int{0, 0, 1, 1, 1, 0, 0}},
		{model.Fault, model.Down, [...]int{0, 0, 1, 1, 1, 1, 1}},
		{model.Unsafe, model.Recovered, [...]int{0, 3, 3, 3, 3, 3, 3}},
	} {
		r := &model.Report{Verdict: &c.verdict, Answer: &model.Answer{State: c.state}}
		for i, level := range levels {
			if got := level.exitCode(r); got != c.want[i] {
				t.Errorf("--fail-on %s with verdict %s and state %s exits with %d, want %d", level, c.verdict, c.state, got, c.want[i])
			}
		}
	}
}
