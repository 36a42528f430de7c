package calltrace

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// An Op is what a call does, whatever its library names it. A trace may have others, of which only the state is used.
type Op string

// The operations.
const (
	New               Op = "new"
	Drop              Op = "drop"
	Bootstrap         Op = "bootstrap" // the library writes the first members to the log
	Tick              Op = "tick"
	Step              Op = "step"
	Campaign          Op = "campaign"
	Propose           Op = "propose"
	ProposeConfChange Op = "propose_conf_change"
	ReadIndex         Op = "read_index"
	TransferLeader    Op = "transfer_leader"
	BecomeLeader      Op = "become_leader"
	ApplyConfChange   Op = "apply_conf_change"
	Ready             Op = "ready"
	Advance           Op = "advance"        // a Ready is persisted and applied
	AdvanceAppend     Op = "advance_append" // it is persisted
	AdvanceAsync      Op = "advance_async"  // it is readable from Storage
	Persisted         Op = "persisted"
	AdvanceApply      Op = "advance_apply"
	ReportSnapshot    Op = "report_snapshot"
	Borrow            Op = "borrow" // a part of a Ready is read, perhaps only to log it
	Take              Op = "take"
	ReportUnreachable Op = "report_unreachable"
	Overdue           Op = "overdue" // no call: the tracer has waited for Method, and recorded the stacks
	Cut               Op = "cut"     // the trace reached its size limit
)

// A Part is one kind of work in a Ready.
type Part string

// The parts.
const (
	Messages          Part = "messages"
	PersistedMessages Part = "persisted_messages"
	Entries           Part = "entries"
	CommittedEntries  Part = "committed_entries"
	ReadStates        Part = "read_states"
	HardStatePart     Part = "hard_state"
)

// A Call is one line of a trace. docs/event.schema.json describes its fields.
type Call struct {
	Instance *Instance
	Time     model.Stamp // of its return, corrected as clocks.go describes
	Pos      model.Position
	Site     *model.Location // may be nil

	Op          Op
	State       *State // afterwards; nil for an access to a Ready, and after a panic
	Conf        *Conf  // afterwards, if the call may change it
	Boot        *Boot  // of New
	Message     *Message
	HasFailed   bool
	IsPanicking bool
	IsOutlived  bool // of Drop: a peer ran for another election timeout, so the whole cluster was not shutting down
	IsPartial   bool // of Overdue: see Stacks
	IsPolling   bool // of Overdue: the goroutine still asks for work

	// IsCheckpoint is set if the line only repeats an earlier call that the trace lacks, with the state of a later time.
	IsCheckpoint bool

	isLate  bool   // the program got its result before the line was written
	IsLight bool   // the access is to the work that advancing the Ready returned
	Number  uint64 // of that Ready

	// These are never nil. Most calls have none of their fields, and then share an empty value, which makes a call much smaller.
	*Arguments
	*Work
	*Stored
	*Details
	*Trouble

	process       *process
	segment       *segment
	shift         model.Stamp // by which Time is corrected
	pid, instance uint64
	node          model.NodeID
	lineInProcess uint64
	writtenAt     model.Stamp // after Time if it is late
	state         State       // to which State points, which saves an allocation
	record        *Record     // nil unless the line is a well-formed one
	raw           string      // its JSON, if the trace keeps that
	room          *room       // nil unless it is borrowed
}

// Arguments are those of a call, apart from a message.
type Arguments struct {
	Method string // empty if it is named like Op
	Part   Part
	Polls  uint64
	Peer   model.NodeID
}

// Stored is what Storage held of the Ready with the number StoredFor. The other fields may be nil.
type Stored struct {
	StoredFor       uint64
	StoredLog       *StoredLog
	StoredHardState *HardState
	StoredConf      *Conf
}

// Work is what a Ready, or advancing one, asks the program to do.
type Work struct {
	Messages, PersistedMessages []Message
	Entries, Committed          []Entry
	ReadStates                  []model.Index
	HardState                   *HardState
	Snapshot                    *Snapshot
	First                       model.Index
	Progress                    []model.Progress
}

// Trouble says how a call has failed, or is overdue.
type Trouble struct {
	Error, Panic string

	// Of Overdue.
	Waited    time.Duration
	Goroutine int    // that does the work; 0 if unknown
	Stacks    string // of all goroutines, unless IsPartial
}

// MessagesOf returns the messages in one part of the work that c returned.
func (c *Call) MessagesOf(p Part) []Message {
	switch p {
	case Messages:
		return c.Messages
	case PersistedMessages:
		return c.PersistedMessages
	}
	return nil
}

// A Boot is the configuration and the log with which an instance starts.
type Boot struct {
	Library, Program, Thread, Test string
	Applied, Last                  model.Index
	LastTerm                       model.Term
	ElectionTick                   int
	IsAsync                        bool // its Readys are not advanced, and a message reports each write
}

// HasAccessors reports whether the trace shows which parts of a Ready the program reads. In Go they are fields.
func (b *Boot) HasAccessors() bool { return b.Library != string(model.EtcdRaft) }

// A HardState is what a node must keep across restarts.
type HardState struct {
	Term   model.Term
	Vote   model.NodeID
	Commit model.Index
}

// A State is what the library holds in memory.
type State struct {
	HardState
	Role                     model.Role
	Lead                     model.NodeID
	Applied, Persisted, Last model.Index
	Unstable, Queued         uint64 // entries and messages that wait for a Ready
}

// A StoredLog is the range of Storage, and its term at the last index of a Ready. Term is 0 if Storage has none.
type StoredLog struct {
	First, Last model.Index
	Term        model.Term
}

// An Entry has hashes in place of its payloads. The hash of an empty payload is 0.
type Entry struct {
	Index         model.Index
	Term          model.Term
	Type          model.EntryType
	Data, Context uint64
}

// A Conf is a membership. Its lists are sorted.
type Conf struct{ Voters, Learners, Outgoing []model.NodeID }

// Members returns the voters and the learners.
func (c Conf) Members() []model.NodeID { return slices.Concat(c.Voters, c.Learners, c.Outgoing) }

// Equal reports whether both have the same members in the same roles.
func (c Conf) Equal(o Conf) bool {
	return slices.Equal(c.Voters, o.Voters) && slices.Equal(c.Learners, o.Learners) && slices.Equal(c.Outgoing, o.Outgoing)
}

// Config returns c as events have it.
func (c Conf) Config() *model.Config {
	return &model.Config{Voters: c.Voters, Learners: c.Learners, VotersOutgoing: c.Outgoing}
}

// A Snapshot is the metadata of a snapshot.
type Snapshot struct {
	Index model.Index
	Term  model.Term
	Conf  Conf

	Size, Data uint64 // its length and its hash; 0 if it is empty or the tracer leaves them out
}

// A Message is a Raft message without its payloads.
type Message struct {
	model.Message
	Name       string // of its type, in the library's spelling
	CommitTerm model.Term
	Context    uint64
	Log        []Entry
	Metadata   *Snapshot // may be nil
	Key        uint64    // a hash of all fields
}
