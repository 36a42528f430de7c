package rafttrace

import (
	"context"
	"errors"
	"hash/fnv"
	"io"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// Config describes a node that starts.
type Config struct {
	ID     int   // may be 0
	Voters []int // optional; without it raftdiag infers the voters from the messages
	State  State // as restored from storage, or as initialized on the first start

	// ZeroIndexed says that the first log entry has index 0 and that -1 means none.
	// The trace and raftdiag's reports then count in the same way.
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
// and those of a nil Node do nothing. Each event has the file, line and function of its call.
//
// raftdiag relies on the order of a node's events. Call Sent, Persisted and Committed while holding the lock
// that protects the Raft state.
type Node struct {
	log    *sink.Log
	id     uint64
	offset int    // added to each index, so that the first entry has index 1
	root   string // see caller.moduleRoot

	// Guarded by the log's batch.
	isZeroNoVote sink.Cell[bool] // no voter has the ID 0
	state        sink.Cell[State]
	commit       sink.Cell[entry]
}

type entry struct{ index, term uint64 }

// A Role is the state of a node in figure 4 of the Raft paper.
type Role uint8

// The roles.
const (
	Follower Role = iota
	PreCandidate
	Candidate
	Leader
)

var roleNames = [...]string{"Follower", "PreCandidate", "Candidate", "Leader"}

// Start traces the start or restart of a node. Within a [Test] it ends the trace of the node's previous incarnation.
func Start(c Config) *Node { return start(here(), c, nil) }

// StartFromSnapshot is [Start] for a node that has restored a snapshot that ends at index.
func StartFromSnapshot(c Config, index int) *Node { return start(here(), c, &index) }

func start(at caller, c Config, snapshot *int) *Node {
	n := &Node{log: sink.OpenHidden(c.Output, uint64(c.ID)), id: uint64(c.ID)}
	if n.log == nil {
		return nil
	}
	if c.ZeroIndexed {
		n.offset = 1
		n.log.CountFromZero()
	}

	n.root = at.moduleRoot()
	n.state.Set(c.State)
	n.setVoters(c.Voters)
	b, last := n.begin(at), n.index(c.State.LastLogIndex)
	n.termAndVote(b.Event("boot")).Index("last", last)
	if len(c.Voters) > 0 {
		b.Config(members(c.Voters))
	}
	if snapshot != nil {
		b.Index("snapshot", n.index(*snapshot))
	}

	b.Word("tracer", "rafttrace")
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
		n.message(here(), "sent", n.id, uint64(to), m, nil)
	}
}

// Received traces a request or a response that has arrived. Call it before taking a lock, so that a deadlock
// is not mistaken for message loss.
func (n *Node) Received(from int, m Message) {
	if n != nil {
		n.message(here(), "received", uint64(from), n.id, m, nil)
	}
}

// SendFailed traces that the transport failed on a message passed to [Node.Sent]. err may be nil.
func (n *Node) SendFailed(to int, m Message, err error) {
	if n != nil {
		n.message(here(), "send_failed", n.id, uint64(to), m, err)
	}
}

// Proposed traces a client's command. A nil err means that the leader appends it at index.
// [context.DeadlineExceeded] means that the client stopped waiting for that entry; call Proposed a second time for it.
// Any other error means that the node refused the command, and index is ignored.
func (n *Node) Proposed(index, term int, err error) {
	if n == nil {
		return
	}

	b := n.begin(here())
	switch {
	case b == nil:
	case err == nil:
		n.proposed(b, index, term)
	case errors.Is(err, context.DeadlineExceeded):
		b.Event("proposal_timeout").Index("index", n.index(index)).Err(err)
	default:
		b.Event("proposing").Event("proposal_dropped").Num("term", unsigned(term)).Err(err)
	}
	b.Flush()
}

// ProposedCommand is [Node.Proposed] for an accepted command, with its hash. See [Node.AppliedCommand].
func (n *Node) ProposedCommand(index, term int, command []byte) {
	if n != nil {
		hash := hashOf(command)
		n.proposed(n.begin(here()), index, term).Word("hash", hash).Flush()
	}
}

// Persisted traces the node's state after every change of its term, its vote or its log, truncation included.
// Call it where the state is saved. It writes only what has changed.
func (n *Node) Persisted(s State) {
	if n == nil {
		return
	}

	b := n.begin(here())
	if b == nil {
		return
	}

	old := n.state.Get()
	n.state.Set(s)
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
	if n == nil {
		return
	}

	b := n.begin(here())
	if b == nil {
		return
	}

	if e, old := (entry{n.index(index), unsigned(term)}), n.commit.Get(); e.index > 0 && e != old {
		if e.index > old.index+1 {
			b.Event("committed").Index("first", old.index+1).Index("last", e.index).Num("count", e.index-old.index)
		}
		b.Event("entry").Num("term", e.term).Index("index", e.index)
		n.commit.Set(e)
	}
	b.Flush()
}

// Matched traces the leader's matchIndex and nextIndex for a peer. Call it after each successful response has been handled.
// Without it, raftdiag assumes that the leader counts every acknowledgement.
func (n *Node) Matched(peer, matchIndex, nextIndex int) {
	if n != nil {
		n.begin(here()).Event("progress").ID("peer", uint64(peer)).Index("match", n.index(matchIndex)).Index("next", n.index(nextIndex)).Flush()
	}
}

// Applied traces that the state machine has applied the entries up to index, or a snapshot that ends there.
func (n *Node) Applied(index int) {
	if n != nil {
		n.begin(here()).Event("applied").Index("index", n.index(index)).Flush()
	}
}

// AppliedCommand is [Node.Applied] for one entry, with a hash of its command, by which raftdiag checks that all nodes
// apply the same one. Equal commands must have equal bytes on all nodes, which gob does not guarantee.
func (n *Node) AppliedCommand(index int, command []byte) {
	if n != nil {
		hash := hashOf(command)
		n.begin(here()).Event("applied").Index("index", n.index(index)).Word("hash", hash).Flush()
	}
}

// AppliedSnapshot is [Node.Applied] for a snapshot that ends at index.
func (n *Node) AppliedSnapshot(index int) {
	if n != nil {
		n.begin(here()).Event("applied").Index("index", n.index(index)).Index("snapshot", n.index(index)).Flush()
	}
}

// Became traces that the node has a role in term. Without it, raftdiag infers roles from the messages.
func (n *Node) Became(role Role, term int) {
	if n != nil && int(role) < len(roleNames) {
		n.begin(here()).Event("role").Word("role", roleNames[role]).Num("term", unsigned(term)).Flush()
	}
}

// Reconfigured traces the voters after a membership change.
func (n *Node) Reconfigured(voters []int) {
	if b := n.begin(here()); b != nil {
		n.setVoters(voters)
		b.Event("config").Config(members(voters)).Flush()
	}
}

// Stop traces a shutdown. Later calls write nothing.
func (n *Node) Stop() { n.begin(here()).Stop() }

// Disconnected traces that the test has cut the node off from the others.
func (n *Node) Disconnected() { n.injected(here(), "disconnected").Flush() }

// Connected traces that the test has connected the node again.
func (n *Node) Connected() { n.injected(here(), "connected").Flush() }

// Crashed traces that the test has killed the node. Later calls write nothing.
func (n *Node) Crashed() { n.injected(here(), "crashed").Stop() }

func (n *Node) injected(at caller, fault string) *sink.Batch {
	return n.begin(at).Event("injected").Word("text", fault)
}

func (n *Node) begin(at caller) *sink.Batch {
	if n == nil {
		return nil
	}
	site := at.site(n.root)
	return n.log.Begin().At(site)
}

func (n *Node) message(at caller, kind string, from, to uint64, m Message, err error) {
	if h, ok := n.headerOf(m); ok {
		h.From, h.To = from, to
		n.begin(at).Message(kind, h).Err(err).Flush()
	}
}

func (n *Node) proposed(b *sink.Batch, index, term int) *sink.Batch {
	return b.Event("proposing").Event("proposed").Num("term", unsigned(term)).Index("index", n.index(index))
}

func (n *Node) setVoters(voters []int) {
	n.isZeroNoVote.Set(n.id != 0 && len(voters) > 0 && !slices.Contains(voters, 0))
}

func hashOf(command []byte) string {
	h := fnv.New32a()
	_, _ = h.Write(command) // a hash never fails
	return strconv.FormatUint(uint64(h.Sum32()), 16)
}

// termAndVote leaves out a vote that may be for node 0, because the event format uses 0 for no vote.
func (n *Node) termAndVote(b *sink.Batch) *sink.Batch {
	b.Num("term", unsigned(n.state.Get().Term))
	switch vote := n.state.Get().VotedFor; {
	case vote == -1:
		b.ID("vote", 0)
	case vote != 0 || n.isZeroNoVote.Get():
		b.ID("vote", uint64(vote))
	}
	return b
}

// lastEntry adds the end of the log. The field last says that no entry follows, which shows a truncation.
func (n *Node) lastEntry(b *sink.Batch) {
	last := n.index(n.state.Get().LastLogIndex)
	b.Event("appended").Num("term", unsigned(n.state.Get().LastLogTerm)).Index("index", last).Index("last", last)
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
