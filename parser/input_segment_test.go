package parser

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestSegmentsThatVanish(t *testing.T) {
	const line = `{"time":"2026-01-01T00:00:00Z","kind":"call","seq":1,"call":{"pid":1,"op":"segment","started":1}}`
	dir := t.TempDir()
	path := func(i int) string { return filepath.Join(dir, fmt.Sprintf("calls-etcd-1-1-1-%08d.jsonl", i)) }
	for i, text := range []string{line + "\n", line + "\n" + line[:70], line[:70]} {
		if err := os.WriteFile(path(i), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	listed := expand([]string{dir})
	os.Remove(path(0))
	var early Result
	defer early.Close()
	if left := early.openSegments(listed); len(left) != 1 {
		t.Errorf("%d segments are left, want the one with a line", len(left))
	}

	r, err := Read(t.Context(), []string{dir}, Options{Open: func(source string, _ int) func(*model.Event) {
		os.Remove(source)
		return func(*model.Event) {}
	}})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()

	if got := r.Text(model.Position{Source: path(1), Line: 1}); got != line || len(r.Inputs) != 1 || r.Inputs[0].Lines != 1 {
		t.Errorf("quoted %q of %+v", got, r.Inputs)
	}
}
