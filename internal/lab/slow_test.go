package lab_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// A slow cluster that commits each write is not DOWN, wherever its logs are cut. watch and a pipe judge such cuts.
func TestSlowIsNotStuck(t *testing.T) {
	sweep.OnlyFull(t)
	const cuts = 3
	const earlyCut = 330 // one of its cuts has too few commits to show the pace
	for _, s := range ordinary.Simulators() {
		t.Run(s.Name, func(t *testing.T) {
			// Each run is analysed several times.
			for _, c := range append(drawSlow(*firstSeed, max(countRuns()/6, 1)), ordinary.Draw(earlyCut)) {
				run, err := s.Run(t.Context(), c)
				if err != nil {
					t.Fatal(err)
				}

				rng := rand.New(rand.NewPCG(c.Seed, 0))
				for range cuts {
					rest := time.Duration(rng.Int64N(int64(c.Duration - c.Writes[0])))
					r := analyze(t, fmt.Sprintf("slow-%s-%d-%d", s.Name, c.Seed, rest.Milliseconds()), withoutEnd(run, rest))
					if r.Answer.State == model.Down {
						t.Errorf("seed %d, without the last %v: %s\n%v\n%s", c.Seed, rest, r.Answer.Headline, c, run.Program)
					}
				}
			}
		})
	}
}

// drawSlow returns n healthy runs whose round trips steadily take a few hundred milliseconds or more.
func drawSlow(seed, n uint64) (list []*ordinary.Conditions) {
	for ; uint64(len(list)) < n; seed++ {
		c := ordinary.Draw(seed)
		isSlow := len(c.Speeds) == 1 && c.Speeds[0].Latency+c.Speeds[0].Disk >= 100*time.Millisecond
		if isSlow && !c.HasFault() && len(c.Events) == 0 && c.EarlierRuns == 0 {
			list = append(list, c)
		}
	}
	return list
}

// withoutEnd returns the files of a run without its last part. The clocks differ, so that is measured from the end of each log.
func withoutEnd(run *ordinary.Run, rest time.Duration) []simlog.File {
	var logs simapp.Logs
	for _, log := range run.Logs()[0] {
		end := log.Lines[len(log.Lines)-1].Time.Add(-rest)
		log.Lines = slices.DeleteFunc(slices.Clone(log.Lines), func(l *simapp.Line) bool { return l.Time.After(end) })
		if len(log.Lines) > 0 {
			logs = append(logs, log)
		}
	}
	return logs.Write(simlog.Plain())
}
