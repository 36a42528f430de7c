// Package vocabulary lists what programs call the fields, messages and actions of Raft. table.go has the data. It
// only proposes meanings: package meaning confirms them by the values of a cluster's lines.
package vocabulary

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A Field is the meaning of a key.
type Field uint8

// The fields. Those from Term to Snapshot hold numbers, and those from Success to Learner hold flags.
const (
	None    Field = iota
	Ignored       // neither the key nor anything below it concerns Raft
	Time
	Text
	Type
	Way
	Self
	ID // the node's, or that of a request
	From
	To
	Peer
	Member // the node itself, or its peer
	Leader
	Candidate
	Vote
	Voters
	Peers // the voters, with or without the node itself
	Group
	Term
	OwnTerm // the node's, which a received message need not have
	Index
	LogTerm
	PrevIndex
	PrevTerm
	LastIndex
	LastTerm
	Entries
	Commit
	Applied
	Match
	Next
	Inflight
	Hint
	Snapshot
	Success
	Granted
	Reject
	Paused
	Active
	Learner
	Role // or the state of a Progress
	Error
	NumFields
)

// IsNumber reports whether the field holds a number.
func (f Field) IsNumber() bool { return f >= Term && f <= Snapshot }

// IsFlag reports whether the field holds true or false.
func (f Field) IsFlag() bool { return f >= Success && f <= Learner }

// IsNode reports whether the field holds the ID of one node.
func (f Field) IsNode() bool { return f >= Self && f <= Vote }

// String returns the field's name in format files.
func (f Field) String() string { return table.fields[f].name }

type fieldRow struct {
	name     string
	keys     string
	weak     string // these yield to one of keys in the same record
	inPrints string // too vague for the fields of a record; they count only in a text
}

// A Key is one spelling of a field.
type Key struct {
	Field   Field
	IsWeak  bool
	IsVague bool
}

// Keys has the spellings of all fields.
var Keys = func() map[string]Key {
	lists := map[Key]string{}
	for f, row := range table.fields {
		lists[Key{Field: Field(f)}] = row.keys
		lists[Key{Field: Field(f), IsWeak: true}] = row.weak
		lists[Key{Field: Field(f), IsVague: true}] = row.inPrints
	}
	return ascii.WordMap(lists)
}()

// A Scope says what the keys inside an object describe. If a field occurs twice, the higher scope has the message's value.
type Scope uint8

// The scopes.
const (
	OfContext Scope = iota + 1 // a span, or the node's state
	OfUnknown
	OfRecord
	OfMessage
)

// Scopes has the names of objects.
var Scopes = ascii.WordMap(table.scopes)

// Prefixes are the names of objects that flat keys start with, as in msg_term. A longer one precedes its own prefix.
var Prefixes = strings.Fields(table.prefixes)

type typeRow struct{ library, paper, generic string }

// A Naming is the origin of a type's name. A higher one is more specific.
type Naming uint8

// The namings.
const (
	Generic   Naming = iota + 1 // other protocols use the word too
	OfPaper                     // also hashicorp/raft's
	OfLibrary                   // etcd's raft or raft-rs
)

// A TypeName is one name of a message type. Its zero value names no type.
type TypeName struct {
	Type   model.MessageType
	Naming Naming
}

// Types has the names of all message types.
var Types = func() map[string]TypeName {
	lists := map[TypeName]string{}
	for t := range model.MsgForgetLeader + 1 {
		row := table.types[t]
		lists[TypeName{t, OfLibrary}] = strings.ToLower(t.String()) + " " + row.library
		lists[TypeName{t, OfPaper}] = row.paper
		lists[TypeName{t, Generic}] = row.generic
	}
	return ascii.WordMap(lists)
}()

// roles has the names of the roles.
var roles = ascii.WordMap(table.roles)

// A Class is a set of meanings that the words of a record's text have.
type Class uint64

// The classes.
const (
	Sends Class = 1 << iota
	Receives
	MaySend // yields to the sender and the receiver, if the record has them
	MayReceive
	Queues // the message has not reached the transport yet
	Retries
	Request
	Response
	Accepts
	Rejects
	Fails
	Drops
	TimesOut
	Waits
	Redirects
	Proposal
	Write
	Commits
	Applies
	Appends
	Finishes
	Becomes
	Changes
	Elects
	Wins
	Starts
	Stops
	Listens
	Node
	Filler
	Occasional // only some entries get such a line
	OtherTopic // the line is not about replication, whatever else it says
	Asserts    // a check has failed
	Compares
	Unlisted // any other word

	Decides = Accepts | Rejects
)

// Words has the classes of each word.
var Words = func() map[string]Class {
	classes := map[string]Class{}
	for class, list := range table.words {
		for word := range strings.FieldsSeq(list) {
			classes[word] |= class
		}
	}
	return classes
}()

// AppendSpelling appends a name as the table spells it.
func AppendSpelling(b, name []byte) []byte {
	for _, c := range name {
		if ascii.IsAlnum(c) {
			b = append(b, c|0x20)
		}
	}
	return b
}

// ParseRole reads a role such as Leader, StateLeader or PRE_CANDIDATE.
func ParseRole(name []byte) (model.Role, bool) {
	var room [32]byte
	spelling := string(AppendSpelling(room[:0], name))
	role, ok := roles[strings.TrimPrefix(strings.TrimPrefix(spelling, "state"), "role")]
	return role, ok
}

// Responses maps the type of a request to that of its response.
var Responses = map[model.MessageType]model.MessageType{
	model.MsgApp: model.MsgAppResp, model.MsgVote: model.MsgVoteResp, model.MsgPreVote: model.MsgPreVoteResp,
	model.MsgHeartbeat: model.MsgHeartbeatResp, model.MsgSnap: model.MsgAppResp,
}

// NodeID converts a number that a program uses for a node. 0 is a node too.
func NodeID(n uint64) model.NodeID {
	if n == 0 {
		return model.NodeZero
	}
	return model.NodeID(n)
}
