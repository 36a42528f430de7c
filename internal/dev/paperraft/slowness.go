package paperraft

import (
	"slices"
	"time"
)

// A Slowness adds time to one step of each write, from some time on. The zero value adds none.
type Slowness struct {
	Step  SlowStep
	From  time.Duration
	Delay time.Duration

	// Spared are followers whose disk or link stays fast. They must be too few for a quorum, or no write would wait.
	Spared []NodeID
}

// A SlowStep is a step of a write that can be slowed on its own.
type SlowStep int

// The steps.
const (
	SlowSend     SlowStep = iota + 1 // the leader holds a new entry back
	SlowNetwork                      // each direction gets half of the delay
	SlowFollower                     // a follower's disk
	SlowCommit                       // the leader's own disk, which it waits for before it commits
	SlowApply                        // needs [Config.HasService]
)

// delayOf returns the time that is now added to a step between some nodes.
func (s *simulation) delayOf(step SlowStep, nodes ...NodeID) time.Duration {
	x := &s.Slowness
	isSpared := slices.ContainsFunc(nodes, func(id NodeID) bool { return slices.Contains(x.Spared, id) })
	if x.Step != step || s.now < x.From || isSpared {
		return 0
	}
	return x.Delay
}

// releaseEntry lets the leader send its newest entry, now or after a delay.
func (n *node) releaseEntry() {
	delay, term := n.sim.delayOf(SlowSend), n.term
	if delay == 0 {
		n.broadcastEntry()
		return
	}

	n.withheld++
	n.after(delay, func() {
		if n.role == Leader && n.term == term {
			n.withheld--
			n.broadcastEntry()
		}
	})
}

// startApplier applies the committed entries, now or after a delay.
func (n *node) startApplier() {
	commit := n.commit
	if delay := n.sim.delayOf(SlowApply); delay > 0 {
		n.after(delay, func() { n.applyCommitted(commit) })
		return
	}
	n.applyCommitted(commit)
}
