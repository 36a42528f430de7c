package item

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Role says what an item is to the lines around it.
type Role uint8

const (
	Plain        Role = iota
	ProgressHead      // Progress tracker for G:
	MessageHead       // Outgoing messages from G:
	EntryHead         // Committed entries for G:
	ProgressRow       // Peer 1: ...
	MessageRow        // Msg[0]: ...
	EntryRow          // Committed[0]: ...
	OnlyGroup         // names no group and concerns one: a boot line, a configuration
	FileHead          // ==> node1.log <==
	PanicPart         // one of the lines of a panic
	TraceLine         // one of the lines of a Java stack trace
	Groupless         // names no group, and belongs to the work around it: a failed send
	OwnFailure        // an application's own words for a failure
	PeerFailure       // the same for a message to or from a peer
	Hint              // a Raft server's words for a failure
	RaftHint          // the same, with a word of Raft
	ModuleHint        // the same, from the part of the server that runs Raft
)

// An Item is what one line gave: an event, what binds it to the lines around
// it, and where it is in its block. It holds nothing of the lines before,
// so blocks parse side by side.
type Item struct {
	Event    raftdiag.Event
	Line     int64 // from the start of the block, counting from 0
	Role     Role
	Envelope envelope.Kind
	Dialect  dialect.ID
	Part     Part // what it is within a describer's text
	Kafka    KafkaMode
	Flaw     Flaw
	Zone     stamp.Zone  // between its two stamps
	Guess    stamp.Guess // of its time
	Style    stamp.Style // of its time
	Row      int64       // the number that a row prints, or -1
	Thread   uint32      // the thread that the line prints, or 0
	Harmless uint16      // the number, from 1, of its kind of harmless line; 0 for none
}

// An Outcome is what a reader made of a text.
type Outcome uint8

const (
	NotRaft Outcome = iota
	Raft
	Unreadable // it begins like a Raft line
)

// OtherLine is shared by all lines that say nothing of Raft.
var OtherLine = raftdiag.Symptom{Sign: raftdiag.OtherLine}

// LastLine is the What of an error that is known to be a Raft node's, and not of which step.
const LastLine = "server"

// SetOtherLine makes a zero item that of a line that says nothing of Raft.
func (it *Item) SetOtherLine(t raftdiag.Stamp, env envelope.Kind) bool {
	it.Event.Kind, it.Event.Set, it.Event.Time, it.Event.Symptom = raftdiag.SymptomSeen, raftdiag.HasSymptom, t, &OtherLine
	it.Dialect, it.Envelope = dialect.None, env
	return true
}

// CopyEnvelope gives an event the time and the writer of its envelopes, where its message has
// none.
func (it *Item) CopyEnvelope(rec *envelope.Record) {
	e := &it.Event
	if e.Time == raftdiag.NoStamp {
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
		it.Event.Node = raftdiag.NodeID(id)
	}
}

// IsUnrecognised reports whether an item stands for a line that no format reads. A rule may
// give an unknown error too; its item has the rule's dialect.
func IsUnrecognised(it *Item) bool {
	e := &it.Event
	return e.Kind == raftdiag.SymptomSeen && (e.Symptom.Sign == raftdiag.OtherLine ||
		e.Symptom.Sign == raftdiag.UnknownError && (it.Dialect == dialect.None || it.Dialect == dialect.Freeform))
}

// Ungrouped is the role of an event that names no group: what a process says of
// itself or of its links concerns all of its groups, all else one.
func Ungrouped(k raftdiag.Kind) Role {
	switch k {
	case raftdiag.SendFailed, raftdiag.HandedOver, raftdiag.StepFailed:
		return Groupless
	case raftdiag.Stopped, raftdiag.Panicked, raftdiag.Slow, raftdiag.StorageFailed, raftdiag.Misconfigured:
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
	WithZooKeeper           // it is from the main class of such a broker
	WithKRaft
)
