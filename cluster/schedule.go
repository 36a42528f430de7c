package cluster

import (
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// A Schedule has what changes during a simulated run, apart from its faults. Times count from the start of the run.
type Schedule struct {
	Speeds []Speed // in the order of time

	// Writes, if set, are the times of all proposals, in place of Config.Rate. Each goes to the first group's leader if there
	// is one.
	Writes []time.Duration

	Changes   []Change // of the first group's members, one after the other
	ChangesAt time.Duration
}

// A Speed replaces Config.Latency, Virtual.Jitter and Virtual.Disk from some time on.
type Speed struct {
	From                  time.Duration
	Latency, Jitter, Disk time.Duration
}

// A Change adds, promotes or removes one member.
type Change int

// The changes.
const (
	Join    Change = iota // the last node starts, and becomes a learner; Config.Learners counts it
	Promote               // the last node becomes a voter
	Leave                 // the last voter that does not lead is removed, and then shut down
)

// speedAt returns the speed of the simulated network and disks at a time.
func (o *options) speedAt(t time.Time) Speed {
	v := o.Virtual
	for _, s := range slices.Backward(v.Schedule.Speeds) {
		if s.From <= t.Sub(v.start()) {
			return s
		}
	}
	return Speed{Latency: o.Latency, Jitter: v.Jitter, Disk: v.Disk}
}

func (o *options) hasScheduledWrites() bool {
	return o.Virtual != nil && o.Virtual.Schedule.Writes != nil
}

// joins reports whether a node is missing from the first configuration, and starts later.
func (o *options) joins(id uint64) bool {
	return o.Virtual != nil && slices.Contains(o.Virtual.Schedule.Changes, Join) && id == o.ids[len(o.ids)-1]
}

// followSchedule starts the tasks that write and that change the members.
func (c *cluster) followSchedule(start time.Time) {
	if c.o.hasScheduledWrites() {
		c.tasks.Go(c.clock, func() { c.writeOnSchedule(start) })
	}
	if v := c.o.Virtual; v != nil && len(v.Schedule.Changes) > 0 {
		c.tasks.Go(c.clock, func() { c.changeMembers(start) })
	}
}

func (c *cluster) writeOnSchedule(start time.Time) {
	group := c.groups[0]
	for _, at := range c.o.Virtual.Schedule.Writes {
		if !c.clock.Sleep(c.ctx, start.Add(at).Sub(c.clock.Now())) {
			return
		}

		if b := c.host(c.leader(group)); b != nil && !b.pause.closed() {
			c.proposeOn(b.running(), group)
		} else {
			c.ask()
		}
	}
}

// changeMembers is the operator, who makes each change when all nodes have caught up with the one before.
func (c *cluster) changeMembers(start time.Time) {
	schedule := &c.o.Virtual.Schedule
	s := &injection{ctx: c.ctx, c: c, f: &Fault{}, group: c.groups[0], isSetUp: func() {}}
	if !s.sleep(start.Add(schedule.ChangesAt).Sub(c.clock.Now())) {
		return
	}

	for _, change := range schedule.Changes {
		isSettled := s.await(func() bool { return c.settled(s.group) })
		if !isSettled || !s.changeMember(change) || !s.sleep(c.o.Tick) {
			return
		}
	}
}

// changeMember makes one change while there is a leader, and reports false if the run ends first.
func (s *injection) changeMember(change Change) bool {
	last := s.c.hosts[len(s.c.hosts)-1]
	switch change {
	case Join:
		if err := s.c.boot(last); err != nil {
			s.c.fail(fmt.Errorf("boot node %d: %w", last.id, err))
			return false
		}
		s.change(raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode, NodeID: last.id})
		return s.await(func() bool { return s.peer(last.id).Match > 0 })
	case Promote:
		return s.reconfigure(raftpb.ConfChangeAddNode, last.id)
	}

	leader := s.leader()
	id := slices.Max(slices.DeleteFunc(slices.Clone(s.voters(leader)), func(id uint64) bool { return id == leader.id }))
	if !s.reconfigure(raftpb.ConfChangeRemoveNode, id) {
		return false
	}
	if n := s.c.host(id).running(); n != nil {
		n.stop("shutdown")
	}
	return true
}
