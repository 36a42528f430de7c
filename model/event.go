package model

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// An Event is one fact that one node states in its log.
//
// Set lists the optional fields that the line printed; the others are unknown and hold zero. Node 0 and an empty Group mean
// that the line names none. A line without a group applies to every group of its node.
type Event struct {
	Kind  Kind
	Set   Field
	Pos   Position
	Time  Stamp
	Node  NodeID
	Group string
	// Writer is the process name in the line's prefix (node1, pod/raft-0/app), or empty without a prefix. Events with the
	// same source, writer and group come from one node, unless the stream is merged.
	Writer string

	Message  // of Created, Sent, HandedOver, SendFailed, Received, Stepped, StepFailed; Term, Index and Commit also of other kinds
	Progress // of ProgressRow; Peer also of SendFailed, HandedOver and Misconfigured

	Role    Role
	OldRole Role
	Vote    NodeID
	Lead    NodeID

	Applied  Index
	First    Index
	Last     Index
	Unstable uint64 // entries not yet in storage

	Count     uint64 // entries or messages, see the kind
	Immediate uint64 // messages to send before the append is stored
	Persisted uint64 // messages to send after it

	EntryType EntryType
	Size      uint64 // bytes
	Duration  time.Duration

	Config  *Config
	Text    string
	Symptom *Symptom // of SymptomSeen
	Status  *Status  // of StatusSeen

	Trace EventTrace
}

// A Message is the header of a Raft message; payloads are never kept.
type Message struct {
	Type       MessageType
	Reject     bool
	Done       bool // MsgSnap: it is the last chunk of its snapshot
	OfSnapshot bool // MsgAppResp: it responds to a snapshot, and not to an append; etcd's raft does not say so
	From       NodeID
	To         NodeID
	Term       Term
	LogTerm    Term  // MsgApp: term at Index; MsgVote: the candidate's last term
	Index      Index // MsgApp: the previous index; MsgAppResp: the last acknowledged index, or the rejected previous index
	Commit     Index
	Entries    uint64 // the number of entries
	EntryTerm  Term   // term of the last entry; of Applied, that of the entry at Index
	Hint       Index  // the index that a rejection suggests
	Snapshot   Index  // the index of the snapshot that a MsgSnap carries, or that is restored at boot or applied
}

// A Progress is a leader's replication state for one peer.
type Progress struct {
	Peer            NodeID
	Match           Index
	Next            Index
	State           ProgressState
	Paused          bool
	RecentActive    bool
	Learner         bool
	PendingSnapshot Index
	Inflight        uint64
}

// A Config is a group's membership.
type Config struct {
	Voters         []NodeID `json:"voters"`                    // the voters; in a joint configuration, the incoming ones
	VotersOutgoing []NodeID `json:"voters_outgoing,omitempty"` // the outgoing voters; absent unless the configuration is joint
	Learners       []NodeID `json:"learners,omitempty"`        // the members without a vote
	LearnersNext   []NodeID `json:"learners_next,omitempty"`   // the outgoing voters that become learners when the joint configuration ends
	AutoLeave      bool     `json:"auto_leave,omitempty"`      // the joint configuration ends without a further proposal
}

// String prints the configuration as etcd raft does: voters=(1 2 3).
func (c *Config) String() string { return c.Describe(NodeNames(nil)) }

// Describe is String with the names of the nodes.
func (c *Config) Describe(names Namer) string {
	if c == nil {
		return "voters=?"
	}

	ids := func(list []NodeID) string {
		var b strings.Builder
		for i, n := range list {
			if i > 0 {
				b.WriteByte(' ')
			}
			b.WriteString(names.NodeName(n))
		}
		return "(" + b.String() + ")"
	}

	s := "voters=" + ids(c.Voters)
	if len(c.VotersOutgoing) > 0 {
		s += "&&" + ids(c.VotersOutgoing)
	}
	if len(c.Learners) > 0 {
		s += " learners=" + ids(c.Learners)
	}
	if len(c.LearnersNext) > 0 {
		s += " learners_next=" + ids(c.LearnersNext)
	}
	if c.AutoLeave {
		s += " autoleave"
	}
	return s
}

