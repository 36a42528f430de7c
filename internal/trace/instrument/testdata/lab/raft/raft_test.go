//go:debug asynctimerchan=0

package raft

import (
	"log"
	"testing"
	"testing/synctest"
	"time"
)

// simulate runs a scenario on a simulated clock. Node 0 is the first leader.
func simulate(t *testing.T, size int, scenario func(*config)) {
	synctest.Test(t, func(t *testing.T) {
		c := newConfig(t, size)
		defer c.cleanup()
		scenario(c)
	})
}

func TestMinority(t *testing.T) {
	simulate(t, 5, func(c *config) {
		c.submit(5, "a")
		c.disconnect(2)
		c.disconnect(3)
		c.disconnect(4)
		c.submit(0, "b")
	})
}

func TestRecovery(t *testing.T) {
	simulate(t, 3, func(c *config) {
		c.submit(3, "secret")
		c.disconnect(2)
		c.submit(2, 2, 3, 4, 5)
		state := c.crash1(0)
		c.connect(2)
		c.start1(0, state)
		time.Sleep(2 * time.Second)
		c.submit(3, 6)
	})
}

func TestLateRequest(t *testing.T) {
	simulate(t, 3, func(c *config) {
		old := c.nodes[2]
		c.start1(2, c.crash1(2))
		c.start1(2, c.crash1(2))
		old.call(1, "Raft.RequestVote", VoteArgs{7, 2, 0, 0}, func(Reply) {})
		time.Sleep(20 * time.Millisecond)
	})
}

func TestStaleSnapshot(t *testing.T) {
	simulate(t, 3, func(c *config) {
		c.nodes[0].call(1, "Raft.InstallSnapshot", SnapshotArgs{0, 9, 0}, func(Reply) {})
		time.Sleep(20 * time.Millisecond)
	})
}

func TestHiddenWrite(t *testing.T) {
	simulate(t, 3, func(c *config) {
		c.submit(3, 1)
		c.nodes[1].mu.Lock()
		c.nodes[1].commitIndex = 0 // tests are not traced
		c.nodes[1].mu.Unlock()
		c.submit(3, 2)
	})
}

func TestDirectCall(t *testing.T) {
	simulate(t, 3, func(c *config) { c.nodes[1].RequestVote(&VoteArgs{9, 2, 0, 0}, &Reply{}) })
}

func TestTwoGroups(t *testing.T) {
	simulate(t, 3, func(c *config) {
		other := newConfig(c.t, 3)
		defer other.cleanup()
		c.disconnect(2)
		c.submit(2, "a")
		other.submit(3, "b")
	})
}

func TestLoop(t *testing.T) {
	simulate(t, 3, func(c *config) {
		c.submit(3, "a")
		next := newConfig(c.t, 3)
		defer next.cleanup()
		next.submit(3, "b", "c")
	})
}

func TestSubtests(t *testing.T) {
	for _, name := range []string{"a", "b"} {
		t.Run(name, func(t *testing.T) { simulate(t, 3, func(c *config) { c.submit(3, name) }) })
	}
}

// Only the probes in Start could order the two writes.
func TestRace(t *testing.T) {
	a, b := Make(nil, 100, &Persister{}, nil), Make(nil, 101, &Persister{}, nil)
	shared := 0
	go func() {
		shared++
		a.Start(1)
	}()
	time.Sleep(200 * time.Millisecond)
	b.Start(1)
	shared++
}

func TestFatal(t *testing.T) {
	log.SetFlags(log.Lshortfile)
	simulate(t, 3, func(c *config) {
		c.submit(3, 1)
		log.Fatal("gave up")
	})
}
