package main

import (
	"archive/zip"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag"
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
				r, err := diagnose(t.Context(), query{inputs: []string{logs}, test: raftdiag.TestRun{Outcome: outcome}})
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