// Has reports whether the line printed every field of want.
func (e *Event) Has(want Field) bool { return e.Set&want == want }

// LastIndex is the index of the last entry that a MsgApp carries, or of its
// previous entry when it carries none. It is known if Index and Entries are.
func (m *Message) LastIndex() Index { return m.Index + Index(m.Entries) }

// words builds a space-separated string.
type words struct{ strings.Builder }

func (w *words) add(s string) {
	if w.Len() > 0 {
		w.WriteByte(' ')
	}
	w.WriteString(s)
}

func (w *words) num(key string, n uint64) { w.add(key + strconv.FormatUint(n, 10)) }

// message writes the header as etcd's DescribeMessage would, leaving out what
// was not printed: 1->2 MsgApp Term:1 Log:1/2 Commit:2 Entries:1.
func (e *Event) message(w *words) {
	if e.Set&(HasFrom|HasTo) != 0 {
		from, to := "?", "?"
		if e.Has(HasFrom) {
			from = e.From.String()
		}
		if e.Has(HasTo) {
			to = e.To.String()
		}
		w.add(from + "->" + to)
	}

	if e.Has(HasType) {
		w.add(e.Type.String())
	}
	if e.Has(HasTerm) {
		w.num("Term:", uint64(e.Term))
	}

	switch {
	case e.Has(HasLogTerm | HasIndex):
		w.add("Log:" + strconv.FormatUint(uint64(e.LogTerm), 10) + "/" + strconv.FormatUint(uint64(e.Index), 10))
	case e.Has(HasIndex):
		w.add("Log:?/" + strconv.FormatUint(uint64(e.Index), 10))
	case e.Has(HasLogTerm):
		w.add("Log:" + strconv.FormatUint(uint64(e.LogTerm), 10) + "/?")
	}

	if e.Reject {
		if e.Has(HasHint) {
			w.add("Rejected (Hint: " + strconv.FormatUint(uint64(e.Hint), 10) + ")")
		} else {
			w.add("Rejected")
		}
	}

	if e.Has(HasCommit) && e.Commit > 0 {
		w.num("Commit:", uint64(e.Commit))
	}

	if e.Has(HasEntries) && e.Entries > 0 {
		w.num("Entries:", e.Entries)
		if e.Has(HasEntryTerm) {
			w.num("EntryTerm:", uint64(e.EntryTerm))
		}
	}

	if e.Has(HasSnapshot) {
		w.num("Snapshot:", uint64(e.Snapshot))
	}
	if e.Has(HasDone) {
		w.add("Done:" + strconv.FormatBool(e.Done))
	}
	if e.OfSnapshot {
		w.add("OfSnapshot")
	}
}

// String describes the event in Raft's terms, without its position, time, node and group.
func (e *Event) String() string {
	e, _ = e.asLogged()

	var w words
	w.add(e.Kind.String())
	switch e.Kind {
	case Created, Sent, HandedOver, SendFailed, Received, Stepped, StepFailed:
		e.message(&w)
		if e.Has(HasPeer) {
			w.add("Peer:" + e.Peer.String())
		}
		if e.Has(HasCount) {
			w.num("Count:", e.Count)
		}
		if e.Has(HasText) {
			w.add(strconv.Quote(e.Text))
		}
		e.inferred(&w)
		return w.String()
	}

	e.fields(&w)
	e.inferred(&w)
	return w.String()
}

func (e *Event) inferred(w *words) {
	if keys := e.Set.Inferred(); keys != nil {
		w.add("(inferred: " + strings.Join(keys, ", ") + ")")
	}
}

func (e *Event) fields(w *words) {
	for _, f := range fieldTable {
		if !e.Has(f.bit) {
			continue
		}
		w.add(f.label + ":" + f.show(e))
	}
}

// Line is like String, prefixed with the position, time, node and group:
// "node1.log:12 node 1 __meta-0 sent 1->2 MsgApp Term:1".
func (e *Event) Line() string {
	var w words
	w.add(e.Pos.String())
	if e.Time != NoStamp {
		w.add(e.Time.String())
	}
	if e.Node != 0 {
		w.add("node " + e.Node.String())
	}
	if e.Group != "" {
		w.add(e.Group)
	}

	w.add(e.String())
	return w.String()
}

