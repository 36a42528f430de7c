package main_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/cluster"
	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/internal/dev/simstatus"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/model"
)

// The Raft library's own logs show no messages, so most faults stay undecided. Two status outputs taken during the fault
// decide at least 80 % of those that are visible in a status, and confirm nothing false.
func TestStatusDecides(t *testing.T) {
	program.OnlyLong(t)
	// The failure points that a status can show for each fault.
	shows := map[string][]string{
		"quorum-lost": {"no-leader", "no-quorum"}, "dead-voters": {"no-quorum", "no-leader"}, "split-vote": {"no-leader"}, "election-storm": {"no-leader"},
		"state-machine-blocked": {"apply-stalled"}, "slow-apply": {"apply-stalled"}, "leader-unmatched": {"no-commit-advance"}, "log-regressed": {"no-commit-advance"},
	}
	others := []string{"healthy", "leader-transfer", "partition", "term-mismatch", "drop-requests", "answer-not-sent", "rejected", "node-restart"}
	open, decided, wrong := 0, 0, 0
	// What the outputs of other systems can show, and how often they do without any log.
	systems := map[model.System][]string{
		model.Consul:   {"no-leader"},
		model.NATS:     {"no-leader", "no-quorum", "no-commit-advance", "apply-stalled"},
		model.OVN:      {"no-leader", "no-quorum", "no-commit-advance", "apply-stalled"},
		model.RabbitMQ: {"no-leader", "no-quorum", "apply-stalled"},
		model.Kafka:    {"no-commit-advance"},
	}
	could, did := map[model.System]int{}, map[model.System]int{}
	seeds := uint64(2)
	if program.IsWide {
		seeds = 20
	}
	for _, c := range lab.Cases() {
		points, shown := shows[c.Name]
		if !shown {
			if !program.IsWide && !slices.Contains(others, c.Name) {
				continue
			}
			points = append([]string{c.Hypothesis}, c.OrHypothesis...)
		}
		for seed := uint64(1); seed <= seeds; seed++ {
			p, run, dir, args := likeEtcd(t, c, seed)
			first, last := moments(run)
			asked := simstatus.Run{Run: run}
			text := asked.Status(first) + asked.Status(last)
			if err := os.WriteFile(filepath.Join(dir, "status.txt"), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			before, after := analyze(t, dir, nil, args...), analyze(t, dir, nil, append(args, "status.txt")...)
			was, is := pointsOf(before), pointsOf(after)
			for system, can := range systems {
				d := analyze(t, dir, []byte(asked.StatusOf(system, first)+asked.StatusOf(system, last)), "-")
				for point := range pointsOf(d) {
					switch {
					case slices.Contains(points, point):
					case point == "no-leader" && !asked.Led(first) && !asked.Led(last): // a result of the fault
					case point == "no-quorum" && system == model.Kafka && run.Impact != lab.NoImpact: // only its leader responds, and has lost its majority
					default:
						t.Errorf("%s: two outputs of %s confirm %s: %s", p, system, point, sketch(d))
					}
				}
				if shown && run.Impact == lab.Blocked && slices.Contains(can, points[0]) {
					could[system]++
					did[system] += min(len(pointsOf(d)), 1)
				}
			}
			for point := range is {
				isResult := point == "no-leader" && !asked.Led(last) // with the logs, one output shows that the leader has stepped down
				if !was[point] && !slices.Contains(points, point) && !isResult {
					wrong++
					t.Errorf("%s: two outputs confirm %s: %s", p, point, sketch(after))
				}
			}
			if !shown || run.Impact != lab.Blocked || len(was) > 0 && before.report != nil && *before.report.Verdict != model.Undecided {
				continue
			}
			open++
			if len(is) > 0 {
				decided++
			} else {
				t.Logf("%s stays open: %s", p, sketch(after))
			}
		}
	}
	for system, n := range could {
		t.Logf("two outputs of %s decide %d of %d", system, did[system], n)
		if did[system]*10 < n*8 {
			t.Fail()
		}
	}
	t.Logf("%d runs were open, two outputs decided %d; %d wrong", open, decided, wrong)
	if open == 0 || decided*10 < open*8 {
		t.Errorf("two outputs decide %d of %d", decided, open)
	}
}

// likeEtcd simulates a run with etcd's timers, one group and accurate clocks, and writes the Raft library's logs.
func likeEtcd(t *testing.T, c cluster.FaultInfo, seed uint64) (p *lab.Plan, run *lab.Run, dir string, args []string) {
	t.Helper()
	p, err := lab.Draw(c, seed, func(c *cluster.Config) {
		c.Groups, c.Learners, c.Tick, c.Heartbeat, c.Election = 1, 0, 100*time.Millisecond, 1, 10
		if c.Virtual != nil {
			c.Virtual.Clock, c.Virtual.Pace = nil, nil
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	if run, err = p.Do(t.Context()); err != nil {
		t.Fatal(err)
	}
	library, _ := lab.DamageByName("library")
	dir = t.TempDir()
	for _, f := range run.Logs(library) {
		path := filepath.Join(dir, f.Name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, f.Data, 0o600); err != nil {
			t.Fatal(err)
		}
		args = append(args, f.Name)
	}
	return p, run, dir, args
}

// moments returns two times near the end of the fault, at most 3 seconds apart.
func moments(run *lab.Run) (first, last time.Time) {
	last = run.Truth.End.Add(-run.Config.Tick)
	first = last.Add(-3 * time.Second)
	for _, f := range run.Truth.Faults {
		if !f.Until.IsZero() && f.Until.Before(last) {
			last = f.Until.Add(-run.Config.Tick)
			first = last.Add(-3 * time.Second)
		}
		if soon := f.At.Add(5 * run.Config.Tick); soon.After(first) && last.Sub(soon) > 2*time.Second {
			first = soon
		}
	}
	return first, last
}

// pointsOf are the failure points that a report confirms.
func pointsOf(d diagnosis) map[string]bool {
	out := map[string]bool{}
	if d.report == nil {
		return out
	}
	for _, g := range d.report.Groups {
		for _, e := range g.Episodes {
			if e.FailurePoint != nil {
				out[*e.FailurePoint] = true
			}
		}
	}
	return out
}
