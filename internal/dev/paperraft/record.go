package paperraft

import "time"

// A Run is everything that happened in a simulation.
type Run struct {
	Config
	End      time.Duration
	Records  []Record   // of all nodes, in the order of time
	Messages []*Message // in the order of their creation, also those that were never sent

	LateRecords []Record // of stopped nodes; see [Config.Linger]

	Injections []Injection // in the order of time
	Members    *Members    // the last committed configuration

	ScenarioEnd time.Duration // if it had to wait, later than planned

	EndLogs   map[NodeID][]Entry // the entries that each node has at the end
	EndLeader NodeID             // the running leader with the highest term at the end, or 0

	// IsRunaway is set if a mutant looped or sent messages without end. The run was cut short, and has no truth.
	IsRunaway bool
}

// A WriteID numbers the writes that reach a node with a service. The first is 1.
type WriteID int

// An Entry is an entry of a log.
type Entry struct {
	Term  Term
	Write WriteID // 0 if it has no command, or the run has no service
}

// An Injection is the start of a fault, with its nodes resolved.
type Injection struct {
	At     time.Duration
	On, To []NodeID
}

// A Record is one thing that happened, whether or not the program logs it.
type Record struct {
	At   time.Duration // by the true clock
	Kind Kind

	// These describe the node just after the event. They are zero for Requested.
	Node         NodeID
	Term         Term
	Role         Role
	Last, Commit Index

	Message *Message // of Sent, Received, CallTimedOut and SendFailed
	Members *Members // of Started and Reconfigured

	Index      Index   // of Proposed as the program states it, of Applied, and of Answered if the write was appended
	EntryTerm  Term    // of Applied
	IsSnapshot bool    // of Applied
	Write      WriteID // of WriteArrived, Applied and Answered
	Function   string  // of Panicked
	Error      string  // of SendFailed and Panicked, and of Answered if the write has failed

	// These are set for Progressed.
	Peer        NodeID
	Match, Next Index
	IsChange    bool // the match index rose
}

// A Kind is a kind of record.
type Kind int

// The kinds of records.
const (
	Started Kind = iota
	Stopped      // a clean shutdown
	Crashed
	RoleChanged // or the term of a candidate
	Sent
	Received
	CallTimedOut
	Requested // a client began to look for a leader to take a write
	Proposed  // the leader appended a write, at Last
	NoOpAdded // likewise, an entry without a write: its empty one, or a configuration
	Progressed
	Committed
	Reconfigured // another configuration took effect
	Suspended
	Resumed
	SendFailed // at once, and not by a timeout
	Panicked   // Crashed follows

	// These need [Config.HasService].
	WriteArrived
	Applied
	Answered  // a client got its result
	Forwarded // a follower took a write, and passed it on
	Relayed   // it got the result of that write, or gave up
)

// A Role is the state of a node in the paper.
type Role int

// The roles.
const (
	Follower Role = iota
	Candidate
	Leader
)

func (r Role) String() string { return [...]string{"follower", "candidate", "leader"}[r] }

// A Type is a type of message. Each request is followed by its reply.
type Type int

// The types of messages.
const (
	Append Type = iota
	AppendReply
	Heartbeat
	HeartbeatReply
	Vote
	VoteReply
	Snapshot
	SnapshotReply
)

func (t Type) String() string {
	return [...]string{
		"AppendEntries", "AppendEntriesReply", "Heartbeat", "HeartbeatReply", "RequestVote", "RequestVoteReply",
		"InstallSnapshot", "InstallSnapshotReply",
	}[t]
}

// A Message is a request or a reply, with what became of it.
type Message struct {
	Type     Type
	From, To NodeID
	Term     Term

	Index   Index // the previous index of an append, the last index of a candidate or a snapshot, or the ReplyIndex
	LogTerm Term  // of the entry at Index, in a request
	Entries []Entry
	Commit  Index
	Success bool  // the append is accepted, or the vote granted
	Hint    Index // see [Dialect.SkipsBack]

	Included []Entry // those that a snapshot replaces

	// A one-way reply finds its request by an ID, which is not logged.
	Request, Reply *Message

	// The rest is known to the simulator only.
	Made      time.Duration
	Fate      Fate
	Fits      bool  // when the append was made, the follower had its previous entry
	Match     Index // the leader's match index for the follower at that time
	Next      Index // and its next index
	IsIgnored bool  // this acknowledgement did not raise the match index, because of a fault
	IsRefusal bool  // this rejection is due to a fault

	hasFailed   bool // its handler has returned an error
	isAbandoned bool // see [Dialect.DropsLateReplies]
}

// last returns the index of the last entry of an append.
func (m *Message) last() Index { return m.Index + Index(len(m.Entries)) }

// A Fate is how far a message got.
type Fate int

// The fates.
const (
	InFlight      Fate = iota // when the run ended
	Withheld                  // dropped before the send line
	Lost                      // dropped on the wire
	Undeliverable             // its receiver was down
	Discarded                 // dropped after the receive line
	Handled
)

func (m *Message) isSent() bool { return m.Fate != Withheld }

func (m *Message) hasArrived() bool { return m.Fate == Discarded || m.Fate == Handled }
