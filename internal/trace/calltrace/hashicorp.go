package calltrace

import (
	"github.com/raftdiag/raftdiag/model"
)

// hashicorp/raft has no Ready: it runs the loop itself, and calls the program. Its trace also has New, Drop, Step, Bootstrap
// and Overdue.
const (
	Start        Op = "start"        // NewRaft has restored the snapshot Index and the members, or HasFailed
	Bootstrapped Op = "bootstrapped" // the last Bootstrap took effect
	ChangeMember Op = "change_member"
	Configure    Op = "configuration"
	SetRole      Op = "role"
	SetTerm      Op = "term"
	SetCommit    Op = "commit"
	Leaderless   Op = "leaderless" // a follower's timer has expired
	Send         Op = "send"
	SendFailed   Op = "send_failed"
	StepFailed   Op = "step_failed"
	Installed    Op = "installed"
	Dispatch     Op = "dispatch" // the entries up to Index are applied once Command is
	Declare      Op = "declare"  // no call: its site is the declaration of GetLog, whose successes are not traced
	Enter        Op = "enter"    // the library calls Method
	Return       Op = "return"   // HasFailed means a wrong result without an error
)

// The program's methods, as Enter, Return and Overdue name them.
const (
	FSMApply      = "FSM.Apply"
	FSMSnapshot   = "FSM.Snapshot"
	FSMRestore    = "FSM.Restore"
	Persist       = "FSMSnapshot.Persist"
	ListSnapshots = "SnapshotStore.List"
	StoreLogs     = "LogStore.StoreLogs"
	GetLog        = "LogStore.GetLog"
	NotifyCh      = "Config.NotifyCh"
)

// A Server is a member of a configuration. Its ID is derived from its name.
type Server struct {
	ID            model.NodeID
	Name, Address string
}

// Details are the fields of a call that only hashicorp/raft has.
type Details struct {
	Name, Address  string // of the node in New, otherwise of the peer
	Servers        []Server
	Index, Command model.Index
	Term           model.Term
	Role           model.Role
	Size           uint64 // of a snapshot
	IsAnonymous    bool   // the request has lost its sender's ID
	isTeardown     bool   // of Drop: the test has failed or returned
}

// hasMessage reports whether a call is malformed without one.
func (op Op) hasMessage() bool {
	return op == Step || op == Send || op == SendFailed || op == StepFailed
}

// IsHashicorp reports whether the library is hashicorp/raft.
func (b *Boot) IsHashicorp() bool { return b.Library == string(model.HashicorpRaft) }

// requesters maps the hash of an address, which a message has as its context, to the node that last sent a request from it.
type requesters map[uint64]model.NodeID

// resolve fills in a requester that the receiver knows only by address, and gives the message the same key at both ends.
func (known requesters) resolve(c *Call) {
	m := c.Message
	if m == nil || c.Instance == nil || !c.Instance.IsHashicorp() {
		return
	}

	switch {
	case m.From == 0:
		m.From = known[m.Context]
	case m.To == 0:
		m.To = known[m.Context]
	case c.Op == Send && !m.Type.IsResponse() && m.Context != 0:
		known[m.Context] = m.From
	}

	m.Key = m.hashRPC()
}

// noteHashicorp adds to the census the last work of an instance of hashicorp/raft, and the end of its test.
func (n *Instance) noteHashicorp(c *Call) {
	switch {
	case c.isTeardown:
		n.teardownAt = c.Time
	case c.Op == Start, len(c.Entries) > 0 && c.Entries[len(c.Entries)-1].Data != 0:
		n.lastWorkAt = c.Time
	}
}

// findTeardown returns the first shutdown by a test that has ended, or 0. If nodes start or store commands well after one,
// only a subtest had ended.
func (c *Cluster) findTeardown() (first model.Stamp) {
	const inFlight = 100e6 // nanoseconds for which the other nodes may still store commands that were under way
	var lastWork model.Stamp
	for _, n := range c.Instances {
		lastWork = max(lastWork, n.lastWorkAt)
	}

	for _, n := range c.Instances {
		if n.teardownAt > max(0, lastWork-inFlight) && (first == 0 || n.teardownAt < first) {
			first = n.teardownAt
		}
	}
	return first
}

// IsInTeardown reports whether c belongs to the cleanup of its test.
func (c *Call) IsInTeardown() bool {
	begin := c.Instance.Cluster.Teardown
	return begin != 0 && c.Time >= begin
}
