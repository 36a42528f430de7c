package parser

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// Quotes from a compressed log cost a few passes over it, however many they are.
func TestQuotesOfCompressedLog(t *testing.T) {
	const lines = 5000
	line := func(n int64) string {
		return fmt.Sprintf("raft2025/10/20 12:00:02 INFO: 1 became follower at term %d", n)
	}
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	for n := range int64(lines) {
		fmt.Fprintln(z, line(n+1))
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	name := filepath.Join(t.TempDir(), "node1.log.gz")
	if err := os.WriteFile(name, packed.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	r, err := Read(t.Context(), []string{name}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	for n := int64(lines); n > 0; n -= 7 {
		if got := r.Text(model.Position{Source: name, Line: n}); got != line(n) {
			t.Fatalf("line %d: %q", n, got)
		}
	}
	if n := r.cursors[name].unpacked; n > 3*lines {
		t.Errorf("%d lines were unpacked for quotes from %d", n, lines)
	}
}
