package model

import (
	"encoding/json"
	"time"
)

// A Fate is the delivery outcome of a message.
type Fate string

// The fates. CannotTell means that the receiver's log is missing, does not print such messages, or does not cover that time.
const (
	Delivered  Fate = "delivered"
	LostOnWay  Fate = "lost"
	Duplicated Fate = "duplicated"  // received more than once
	Reordered  Fate = "reordered"   // received after a message that was sent later
	InFlight   Fate = "in_flight"   // the log ends before it could have arrived
	Superseded Fate = "superseded"  // a response that a later one covers
	NotSent    Fate = "not_sent"    // generated, and dropped before the transport
	Unsent     Fate = "unseen_send" // received, and its send is not in the logs
	CannotTell Fate = "unknown"
)

// A Passage is one message between two nodes. Latency is an interval because
// the two clocks differ; nil bounds are unknown.
type Passage struct {
	Sent      *Event         `json:"sent"`
	Received  *Event         `json:"received"`
	Fate      Fate           `json:"fate"`
	Why       string         `json:"why,omitempty"`
	Low       *time.Duration `json:"latency_low_ns"`
	High      *time.Duration `json:"latency_high_ns"`
	Ambiguous bool           `json:"ambiguous,omitempty"` // other pairings are possible
}

// An Exchange is a request and its response. Either is nil if no line shows it.
type Exchange struct {
	Request  *Passage `json:"request"`
	Response *Passage `json:"response"`

	// IsUncertain is set if only their order ties the two together, and other requests were unanswered at the time.
	IsUncertain bool `json:"uncertain,omitempty"`

	// RoundTrip is by the requester's clock, and Handling is from the receipt to the response by the responder's. Each is nil if unknown.
	RoundTrip *time.Duration `json:"round_trip_ns"`
	Handling  *time.Duration `json:"handling_ns"`
}

// A Step is a gate that an entry passed on one node, with the event that shows it.
type Step struct {
	Gate string `json:"gate"`
	At   *Event `json:"at"`
}

// A PeerPath is how far an entry got with one peer.
type PeerPath struct {
	Node  NodeID `json:"node"`
	Steps []Step `json:"steps"`
}

// A ProposalPath follows one entry through the gates.
type ProposalPath struct {
	Term    *uint64    `json:"term"`
	Index   Index      `json:"index"` // as the program counts
	Leader  NodeID     `json:"leader"`
	Steps   []Step     `json:"steps"` // proposed, committed, applied, replied on the leader
	Peers   []PeerPath `json:"peers"`
	Decider NodeID     `json:"decider"` // whose match completed the quorum, 0 if unknown
	Fate    string     `json:"fate"`    // committed, stuck, replaced, unknown
	// Latencies measured within the leader's own log; nil if unknown.
	ToCommit *time.Duration `json:"to_commit_ns"`
	ToApply  *time.Duration `json:"to_apply_ns"`
}

// A Transcript is what the timeline command shows of one group.
type Transcript struct {
	Group     string         `json:"group"`
	Passages  []Passage      `json:"messages"`
	Proposals []ProposalPath `json:"proposals"`
	Clocks    []ClockRow     `json:"clocks"`
	Notes     []string       `json:"notes"`
	Entry     *EntryPath     `json:"entry,omitempty"` // set if one index was asked for
	Names     NodeNames      `json:"names,omitempty"` // of the nodes whose IDs are strings

	Exchange *Exchange `json:"exchange,omitempty"` // set if one line was asked for
	Election *Election `json:"election,omitempty"` // set if one term was asked for
	Scene    *Scene    `json:"scene,omitempty"`    // of that line or term

	// Losses are the statements of a traced program at which messages end that the group still needs. No filter applies to them.
	Losses []Deviation `json:"losses,omitzero"`
}

// An EntryPath is how far the entry at one index got on each node. If a leader replaced
// the entry, it is about the newer one.
type EntryPath struct {
	Index   Index           `json:"index"`   // as the program counts
	Leaders []ProposalPath  `json:"leaders"` // the leaders that appended or inherited it, by term
	Nodes   []EntryProgress `json:"nodes"`

	Time *WriteTime `json:"time,omitempty"` // nil unless the leader that appended the entry is seen to commit it
}

// An EntryProgress is when an entry first passed each step on its way to one node. A step that no line shows is nil.
type EntryProgress struct {
	Node         NodeID     `json:"node"`
	Logged       bool       `json:"logged"`       // the node's log is among the inputs
	Sent         *Milestone `json:"sent"`         // the leader sent it to the node
	Received     *Milestone `json:"received"`     // the node received it
	Acknowledged *Milestone `json:"acknowledged"` // the leader received the node's acknowledgment
	Committed    *Milestone `json:"committed"`    // the node's commit index reached it
	Applied      *Milestone `json:"applied"`
	Stopped      EntryStop  `json:"stopped,omitempty"` // why it was not acknowledged, where the logs show that
}

