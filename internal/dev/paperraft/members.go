package paperraft

import (
	"slices"
	"time"
)

// Members are a configuration of the cluster. Each list is sorted, and is never modified.
type Members struct {
	Voters, Learners []NodeID
}

func (m *Members) all() []NodeID {
	return slices.Sorted(slices.Values(slices.Concat(m.Voters, m.Learners)))
}

func (m *Members) isMajority(voters int) bool { return 2*voters > len(m.Voters) }

func without(nodes []NodeID, id NodeID) []NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(n NodeID) bool { return n == id })
}

// A Change adds, promotes or removes one member, as in section 4.1 of Ongaro's thesis.
type Change int

// The changes.
const (
	Join    Change = iota // the last node starts, and becomes a learner
	Promote               // the last learner becomes a voter
	Leave                 // the last voter that does not lead is removed, and then shut down
)

// A configEntry is an entry that holds a configuration.
type configEntry struct {
	index   Index
	term    Term
	members *Members
}

// bootstrap returns the first configuration. A node that joins later is not in it.
func (c *Config) bootstrap() *Members {
	var ids []NodeID
	for i := range c.Nodes {
		ids = append(ids, NodeID(i+1))
	}
	if slices.Contains(c.Changes, Join) {
		ids = ids[:len(ids)-1]
	}

	voters := len(ids) - c.Learners
	return &Members{Voters: ids[:voters], Learners: ids[voters:]}
}

// adoptMembers puts the latest configuration of the node's log into effect, whether or not it is committed.
func (n *node) adoptMembers() {
	latest := n.members
	for _, e := range n.sim.configs {
		if n.termAt(e.index) == e.term {
			latest = e.members
		}
	}

	if latest != n.members {
		n.members = latest
		n.record(Record{Kind: Reconfigured, Members: latest})
	}
}

// changeMembers is the operator, who makes the remaining changes one at a time.
func (s *simulation) changeMembers() {
	if len(s.changes) == 0 {
		return
	}

	// A change is safe only after the leader has committed an entry of its term.
	leader := s.leader()
	if leader == nil || leader.termAt(leader.commit) != leader.term {
		s.after(s.Heartbeat, s.changeMembers)
		return
	}

	next, id := *leader.members, NodeID(s.Nodes)
	switch s.changes[0] {
	case Join:
		s.node(id).start()
		next.Learners = append(slices.Clone(next.Learners), id)
	case Promote:
		id = slices.Max(next.Learners)
		next.Voters, next.Learners = append(slices.Clone(next.Voters), id), without(next.Learners, id)
	case Leave:
		id = slices.Max(without(next.Voters, leader.id))
		next.Voters = without(next.Voters, id)
	}

	leader.reconfigure(&next)
	s.awaitChange(s.configs[len(s.configs)-1], id)
}

// awaitChange goes on to the next change once the entry that concerns the node id is committed.
func (s *simulation) awaitChange(e configEntry, id NodeID) {
	isCommitted := slices.ContainsFunc(s.nodes, func(n *node) bool { return n.commit >= e.index && n.termAt(e.index) == e.term })
	if !isCommitted {
		// A removed node gets no more heartbeats, and must be shut down before it campaigns.
		s.after(min(s.Heartbeat, 10*time.Millisecond), func() { s.awaitChange(e, id) })
		return
	}

	if s.changes[0] == Leave {
		s.node(id).stop(ShutDown)
	}
	s.Members = e.members
	s.changes = s.changes[1:]
	s.after(s.Heartbeat, s.changeMembers)
}

// reconfigure appends a configuration on the leader.
func (n *node) reconfigure(next *Members) {
	n.sim.configs = append(n.sim.configs, configEntry{n.last() + 1, n.term, next})
	n.appendEntry(NoOpAdded, 0)
	n.adoptMembers()

	known := n.progress
	n.resetProgress()
	for id := range n.progress {
		if p := known[id]; p != nil {
			n.progress[id] = p
		}
	}
}
