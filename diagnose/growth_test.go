package diagnose_test

import (
	"bytes"
	"runtime"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/dev/workload"
)

// Four times as many incidents or peers take four times the memory to judge. Listing the exchanges of a whole tenure for each
// incident, or the votes of all peers for each peer, takes up to sixteen times as much.
func TestAllocationsAreLinear(t *testing.T) {
	sweep.OnlyFull(t)
	const mostGrowth = 6 // allows for slices and maps that double

	for _, c := range []struct {
		name     string
		write    func(n int) []byte
		n        int
		episodes int // with 4n
	}{
		{"incidents", func(n int) []byte { return workload.Incidents(n, 0) }, 40, 160},
		{"elections", func(n int) []byte { return workload.Elections(n, 0) }, 40, 160},
		{"peers", workload.Peers, 250, 1},
	} {
		few, _ := measureJudging(t, c.write(c.n))
		many, episodes := measureJudging(t, c.write(4*c.n))
		t.Logf("%d %s allocate %d bytes, and four times as many %d", c.n, c.name, few, many)

		if episodes != c.episodes {
			t.Errorf("%d %s give %d stalls, want %d", 4*c.n, c.name, episodes, c.episodes)
		}
		if many > mostGrowth*few {
			t.Errorf("four times as many %s allocate %.1f times as much", c.name, float64(many)/float64(few))
		}
	}
}

// measureJudging returns the bytes that are allocated between reading a log and its report, and the episodes with a stuck entry.
func measureJudging(t *testing.T, log []byte) (allocated uint64, stalls int) {
	t.Helper()
	logs, err := diagnose.Open(t.Context(), []string{"-"}, diagnose.Options{Stdin: bytes.NewReader(log)})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	r, err := logs.Report(diagnose.Options{})
	runtime.ReadMemStats(&after)
	if err != nil {
		t.Fatal(err)
	}

	for _, e := range r.Groups[0].Episodes {
		if e.Index != nil {
			stalls++
		}
	}
	return after.TotalAlloc - before.TotalAlloc, stalls
}
