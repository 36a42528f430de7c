package rafttrace

import (
	"context"
	"errors"
	"io"
	"slices"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// Config describes a node that starts.
type Config struct {
	ID     int   // may be 0
	Voters []int // optional; without it raftdiag infers the voters from the messages
	State  State // as restored from storage, or as initialized on the first start

	// ZeroIndexed says that the first log entry has index 0 and that -1 means none.
	// The trace and raftdiag's reports count from 1, so they show each index plus one.
	ZeroIndexed bool

	// Output receives the JSON lines. nil is the trace of the running [Test], or else standard error.
	// io.Discard turns tracing off.
	Output io.Writer
}

// State is what a node must remember across a restart.
type State struct {
	Term                      int
	VotedFor                  int // -1 if none; 0 also means none if the voters are given and no voter has that ID
	LastLogIndex, LastLogTerm int // of the snapshot, if no entry follows it
}

// A Node traces one Raft node from its start to its shutdown or crash. Its methods are safe for concurrent use,
// and those of a nil Node do nothing.
//
// raftdiag relies on the order of a node's events. Call Sent, Persisted and Committed while holding the lock
// that protects the Raft state.
type Node struct {
	log    *sink.Log
	id     uint64
	offset int // added to each index

	// Guarded by the log's batch.
	voters             []int
	state              State
	commit, commitTerm uint64
}

// Start traces the start or restart of a node. Within a [Test] it ends the trace of the node's previous incarnation.
func Start(c Config) *Node {
	n := &Node{log: sink.Open(c.Output, uint64(c.ID), ""), id: uint64(c.ID), voters: slices.Clone(c.Voters), state: c.State}
	if n.log == nil {
		return nil
	}
	if c.ZeroIndexed {
		n.offset = 1
	}
	b, last := n.log.Begin(), n.index(c.State.LastLogIndex)
	n.termAndVote(b.Event("boot")).Num("last", last)
	if len(c.Voters) > 0 {
		b.Config(members(c.Voters))
	}
	if last > 0 { // a boot event has no field for the last term
		n.lastEntry(b)
	}
	b.Flush()
	return n
}

// Group returns an Output that assigns its nodes to a named Raft group, for a process or a test with several groups.
// w may be nil, like Output itself.
func Group(w io.Writer, name string) io.Writer { return sink.Grouped{Writer: w, Name: name} }

// Sent traces a request or a response that is about to be sent, heartbeats included.
func (n *Node) Sent(to int, m Message) {
	if n != nil {
		n.message("sent", n.id, uint64(to), m, nil)
	}
}

// Received traces a request or a response that has arrived. Call it before taking a lock, so that a deadlock
// is not mistaken for message loss.
func (n *Node) Received(from int, m Message) {
	if n != nil {
		n.message("received", uint64(from), n.id, m, nil)
	}
}

// SendFailed traces that the transport failed on a message passed to [Node.Sent]. err may be nil.
func (n *Node) SendFailed(to int, m Message, err error) {
	if n != nil {
		n.message("send_failed", n.id, uint64(to), m, err)
	}
}

// Proposed traces a client's command. A nil err means that the leader appends it at index.
// [context.DeadlineExceeded] means that the client stopped waiting for that entry; call Proposed a second time for it.
// Any other error means that the node refused the command, and index is ignored.
func (n *Node) Proposed(index, term int, err error) {
	b := n.begin()
	switch {
	case b == nil:
	case err == nil:
		b.Event("proposing").Event("proposed").Num("term", unsigned(term)).Num("index", n.index(index))
	case errors.Is(err, context.DeadlineExceeded):
		b.Event("proposal_timeout").Num("index", n.index(index)).Err(err)
	default:
		b.Event("proposing").Event("proposal_dropped").Num("term", unsigned(term)).Err(err)
	}
	b.Flush()
}

// Persisted traces the node's state after every change of its term, its vote or its log, truncation included.
// Call it where the state is saved. It writes only what has changed.
func (n *Node) Persisted(s State) {
	b := n.begin()
	if b == nil {
		return
	}
	old := n.state
	n.state = s
	if s.Term != old.Term || s.VotedFor != old.VotedFor {
		n.termAndVote(b.Event("hardstate"))
	}
	if s.LastLogIndex != old.LastLogIndex || s.LastLogTerm != old.LastLogTerm {
		n.lastEntry(b)
	}
	b.Flush()
}

// Committed traces that the node's commit index is now index, and that the entry there has term. Call it on leaders
// and followers. With one call for each entry, raftdiag compares every committed entry between the nodes.
func (n *Node) Committed(index, term int) {
	b := n.begin()
	if b == nil {
		return
	}
	if i, t := n.index(index), unsigned(term); i > 0 && (i != n.commit || t != n.commitTerm) {
		if i > n.commit+1 {
			b.Event("committed").Num("first", n.commit+1).Num("last", i).Num("count", i-n.commit)
		}
		b.Event("entry").Num("term", t).Num("index", i)
		n.commit, n.commitTerm = i, t
	}
	b.Flush()
}

// Applied traces that the state machine has applied the entries up to index, or a snapshot that ends there.
func (n *Node) Applied(index int) {
	if n != nil {
		n.begin().Event("applied").Num("index", n.index(index)).Flush()
	}
}

// Reconfigured traces the voters after a membership change.
func (n *Node) Reconfigured(voters []int) {
	if b := n.begin(); b != nil {
		n.voters = slices.Clone(voters)
		b.Event("config").Config(members(voters)).Flush()
	}
}

// Stop traces a shutdown. Later calls write nothing.
func (n *Node) Stop() {
	if n != nil {
		n.log.Stop()
	}
}

func (n *Node) begin() *sink.Batch {
	if n == nil {
		return nil
	}
	return n.log.Begin()
}

func (n *Node) message(kind string, from, to uint64, m Message, err error) {
	h := m.header(n)
	h.From, h.To = from, to
	n.begin().Message(kind, h).Err(err).Flush()
}

// termAndVote leaves out a vote that may be for node 0, because the event format uses 0 for no vote.
func (n *Node) termAndVote(b *sink.Batch) *sink.Batch {
	b.Num("term", unsigned(n.state.Term))
	switch vote := n.state.VotedFor; {
	case vote == -1:
		b.ID("vote", 0)
	case vote != 0 || n.id != 0 && len(n.voters) > 0 && !slices.Contains(n.voters, 0):
		b.ID("vote", uint64(vote))
	}
	return b
}

// lastEntry adds the end of the log. The field last says that no entry follows, which shows a truncation.
func (n *Node) lastEntry(b *sink.Batch) {
	last := n.index(n.state.LastLogIndex)
	b.Event("appended").Num("term", unsigned(n.state.LastLogTerm)).Num("index", last).Num("last", last)
}

func (n *Node) index(i int) uint64 { return unsigned(i + n.offset) }

// unsigned maps -1, which programs use for none, to 0.
func unsigned(i int) uint64 { return uint64(max(i, 0)) }

func members(voters []int) (m sink.Members) {
	for _, id := range voters {
		m.Voters = append(m.Voters, uint64(id))
	}
	slices.Sort(m.Voters)
	return m
}
