package raftdiagtest_test

import (
	"fmt"
	"os"
	"testing"
)

// TestMain keeps the examples' artifacts in a separate directory.
func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "raftdiagtest-artifacts-*")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Setenv("RAFTDIAG_ARTIFACTS", dir)
	code := m.Run()
	os.RemoveAll(dir)
	os.Exit(code)
}
