//go:build long

package main

import (
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/agree"
	"github.com/raftdiag/raftdiag/model"
)

// checkLaws fails the test if the report on the matching files contradicts them or itself. A busy machine is no excuse for that.
func checkLaws(t *testing.T, pattern string) {
	paths, err := filepath.Glob(pattern)
	if err == nil {
		_, err = agree.Check(t.Context(), model.NoTest, paths...)
	}
	if err != nil {
		t.Error(err)
	}
}
