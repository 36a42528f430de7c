package paperraft

import (
	"math/rand/v2"
	"slices"
	"time"
)

// A test runs all nodes in one process. There, a stopped instance goes on until each of its goroutines notices the stop.

// DrawTest returns a correct program under a test that stops, restarts and partitions its nodes. The test may end before its faults do.
func DrawTest(seed uint64) Config {
	rng := rand.New(rand.NewPCG(seed, 3))
	c := drawCluster(rng)
	c.Seed, c.HasService, c.Logging.ClockOffsets = seed, true, nil
	c.Linger = pick(rng, c.Heartbeat, c.LongestElection(), 20*c.LongestElection()) // some programs never notice
	elections := func(least, most float64) time.Duration { return scale(rng, c.LongestElection(), least, most) }

	at := elections(2, 3)
	for range 1 + rng.IntN(4) {
		on, lasts := pick(rng, TheLeader, TheLeader, OneFollower, Majority, All), pick(rng, time.Millisecond, elections(0.2, 4))
		if oneIn(rng, 3) {
			c.Faults = append(c.Faults, Fault{Effect: DropOnWire, At: at, For: lasts, On: on},
				Fault{Effect: DropOnWire, At: at, For: lasts, To: on})
		} else {
			c.Faults = append(c.Faults, Fault{Effect: ShutDown, At: at, For: lasts, On: on})
		}
		at += elections(1, 4)
	}
	c.Duration = at
	return c
}

// linger runs a copy of a node that is about to stop, in a simulation of its own in which no message arrives. The run itself is the
// same with and without that.
func (n *node) linger() {
	s := n.sim
	alone := &simulation{Run: &Run{Config: s.Config, End: s.now + s.Linger, Members: s.Members}, now: s.now, configs: s.configs,
		nodes: s.nodes, rng: rand.New(rand.NewPCG(uint64(s.now), uint64(n.id)))}
	alone.active = []*activeFault{{Fault: Fault{Effect: DropOnWire}, on: []NodeID{n.id}, to: n.peers()}}

	old := &node{sim: alone, id: n.id, isUp: true, stored: n.stored, members: n.members, role: n.role, commit: n.commit, applied: n.applied}
	old.log = slices.Clone(n.log)

	if old.role == Leader {
		old.resetProgress()
		old.after(alone.upTo(s.Heartbeat), func() { old.tick(old.term) })
	} else {
		old.after(alone.upTo(s.LongestElection()), old.campaign)
	}

	// A handler that waits for the lock still takes over the leader's commit index.
	if leader := s.leader(); leader != nil && old.termAt(leader.commit) == leader.termAt(leader.commit) {
		old.after(alone.upTo(s.Heartbeat/4), func() { old.commitTo(leader.commit) })
	}

	for alone.step() {
	}
	s.LateRecords = append(s.LateRecords, alone.Records...)
}

// tearDown stops the nodes at the end of a test, the leader last.
func (s *simulation) tearDown() {
	s.now = s.End
	for _, leads := range []bool{false, true} {
		for _, n := range s.nodes {
			if n.isUp && (n.role == Leader) == leads {
				n.stop(ShutDown)
			}
		}
	}
}