// A Kind is the type of fact that an event states.
type Kind uint8

// The kinds of events. [Kind.Info] gives the meaning and the fields of each, and is the source of docs/event.schema.json.
const (
	NoKind Kind = iota
	Booted
	Stopped
	Panicked
	State
	Ready
	ProgressRow
	LogRow
	Outgoing
	Sent
	HandedOver
	SendFailed
	Received
	StepFailed
	Appended
	HardStateSaved
	Proposing
	Proposed
	Waiting
	ProposalDropped
	ProposalTimedOut
	Committed
	EntryCommitted
	Applied
	Replied
	RoleChanged
	ConfigChanged
	SnapshotCreated
	SnapshotReceived
	SnapshotInstalled
	Misconfigured
	Slow
	StorageFailed
	ApplyFailed
	Garbled
	SymptomSeen
	RuleBroken
	StatusSeen
	Injected
	Untraced
	SnapshotFailed
	SnapshotRestoring
	SnapshotReported
	Called
	Created
	Stepped
	numKinds
)

// A KindInfo describes one kind: its name in JSON, the fields that its events may set in addition to time, node, group and
// position, and its meaning.
type KindInfo struct {
	Kind   Kind
	Name   string
	Fields Field
	Doc    string
}

const messageFields = HasType | HasFrom | HasTo | HasTerm | HasLogTerm | HasIndex | HasCommit |
	HasEntries | HasEntryTerm | HasReject | HasHint | HasSnapshot | HasDone | HasOfSnapshot

