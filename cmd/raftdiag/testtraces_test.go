package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

// Each failed run gets the directory that it created, and the others are removed.
func TestOverlayTracesAreAssigned(t *testing.T) {
	t.Setenv(keepVariable, "")
	run := func(pkg, result string) string {
		const event = `{"Action":%q,"Package":%q,"Test":"TestA"}` + "\n"
		return fmt.Sprintf(event+event, "run", pkg, result, pkg)
	}
	for _, c := range []struct {
		name, output string
		packages     []string // of the directories, oldest first
		want         []string // indexes of the kept directories
	}{
		{"repeated", run("a", "pass") + run("a", "skip") + run("a", "fail") + run("a", "pass"), []string{"a", "a", "a", "a"}, []string{"2"}},
		{"two packages", run("a", "pass") + run("b", "fail"), []string{"b", "a"}, []string{"0"}},
		{"two packages with -v", "=== RUN   TestA\n--- FAIL: TestA (0.00s)\n=== RUN   TestB\n--- PASS: TestB (0.00s)\nFAIL\ta\t1s\n",
			[]string{"b", "a"}, []string{"1"}},
		{"crash without -v", "disk full\nFAIL\ta\t1s\n", []string{"a", "a", "b"}, []string{"1"}},
		{"ambiguous without -v", "--- FAIL: TestA (0.00s)\nFAIL\ta\t1s\n", []string{"a", "a"}, nil},
	} {
		dir := t.TempDir()
		for i, pkg := range c.packages {
			path := filepath.Join(dir, fmt.Sprintf("raftdiag-TestA-%019d", i))
			if err := errors.Join(os.Mkdir(path, 0o777), os.WriteFile(path+"/package", []byte(pkg), 0o666)); err != nil {
				t.Fatal(err)
			}
		}
		output, err := newTail(t.TempDir(), maxKeptOutput)
		if err != nil {
			t.Fatal(err)
		}
		w := newTestWatcher(output, dir, newTestProgress(io.Discard, false), nil)
		w.traces = newOverlayTraces(dir, func(path string) {
			if err := os.WriteFile(filepath.Join(path, traceFile), []byte(path[len(path)-1:]), 0o666); err != nil {
				t.Error(err)
			}
		})
		(&lineWriter{to: output}).add([]byte(c.output))
		w.finish()
		output.close()
		var got []string
		for _, path := range w.kept[0].Logs {
			text, _ := os.ReadFile(path)
			got = append(got, string(text))
		}
		if left, _ := filepath.Glob(dir + "/raftdiag-*"); !slices.Equal(got, c.want) || len(left) != len(c.want) {
			t.Errorf("%s: the failed run has the traces %q, want %q; left %q", c.name, got, c.want, left)
		}
	}
}
