package faults

import (
	"testing"
	"time"
)

type cluster []*Node

func newCluster(fault string) (c cluster) {
	ends := []*ClientEnd{{}, {}, {}}
	for id, end := range ends {
		c = append(c, New(id, ends, fault))
		end.handler = c[id].RequestVote
	}
	return c
}

func (c cluster) start() {
	for _, n := range c {
		n.Start()
	}
}

func (c cluster) stop() {
	for _, n := range c {
		n.Stop()
	}
}

// awaitLeader fails in a helper, whose deferred call is the cleanup.
func awaitLeader(t *testing.T, c cluster, wait time.Duration) {
	defer c.stop()
	time.Sleep(wait)
	if !c[0].IsLeader() && !c[1].IsLeader() && !c[2].IsLeader() {
		t.Fatal("expected one leader, got none")
	}
}

func TestCorrect(t *testing.T) {
	c := newCluster("")
	c[0].Campaign()
	awaitLeader(t, c, 0)
}

func TestLoopVariable(t *testing.T) {
	if asked := newCluster("")[0].Campaign(); len(asked) != 2 {
		t.Errorf("asked %d peers, want 2", len(asked))
	}
}

func TestRecover(t *testing.T) {
	defer func() { t.Log("recovered:", recover()) }()
	c := newCluster("")
	defer c.stop()
	c[0].Collect()
	c[0].Peer(3)
}

func TestGoesOn(t *testing.T) {
	t.Cleanup(func() { t.Log("fourth") })
	defer t.Log("third")
	t.Error("first")
	for _, t := range []time.Duration{1} { // it hides the test
		time.Sleep(t)
	}
	t.Fatal("second")
}

func TestPanic(t *testing.T) {
	n := newCluster("")[0]
	n.Collect()
	n.Peer(3)
}

// Only the clock orders the two accesses. Both goroutines run probes and checks in between, and these must not.
func TestRace(t *testing.T) {
	c, done := newCluster(""), make(chan bool)
	go func() {
		c[0].SetFault("none")
		c[0].Term()
		done <- true
	}()
	time.Sleep(100 * time.Millisecond)
	c[1].Term()
	c[0].Fault()
	<-done
}

func TestBlockedTimer(t *testing.T) {
	c := newCluster("blocked timer")
	c.start()
	awaitLeader(t, c, 5*time.Second)
}

// The timers wait as usual. Those of TestBlockedTimer are still there, and a call waits for a busy receiver.
func TestSilentTimer(t *testing.T) {
	c := newCluster("silent timer")
	c.start()
	c[0].Collect()
	go func() {
		for {
			c[0].Report(1)
		}
	}()
	awaitLeader(t, c, 5*time.Second)
}

func TestUnreadSend(t *testing.T) {
	c := newCluster("")
	c[0].Campaign()
	go func() { c[0].Report(1) }()
	time.Sleep(time.Second)
	t.Error("the report has not returned")
	c[0].Collect() // so only the stacks of the first failure show it
	time.Sleep(100 * time.Millisecond)
}

func TestHiddenPanic(t *testing.T) {
	newCluster("")[0].Peer(3)
}

func TestParallel(t *testing.T) {
	for name, fault := range map[string]string{"stuck": "locks twice", "bystander": ""} {
		fault := fault
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newCluster(fault)
			c[0].Campaign()
			go c[0].IsLeader()
			time.Sleep(3 * time.Second)
			t.Fatal("expected one leader, got none")
		})
	}
}

// The runtime ends this test, unless a timer is pending.
func TestAllAsleep(t *testing.T) {
	newCluster("")[0].Campaign()
	select {}
}
