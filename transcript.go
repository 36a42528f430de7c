package raftdiag

import (
	"encoding/json"
	"time"
)

// A Fate is what became of a message.
type Fate string

// The fates. CannotTell is an answer: the receiver's log is missing, does not
// print such messages, or does not reach that far.
const (
	Delivered  Fate = "delivered"
	LostOnWay  Fate = "lost"
	Duplicated Fate = "duplicated"  // received more than once
	Reordered  Fate = "reordered"   // received after a message that was sent later
	InFlight   Fate = "in_flight"   // the log ends before it could have arrived
	Superseded Fate = "superseded"  // an answer that a later one covers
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

// A Step is one gate on one node's lane, passed at an event.
type Step struct {
	Gate string `json:"gate"`
	At   *Event `json:"at"`
}

// A PeerPath is how far an entry came with one peer.
type PeerPath struct {
	Node  NodeID `json:"node"`
	Steps []Step `json:"steps"`
}

// A ProposalPath follows one entry through the gates.
type ProposalPath struct {
	Term    *uint64    `json:"term"`
	Index   Index      `json:"index"`
	Leader  NodeID     `json:"leader"`
	Steps   []Step     `json:"steps"` // proposed, committed, applied, replied on the leader
	Peers   []PeerPath `json:"peers"`
	Decider NodeID     `json:"decider"` // whose match completed the quorum, 0 if unknown
	Fate    string     `json:"fate"`    // committed, stuck, replaced, unknown
	// Waits inside the leader's own log, in nanoseconds; nil if unknown.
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
}

// An EntryPath is how far the entry at one index got on each node. If a leader replaced
// the entry, it is about the newer one.
type EntryPath struct {
	Index   Index           `json:"index"`
	Leaders []ProposalPath  `json:"leaders"` // the leaders that appended or inherited it, by term
	Nodes   []EntryProgress `json:"nodes"`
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

// A Saying is what a node's log says beside messages, at a moment or again and
// again for a while: a line of a chronology.
type Saying struct {
	Node    string        `json:"node"` // as the logs call it
	Says    string        `json:"says"` // in a few words
	Mood    Mood          `json:"mood"`
	Times   int           `json:"times"`
	Event   *Event        `json:"first"`
	Until   Stamp         `json:"-"`          // when it was said for the last time
	Longest time.Duration `json:"longest_ns"` // of the durations that were told; 0 if none was
}

// MarshalJSON writes the saying with its end as the JSON of events writes times.
func (s Saying) MarshalJSON() ([]byte, error) {
	type plain Saying
	return json.Marshal(struct {
		plain
		Until string `json:"until,omitempty"`
	}{plain(s), s.Until.String()})
}

// A Mood is what sort of thing a saying is.
type Mood string

// The moods.
const (
	Routine Mood = "routine" // healthy systems say it as well
	Ruling  Mood = "ruling"  // who campaigns, votes and leads
	Ailing  Mood = "ailing"  // something is wrong
)

// A MessageRow is one message between two nodes, with what became of it. Times are
// RFC 3339, by the clocks of the sender and of the receiver.
type MessageRow struct {
	Type       string  `json:"type"`
	From       string  `json:"from"`
	To         string  `json:"to"`
	Term       *uint64 `json:"term"`
	Index      *uint64 `json:"index"`
	Sent       *string `json:"sent"`
	Received   *string `json:"received"`
	SentAt     *Where  `json:"sent_at"`
	ReceivedAt *Where  `json:"received_at"`
	Fate       Fate    `json:"fate"`
}

// A Lane is what one node did while the logs last. Times are RFC 3339, by the clock of
// the node.
type Lane struct {
	Node     string      `json:"node"`
	Lives    []Life      `json:"lives"`
	Roles    []RoleTime  `json:"roles"`
	Paused   *Span       `json:"paused"` // when the process stood still; nil if it did not
	Troubles []Complaint `json:"troubles"`
}

// A Life is one run of a process.
type Life struct {
	From     string `json:"from"`
	To       string `json:"to"` // when it ended, or the end of the logs
	LastLine string `json:"last_line"`
	End      string `json:"end"` // runs, stopped or died
}

// A RoleTime is a time as leader or candidate. In all other times a node that runs
// follows.
type RoleTime struct {
	From      string `json:"from"`
	To        string `json:"to"`
	Role      string `json:"role"` // leader or candidate
	Term      uint64 `json:"term"` // 0 if unknown
	Campaigns int    `json:"campaigns"`
}

// A Span is a time with its ends.
type Span struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// A Complaint is trouble that the log of a node tells of.
type Complaint struct {
	From  string   `json:"from"`
	To    string   `json:"to"`    // the last line that tells of it
	Until string   `json:"until"` // when the logs show that it was over
	Kind  string   `json:"kind"`  // link, or the sign of an event
	Peers []string `json:"peers"` // whom a link leads to
	Times int      `json:"times"`
	Says  string   `json:"says"`
}
