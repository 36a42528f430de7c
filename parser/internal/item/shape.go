package item

import (
	"bytes"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// A Shape is what package meaning has decided for one event of all lines that differ only in their values.
type Shape struct {
	*Statement
	Wording uint32 // a hash of its words, without the message's type

	IsMessage bool
	IsCertain bool // only a Raft logs this; other shapes count only in the log of a program on Raft
	IsFailure bool // the message could not be sent or stepped

	IsOfLibrary bool // its fields mean what they do in raftpb
	IsWhole     bool // it is a raftpb.Message, as Go or protobuf prints it
	IsOfRaftRs  bool // it is a statement with a message of raft-rs
	IsOfOneType bool // its statement logs no other type of message, so other types may go unlogged

	IsRetry          bool // the text says that it is sent again
	IsQueued         bool // the text says that it has not reached the transport
	HasWeakDirection bool // from a word such as "handling", which yields to the writer's end of the message
	NamesRequester   bool // it has no direction, and its only node is the sender of the request
	RepeatsRole      bool // each line of the node has this role in its head
	IsAdditional     bool // it is not the first event of its line
}

// A Statement is one kind of line: its constant text, and its type of message if it has one.
type Statement struct {
	Key     string // the same for the same statement in any log
	Text    string // as a format file names it
	Label   string // the values that are a part of it, such as its type
	Meaning string // in the words of a format file; empty if it is not read
	Message string // the type of its messages
	Problem string // why it looks like a message and is not read, or is read without a field
	Fields  []FieldUse

	Stages Stages

	IsVerified   bool   // its counts agree with those of another stage, or its index rises as a commit index does
	UnknownType  string // the value of the type's key, if it is no known name
	IsUnread     bool   // it looks like a message, and Problem says why it is not read
	IsRepeat     bool   // it is not read, since another statement logs the same messages
	MentionsRaft bool   // it has a word or a key of messages or writes
	IsNew        bool   // it was not in the sample, so only its words have decided its meaning

	IsDocumented bool // it is one of package stage, and is read exactly
	HasOtherKeys bool // it is documented, and has a key without a meaning that may name its group
	IsVariant    bool // it has the text and the meaning of a documented one, with other keys or another name of a type
	IsMapped     bool // the user has named its text
	Flaws        []StatementFlaw

	Rule int // the number of the mapping's rule that reads it as a documented one, or 0
}

// A StatementFlaw is a key of a documented statement that is missing or has a bad value.
type StatementFlaw struct {
	Key       stage.Key
	Value     string // see Quotable
	IsMissing bool
}

// Quotable returns a bad value for a warning, or "..." if it may be an entry's data.
func Quotable(key stage.Key, value []byte) string {
	const longest = 24 // a 64-bit number with its sign, and some room
	isOneWord := len(value) > 0 && len(value) <= longest && !bytes.ContainsAny(value, " {=")
	if key == stage.Entries || key == stage.Raft || !isOneWord {
		return "..."
	}
	return string(bytes.ToValidUTF8(value, []byte("?")))
}

// A FieldUse is a key of a statement and its meaning in a format file. An unused key has none.
type FieldUse struct{ Key, Meaning string }

// Stages is a set of the steps of a write.
type Stages uint8

// The stages. The first four are those of an exchange.
const (
	Sent Stages = 1 << iota
	Received
	Answered
	Heard
	Proposed
	Committed
)
