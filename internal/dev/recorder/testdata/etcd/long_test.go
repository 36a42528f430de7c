package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// The cluster recovers after the failure, and runs until the ring has wrapped again.
func TestLong(t *testing.T) {
	c := start()
	until := func(segment string, do func()) {
		pattern := os.Getenv("RAFTDIAG_TEST_DIR") + "/calls-*" + segment + ".jsonl"
		for found := []string(nil); found == nil; found, _ = filepath.Glob(pattern) {
			do()
			time.Sleep(5 * time.Millisecond)
		}
	}

	until("20", c.write)
	c.inject("stall")
	until("40", c.tick)
	t.Error("a write did not commit")
	c.inject("recover")
	until("70", c.write)
}