// A Milestone is the line that shows a step of an entry.
type Milestone struct {
	At        *Event `json:"at"`
	OrEarlier bool   `json:"or_earlier,omitempty"` // the step may precede the node's log
}

// An EntryStop is where an entry stopped between the leader and a node.
type EntryStop string

// The stops. A message that is not sent was created by Raft and never passed to the transport.
const (
	AppendNotSent   EntryStop = "append_not_sent"
	AppendLost      EntryStop = "append_lost"
	AppendRejected  EntryStop = "append_rejected"
	ResponseNotSent EntryStop = "response_not_sent"
	ResponseLost    EntryStop = "response_lost"
)

// A Saying is one row of a chronology: something other than a Raft message that a node logged, once or repeatedly.
type Saying struct {
	Node    string        `json:"node"` // as the logs call it
	Says    string        `json:"says"` // in a few words
	Mood    Mood          `json:"mood"`
	Times   int           `json:"times"`
	Event   *Event        `json:"first"`
	Until   Stamp         `json:"-"`          // the time of the last occurrence
	Longest time.Duration `json:"longest_ns"` // the longest logged duration; 0 if there is none
}

// MarshalJSON encodes s, with Until in the time format of events.
func (s Saying) MarshalJSON() ([]byte, error) {
	type plain Saying
	return json.Marshal(struct {
		plain
		Until string `json:"until,omitempty"`
	}{plain(s), s.Until.String()})
}

// A Mood is the category of a [Saying].
type Mood string

// The moods.
const (
	Routine Mood = "routine" // healthy systems log it too
	Ruling  Mood = "ruling"  // elections and leadership
	Ailing  Mood = "ailing"  // something is wrong
)

// A MessageRow is one message between two nodes; times are RFC 3339, by the clocks of the sender and of the receiver.
type MessageRow struct {
	Type       string  `json:"type"`        // its type, as raft calls it
	From       string  `json:"from"`        // the sender
	To         string  `json:"to"`          // the receiver
	Term       *uint64 `json:"term"`        // its term, null if the logs do not show it
	Index      *uint64 `json:"index"`       // its index, null if the logs do not show it
	Sent       *string `json:"sent"`        // when it was sent, null if no line shows it
	Received   *string `json:"received"`    // when it was received, null if no line shows it
	SentAt     *Where  `json:"sent_at"`     // the line that shows it sent
	ReceivedAt *Where  `json:"received_at"` // the line that shows it received
	Fate       Fate    `json:"fate"`        // what became of it
}

// A Lane is what one node did while the logs last; times are RFC 3339, by the clock of the node.
type Lane struct {
	Node     string      `json:"node"`     // the node
	Lives    []Life      `json:"lives"`    // runs of its process, in order
	Roles    []RoleTime  `json:"roles"`    // when it was leader or candidate; otherwise it was a follower
	Paused   *Span       `json:"paused"`   // when the process was paused, if that is a cause; else null
	Troubles []Complaint `json:"troubles"` // the problems that its log reports
}

// A Life is one run of a process.
type Life struct {
	From     string `json:"from"`      // when it began, or its log
	To       string `json:"to"`        // when it ended, or the logs
	LastLine string `json:"last_line"` // its last line
	End      string `json:"end"`       // whether it is running when the logs end, shut down cleanly, or crashed
}

// A RoleTime is a time as leader or candidate.
type RoleTime struct {
	From      string `json:"from"`      // since when
	To        string `json:"to"`        // until when
	Role      string `json:"role"`      // the role
	Term      uint64 `json:"term"`      // the last term of it; 0 if unknown
	Campaigns int    `json:"campaigns"` // elections that a candidate began, one after the other
}

// A Span is a time interval.
type Span struct {
	From string `json:"from"` // since when
	To   string `json:"to"`   // until when
}

// A Complaint is a problem that the log of a node reports, in a series of errors.
type Complaint struct {
	From  string   `json:"from"`  // when it began
	To    string   `json:"to"`    // the last line that reports it
	Until string   `json:"until"` // when the logs show that it was over
	Kind  string   `json:"kind"`  // link, or the sign of an event (event.schema.json); later releases may add kinds
	Peers []string `json:"peers"` // the nodes that a link leads to
	Times int      `json:"times"` // how many lines report it
	Says  string   `json:"says"`  // the problem in a few words
}
