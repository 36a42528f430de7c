package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/scale"
)

func TestOutputReplacesNoInput(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, scale.FullFile), []byte("a log\n"), 0o666); err != nil {
		t.Fatal(err)
	}

	t.Chdir(dir)
	for output, isRefused := range map[string]bool{dir: true, t.TempDir(): false, "": false} {
		if err := checkOutput(scale.Job{Files: []string{dir}, Output: output}, ""); (err != nil) != isRefused {
			t.Errorf("--output %q: got %v", output, err)
		}
	}
}