var kindTable = [numKinds]KindInfo{
	NoKind: {NoKind, "none", 0, "no event; never emitted"},
	Booted: {Booted, "boot", HasTerm | HasVote | HasCommit | HasApplied | HasFirst | HasLast | HasSnapshot | HasConfig | HasText,
		"a node, or one group on it, started with this state; a new incarnation begins"},
	Stopped: {Stopped, "stop", HasText, "a node reported that it is shutting down"},
	Panicked: {Panicked, "panic", HasText | HasCommit | HasLast | HasIndex | HasTerm,
		"a process crashed; text is the message, with its numbers where known (tocommit as commit, lastIndex as last)"},
	State: {State, "state", HasRole | HasTerm | HasVote | HasCommit | HasLead | HasApplied | HasLast,
		"a sample of a node's Raft state"},
	Ready: {Ready, "ready",
		HasImmediate | HasPersisted | HasEntries | HasCount | HasRole | HasLead | HasTerm | HasVote | HasCommit,
		"a Ready was consumed: entries to append (entries), entries to apply (count), messages to send before " +
			"(immediate) and after (persisted) the append, SoftState (role, lead) and HardState (term, vote, commit) if they changed"},
	ProgressRow: {ProgressRow, "progress",
		HasPeer | HasMatch | HasNext | HasProgressState | HasPaused | HasPendingSnapshot | HasRecentActive | HasInflight | HasLearner,
		"this node's Progress for a peer; only a leader's rows are current"},
	LogRow:   {LogRow, "log", HasFirst | HasLast | HasLogTerm | HasCommit | HasApplied | HasUnstable, "a sample of a node's Raft log"},
	Outgoing: {Outgoing, "outgoing", HasCount, "the header of a list of messages that Raft generated, with count if it is logged"},
	Sent:     {Sent, "sent", messageFields, "Raft generated this message for a peer; other events show whether it was sent"},
	HandedOver: {HandedOver, "handed_over", messageFields | HasCount | HasPeer,
		"messages were handed to the transport; without from and to, a batch of count messages"},
	SendFailed: {SendFailed, "send_failed", messageFields | HasPeer | HasText | HasCount,
		"the transport could not deliver to peer; text is the reason"},
	Received: {Received, "received", messageFields, "a message arrived; logged before it was passed to Raft"},
	StepFailed: {StepFailed, "step_failed", messageFields | HasText,
		"Raft did not accept an incoming message: it could not be decoded, or Step returned the error in text"},
	Appended: {Appended, "appended", HasTerm | HasIndex | HasCount | HasLast,
		"entries up to index (of term) are in this node's storage"},
	HardStateSaved: {HardStateSaved, "hardstate", HasTerm | HasVote | HasCommit, "a HardState is in this node's storage"},
	Proposing:      {Proposing, "proposing", HasSize, "a client's entry of size bytes is passed to Raft"},
	Proposed:       {Proposed, "proposed", HasIndex | HasTerm | HasSize, "Raft accepted an entry, at this index if known"},
	Waiting:        {Waiting, "waiting", HasIndex, "a client waits for the entry at index"},
	ProposalDropped: {ProposalDropped, "proposal_dropped", HasText | HasTerm | HasSize | HasLead,
		"Raft or the application rejected an entry; text is the reason"},
	ProposalTimedOut: {ProposalTimedOut, "proposal_timeout", HasText | HasIndex | HasDuration, "a client timed out waiting for an entry"},
	Committed: {Committed, "committed", HasCount | HasFirst | HasLast | HasCommit | HasTerm,
		"entries first to last became committed on this node and are ready to apply"},
	EntryCommitted: {EntryCommitted, "entry", HasIndex | HasTerm | HasEntryType | HasSize, "one entry became committed on this node"},
	Applied: {Applied, "applied", HasIndex | HasCount | HasSnapshot | HasEntryTerm,
		"this node's state machine has applied entries up to index"},
	Replied: {Replied, "replied", HasIndex | HasDuration | HasText,
		"the client that waited for the entry at index got its reply, or the error in text"},
	RoleChanged:       {RoleChanged, "role", HasRole | HasOldRole | HasTerm | HasLead, "a node's role or leader changed"},
	ConfigChanged:     {ConfigChanged, "config", HasConfig | HasIndex, "the configuration now in effect on this node"},
	SnapshotCreated:   {SnapshotCreated, "snapshot_created", HasIndex | HasTerm, "a snapshot was created"},
	SnapshotReceived:  {SnapshotReceived, "snapshot_received", HasIndex | HasTerm, "a snapshot arrived or is being installed"},
	SnapshotInstalled: {SnapshotInstalled, "snapshot_installed", HasIndex | HasTerm, "a snapshot replaced this node's log and state"},
	Misconfigured:     {Misconfigured, "misconfigured", HasText | HasPeer, "an application reports that its configuration is invalid"},
	Slow:              {Slow, "slow", HasText | HasDuration, "the operation in text took duration"},
	StorageFailed:     {StorageFailed, "storage_failed", HasText, "an append, a save or a snapshot was not persisted; text is the reason"},
	ApplyFailed:       {ApplyFailed, "apply_failed", HasIndex | HasText, "the state machine failed to apply an entry; text is the reason"},
	Garbled:           {Garbled, "garbled", HasText, "a line that starts like a Raft line but cannot be parsed"},
	SymptomSeen: {SymptomSeen, "symptom",
		HasSymptom | HasType | HasTerm | HasLogTerm | HasIndex | HasCommit | HasLast | HasApplied | HasRole | HasCount |
			HasDuration | HasConfig | HasText, "a line from a system's own log that shows no Raft message; symptom gives its meaning"},
	RuleBroken: {RuleBroken, "rule_broken", HasText | HasIndex | HasTerm | HasPeer,
		"the program's own check, or its tester, found a Raft invariant violated on this node, or between it and peer; " +
			"text is the rule's name, as listed by raftdiag explain"},
	StatusSeen: {StatusSeen, "status",
		HasStatus | HasRole | HasTerm | HasLogTerm | HasIndex | HasCommit | HasApplied | HasLast | HasFirst | HasText,
		"the output of a status command: the state of a group as one node reported it. " +
			"It is valid for that moment only; log_term is the term of the entry at index"},
	SnapshotFailed: {SnapshotFailed, "snapshot_failed", HasText, "a snapshot could not be taken, stored or opened; text is the reason"},
	SnapshotRestoring: {SnapshotRestoring, "snapshot_restoring", HasIndex,
		"a stored snapshot is passed to the state machine; applied or apply_failed follows"},
	SnapshotReported: {SnapshotReported, "snapshot_reported", HasPeer | HasReject,
		"the application told Raft that the snapshot transfer to peer has ended; with reject, that it failed"},
	Injected: {Injected, "injected", HasText,
		"a test injected or healed a fault on this node; text is disconnected, connected or crashed; " +
			"after the text judged, the group is checked only for safety"},
	Untraced: {Untraced, "untraced", HasText,
		"the tracer's self-check failed; text is the word of covers that the whole trace is unreliable about"},
	Created: {Created, "created", messageFields,
		"a Ready has this message, in a log whose sent events are the hand-overs to the transport"},
	Stepped: {Stepped, "stepped", messageFields, "the program passed this message to its library, which returned no error"},
	Called:  {Called, "call", 0, "the program called its Raft library; the key call has the operation and its results"},
}

