package model

import (
	"encoding/json"
	"strings"
	"time"
)

// A Status is the state of one Raft group as one node reported it to a status command; its role, term, last index, commit index and applied
// index are in the event; values that the output omits are unknown.
//
// Pointers are then nil, and lists are empty.
type Status struct {
	System  System `json:"system"`            // the system that was asked
	Format  string `json:"format"`            // the command that prints such an output
	Command string `json:"command,omitempty"` // the line that was typed, without secrets, if it stands above the output
	Typed   bool   `json:"typed,omitempty"`   // that line was typed for this output alone
	Begin   int64  `json:"begin"`             // the line where the output begins; answers of one output share it

	// Self is the node that answered, the best word first; absent if the output has no word for it.
	Self     []string   `json:"self,omitempty"`
	Leader   []string   `json:"leader,omitempty"`    // the leader that it knows
	NoLeader bool       `json:"no_leader,omitempty"` // it says that it knows none
	Peers    []Standing `json:"peers,omitempty"`     // what it says of members
	Complete bool       `json:"complete,omitempty"`  // the peers are all members of the group

	Waiting  *uint64       `json:"waiting,omitempty"`     // proposals that are accepted and not finished
	Undone   *uint64       `json:"undone,omitempty"`      // committed entries, or batches of them, that wait for the state machine
	Election time.Duration `json:"election_ns,omitempty"` // its election timeout
	Contact  *Contact      `json:"contact,omitempty"`     // a follower's last contact with the leader

	// Troubles has what it says is wrong, by the names of causes, such as quota-exceeded or log-corrupt.
	Troubles []string `json:"troubles,omitempty"`

	// Syncs is how often it synced its log to the disk since the process started, and how often that took half a second or longer.
	Syncs *Syncs `json:"syncs,omitempty"`

	Timings []Timing `json:"timings,omitempty"` // how long its operations took, from its metrics
	Healthy bool     `json:"healthy,omitempty"` // it says that a proposal committed just then
	Failed  string   `json:"failed,omitempty"`  // why it gave no answer, in the words of the one who asked
	Refused bool     `json:"refused,omitempty"` // its address refuses connections

	Cluster string  `json:"cluster,omitempty"` // the id of its cluster
	Stored  *Stored `json:"stored,omitempty"`  // what a data directory shows; absent where a process answered

	LeaderLine int64   `json:"leader_line,omitempty"` // the line that tells of the leader, where it is another one than the event's
	Lines      []int64 `json:"lines,omitempty"`       // the line of the last index, where it is another one than the event's
	Saved      Stamp   `json:"saved_ns,omitempty"`    // when the file was written, where the output has no time; nanoseconds since 1970
}

// A Standing is the state of one member according to a status output.
type Standing struct {
	Words    []string `json:"words"`                    // ids, names and addresses of the member
	Self     bool     `json:"self,omitempty"`           // it is the node that answered
	Learner  bool     `json:"learner,omitempty"`        // it has no vote
	Match    *Index   `json:"match,omitempty"`          // highest index known to be in its log, according to the leader
	Last     *Index   `json:"last,omitempty"`           // the last index of its log, as it said itself
	Next     *Index   `json:"next,omitempty"`           // index of the next entry to send to it
	State    string   `json:"state,omitempty"`          // the state of its progress, as the output calls it
	Paused   bool     `json:"paused,omitempty"`         // no appends are sent to it for now
	Contact  *Contact `json:"contact,omitempty"`        // when it was last heard
	Sent     *uint64  `json:"sent_bytes,omitempty"`     // bytes sent to it since the process started
	Received *uint64  `json:"received_bytes,omitempty"` // bytes received from it since the process started
	Down     bool     `json:"down,omitempty"`           // there is no connection to it, or its process is gone
	Vote     []string `json:"vote,omitempty"`           // for whom it voted
	Unknown  bool     `json:"unknown,omitempty"`        // it has never joined
	Line     int64    `json:"line,omitempty"`           // the line that says so
}

