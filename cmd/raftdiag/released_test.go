package main

import (
	"archive/zip"
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/analysis"
	"github.com/raftdiag/raftdiag/internal/process/spool"
	"github.com/raftdiag/raftdiag/internal/testrun/stacks"
)

// TestReleasedTraces checks that the traces of each release keep their answers, also as the logs of a test. It reads them
// from the history, so that recording the fixtures again cannot hide a change.
func TestReleasedTraces(t *testing.T) {
	const examples = "examples/bugs/testdata/"
	for _, c := range []struct{ release, dir, point string }{
		{"7b73849", "fixtures/all-well", ""},
		{"7b73849", "fixtures/answers-lost", "no-delivery"},
		{"a65d20a", "fixtures/answers-not-sent", "no-response"},
		{"20be3d24", "fixtures/appends-rejected", "no-quorum"},
		{"308e9bc2", examples + "own-healthy-restart", ""},
		{"308e9bc2", examples + "own-reply-lost", "no-delivery"},
		{"308e9bc2", examples + "own-append-lost-late", "no-delivery"},
		{"308e9bc2", examples + "hashicorp-healthy", ""},
		{"10ec1c21", examples + "own-no-broadcast", "no-broadcast"},
		{"10ec1c21", examples + "own-commit-term", "no-commit-advance"},
		{"10ec1c21", examples + "etcd-healthy", ""},
	} {
		t.Run(c.release+"/"+filepath.Base(c.dir), func(t *testing.T) {
			logs := filepath.Join(checkOutReleased(t, c.release, c.dir), "node*")
			state, outcome := raftdiag.Down, raftdiag.TestFailed
			if c.point == "" {
				state, outcome = raftdiag.Fine, raftdiag.TestPassed
			}
			for _, outcome := range []raftdiag.TestOutcome{raftdiag.NoTest, outcome} {
				r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{logs}, Test: raftdiag.TestRun{Outcome: outcome}})
				if err != nil {
					t.Fatal(err)
				}
				a := r.Answer
				isLocated := a.FailurePoint != nil && *a.FailurePoint == c.point && a.Episode != nil
				if a.State != state || c.point != "" && !isLocated {
					t.Errorf("with the outcome %q: got %s: %s, want %s %s and its episode", outcome, a.State, a.Headline, state, c.point)
				}
			}
		})
	}
}

// checkOutReleased returns a copy of a directory of a release. It skips the test in a clone without that commit.
func checkOutReleased(t *testing.T, release, dir string) string {
	if exec.Command("git", "cat-file", "-e", release+"^{commit}").Run() != nil {
		t.Skipf("git does not find %s (hint: git fetch --unshallow)", release)
	}
	data, err := exec.Command("git", "-C", "../..", "archive", "--format=zip", "-0", release+":"+dir).Output()
	if err != nil {
		t.Fatal(err)
	}
	files, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		t.Fatal(err)
	}
	copied := t.TempDir()
	if err := os.CopyFS(copied, files); err != nil {
		t.Fatal(err)
	}
	return copied
}

// Release 0.6 stored no call or lock trace, so these files are what its binary recorded. Never record them again.
const releasedCalls = "testdata/released/bc2cb757"

// TestReleasedCallTraces checks that each trace, which is named after its broken rule, is read whole and keeps its answer.
func TestReleasedCallTraces(t *testing.T) {
	for _, rule := range []string{"no-advance", "store-failed", "lock-not-released"} {
		r, err := analysis.Diagnose(t.Context(), analysis.Query{Inputs: []string{filepath.Join(releasedCalls, rule+".log.gz")}})
		if err != nil {
			t.Fatal(err)
		}

		g := r.Groups[0]
		if g.TestRun.Outcome != raftdiag.TestFailed || r.Inputs[0].Garbled > 0 || g.Replay == nil || g.Replay.IsIncomplete {
			t.Errorf("%s was not read whole: %+v, %+v", rule, r.Inputs[0], g.TestRun)
		}
		if found := r.Answer.Deviations; len(found) == 0 || found[0].Rule != rule {
			t.Errorf("%s: got %s", rule, r.Answer.Headline)
		}
	}
}

func TestReleasedLockTrace(t *testing.T) {
	file, release, err := spool.OpenUnpacked(filepath.Join(releasedCalls, "locks.trace.gz"))
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	text, err := io.ReadAll(file)
	if err != nil {
		t.Fatal(err)
	}

	record, err := stacks.ParseRecord(stacks.RecordFile, string(text))
	if err != nil {
		t.Fatal(err)
	}
	if len(record.Holds) != 1 || record.Holds[0].Lock.Line != 29 || len(record.Goroutines) == 0 {
		t.Errorf("got %+v, want the mutex of line 29 and the stacks", record)
	}
}