var kindByName = func() map[string]Kind {
	m := make(map[string]Kind, numKinds)
	for _, k := range kindTable {
		m[k.Name] = k.Kind
	}
	return m
}()

// Kinds lists every kind with its description, in a fixed order.
func Kinds() []KindInfo { return append([]KindInfo(nil), kindTable[1:]...) }

// Info describes the kind.
func (k Kind) Info() KindInfo {
	if k >= numKinds {
		return KindInfo{Kind: k, Name: fmt.Sprintf("kind(%d)", uint8(k))}
	}
	return kindTable[k]
}

// String is the kind's name in JSON.
func (k Kind) String() string { return k.Info().Name }

// KindByName finds a kind by its name in JSON.
func KindByName(name string) (Kind, bool) {
	k, ok := kindByName[name]
	return k, ok && k != NoKind
}

// A Field is a set of optional event fields. A field outside an event's set
// was not printed: it is unknown, not zero.
type Field uint64

// The optional fields, one bit each.
const (
	HasType Field = 1 << iota
	HasFrom
	HasTo
	HasTerm
	HasLogTerm
	HasIndex
	HasCommit
	HasEntries
	HasEntryTerm
	HasReject
	HasHint
	HasSnapshot
	HasVote
	HasLead
	HasRole
	HasOldRole
	HasApplied
	HasFirst
	HasLast
	HasUnstable
	HasPeer
	HasMatch
	HasNext
	HasProgressState
	HasPaused
	HasPendingSnapshot
	HasRecentActive
	HasInflight
	HasLearner
	HasCount
	HasImmediate
	HasPersisted
	HasEntryType
	HasSize
	HasDuration
	HasConfig
	HasText
	HasSymptom

	// These mark fields that the line omits and that were inferred from earlier lines of its node.
	InferredTerm
	InferredTo
	InferredIndex
	InferredRole
	InferredCommit

	HasStatus

	// For a RuleBroken event: InferredText marks a rule that was identified heuristically, and InferredNode a line that
	// names no node.
	InferredText
	InferredNode

	// InferredOrder marks a line that a program's author has placed near its step, and not exactly at it. Its values may be those
	// of just before or after the step.
	InferredOrder

	HasDone
	HasOfSnapshot

	// These say where the numbers of an event are not those of its line; see [Event.Logged].

	ShiftedIndexes // the program's first entry has index 0, and each index is the logged one plus 1
	NegativeIndex  // the line has -1 as its index, last index or match index, which is then 0 or unknown
	NegativeTerm   // the line has -1 as its log term or, without one, as its term, which is then 0
)

// inferredKeys maps the Inferred bits to the JSON keys of their fields.
var inferredKeys = [...]struct {
	bit Field
	key string
}{{InferredTo, "to"}, {InferredRole, "role"}, {InferredTerm, "term"}, {InferredIndex, "index"}, {InferredCommit, "commit"},
	{InferredText, "text"}, {InferredNode, "node"}, {InferredOrder, "order"}}

// Inferred returns the JSON keys of the fields that were inferred rather than printed.
func (f Field) Inferred() (keys []string) {
	for _, x := range inferredKeys {
		if f.Has(x.bit) {
			keys = append(keys, x.key)
		}
	}
	return keys
}