// Stored is what a data directory shows in addition to the fields of its event.
type Stored struct {
	// Terms are the newest terms of its log, in order, each with its first and last index, a checksum of the entries and its line.
	Terms []TermRun `json:"terms,omitempty"`

	Damage     string `json:"damage,omitempty"`      // what cannot be read
	DamageLine int64  `json:"damage_line,omitempty"` // the line that says so
	IsPartial  bool   `json:"partial,omitempty"`     // the log may go on after the last entry that could be read
}

// A TermRun is the entries of one term in a log.
type TermRun struct {
	Term  Term   `json:"term" schema:"optional"`  // the term
	First Index  `json:"first" schema:"optional"` // the first index
	Last  Index  `json:"last" schema:"optional"`  // the last index
	Sum   string `json:"sum" schema:"optional"`   // a checksum of their content
	Line  int64  `json:"line" schema:"optional"`  // the line that says so
}

// Syncs counts the times that a node synced its log to disk.
type Syncs struct {
	Count uint64 `json:"count" schema:"optional"` // their number
	Slow  uint64 `json:"slow" schema:"optional"`  // how many of them took half a second or longer
}

// A Timing is how long one kind of operation took on a node.
type Timing struct {
	Kind   TimingKind    `json:"kind"`                // the operation, such as wal-fsync
	Peer   string        `json:"peer,omitempty"`      // the other end of a round trip; it is among the status's peers
	Count  uint64        `json:"count"`               // how many operations were timed
	Total  time.Duration `json:"total_ns"`            // their time in all
	Period time.Duration `json:"period_ns,omitempty"` // the interval covered, up to the scrape; absent means since the process started
	Line   int64         `json:"line"`                // the line that says so
}

// A TimingKind is an operation that servers time.
type TimingKind string

// The kinds of timings.
const (
	WALFsyncTime      TimingKind = "wal-fsync"
	LogAppendTime     TimingKind = "log-append" // a transaction of the log store, with its fsyncs
	BackendCommitTime TimingKind = "backend-commit"
	RoundTripTime     TimingKind = "round-trip" // of a request that the peer handles without its disk
)

// A Contact is the time since a node was last heard from.
type Contact struct {
	Ago   time.Duration `json:"ago_ns"`          // how long ago the node was heard
	Never bool          `json:"never,omitempty"` // it was not heard since the start of the one who says so
}

// String formats the status in the style of [Event.String].
func (s *Status) String() string {
	var w words
	w.add(strings.Join(append([]string{s.Format}, s.Self...), " "))
	switch {
	case s.NoLeader:
		w.add("Leader:none")
	case len(s.Leader) > 0:
		w.add("Leader:" + s.Leader[0])
	}

	for _, p := range s.Peers {
		if len(p.Words) == 0 {
			continue
		}
		w.add("Peer:" + p.Words[0])
		if p.Match != nil {
			w.num("Match:", uint64(*p.Match))
		}
		if p.Contact != nil && !p.Contact.Never {
			w.add("Heard:" + p.Contact.Ago.String())
		}
	}

	for _, t := range s.Timings {
		if t.Count > 0 && t.Count < 1<<63 {
			w.add(strings.TrimSuffix(string(t.Kind)+":"+t.Peer, ":") + "=" + (t.Total / time.Duration(t.Count)).String())
		}
	}

	for _, t := range s.Troubles {
		w.add("Trouble:" + t)
	}

	if s.Failed != "" {
		w.add("Failed:" + s.Failed)
	}
	return w.String()
}

func appendStatus(b []byte, e *Event) []byte {
	s := e.Status
	if s == nil {
		s = &Status{}
	}
	j, err := json.Marshal(s)
	if err != nil { // numbers, strings and lists always marshal
		panic(err)
	}
	return appendTerminalSafe(b, string(j))
}

func readStatus(e *Event, raw json.RawMessage) error {
	s := &Status{}
	if err := json.Unmarshal(raw, s); err != nil {
		return err
	}
	e.Status = s
	return nil
}
