package raftdiag

import (
	"encoding/json"
	"strings"
	"time"
)

// A Status is what the output of a status command says of one Raft group, by the
// word of the node that answered. Its role, term, last index, commit and applied
// index stand in the event. What the output does not print is unknown: a pointer
// is then nil, and a list empty.
type Status struct {
	System  System `json:"system"`
	Format  string `json:"format"`            // the command that prints such an output
	Command string `json:"command,omitempty"` // the line that was typed, if it stands above
	Typed   bool   `json:"typed,omitempty"`   // that line was typed for this output alone
	Begin   int64  `json:"begin"`             // the line where the output begins; answers of one output share it

	// Self are the words for the node that answered, the best first; none if the
	// output does not tell.
	Self     []string   `json:"self,omitempty"`
	Leader   []string   `json:"leader,omitempty"`    // the leader that it knows
	NoLeader bool       `json:"no_leader,omitempty"` // it says that it knows none
	Peers    []Standing `json:"peers,omitempty"`
	Complete bool       `json:"complete,omitempty"` // the peers are all members of the group

	Waiting  *uint64       `json:"waiting,omitempty"`     // proposals that are accepted and not finished
	Undone   *uint64       `json:"undone,omitempty"`      // committed entries, or batches of them, that wait for the state machine
	Election time.Duration `json:"election_ns,omitempty"` // its election timeout
	Contact  *Contact      `json:"contact,omitempty"`     // with the leader, of a node that follows
	Troubles []string      `json:"troubles,omitempty"`    // by the names of causes: quota-exceeded, log-corrupt
	Syncs    *Syncs        `json:"syncs,omitempty"`       // of its log, since the process started
	Timings  []Timing      `json:"timings,omitempty"`     // from its metrics
	Healthy  bool          `json:"healthy,omitempty"`     // it says that a proposal committed just now
	Failed   string        `json:"failed,omitempty"`      // why the node gave no answer, in the words of the one who asked
	Refused  bool          `json:"refused,omitempty"`     // its address refuses connections

	Cluster string  `json:"cluster,omitempty"` // the id of its cluster
	Stored  *Stored `json:"stored,omitempty"`  // set if the output tells of a data directory, and not of a process

	LeaderLine int64   `json:"leader_line,omitempty"` // that tells of the leader, where it is another one than the event's
	Lines      []int64 `json:"lines,omitempty"`       // the line of its last index, where that is another one
	Saved      Stamp   `json:"saved_ns,omitempty"`    // when the file was written, where the output has no time
}

// A Standing is what an output says of one member.
type Standing struct {
	Words    []string `json:"words"` // ids, names and addresses that mean it
	Self     bool     `json:"self,omitempty"`
	Learner  bool     `json:"learner,omitempty"` // it has no vote
	Match    *Index   `json:"match,omitempty"`   // what the leader knows to be in its log
	Last     *Index   `json:"last,omitempty"`    // the last index of its log, as it said itself
	Next     *Index   `json:"next,omitempty"`
	State    string   `json:"state,omitempty"` // of its progress, as the output calls it
	Paused   bool     `json:"paused,omitempty"`
	Contact  *Contact `json:"contact,omitempty"`
	Sent     *uint64  `json:"sent_bytes,omitempty"`     // to it, since the process started
	Received *uint64  `json:"received_bytes,omitempty"` // from it
	Down     bool     `json:"down,omitempty"`           // there is no connection to it, or its process is gone
	Vote     []string `json:"vote,omitempty"`           // for whom it voted, as the output tells
	Unknown  bool     `json:"unknown,omitempty"`        // a member that has never joined
	Line     int64    `json:"line,omitempty"`
}

// Stored is what a data directory shows beside the figures of its event.
type Stored struct {
	Terms      []TermRun `json:"terms,omitempty"` // the newest terms of its log, in order
	Damage     string    `json:"damage,omitempty"`
	DamageLine int64     `json:"damage_line,omitempty"`
	IsPartial  bool      `json:"partial,omitempty"` // the log may go on after the last entry that could be read
}

// A TermRun is the entries of one term in a log.
type TermRun struct {
	Term  Term   `json:"term"`
	First Index  `json:"first"`
	Last  Index  `json:"last"`
	Sum   string `json:"sum"` // a checksum of their content
	Line  int64  `json:"line"`
}

// Syncs are how often a node synced its log to the disk.
type Syncs struct {
	Count uint64 `json:"count"`
	Slow  uint64 `json:"slow"` // of these, how many took half a second or longer
}

// A Timing is how long one kind of operation took on a node.
type Timing struct {
	Kind   TimingKind    `json:"kind"`
	Peer   string        `json:"peer,omitempty"` // the other end of a round trip; it is among the status's peers
	Count  uint64        `json:"count"`
	Total  time.Duration `json:"total_ns"`
	Period time.Duration `json:"period_ns,omitempty"` // that it covers, up to the scrape; 0 means since the process started
	Line   int64         `json:"line"`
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

// A Contact is how long ago a node was heard.
type Contact struct {
	Ago   time.Duration `json:"ago_ns"`
	Never bool          `json:"never,omitempty"` // not since the start of the one who says so
}

// String says what the output shows in the words that events are shown in.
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
	return appendHarmless(b, string(j))
}

func readStatus(e *Event, raw json.RawMessage) error {
	s := &Status{}
	if err := json.Unmarshal(raw, s); err != nil {
		return err
	}
	e.Status = s
	return nil
}
