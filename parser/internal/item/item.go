package item

import (
	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/mapped"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Role describes how an item relates to the surrounding lines.
type Role uint8

const (
	Plain          Role = iota
	ProgressHead        // Progress tracker for G:
	MessageHead         // Outgoing messages from G:
	EntryHead           // Committed entries for G:
	ProgressRow         // Peer 1: ...
	MessageRow          // Msg[0]: ...
	EntryRow            // Committed[0]: ...
	OnlyGroup           // concerns a single group but does not name it: a boot line, a configuration
	FileHead            // ==> node1.log <==
	PanicPart           // one of the lines of a panic
	TraceLine           // one of the lines of a Java stack trace
	Groupless           // takes its group from the surrounding lines: a failed send
	OwnFailure          // an application's failure that matches no rule
	PeerFailure         // the same for a message to or from a peer
	Hint                // a Raft server's failure that matches no rule
	RaftHint            // the same, mentioning a Raft concept
	ModuleHint          // the same, from the part of the server that runs Raft
	SlogHead            // raft_id: 1
	HarnessLine         // a violation that a test harness states
	UnreadLine          // it only counts a statement that has no meaning
	MissingAddress      // a failed send that counts only in a log with messages
)

// IsGuessed reports whether the item only suggests a failure, beside the line's own item.
func (r Role) IsGuessed() bool { return r >= OwnFailure && r <= ModuleHint || r == MissingAddress }

// An Item is the result of parsing one line: an event, its relation to the surrounding lines, and its position in the block.
// It does not depend on earlier lines, so blocks can be parsed in parallel.
type Item struct {
	Event    model.Event
	Line     int64    // from the start of the block, counting from 0
	Version  *Version // nil unless the line states one
	Role     Role
	Envelope envelope.Kind
	Dialect  dialect.ID
	Part     Part // for the output of etcd raft's Describe functions
	Kafka    KafkaMode
	Flaw     Flaw
	Effect   crash.Effect // of a PanicPart that package crash has read
	Zone     stamp.Zone   // offset between the line's two timestamps
	Guess    stamp.Guess  // the part of the timestamp that was inferred
	Style    stamp.Style  // notation of the timestamp
	Row      int64        // the number that a row prints, or -1
	Thread   uint32       // the thread that the line prints, or 0
	Harmless uint16       // 1-based index of its kind of harmless line; 0 for none

	Shape *Shape // nil unless package meaning has scanned the line
	// Fact is set if a mapping has read the line, and earlier lines may complete it. The event is then made from it again.
	Fact *mapped.Fact
	// IsDistinctive marks a wording of one library or server, as opposed to one that hand-written Rafts use too.
	IsDistinctive bool
	// IsOfLibraryPack is set if the rule of a Raft library has matched, and NamesLibrary if only that library prints the line.
	IsOfLibraryPack, NamesLibrary bool
}

// A Version is the release of a system, as a line states it.
type Version struct {
	System model.System
	Number string
}

// An Outcome is a reader's classification of a text.
type Outcome uint8

const (
	NotRaft Outcome = iota
	Raft
	Unreadable // begins like a Raft line, but is malformed
)

// OtherLine is the symptom shared by all lines unrelated to Raft.
var OtherLine = model.Symptom{Sign: model.OtherLine}

// LastLine is the What of an error that certainly comes from a Raft node, but from an unknown operation.
const LastLine = "server"

// SetOtherLine marks a zero item as unrelated to Raft. It always returns true.
func (it *Item) SetOtherLine(t model.Stamp, env envelope.Kind) bool {
	it.Event.Kind, it.Event.Set, it.Event.Time, it.Event.Symptom = model.SymptomSeen, model.HasSymptom, t, &OtherLine
	it.Dialect, it.Envelope = dialect.None, env
	return true
}

// CopyEnvelope gives an event the time and the writer of its envelopes, where its message has
// none.
func (it *Item) CopyEnvelope(rec *envelope.Record) {
	e := &it.Event
	if e.Time == model.NoStamp {
		e.Time, it.Guess, it.Zone = rec.Time, rec.Guess, rec.Zone
	}
	if e.Writer == "" && rec.Writer != "" {
		e.Writer = rec.Writer
	}
	if it.Envelope == envelope.Bare || it.Envelope == envelope.Text {
		it.Envelope = rec.Envelope
	}
}

// CopySlogContext completes an event that was parsed from the message alone with the time and the
// node of its record. raft-rs identifies the node only in the field raft_id, in decimal.
func (it *Item) CopySlogContext(rec *envelope.Record) {
	id, ok := ascii.ParseUint(rec.Get("raft_id"))
	if !ok {
		return
	}
	it.CopyEnvelope(rec)
	if it.Event.Node == 0 {
		it.Event.Node = model.NodeID(id)
	}
}

// IsUnrecognised reports whether no format matched the item's line. An unknown error that a rule produced counts as
// recognised; its item has the rule's dialect.
func IsUnrecognised(it *Item) bool {
	e := &it.Event
	if e.Kind != model.SymptomSeen {
		return false
	}
	isGuessed := it.Dialect == dialect.None || it.Dialect == dialect.Freeform
	return e.Symptom.Sign == model.OtherLine || e.Symptom.Sign == model.UnknownError && isGuessed
}

// Ungrouped returns the role of an event that names no group. Events about the process or its connections are not tied to
// one group; all others are.
func Ungrouped(k model.Kind) Role {
	switch k {
	case model.SendFailed, model.HandedOver, model.StepFailed:
		return Groupless
	case model.Stopped, model.Panicked, model.Slow, model.StorageFailed, model.Misconfigured:
		return Plain
	}
	return OnlyGroup
}

// A Flaw is a field of one of raftdiag's own events that is missing or cannot be read: its number in package events, from 1.
// The author of a hand-written trace needs its name and line, since the event is dropped or proves less.
type Flaw uint8

// A KafkaMode is what a line of Kafka shows about the process that wrote it. A writer has
// the highest of its lines' modes.
type KafkaMode uint8

const (
	AnyKafka      KafkaMode = iota
	LikelyKRaft             // it names no class, or a channel to the controller
	WithZooKeeper           // logged by the main class of a ZooKeeper-based broker
	WithKRaft
)
