package main

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

func TestFailOn(t *testing.T) {
	levels := [...]failLevel{"never", "unsafe", "fault", "undecided", "degraded", "down", "impaired"}
	for _, c := range []struct {
		verdict raftdiag.RunVerdict
		state   raftdiag.AnswerState
		want    [len(levels)]int
	}{
		{raftdiag.Healthy, raftdiag.Fine, [...]int{0, 0, 0, 0, 0, 0, 0}},
		{raftdiag.Degraded, raftdiag.Impaired, [...]int{0, 0, 0, 0, 1, 0, 1}},
		{raftdiag.Undecided, raftdiag.Fine, [...]int{0, 0, 0, 2, 2, 0, 0}},
		{raftdiag.Undecided, raftdiag.Open, [...]int{0, 0, 0, 2, 2, 0, 0}},
		{raftdiag.Undecided, raftdiag.Down, [...]int{0, 0, 0, 2, 2, 1, 1}},
		{raftdiag.Fault, raftdiag.Recovered, [...]int{0, 0, 1, 1, 1, 0, 0}},
		{raftdiag.Fault, raftdiag.Down, [...]int{0, 0, 1, 1, 1, 1, 1}},
		{raftdiag.Unsafe, raftdiag.Recovered, [...]int{0, 3, 3, 3, 3, 3, 3}},
	} {
		r := &raftdiag.Report{Verdict: &c.verdict, Answer: &raftdiag.Answer{State: c.state}}
		for i, level := range levels {
			if got := level.exitCode(r); got != c.want[i] {
				t.Errorf("--fail-on %s with verdict %s and state %s exits with %d, want %d", level, c.verdict, c.state, got, c.want[i])
			}
		}
	}
}
