package journal

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestPauseWithoutWritesFailsEachLeader(t *testing.T) {
	for _, c := range []struct {
		name         string
		writes, code int
		want         model.StressOutcome
	}{
		{"none succeeds", 400, 7, model.StressNoWrites},
		{"a short pause", 10, 7, model.StressPassed},
		{"they succeed", 400, 0, model.StressPassed},
	} {
		s := newScript()
		s.add(Record{Kind: StepPassed, Step: "steady"})
		s.add(Record{Kind: StepBegan, Step: EachLeaderStep})
		s.add(Record{Kind: Paused, Nodes: []string{"b"}})
		for n := range c.writes {
			s.call(Wrote, 101+n, c.code)
		}
		s.add(Record{Kind: Resumed, Nodes: []string{"b"}})
		s.add(Record{Kind: StepPassed, Step: EachLeaderStep})
		s.add(Record{Kind: Ended, Outcome: model.StressPassed})

		run := s.read(t).Run
		if run.Outcome != c.want || slices.Contains(run.Passed, EachLeaderStep) != (c.want == model.StressPassed) {
			t.Errorf("%s: got %s after %v, want %s", c.name, run.Outcome, run.Passed, c.want)
		}
	}
}
