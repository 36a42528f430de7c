package cluster

import (
	"fmt"
	"slices"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// A Site is where a [Disruption] takes effect.
type Site int

// The sites.
const (
	BeforeSend Site = iota // between the sender's Ready and its transport
	OnWire                 // between the two transports, without an error
	BeforeStep             // between the receiver's transport and its Step
	Killed                 // the processes of From exit without a line
	ShutDown               // they exit with a shutdown line
	Paused                 // they are paused, including their ports
)

// String returns the site's name.
func (s Site) String() string {
	return [...]string{"before the send", "on the wire", "before Step", "killed", "shut down", "paused"}[s]
}

// A Disruption drops a choice of the first group's messages, or stops or pauses nodes. Unlike a [Fault], it has no name and no
// expected diagnosis: only the [Outcome] says what it did.
type Disruption struct {
	Site    Site
	At, For time.Duration // as in Fault

	// From and To are sets of nodes as in a fault's parameters, such as "leader" or "follower+3". Roles are resolved at At.
	From, To string

	Types     []raftpb.MessageType // nil means all
	MinBytes  int                  // of the data in a message's entries
	OnlyFull  bool                 // only messages with entries
	OnlyEmpty bool                 // only messages without
}

// String describes the disruption for a failed test.
func (d Disruption) String() string {
	when := fmt.Sprintf("at %v for %v", d.At, d.For)
	if d.Site >= Killed {
		return fmt.Sprintf("%s %s %s", d.From, d.Site, when)
	}
	return fmt.Sprintf("%v %s->%s (full %t, empty %t, from %d bytes) lost %s %s",
		d.Types, d.From, d.To, d.OnlyFull, d.OnlyEmpty, d.MinBytes, d.Site, when)
}

// selects reports whether a message has the chosen type, entries and size.
func (d Disruption) selects(m raftpb.Message) bool {
	size := 0
	for _, e := range m.Entries {
		size += len(e.Data)
	}

	isFull := len(m.Entries) > 0
	isExempt := d.OnlyFull && !isFull || d.OnlyEmpty && isFull || size < d.MinBytes
	return !isExempt && (d.Types == nil || slices.Contains(d.Types, m.Type))
}

// disrupt keeps d in effect for its time. It does not wait for a quiet moment, so messages may be in flight.
func (c *cluster) disrupt(ctx *scope, d Disruption, start time.Time) {
	if !c.clock.Sleep(ctx, start.Add(d.At).Sub(c.clock.Now())) {
		return
	}

	heal := newScope(ctx)
	if d.For > 0 {
		heal = c.within(ctx, d.For)
	}
	defer heal.end()

	s := &injection{ctx: heal, c: c, f: &Fault{}, group: c.groups[0]}
	lead := c.leader(s.group)
	s.nodes = map[string][]uint64{"from": c.resolve(d.From, s.group, lead), "to": c.resolve(d.To, s.group, lead)}
	s.disrupt(d)

	c.clock.await(heal, never, nil, nil)
	for _, undo := range slices.Backward(s.undo) {
		undo()
	}
}

func (s *injection) disrupt(d Disruption) {
	passes := func(group string, m raftpb.Message) bool {
		return group != s.group || !s.in("from", m.From) || !s.in("to", m.To) || !d.selects(m)
	}

	switch d.Site {
	case BeforeSend:
		for _, b := range s.hosts("from") {
			s.onHeal(b.hooks.leaves.add(passes))
		}
	case OnWire:
		s.rule(func(_, _ uint64, m raftpb.Message) passage { return passage{lose: !passes(s.group, m)} })
	case BeforeStep:
		for _, b := range s.hosts("to") {
			s.onHeal(b.hooks.steps.add(func(group string, m raftpb.Message) (bool, error) { return passes(group, m), nil }))
		}
	case Killed:
		s.stop(s.hosts("from"), "")
	case ShutDown:
		s.stop(s.hosts("from"), "shutdown")
	case Paused:
		for _, b := range s.hosts("from") {
			s.onHeal(b.pause.close())
		}
	}
}
