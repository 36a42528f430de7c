package main

import (
	"testing"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/lab"
)

// In the voices transport and mixed, the failure point is right in at least 90 % of the runs whose lines show it, and no
// healthy run raises an alarm. The sample has faults of each point that both voices show; a wide run uses every fault.
func TestVoices(t *testing.T) {
	OnlyLong(t)
	t.Parallel()
	names := []string{"quorum-lost", "forward-lost", "dropped-before-send", "progress-paused", "step-error", "answer-not-sent",
		"drop-requests", "drop-responses", "dead-voters", "stale-answer", "wrong-quorum", "healthy", "idle", "leader-restart"}
	p := matrix{first: 2, last: 2, damages: lab.VoiceDamages()}
	if IsWide {
		names, p.first = nil, 1
	}
	var err error
	if p.cases, err = parseCases(names); err != nil {
		t.Fatal(err)
	}
	e := grader{matrices: []matrix{p}, parallel: 2, noBaselines: true}
	tally, err := e.run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range []cluster.Voice{cluster.Transport, cluster.Mixed} {
		if s := tally.ScoreVoice(v); s.Shown < 10 || s.Healthy == 0 || s.Right*10 < s.Shown*9 || s.FalseAlarms > 0 {
			t.Errorf("%s: %+v (hint: raftdiag grade --damage %[1]s --seeds %[3]d-%d -v)", v, s, p.first, p.last)
		}
	}
}
