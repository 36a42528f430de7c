package main

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
)

// A tail retains at least half of its size limit, in whole and ordered lines, however two streams split their writes.
func TestTail(t *testing.T) {
	const size = 1000
	s, err := newTail(t.TempDir(), size)
	if err != nil {
		t.Fatal(err)
	}
	defer s.close()
	a, b := lineWriter{to: s}, lineWriter{to: s}
	var want strings.Builder
	for i := range 500 {
		line := fmt.Sprintf("line %d of a\n", i)
		want.WriteString(line)
		a.add([]byte(line[:5]))
		b.add([]byte("x"))
		a.add([]byte(line[5:]))
	}
	b.end()
	got, err := io.ReadAll(s.reader())
	if err != nil {
		t.Fatal(err)
	}
	lines, rest, _ := bytes.Cut(got, []byte("x"))
	if len(got) < size/2 || len(got) > size+500 || !strings.HasSuffix(want.String(), string(lines)) || len(bytes.Trim(rest, "x")) > 0 || !s.cut {
		t.Errorf("%d bytes: %q", len(got), got)
	}
}
