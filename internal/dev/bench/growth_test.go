package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestRotateKeepsLinesWhole(t *testing.T) {
	name := filepath.Join(t.TempDir(), "node.log")
	if err := os.WriteFile(name, []byte("one\ntwo\nthree\nfour\nfive\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := rotate(name, 2); err != nil {
		t.Fatal(err)
	}
	for suffix, want := range map[string]string{".2": "one\ntwo\nthree\n", ".1": "four\nfive\n", "": ""} {
		if got, _ := os.ReadFile(name + suffix); string(got) != want {
			t.Errorf("node.log%s: got %q, want %q", suffix, got, want)
		}
	}
}
