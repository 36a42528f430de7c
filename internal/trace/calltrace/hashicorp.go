package calltrace

import (
	"slices"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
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
	ID            raftdiag.NodeID
	Name, Address string
}

// Details are the fields of a call that only hashicorp/raft has.
type Details struct {
	Name, Address  string // of the node in New, otherwise of the peer
	Servers        []Server
	Index, Command raftdiag.Index
	Term           raftdiag.Term
	Role           raftdiag.Role
	Size           uint64 // of a snapshot
	IsAnonymous    bool   // the request has lost its sender's ID
	isTeardown     bool   // of Drop: the test has failed or returned
}

func (d *Details) decodeField(key, text string, t *tuples) {
	switch key {
	case "name":
		d.Name = text
	case "address":
		d.Address = text
	case "servers":
		for _, s := range gjson.Parse(t.rest).Array() {
			d.Servers = append(d.Servers, Server{raftdiag.NodeID(s.Get("id").Uint()), s.Get("name").Str, s.Get("address").Str})
		}
	case "index":
		d.Index = t.index()
	case "command":
		d.Command = t.index()
	case "term":
		d.Term = t.term()
	case "role":
		d.Role, _ = raftdiag.RoleByName(text)
	case "size":
		d.Size = t.number()
	case "anonymous":
		d.IsAnonymous = t.flag()
	case "teardown":
		d.isTeardown = t.flag()
	}
}

// hasMessage reports whether a call is malformed without one.
func (op Op) hasMessage() bool {
	return op == Step || op == Send || op == SendFailed || op == StepFailed
}

// IsHashicorp reports whether the library is hashicorp/raft.
func (b *Boot) IsHashicorp() bool { return b.Library == string(raftdiag.HashicorpRaft) }

// requesters maps the hash of an address, which a message has as its context, to the node that last sent a request from it.
type requesters map[uint64]raftdiag.NodeID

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

	var t tuples
	for _, n := range [...]uint64{uint64(m.Type), uint64(m.From), uint64(m.To), uint64(m.Term), uint64(m.Index), uint64(m.Commit), m.Context} {
		t.mix(n)
	}

	for _, e := range m.Log {
		t.mix(e.Data)
	}
	m.Key = t.hash
}

// noteHashicorp adds to the census the last work of an instance of hashicorp/raft, and the end of its test.
func (n *Instance) noteHashicorp(c *Call) {
	switch {
	case c.isTeardown:
		n.teardown = c.Time
	case c.Op == Start, len(c.Entries) > 0 && c.Entries[len(c.Entries)-1].Data != 0:
		n.lastWork = c.Time
	}
}

// joinLoneServers joins concurrent processes of one program that each run a node without any peer. They were probably meant to
// form a cluster, and each would look healthy alone.
func (s *census) joinLoneServers() {
	lone := filter(s.instances, func(n *Instance) bool {
		isPeer := func(o *Instance) bool { return o.ID != n.ID || len(o.peers) > 1 }
		return n.IsHashicorp() && !n.process.hasManyIDs && !slices.ContainsFunc(n.Cluster.Instances, isPeer)
	})
	for i, n := range lone {
		if k := slices.IndexFunc(lone[:i], func(o *Instance) bool { return o.ID != n.ID && o.Program == n.Program && o.Overlaps(n) }); k >= 0 {
			joinNearest(n, lone[k:k+1])
		}
	}
}

// findTeardown returns the first shutdown by a test that has ended, or 0. If nodes start or store commands well after one,
// only a subtest had ended.
func (c *Cluster) findTeardown() (first raftdiag.Stamp) {
	const inFlight = 100e6 // nanoseconds for which the other nodes may still store commands that were under way
	var lastWork raftdiag.Stamp
	for _, n := range c.Instances {
		lastWork = max(lastWork, n.lastWork)
	}

	for _, n := range c.Instances {
		if n.teardown > max(0, lastWork-inFlight) && (first == 0 || n.teardown < first) {
			first = n.teardown
		}
	}
	return first
}

// IsInTeardown reports whether c belongs to the cleanup of its test.
func (c *Call) IsInTeardown() bool {
	begin := c.Instance.Cluster.Teardown
	return begin != 0 && c.Time >= begin
}
