// Package stage defines the statements that a program logs for raftdiag: their texts, their keys and their events.
// The reader, raftdiag check, explain logging and the manual all take them from the table in table.go.
//
//	sending message node=1 peer=2 type=AppendEntries term=3 prev_log_index=7 prev_log_term=3 entries=1 commit=7
//	└─ Stage.Text ┘ └──── Stage.Keys, Type.Name ──────────┘ └────────────────── Type.Keys ──────────────────┘
//
// The statements are a stored format. A later version may add texts, keys and types, and never changes their meaning.
package stage

import "github.com/raftdiag/raftdiag/model"

// A Stage is one step of Raft that a program can log, and the statement for it.
type Stage struct {
	Text  string
	Level Level
	Kind  model.Kind // of its events

	// Keys are its fields in the order of the manual, without Node and Group, which every statement has.
	// A message also has those of its [Type].
	Keys []Key

	// Optional are further keys, which the code of explain logging leaves out. See [Additions].
	Optional []Key

	// Defining are the keys beside Node without which a line is not this statement. Any other may be missing.
	// A message may have Raft in their place.
	Defining []Key

	// IsLoose is set if correct programs log it before or after its step, or with a value that is not yet the new one.
	IsLoose bool

	Where string // the place in the program
	Adds  string // what a diagnosis gains from it
}

// IsMessage reports whether the statement logs a Raft message at one end of the transport.
func (s *Stage) IsMessage() bool { return s == Sending || s == Received }

// HasMessage reports whether the statement has the keys of a message: at the transport, or at the library.
func (s *Stage) HasMessage() bool { return s.IsMessage() || s == Created || s == Stepped }

// OfKind returns the statement whose events have a kind, or nil.
func OfKind(k model.Kind) *Stage {
	for _, s := range All {
		if s.Kind == k {
			return s
		}
	}
	return nil
}

// A Level groups the statements by the question that they answer.
type Level uint8

// The levels.
const (
	Where     Level = iota + 1 // at which step writes stop: H1 to H5
	Why                        // what the program does wrong there
	OnLibrary                  // whether it is the library or the program that stops them; only for a program with a Ready loop
)

// A Type is a type of message, by its name in the Raft paper.
type Type struct {
	Name     string
	Message  model.MessageType // of its events
	Keys     []Key
	Optional []Key // as of a [Stage]

	OfSnapshot bool // of its events
}

// An Addition is something optional that a program can log.
type Addition struct {
	To    string // the text of a statement, or the name of a type
	What  string
	Shows string
}

// A Key is the name of a field.
type Key uint8

// The keys.
const (
	Node Key = iota
	Group
	Peer
	MessageType
	Raft // a whole message of etcd's raft, in place of all other keys of a message
	Term
	PrevLogIndex
	PrevLogTerm
	Entries
	Commit
	Success
	Match
	Next
	LastLogIndex
	LastLogTerm
	Granted
	LastIncludedIndex
	LastIncludedTerm
	LastIndex
	Voters
	Learners
	Index
	Role
	Error
	EntryTerm
	Hash
	Done
	OutgoingVoters
	State
	Paused
	RecentActive
	Inflight
	PendingSnapshot
	NumKeys
)

// String returns the key as a program logs it.
func (k Key) String() string { return keys[k].name }

// Form returns the kind of value that the key has.
func (k Key) Form() Form { return keys[k].form }

// A Form is a kind of value.
type Form uint8

// The forms.
const (
	AnyText Form = iota
	NodeID
	NodeList
	TermNumber
	LogIndex
	Count
	Flag
	TypeName
	RoleName
	LibraryMessage
	Checksum
	ProgressState
)

// String describes the valid values, as the object of "want".
func (f Form) String() string { return forms[f] }
