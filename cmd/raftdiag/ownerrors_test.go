package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
)

func TestFindOwnErrors(t *testing.T) {
	const output = `warning: unused variable: error
12 |     let error = 1;
10:00:01 INFO failed over to node 2
10:00:01 WARN slow write
10:00:02 ERROR no address for peer 2
10:00:03 ERROR no address for peer 3
thread 'writes' panicked at tests/cluster.rs:9:5:
timed out
thread '<unnamed>' panicked at src/node.rs:40:9:
bad key
error: test failed, to rerun pass --lib
`
	o := commandOutput{"output", io.NewSectionReader(strings.NewReader(output), 0, int64(len(output)))}
	var got []string
	for _, q := range findOwnErrors(o, func(message string) bool { return message == "timed out" }) {
		got = append(got, fmt.Sprint(q.Line, " ", q.Text))
	}
	want := []string{"9 thread '<unnamed>' panicked at src/node.rs:40:9: bad key", "5 10:00:02 ERROR no address for peer 2"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