// Has reports whether every field of want is in the set.
func (f Field) Has(want Field) bool { return f&want == want }

// A NodeID identifies a node within a group; 0 means none.
type NodeID uint64

// NodeZero represents the node that its program calls 0. Many programs number their nodes from 0, whereas Raft libraries
// reserve 0 for none.
const NodeZero NodeID = 1<<64 - 1<<16

// String is the id in decimal, or "none".
func (n NodeID) String() string {
	switch n {
	case 0:
		return "none"
	case NodeZero:
		return "0"
	}
	return strconv.FormatUint(uint64(n), 10)
}

// MarshalJSON writes the id as a number; NodeZero is 0.
func (n NodeID) MarshalJSON() ([]byte, error) {
	if n == NodeZero {
		n = 0
	}
	return strconv.AppendUint(nil, uint64(n), 10), nil
}

// A Term is a Raft term.
type Term uint64

// An Index is a position in a Raft log; the first entry has index 1.
type Index uint64

// A Stamp is a timestamp in nanoseconds since the Unix epoch, by the clock of the node that wrote the line.
type Stamp int64

// NoStamp marks a line without a time.
const NoStamp Stamp = 0

// Time returns s in UTC, or the zero time for NoStamp.
func (s Stamp) Time() time.Time {
	if s == NoStamp {
		return time.Time{}
	}
	return time.Unix(0, int64(s)).UTC()
}

// String formats s as [time.RFC3339Nano], or returns "" for NoStamp.
func (s Stamp) String() string {
	if s == NoStamp {
		return ""
	}
	return s.Time().Format(time.RFC3339Nano)
}

// A Position is a line of an input; lines count from 1.
type Position struct {
	Source string
	Line   int64
}

// String prints as editors expect it: node1.log:1841.
func (p Position) String() string { return p.Source + ":" + strconv.FormatInt(p.Line, 10) }

// IsZero reports whether the position names no line.
func (p Position) IsZero() bool { return p.Line == 0 }

// A Role is a node's Raft role in a term.
type Role uint8

// The roles. UnknownRole means that none was printed.
const (
	UnknownRole Role = iota
	Follower
	PreCandidate
	Candidate
	Leader
)

var roleNames = [...]string{"Unknown", "Follower", "PreCandidate", "Candidate", "Leader"}

// String is the role's name as raft-rs prints it.
func (r Role) String() string {
	if int(r) < len(roleNames) {
		return roleNames[r]
	}
	return fmt.Sprintf("Role(%d)", uint8(r))
}

// RoleByName reads a role in raft-rs's or etcd's spelling (Leader, StateLeader).
func RoleByName(s string) (Role, bool) {
	if len(s) > 5 && s[:5] == "State" {
		s = s[5:]
	}
	for i, n := range roleNames[1:] {
		if n == s {
			return Role(i + 1), true
		}
	}
	return UnknownRole, false
}

// A ProgressState is the mode in which a leader replicates to a peer.
type ProgressState uint8

// The progress states of etcd raft and raft-rs.
const (
	UnknownProgress ProgressState = iota
	Probe
	Replicate
	Snapshot
)

var progressNames = [...]string{"Unknown", "Probe", "Replicate", "Snapshot"}

// String is the state's name as raft-rs prints it.
func (p ProgressState) String() string {
	if int(p) < len(progressNames) {
		return progressNames[p]
	}
	return fmt.Sprintf("ProgressState(%d)", uint8(p))
}

// ProgressStateByName reads a state in raft-rs's or etcd's spelling.
func ProgressStateByName(s string) (ProgressState, bool) {
	if len(s) > 5 && s[:5] == "State" {
		s = s[5:]
	}
	for i, n := range progressNames[1:] {
		if n == s {
			return ProgressState(i + 1), true
		}
	}
	return UnknownProgress, false
}

// An EntryType is the type of a log entry, numbered as in raftpb.
type EntryType uint8

// The entry types.
const (
	EntryNormal EntryType = iota
	EntryConfChange
	EntryConfChangeV2
)

