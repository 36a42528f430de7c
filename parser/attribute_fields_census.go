package parser

import (
	"cmp"
	"fmt"
	"iter"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/fields"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A recordCensus is what the window of a stream shows about its structured records.
//
// Any program may log "applied index=5" or "sending heartbeat peer=2". Such a line has two readings, that of package fields
// and a fallback, and the census chooses between them for the whole stream.
type recordCensus struct {
	isStructured bool // its records have Raft messages, so the other records are about that Raft too
	unread       int  // lines that look like messages, in a stream that is not structured

	knowsTypeNumbers       bool // the library is etcd's raft or raft-rs
	hasRPCs                bool // the messages are the paper's
	callsAppendsHeartbeats bool
	hasCommits             bool // a line after the boot has a commit index
	hasPrints              bool // the heuristics read messages

	shown   [2]uint32      // a bit for each type that is sent, and received
	omitted raftdiag.Field // the fields of a nested message that are zero if they are missing
	ids     idCensus
}

// messageCounts are the lines of a window by the way in which they show a message.
type messageCounts struct {
	inFields  int
	inProse   int // a library's type, with the values in the text
	numbered  int // the type is a number
	described int // by DescribeMessage
	guessed   int // only the heuristics read it
	ofPack    int // any line of a known library or server
	hasNames  bool
}

// take fills the census from the items of the window.
func (s *recordCensus) take(items iter.Seq[*item.Item]) {
	var n messageCounts
	var zeros zeroCensus
	var guessed []*raftdiag.Event
	isRead := false // the last record is a message, so its fallback adds none

	for it := range items {
		e := &it.Event
		isOfRun := it.Dialect != dialect.Freeform && e.Kind != raftdiag.Booted && e.Kind != raftdiag.SymptomSeen
		s.hasCommits = s.hasCommits || isOfRun && (e.Has(raftdiag.HasCommit) || e.Kind == raftdiag.Committed)

		switch {
		case it.Dialect == dialect.Fields:
			isRead = s.addRecord(it, &n)
			zeros.add(it)
		case it.Dialect == dialect.Freeform:
			if (e.Kind == raftdiag.Sent || e.Kind == raftdiag.Received) && !(it.IsFallback && isRead) {
				guessed = append(guessed, e)
			}
		case it.Part == item.MessagePart && it.Dialect == dialect.Describe:
			n.described++
			s.noteShown(e)
		case it.IsDistinctive:
			n.ofPack++
			s.knowsTypeNumbers = s.knowsTypeNumbers || it.Dialect == dialect.EtcdRaft || it.Dialect == dialect.RaftRs
			s.noteShown(e)
		default:
			s.noteShown(e)
		}
	}

	for _, e := range guessed {
		if !s.shows(e) { // otherwise it comments on a message that has a record
			n.guessed++
		}
	}

	s.hasPrints = len(guessed) > 0 && n.ofPack == 0
	s.isStructured = n.areStructured(s.knowsTypeNumbers)
	s.omitted = zeros.omitted()
	if s.isStructured || n.inFields > 0 {
		s.ids.take(items)
	}

	// A server has a few lines about messages that its pack lacks. A program that logs every message has far more.
	if s.unread <= n.ofPack {
		s.unread = 0
	}
}

func (n *messageCounts) areStructured(isOnLibrary bool) bool {
	exact := n.inFields + n.described
	if isOnLibrary { // the heuristics are off, so there is no other reading
		return exact > 0 || n.numbered+n.inProse > n.ofPack
	}

	// If one step of an RPC's four is only in prose, the heuristics must go on. They cannot read names.
	const stepsOfRPC = 4
	return exact > 2*stepsOfRPC*n.guessed || n.hasNames
}

// addRecord counts a record, and reports whether its fields give a message.
func (s *recordCensus) addRecord(it *item.Item, n *messageCounts) bool {
	e := &it.Event
	if looksLikeMessage(it) && it.Row&fields.IsCertain == 0 {
		s.unread++
	}
	if it.Row&(fields.IsMessage|fields.IsUnread) != fields.IsMessage {
		return false
	}
	if !fields.HasPeer(e) {
		return e.Kind == raftdiag.Sent && e.Type.IsResponse() && it.Row&fields.IsProse == 0
	}

	if it.Row&(fields.IsProse|item.Failing) == 0 {
		s.noteShown(e)
	}
	s.hasRPCs = s.hasRPCs || it.Row&(fields.OfLibrary|fields.IsSpecific) == fields.IsSpecific
	s.callsAppendsHeartbeats = s.callsAppendsHeartbeats || it.Row&fields.WasHeartbeat != 0

	switch {
	case it.Row&(item.Failing|fields.IsWhole) == item.Failing: // servers log such failures, and no messages
	case it.Row&fields.TypeIsNumber != 0:
		n.numbered++
	case it.Row&fields.IsProse != 0:
		if it.Row&fields.OfLibrary != 0 {
			n.inProse++
		}
		return false
	case it.Row&fields.IsSpecific != 0:
		n.inFields++
		n.hasNames = n.hasNames || e.Trace.Names != nil && it.Row&fields.IsCertain != 0
	}
	return true
}

func (s *recordCensus) noteShown(e *raftdiag.Event) {
	if !e.Has(raftdiag.HasType) || e.Kind == raftdiag.SymptomSeen {
		return
	}
	if e.Kind != raftdiag.Received {
		s.shown[0] |= 1 << e.Type
	}
	if e.Kind != raftdiag.Sent {
		s.shown[1] |= 1 << e.Type
	}
}

// shows reports whether the window has readable messages of the type and the direction of e.
func (s *recordCensus) shows(e *raftdiag.Event) bool {
	types := s.shown[0] | s.shown[1]
	switch e.Kind {
	case raftdiag.Sent:
		types = s.shown[0]
	case raftdiag.Received:
		types = s.shown[1]
	}

	// A program may call its empty appends heartbeats.
	return types&(1<<e.Type) != 0 || e.Type == raftdiag.MsgHeartbeat && types&(1<<raftdiag.MsgApp) != 0
}

// looksLikeMessage reports whether a record has a type or fields that only a Raft message has.
func looksLikeMessage(it *item.Item) bool {
	// A stack trace quotes source lines, whose identifiers may contain a type.
	if e := &it.Event; it.Row&fields.TypeInText != 0 && e.Set == raftdiag.HasType && e.Time == raftdiag.NoStamp {
		return false
	}

	isNumbered := it.Row&fields.TypeIsNumber != 0 && it.Event.Has(raftdiag.HasTerm)
	return it.Row&item.Failing == 0 && (it.Row&(fields.IsSpecific|fields.IsUnread) != 0 || isNumbered)
}

// describeUnread says why a record that looks like a message is not one.
func describeUnread(it *item.Item) string {
	e := &it.Event
	switch {
	case it.Row&fields.TypeIsNumber != 0:
		return describeNumericType(e.Text)
	case !fields.HasPeer(e):
		return cmp.Or(e.Text, `no field has the other node; add "to" and "from"`)
	}
	return cmp.Or(e.Text, "their values are in the text; log them as fields")
}

func describeNumericType(key string) string {
	return fmt.Sprintf("field %q is a number, and no line identifies the library; log the type's name", key)
}

// A zeroCensus recognises an encoding that omits zeros, such as protobuf's JSON: its messages never have one.
type zeroCensus struct {
	printed raftdiag.Field
	hasZero bool
}

func isLibraryObject(it *item.Item) bool {
	return it.Row&(fields.IsNested|fields.OfLibrary) == fields.IsNested|fields.OfLibrary
}

func (z *zeroCensus) add(it *item.Item) {
	if z.hasZero || !isLibraryObject(it) {
		return
	}

	e := &it.Event
	z.printed |= e.Set & fields.Header
	if it.Row&fields.ListsEntries != 0 { // nobody who picks fields by hand includes the entries
		z.printed = fields.Header
	}

	z.hasZero = e.Has(raftdiag.HasIndex) && e.Index == 0 ||
		e.Has(raftdiag.HasLogTerm) && e.LogTerm == 0 ||
		e.Has(raftdiag.HasCommit) && e.Commit == 0 ||
		e.Has(raftdiag.HasEntries) && e.Entries == 0 ||
		e.Has(raftdiag.HasReject) && !e.Reject
}

func (z *zeroCensus) omitted() raftdiag.Field {
	if z.hasZero {
		return 0
	}
	return z.printed
}

func (s *recordCensus) fillOmittedZeros(it *item.Item) {
	if isLibraryObject(it) && it.Row&fields.IsCut == 0 {
		it.Event.Set |= s.omitted
	}
}

// hasSends reports whether exact rules or fields show messages being sent.
func (s *recordCensus) hasSends() bool { return s.shown[0] != 0 }
