package lab_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/command/logcheck"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/report"
)

// raftdiag check finds no mistake in a healthy run, wherever its statements are placed, and wherever its logs start and end.
func TestGeneratedCheck(t *testing.T) {
	for name, simulate := range map[string]healthySimulator{
		"etcd": simulateHealthyEtcd, "paper": simulateHealthyPaper, "busy": simulateBusyPaper,
	} {
		for seed := *firstSeed; seed < *firstSeed+countRuns(); seed++ {
			t.Run(fmt.Sprint(name, "/", seed), func(t *testing.T) { expectNoMistake(t, simulate, seed) })
		}
	}
}

// Each of these runs once got a false mistake.
func TestCheckRegressions(t *testing.T) {
	sweep.OnlyFull(t)
	t.Run("writes through each node in turn", func(t *testing.T) { expectNoMistake(t, simulateHealthyEtcd, 246) })
	t.Run("a leader that inherits an uncommitted entry", func(t *testing.T) { expectNoMistake(t, simulateHealthyPaper, 187) })
	t.Run("rival candidates whose logs start after their requests", func(t *testing.T) { expectNoMistake(t, simulateBusyPaper, 189) })
	t.Run("receipts before the sender's log, by a clock that is ahead", func(t *testing.T) { expectNoMistake(t, simulateHealthyEtcd, 132) })
	t.Run("receipts after the sender's log, by a clock that is behind", func(t *testing.T) { expectNoMistake(t, simulateHealthyEtcd, 191) })
	t.Run("a receiver's log that starts after the sender's has ended", func(t *testing.T) { expectNoMistake(t, simulateHealthyEtcd, 201) })
}

// A healthySimulator returns the logs of a healthy run, and describes it.
type healthySimulator func(*testing.T, uint64, simapp.Placements) (simapp.Logs, string)

func expectNoMistake(t *testing.T, simulate healthySimulator, seed uint64) {
	placed := simapp.DrawPlacements(seed)
	logs, story := simulate(t, seed, placed)
	files, program := writeStatements(seed, logs, placed)

	random := rand.New(rand.NewPCG(seed, 1))
	parts := [][]simlog.File{files, cutFiles(random, files, false), cutFiles(random, files, false), cutFiles(random, files, true)}
	for i, part := range parts {
		if mistakes := checkLogging(t, part); mistakes != "" {
			t.Fatalf("-seed %d -runs 1, cut %d: %s; %s\n%s", seed, i, story, program, mistakes)
		}
	}
}

// simulateBusyPaper runs a cluster whose round trips take up to several heartbeats, with writes at about that rate.
func simulateBusyPaper(_ *testing.T, seed uint64, placed simapp.Placements) (simapp.Logs, string) {
	random := rand.New(rand.NewPCG(seed, 2))
	c := paperraft.Draw(seed)
	c.Faults, c.IdleFrom, c.IdleUntil = nil, 0, 0

	c.Election = 12 * c.Heartbeat
	c.Dialect.CallTimeout = c.Election
	c.Latency, c.Jitter = c.Heartbeat*time.Duration(1+random.IntN(6))/4, c.Heartbeat*time.Duration(1+random.IntN(4))/8
	c.WriteEvery = 2*c.Latency + c.Heartbeat*time.Duration(random.IntN(4))/2
	c.Duration = 2*c.LongestElection() + time.Duration(4+random.IntN(12))*c.WriteEvery
	c.WritesUntil = c.Duration - time.Duration(random.IntN(10))*c.Heartbeat

	run, logs := simapp.SimulatePaper(c, placed)
	return logs, run.Config.String()
}

// cutFiles ends each file at a random line. With cutsStart, each also starts at one.
func cutFiles(random *rand.Rand, files []simlog.File, cutsStart bool) (cut []simlog.File) {
	for _, f := range files {
		lines := slices.Collect(bytes.Lines(f.Data))
		lines = lines[:len(lines)-random.IntN(max(len(lines), 1))]
		if cutsStart {
			lines = lines[random.IntN(max(len(lines), 1)):]
		}
		cut = append(cut, simlog.File{Name: f.Name, Data: bytes.Join(lines, nil)})
	}
	return cut
}

// checkLogging returns the text of raftdiag check if it finds a mistake.
func checkLogging(t *testing.T, files []simlog.File) string {
	dir := t.TempDir()
	if *keep != "" {
		dir = filepath.Join(*keep, t.Name())
		if err := os.MkdirAll(dir, 0o755); err != nil {
			t.Fatal(err)
		}
	}

	var paths []string
	for _, f := range files {
		paths = append(paths, filepath.Join(dir, filepath.Base(f.Name)))
		if err := os.WriteFile(paths[len(paths)-1], f.Data, 0o666); err != nil {
			t.Fatal(err)
		}
	}

	var c logcheck.Collector
	logs, err := c.Read(t.Context(), paths, diagnose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()

	var text strings.Builder
	if r := c.Check(logs.Result); len(r.Mistakes) > 0 {
		_ = r.Text(&text, report.Options{}) // a Builder does not fail
	}
	return text.String()
}
