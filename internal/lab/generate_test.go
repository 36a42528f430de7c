package lab_test

import (
	"cmp"
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
)

var (
	firstSeed = flag.Uint64("seed", 101, "the first seed of the tests that draw their runs")
	runs      = flag.Uint64("runs", 30, "the number of their runs")
	binary    = flag.String("raftdiag", "", "grade this program, such as a release, in place of the source")
	keep      = flag.String("keep", "", "keep the logs of each run below this folder")
)

// countRuns returns -runs, or 1 in a quick run.
func countRuns() uint64 {
	if isFlagSet("runs") {
		return *runs
	}
	return sweep.Size(1, *runs)
}

// No answer on a run with random faults is false, and 95 % of the stuck runs get their hypothesis.
func TestGenerated(t *testing.T) {
	t.Run("etcd", func(t *testing.T) { testGeneratedEtcd(t, "seed-", lab.Generate) })
	t.Run("paper", func(t *testing.T) { testGeneratedPaper(t, analyzePaper) })
	t.Run("statements-etcd", func(t *testing.T) { testGeneratedEtcd(t, "statements-etcd-", generateStatements) })
	t.Run("statements-paper", func(t *testing.T) { testGeneratedPaper(t, analyzePaperStatements) })
}

// testGeneratedEtcd grades the runs of generate. The name of each one's folder starts with prefix.
func testGeneratedEtcd(t *testing.T, prefix string, generate func(context.Context, uint64) (*lab.Generated, error)) {
	var stuck, right, wrong, hidden int
	for seed := *firstSeed; seed < *firstSeed+countRuns(); seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			g, err := generate(t.Context(), seed)
			if err != nil {
				t.Fatal(err)
			}
			r := analyze(t, fmt.Sprint(prefix, seed), g.Files)
			c, err := g.Compare(t.Context(), r)
			if err != nil {
				t.Fatal(err)
			}

			c.False = append(c.False, corpus.CheckRows(r.Answer, &r.Groups[0])...)

			run := fmt.Sprintf("-seed %d -runs 1: %d nodes, voice %s, %v; want %v, got %s: %s",
				seed, g.Config.Nodes, g.Voice, g.Config.Disruptions, c.Want, r.Answer.State, r.Answer.Headline)
			if c.Want != nil {
				stuck++
			}
			switch {
			case c.False != nil:
				wrong++
				t.Errorf("false %q: %s", c.False, run)
			case c.IsHidden:
				hidden++
			case c.IsRight:
				right++
			case c.Want != nil:
				t.Logf("undecided: %s", run)
			}
		})
	}

	t.Logf("%d runs, %d with a false statement; %d stuck, %d of those right; %d more have H5 by assumption",
		countRuns(), wrong, stuck, right, hidden)
	if 100*right < 95*stuck {
		t.Error("fewer than 95 % of the stuck runs are right")
	}
}

// analyze writes the logs of a run to a folder with the given name, and returns the report on them.
func analyze(t *testing.T, name string, files []simlog.File) (r *model.Report) {
	dir := writeLogs(t, name, files)
	if *binary != "" {
		out, exit := exec.CommandContext(t.Context(), *binary, "analyze", "-q", "-o", "json", dir).Output() // a fault is an exit code too
		if err := json.Unmarshal(out, &r); err != nil {
			t.Fatal(err, exit)
		}
		return r
	}

	r, err := diagnose.Files(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// writeLogs writes files into a new folder, and returns it.
func writeLogs(t *testing.T, name string, files []simlog.File) string {
	dir := filepath.Join(cmp.Or(*keep, t.ArtifactDir()), name)
	for _, f := range files {
		path := filepath.Join(dir, f.Name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, f.Data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// Each of these seeds once had a false answer, or none.
func TestGeneratedRegressions(t *testing.T) {
	sweep.OnlyFull(t)
	for seed, story := range map[uint64]string{
		100007: "transport errors of a fault that has healed",
		100304: "entries that were held back for a while, with empty appends in between",
		100256: "responses that were held back for a while, and the hand-over of a later one",
		100317: "the logs end just after the last of several leaders is elected",
		100503: "all entries are lost, and the leader ignores the rejections of one follower",
		100571: "a leader without Progress lines that gets no heartbeat responses",
		100652: "equal responses within one millisecond",
		101896: "the log ends with an append that is held back, like all those with entries",
		101034: "an append that is held back, and the transport's error for a later heartbeat",
		101837: "a majority is shut down at once, several elections before the others",
		101078: "the logs end during the election that follows a stall",
		101162: "a leader that never learns of its successor",
		2198:   "empty appends that are held back, and hand-overs without an index",
		2200:   "a paused probe whose rejection the leader never processes",
		2253:   "a leader that sends nothing any more, and whose successor commits",
		800117: "a proposal that never becomes an entry, just before its leader steps down",
		800319: "followers that go on under a later leader",
	} {
		g, err := lab.Generate(t.Context(), seed)
		if err != nil {
			t.Fatal(err)
		}
		r := analyze(t, fmt.Sprint("seed-", seed), g.Files)
		if c, err := g.Compare(t.Context(), r); err != nil || c.False != nil || c.Want != nil && !c.IsRight {
			t.Errorf("seed %d, %s: got %q: %+v, %v", seed, story, r.Answer.Headline, c, err)
		}
	}
}
