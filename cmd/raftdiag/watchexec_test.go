package main

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"
)

// A program that hangs is killed, and the next alert still gets its run.
func TestNotifierKills(t *testing.T) {
	if _, err := exec.LookPath("sleep"); err != nil {
		t.Skip(err)
	}
	var stderr strings.Builder
	n, err := startNotifier("sleep", []string{"600"}, 10*time.Millisecond, &stderr)
	if err != nil {
		t.Fatal(err)
	}
	n.send(nil)
	n.send(nil)
	n.finish()
	if want := strings.Repeat("raftdiag: --exec sleep: killed after 10ms\n", 2); stderr.String() != want {
		t.Errorf("got %q, want %q", stderr.String(), want)
	}
}

// If the program falls behind, the newest alerts are kept and the loss is reported.
func TestNotifierDropsOldest(t *testing.T) {
	var stderr strings.Builder
	n := &notifier{errOut: &stderr, waiting: make(chan []byte, 2)}
	for i := range 3 {
		n.send(fmt.Append(nil, i))
	}
	if got := string(<-n.waiting) + string(<-n.waiting); got != "12" || strings.Count(stderr.String(), "dropped") != 1 {
		t.Errorf("%s wait, and it says %q", got, stderr.String())
	}
}
