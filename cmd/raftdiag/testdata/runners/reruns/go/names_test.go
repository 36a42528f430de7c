// Failures whose names are hard to select. TestReruns in cmd/raftdiag runs them.
package kv

import (
	"os"
	"path/filepath"
	"testing"
)

// play prints the statements of a cluster, and fails unless its case is empty.
func play(t *testing.T, name string) {
	folder, file := os.Getenv("STATEMENTS"), "stuck.log"
	if name == "" {
		file = "healthy.log"
	}

	statements, _ := os.ReadFile(filepath.Join(folder, file))
	os.Stdout.Write(statements)
	if name != "" {
		os.WriteFile(filepath.Join(folder, "ran", name), nil, 0o600)
		t.Fatal("failed: " + name)
	}
}

func TestPasses(t *testing.T) { play(t, "") }

func TestSubtests(t *testing.T) {
	t.Run("same", func(t *testing.T) { play(t, "") })
	t.Run("same", func(t *testing.T) { play(t, "case_repeated") })
	t.Run("n=3 (a/b)", func(t *testing.T) { play(t, "case_subtest") })
}