var entryNames = [...]string{"EntryNormal", "EntryConfChange", "EntryConfChangeV2"}

// String is the type's name in raftpb.
func (t EntryType) String() string {
	if int(t) < len(entryNames) {
		return entryNames[t]
	}
	return strconv.Itoa(int(t))
}

// EntryTypeByName reads an entry type by name (EntryNormal, Normal) or number.
func EntryTypeByName(s string) (EntryType, bool) {
	for i, n := range entryNames {
		if s == n || s == n[len("Entry"):] {
			return EntryType(i), true
		}
	}
	n, err := strconv.ParseUint(s, 10, 8)
	return EntryType(n), err == nil && int(n) < len(entryNames)
}

// HashName returns the ID of a node that its program identifies by a string: the 32-bit FNV-1a hash.
// Events carry this number, and reports show the name.
func HashName(name string) NodeID {
	h := fnv.New32a()
	_, _ = h.Write([]byte(name)) // never fails
	return NodeID(h.Sum32())
}

// NodeNames maps hashed IDs, in decimal, to their names.
type NodeNames map[string]string

// Add adds a name under its hash.
func (n NodeNames) Add(name string) { n[HashName(name).String()] = name }

// NodeName returns the name of a node, or its ID if it has none.
func (n NodeNames) NodeName(id NodeID) string {
	number := id.String()
	return cmp.Or(n[number], number)
}

// A Namer knows what reports call each node. [NodeID.String] would print the hash of a name.
type Namer interface {
	NodeName(NodeID) string
}

var wholeNumber = regexp.MustCompile(`\b\d+\b`)

// Replace returns text with each hash replaced by its name.
func (n NodeNames) Replace(text string) string {
	if len(n) == 0 {
		return text
	}
	return wholeNumber.ReplaceAllStringFunc(text, func(id string) string { return cmp.Or(n[id], id) })
}

// An EventTrace is what a tracer inside the program adds to an event. Zero values are absent.
// Events share their Site, Tracer and Names, so copy these before changing them.
type EventTrace struct {
	Seq     uint64    // counts the events of one incarnation of a node, from 1 at its boot; of Called, those of a process
	Request uint64    // the same on a request and its response, at both ends; unique per requester
	Hash    uint64    // of the command that is proposed or applied
	Site    *Location // the code that acted
	Tracer  *Tracer   // of Booted
	Names   *[]string // the nodes whose IDs in this event are hashes; see [HashName]
	Call    *string   // of Called: a JSON object, which docs/event.schema.json describes
}

// A Tracer describes what wrote the trace of a node.
type Tracer struct {
	Name string // rafttrace, overlay, etcdtrace or hashicorptrace
	// Covers lists what is traced completely: term, vote, log, commit, apply, persist, propose, role, messages
	// and faults. It is nil if the tracer does not say.
	Covers []string
	// Sites has the handler or loop that implements each part of Raft, such as vote or commit.
	Sites map[string]*Location
	// Process is the same for the nodes of one input that run in one process, and so have one clock. It is 0 if unknown.
	Process int

	// ClockOffset was added to the times of the events that a trace of calls implies, to order them with those of other hosts.
	// It is no part of an event line.
	ClockOffset Stamp
}

// A Location is a line in the source of the traced program.
type Location struct {
	File     string   `json:"file"`            // path with slashes; relative to the module root, if that is known
	Line     int      `json:"line"`            // line number, from 1
	Function string   `json:"function"`        // the enclosing function; empty if unknown
	Guards   []string `json:"guards,omitzero"` // the functions that the guarding condition calls; absent if none are known

	// Source is the text of the line, which is never taken from a trace; absent unless it is in the module under test, and with --redact.
	Source string `json:"source,omitempty"`

	// Before has the lines above source, for the main locations of a deviation.
	Before []string `json:"before,omitzero"`
	After  []string `json:"after,omitzero"`   // the lines below source
	Indent string   `json:"indent,omitempty"` // the white space that precedes source
}

// String returns FILE:LINE.
func (l *Location) String() string { return l.File + ":" + strconv.Itoa(l.Line) }
