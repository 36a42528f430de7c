package main

import (
	"strings"
	"testing"
)

// A line keeps its hash when it moves, is indented or gets another line ending, and equal lines are numbered.
func TestHashLine(t *testing.T) {
	body := "reply.Success = index < last\n" + strings.Repeat("next()\n", 20)
	want := hashLine(body, 1)
	if !strings.HasSuffix(want, ":1") {
		t.Fatalf("the hash is %q", want)
	}

	moved := "// A comment.\r\n\t" + strings.ReplaceAll(body, "\n", "\r\n")
	if got := hashLine(moved, 2); got != want {
		t.Errorf("moved: %s, want %s", got, want)
	}
	if got := hashLine(body+body, 22); got != strings.TrimSuffix(want, "1")+"2" {
		t.Errorf("repeated: %s after %s", got, want)
	}
	if got := hashLine(strings.Replace(body, "<", "<=", 1), 1); got == want {
		t.Error("an edit keeps the hash")
	}
	if got := hashLine(body, 99); got != "" {
		t.Errorf("beyond the end: %s", got)
	}
}
