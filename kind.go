package raftdiag

import "fmt"

// A Kind says which fact an event states.
type Kind uint8

// The kinds of events. What each one means and which fields it may set stands
// in the table below, from which docs/event.schema.json is made.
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
	numKinds
)

// A KindInfo describes one kind: its name in JSON, the fields that an event of
// that kind may set beside time, node, group and position, and its meaning.
type KindInfo struct {
	Kind   Kind
	Name   string
	Fields Field
	Doc    string
}

const messageFields = HasType | HasFrom | HasTo | HasTerm | HasLogTerm | HasIndex | HasCommit |
	HasEntries | HasEntryTerm | HasReject | HasHint | HasSnapshot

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
	EntryCommitted:    {EntryCommitted, "entry", HasIndex | HasTerm | HasEntryType | HasSize, "one entry became committed on this node"},
	Applied:           {Applied, "applied", HasIndex | HasCount | HasSnapshot, "this node's state machine has applied entries up to index"},
	Replied:           {Replied, "replied", HasIndex | HasDuration, "the client that waited for the entry at index received its reply"},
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
	Injected: {Injected, "injected", HasText, "a test injected or healed a fault on this node; text is disconnected, connected or crashed"},
	Untraced: {Untraced, "untraced", HasText,
		"the tracer's self-check failed; text is the word of covers that the whole trace is unreliable about"},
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

	// What the line leaves out, and earlier lines of its node tell.
	InferredTerm
	InferredTo
	InferredIndex
	InferredRole
	InferredCommit

	HasStatus

	// Of a RuleBroken event: its rule was guessed from the line's words; its line names no node.
	InferredText
	InferredNode
)

// inferredKeys are the bits of what was inferred, by the keys of the fields.
var inferredKeys = [...]struct {
	bit Field
	key string
}{{InferredTo, "to"}, {InferredRole, "role"}, {InferredTerm, "term"}, {InferredIndex, "index"}, {InferredCommit, "commit"},
	{InferredText, "text"}, {InferredNode, "node"}}

// Inferred lists the keys of the fields that the line leaves out, and that earlier
// lines of its node tell.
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
