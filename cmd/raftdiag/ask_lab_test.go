package main_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/cluster"
	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/dev/simstatus"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/model"
)

// Among the undecided stalls that some status command can decide, the first suggested command decides at least 80 %.
func TestFirstAskDecides(t *testing.T) {
	program.OnlyLong(t)
	seeds := uint64(2)
	if program.IsWide {
		seeds = 10
	}
	can, does := 0, 0
	for _, name := range []string{"quorum-lost", "dead-voters", "split-vote", "election-storm", "state-machine-blocked", "slow-apply", "leader-unmatched"} {
		c := mustCase(t, name)
		for seed := uint64(1); seed <= seeds; seed++ {
			p, run, dir, args := likeEtcd(t, c, seed)
			before := analyze(t, dir, nil, args...)
			if before.report == nil || run.Impact != lab.Blocked || len(pointsOf(before)) > 0 {
				continue
			}
			new(remedies.Advisor).Advise(before.report, func(string) model.System { return model.Etcd }) // the lab's logs do not identify the system
			first, last := moments(run)
			asked := simstatus.Run{Run: run}
			all := asked.Status(first) + asked.Status(last)
			with := func(text string) bool {
				if err := os.WriteFile(filepath.Join(dir, "status.txt"), []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
				return len(pointsOf(analyze(t, dir, nil, append(args, "status.txt")...))) > 0
			}
			if !with(all) {
				continue
			}
			can++
			ask := ""
			for _, g := range before.report.Groups {
				for _, e := range g.Episodes {
					if e.ToDecide != nil && ask == "" {
						ask = e.ToDecide.Run
					}
				}
				if g.ToDecide != nil && ask == "" {
					ask = g.ToDecide.Run
				}
			}
			if ask != "" && with(answersTo(all, ask)) {
				does++
				continue
			}
			t.Logf("%s: not decided by %s\n%s", p, ask, sketch(before))
		}
	}
	t.Logf("of %d open stalls that a status decides, the first command decides %d", can, does)
	if can == 0 || does*10 < can*8 {
		t.Errorf("the first command decides %d of %d", does, can)
	}
}

func mustCase(t *testing.T, name string) cluster.FaultInfo {
	t.Helper()
	for _, c := range lab.Cases() {
		if c.Name == name {
			return c
		}
	}
	t.Fatalf("no case is called %s", name)
	return cluster.FaultInfo{}
}

// answersTo selects the outputs of one command from the lab's status text. It synthesises /metrics from endpoint status,
// which has the same figures.
func answersTo(text, command string) string {
	var out strings.Builder
	for _, part := range strings.Split("\n"+text, "\n$ ") {
		typed, answer, _ := strings.Cut(part, "\n")
		if strings.Contains(typed, "/debug/vars") && strings.Contains(command, "/debug/vars") || strings.Contains(typed, "endpoint status") && strings.Contains(command, "endpoint status") {
			out.WriteString("$ " + typed + "\n" + answer + "\n")
		}
		if !strings.Contains(typed, "endpoint status") || !strings.Contains(command, "/metrics") {
			continue
		}
		when, rows, _ := strings.Cut(answer, "\n")
		for row := range strings.SplitSeq(rows, "\n") {
			if cells := strings.Split(row, ", "); len(cells) > 8 {
				fmt.Fprintf(&out, "$ curl %s/metrics\n%s\netcd_server_id{server_id=%q} 1\netcd_server_proposals_applied_total %s\netcd_server_proposals_committed_total %s\n",
					cells[0], when, cells[1], cells[8], cells[7])
			}
		}
	}
	return out.String()
}
