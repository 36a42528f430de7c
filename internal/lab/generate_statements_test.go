package lab_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

// writeStatements prints logs in the style of a seed, and describes the program.
func writeStatements(seed uint64, logs simapp.Logs, placed simapp.Placements) (files []simlog.File, program string) {
	style := simapp.DrawStyle(seed, logs)
	return logs.Write(style), fmt.Sprintf("statements %v, %v", placed, style)
}

// generateStatements is lab.Generate with the documented statements for logs.
func generateStatements(ctx context.Context, seed uint64) (*lab.Generated, error) {
	g, err := lab.Generate(ctx, seed)
	if err != nil {
		return nil, err
	}

	placed := simapp.DrawPlacements(seed)
	g.Files, g.Voice = writeStatements(seed, simapp.FromEtcd(g.Run, placed), placed)
	g.HidesProgress = placed.Has(simapp.NoProgress)
	return g, nil
}

func analyzePaperStatements(t *testing.T, seed uint64) (*paperraft.Run, *model.Report) {
	placed := simapp.DrawPlacements(seed)
	run, logs := simapp.SimulatePaper(paperraft.Draw(seed), placed)
	files, program := writeStatements(seed, logs, placed)
	t.Log(program)
	return run, analyze(t, fmt.Sprint("statements-paper-", seed), files)
}

// The statements of a correct program cause no alarm and no blamed rule, wherever its author has placed them.
func TestGeneratedHealthy(t *testing.T) {
	for _, simulator := range []struct {
		name     string
		simulate func(*testing.T, uint64, simapp.Placements) (logs simapp.Logs, story string)
	}{
		{"etcd", simulateHealthyEtcd},
		{"paper", simulateHealthyPaper},
	} {
		t.Run(simulator.name, func(t *testing.T) {
			undecided := uint64(0)
			for seed := *firstSeed; seed < *firstSeed+countRuns(); seed++ {
				t.Run(fmt.Sprint(seed), func(t *testing.T) {
					placed := simapp.DrawPlacements(seed)
					logs, story := simulator.simulate(t, seed, placed)
					files, program := writeStatements(seed, logs, placed)
					r := analyze(t, fmt.Sprint("healthy-", simulator.name, "-", seed), files)

					run := fmt.Sprintf("-seed %d -runs 1: %s; %s; got %s: %s", seed, story, program, r.Answer.State, r.Answer.Headline)
					if alarms := listAlarms(r); alarms != nil {
						t.Errorf("false %q: %s", alarms, run)
					} else if r.Answer.State == model.Open {
						undecided++
						t.Logf("undecided: %s", run)
					}
				})
			}

			t.Logf("%d runs, %d undecided", countRuns(), undecided)
			if 100*undecided > 5*countRuns() {
				t.Error("more than 5 % of the healthy runs are undecided")
			}
		})
	}
}

// A follower may apply what a heartbeat has committed, although the line of that has only zeros.
func TestZeroHeartbeatsHideCommits(t *testing.T) {
	const seed = 161
	placed := simapp.DrawPlacements(seed)
	logs, _ := simulateHealthyPaper(t, seed, placed)
	files, _ := writeStatements(seed, logs, placed)
	if alarms := listAlarms(analyze(t, "zero-heartbeats", files)); alarms != nil || !placed.Has(simapp.ZeroHeartbeats) {
		t.Errorf("statements %v: %q", placed, alarms)
	}
}

// listAlarms returns what a report holds against a cluster. An election or a restart that is over is no alarm.
func listAlarms(r *model.Report) (alarms []string) {
	if a := r.Answer; a.State == model.Down || a.State == model.Impaired || a.Unsafe {
		alarms = append(alarms, fmt.Sprint("state: ", a.State))
	}

	for _, g := range r.Groups {
		for _, d := range g.Breaches() {
			alarms = append(alarms, "breach: "+d.Rule)
		}
		for _, v := range g.Violations {
			alarms = append(alarms, "violation: "+v.Name)
		}
		for _, h := range g.Hypotheses {
			if h.Verdict == model.Confirmed {
				alarms = append(alarms, "hypothesis: "+h.Name)
			}
		}
	}
	return alarms
}

// simulateHealthyEtcd runs a case that fails no write, and leaves no node behind.
func simulateHealthyEtcd(t *testing.T, seed uint64, placed simapp.Placements) (simapp.Logs, string) {
	names := []string{"healthy", "idle", "leader-restart", "snapshot-catch-up", "joint-change", "learner-promoted", "vain-campaign"}
	c, _ := cluster.Lookup(names[seed%uint64(len(names))])
	plan, err := lab.Draw(c, seed, func(conf *cluster.Config) {
		conf.Nodes = min(conf.Nodes, 5)
		conf.Election = min(conf.Election, 6*conf.Heartbeat) // more heartbeats only make the logs longer
	})
	if err != nil {
		t.Fatal(err)
	}

	run, err := plan.Do(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return simapp.FromEtcd(run, placed), fmt.Sprintf("%v, %d nodes", plan, plan.Config.Nodes)
}

// simulateHealthyPaper runs a cluster with at most one routine event, which is over long before the end.
func simulateHealthyPaper(_ *testing.T, seed uint64, placed simapp.Placements) (simapp.Logs, string) {
	c := paperraft.Draw(seed)
	at := 4 * c.LongestElection()
	c.Duration, c.WritesUntil, c.Faults = 3*at, 0, nil

	switch seed % 7 {
	case 1:
		c.WritesUntil = at
	case 2:
		c.Faults = []paperraft.Fault{{Effect: paperraft.CampaignEarly, On: paperraft.OneFollower, At: at}}
	case 3, 4:
		c.Faults = []paperraft.Fault{{Effect: paperraft.ShutDown, On: paperraft.OneFollower, At: at, For: c.Election / 2}}
	case 5:
		c.Faults = []paperraft.Fault{{Effect: paperraft.ShutDown, On: paperraft.TheLeader, At: at, For: c.Election / 2}}
	case 6:
		// The followers hold their locks for most of a heartbeat interval, several times.
		for i := range time.Duration(4) {
			c.Faults = append(c.Faults, paperraft.Fault{Effect: paperraft.Pause, On: paperraft.Followers, At: at + i*at/3, For: c.Heartbeat * 3 / 4})
		}
	}

	run, logs := simapp.SimulatePaper(c, placed)
	return logs, run.Config.String()
}
