//go:build race && unix

package rafttrace

import (
	"errors"
	"strings"
	"testing"
	"time"
)

func traceEverything(n *Node, i int) {
	m := WithID(AppendEntries{Term: i}, 1)
	n.Sent(2, m)
	n.Received(2, WithHint(m.Reply(i, false), 1))
	n.SendFailed(2, m, errors.New("lost"))
	n.Became(Leader, i)
	n.ProposedCommand(i, i, []byte("a"))
	n.Persisted(State{i, 0, i, i})
	n.Committed(i, i)
	n.AppliedCommand(i, []byte("a"))
	n.Reconfigured([]int{1, i})
	n.Disconnected()
}

func TestRaceOfTheProgramIsReported(t *testing.T) {
	out := inChild(t, func() {
		Test(t)
		n, shared, done := Start(Config{ID: 1}), 0, make(chan bool)
		go func() {
			shared++
			traceEverything(n, 1)
			done <- true
		}()
		time.Sleep(100 * time.Millisecond) // any synchronization would hide the race
		traceEverything(n, 2)
		shared++
		<-done
	})
	if strings.Count(out, "DATA RACE") != 1 || strings.Contains(out, "traceEverything") {
		t.Errorf("want the race on shared and no other:\n%s", out)
	}
}

// Nodes restart while their goroutines trace, and these outlive the test.
func TestNoRaceInTheTracer(t *testing.T) {
	kept, f, done := setUp(t, ""), &fakeT{name: "TestA"}, make(chan bool)
	Test(f)
	for id := range 6 {
		n := Start(Config{ID: id % 3})
		for range 2 {
			go func() {
				for i := range 200 {
					traceEverything(n, i)
				}
				n.Stop()
				done <- true
			}()
		}
		time.Sleep(time.Millisecond)
	}
	f.end()
	for range 12 {
		<-done
	}
	if boots := strings.Count(events(t, kept()[0]), "kind:boot"); boots != 6 {
		t.Errorf("%d boot events, want 6", boots)
	}
}
