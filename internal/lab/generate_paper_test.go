package lab_test

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/lab"
)

func testGeneratedPaper(t *testing.T) {
	var stuck, right, wrong, otherUndecided int
	for seed := *firstSeed; seed < *firstSeed+*runs; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			run := paperraft.Simulate(paperraft.Draw(seed))
			var files []lab.File
			for _, f := range run.Logs() {
				files = append(files, lab.File{Name: f.Name, Data: f.Data})
			}

			r := analyze(t, fmt.Sprint("paper-", seed), files)
			truth := run.Truth()
			g := truth.Grade(r)
			if len(r.Groups) > 0 {
				g.False = append(g.False, corpus.CheckRows(r.Answer, &r.Groups[0])...)
			}

			description := fmt.Sprintf("-seed %d -runs 1: %v; want %v, got %s %v: %s",
				seed, run.Config, truth, r.Answer.State, g.Named, r.Answer.Headline)
			isStuck := truth.Points != nil
			if isStuck {
				stuck++
			}

			switch {
			case g.False != nil:
				wrong++
				t.Errorf("false %q: %s", g.False, description)
			case !g.IsRight:
				t.Logf("undecided: %s", description)
				if !isStuck {
					otherUndecided++
				}
			case isStuck:
				right++
			}
		})
	}

	t.Logf("%d runs, %d with a false statement; %d stuck, %d of those right; %d of the others undecided",
		*runs, wrong, stuck, right, otherUndecided)
	if 100*right < 95*stuck {
		t.Error("fewer than 95 % of the stuck runs are right")
	}
}
