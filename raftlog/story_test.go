package raftlog

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write testdata/story.txt")

// The scenario's events match testdata/story.txt, which raftlog/raft37 is tested against too.
func TestStory(t *testing.T) {
	var out strings.Builder
	for _, async := range []bool{false, true} {
		kept := &keeper{}
		newCluster(t, 3, async, func(id uint64) *Log { return New(kept, id, "g") }).story()
		fmt.Fprintf(&out, "asynchronous storage writes: %v\n", async)
		for _, e := range kept.events {
			fmt.Fprintf(&out, "%d %s\n", e.Node, e.String())
		}
	}
	if *update {
		must(t, os.WriteFile("testdata/story.txt", []byte(out.String()), 0o666))
	}
	want, err := os.ReadFile("testdata/story.txt")
	must(t, err)
	if out.String() != string(want) {
		t.Errorf("another story; run with -update and read the diff")
	}
}
