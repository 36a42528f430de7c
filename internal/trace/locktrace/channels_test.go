package locktrace

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

func TestChannel(t *testing.T) {
	const sender = "package kv\nfunc (s *S) Put() { s.ops <- 1 }\n"
	const reader = "func (s *S) read() { for range s.ops {} }; func New() { s := &S{ops: make(chan int)}; go s.read() }\n"

	for other, want := range map[string]string{
		"":     "&{s.ops []}",
		reader: "&{s.ops [read]}",

		// A receiver may be absent from the stacks, or unknown.
		reader + "func (s *S) poll() { <-s.ops }":              "<nil>",
		reader + "func (s *S) Ops() chan int { return s.ops }": "<nil>",
		"func New(c chan int) *S { return &S{ops: c} }":        "<nil>",
		"func (s *S) Set(c chan int) { s.ops = c }":            "<nil>",
		"func broken(": "<nil>",
	} {
		dir := t.TempDir()
		check(t, os.WriteFile(filepath.Join(dir, "a.go"), []byte(sender), 0o666))
		check(t, os.WriteFile(filepath.Join(dir, "b.go"), []byte("package kv\n"+other), 0o666))
		if got := fmt.Sprint(Channel(filepath.Join(dir, "a.go"), 2)); got != want {
			t.Errorf("with %q: got %s, want %s", other, got, want)
		}
	}
}
