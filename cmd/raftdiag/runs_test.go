package main_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
)

// A runWording has a server's lines for each phase of a run. SELF and TERM are filled in.
type runWording struct{ layout, start, campaign, win, stop string }

var runWordings = map[string]runWording{
	"SOFAJRaft": {"2006-01-02 15:04:05,000",
		"INFO Node <orders/SELF> init, term=TERM, lastLogId=LogId [index=9, term=1], conf=db-0:7000, oldConf=.",
		"INFO Node <orders/SELF> term TERM start preVote.",
		"INFO Node <orders/SELF> become leader of group, term=TERM, conf=SELF, oldConf=.",
		"INFO Node <orders/SELF> shutdown, currTerm=TERM state=STATE_FOLLOWER."},
	"Consul": {"2006-01-02T15:04:05.000Z",
		`[INFO]  agent.server.raft: initial configuration: index=1 servers=[]`,
		`[INFO]  agent.server.raft: entering candidate state: node="Node at SELF [Candidate]" term=TERM`,
		`[INFO]  agent.server.raft: entering leader state: leader="Node at SELF [Leader]"`,
		"[INFO]  agent: Caught: signal=terminated"},
}

// drawRuns returns the logs of a few runs of one process. Each finds a leader or fails to, is stopped or killed, and may
// have a new address.
func drawRuns(rng *rand.Rand, w runWording) (runs []string) {
	at, term := time.Date(2025, 3, 1, 8, 0, 0, 0, time.UTC), 1
	pauses := []time.Duration{2 * time.Second, time.Minute, 3 * time.Hour}
	for range 2 + rng.IntN(3) {
		var log strings.Builder
		self := fmt.Sprintf("db-%d:7000", rng.IntN(2))
		say := func(after time.Duration, line string) {
			at = at.Add(after)
			fmt.Fprintln(&log, at.Format(w.layout), strings.NewReplacer("SELF", self, "TERM", fmt.Sprint(term)).Replace(line))
		}
		say(pauses[rng.IntN(3)], w.start)
		campaigns, uptime := []int{1, 1, 14, 40}[rng.IntN(4)], time.Second
		for range campaigns {
			term++
			say(6*time.Second, w.campaign)
		}
		if campaigns == 1 {
			say(10*time.Millisecond, w.win)
			uptime = pauses[1+rng.IntN(2)]
		}
		if rng.IntN(3) > 0 {
			say(uptime, w.stop)
		}
		runs = append(runs, log.String())
	}
	return runs
}

// Older logs change neither the state nor the name of a node whose last run is an outage, and no logs turn the outage of
// an earlier run into "no fault found".
func TestOlderLogsHideNoOutage(t *testing.T) {
	for name, w := range runWordings {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			answerOf := func(runs ...string) *model.Answer {
				files := []txtar.File{{Name: "server.log", Data: []byte(strings.Join(runs, ""))}}
				return analyze(t, caseFile{files: files}.write(t), nil, "server.log").report.Answer
			}
			outages, seeds := 0, sweep.Size(6, 30)
			for seed := range uint64(seeds) {
				runs := drawRuns(rand.New(rand.NewPCG(seed, 0)), w)
				whole := answerOf(runs...)
				for i, run := range runs {
					alone := answerOf(run)
					if alone.State != model.Down {
						continue
					}
					outages++
					differs := whole.State != alone.State || !slices.Equal(whole.Nodes, alone.Nodes)
					if whole.State == model.Fine || i == len(runs)-1 && differs {
						t.Errorf("seed %d: run %d of %d alone: %s\nall runs: %s: %s",
							seed, i+1, len(runs), alone.Headline, whole.State, whole.Headline)
					}
				}
			}
			if outages < seeds*2/3 {
				t.Errorf("only %d runs are outages", outages)
			}
		})
	}
}
