package model

import (
	"encoding/json"
	"strings"
	"time"
)

// A Status is the state of one Raft group as one node reported it to a status command. The node's role, term, last index,
// commit index and applied index are in the [Event]. Values that the output omits are unknown: pointers are nil and lists
// are empty.
type Status struct {
	System  System `json:"system"`
	Format  string `json:"format"`            // the command that prints such an output
	Command string `json:"command,omitempty"` // the command line, if it precedes the output
	Typed   bool   `json:"typed,omitempty"`   // that command line produced only this output
	Begin   int64  `json:"begin"`             // the first line of the output, shared by all responses in it

	// Self lists the identifiers of the responding node, best first. It is empty if the output has none.
	Self     []string   `json:"self,omitempty"`
	Leader   []string   `json:"leader,omitempty"`    // the leader that it knows
	NoLeader bool       `json:"no_leader,omitempty"` // it reports that it has no leader
	Peers    []Standing `json:"peers,omitempty"`
	Complete bool       `json:"complete,omitempty"` // Peers lists every member of the group

	Waiting  *uint64       `json:"waiting,omitempty"`     // proposals that are accepted and not finished
	Undone   *uint64       `json:"undone,omitempty"`      // committed entries, or batches of them, that wait for the state machine
	Election time.Duration `json:"election_ns,omitempty"` // its election timeout
	Contact  *Contact      `json:"contact,omitempty"`     // a follower's last contact with the leader
	Troubles []string      `json:"troubles,omitempty"`    // cause names, such as quota-exceeded or log-corrupt
	Syncs    *Syncs        `json:"syncs,omitempty"`       // of its log, since the process started
	Timings  []Timing      `json:"timings,omitempty"`     // from its metrics
	Healthy  bool          `json:"healthy,omitempty"`     // it reports that a proposal has just committed
	Failed   string        `json:"failed,omitempty"`      // the client's error, if the node did not respond
	Refused  bool          `json:"refused,omitempty"`     // its address refuses connections

	Cluster string  `json:"cluster,omitempty"` // the id of its cluster
	Stored  *Stored `json:"stored,omitempty"`  // set if the output describes a data directory rather than a process

	LeaderLine int64   `json:"leader_line,omitempty"` // the line that names the leader, if not the event's line
	Lines      []int64 `json:"lines,omitempty"`       // the line with its last index, if not the event's line
	Saved      Stamp   `json:"saved_ns,omitempty"`    // when the file was written, if the output has no time
}

// A Standing is the state of one member according to a status output.
type Standing struct {
	Words    []string `json:"words"` // its IDs, names and addresses
	Self     bool     `json:"self,omitempty"`
	Learner  bool     `json:"learner,omitempty"` // it has no vote
	Match    *Index   `json:"match,omitempty"`   // its match index on the leader
	Last     *Index   `json:"last,omitempty"`    // its self-reported last index
	Next     *Index   `json:"next,omitempty"`
	State    string   `json:"state,omitempty"` // its progress state, as printed
	Paused   bool     `json:"paused,omitempty"`
	Contact  *Contact `json:"contact,omitempty"`
	Sent     *uint64  `json:"sent_bytes,omitempty"`     // to it, since the process started
	Received *uint64  `json:"received_bytes,omitempty"` // from it
	Down     bool     `json:"down,omitempty"`           // there is no connection to it, or its process has exited
	Vote     []string `json:"vote,omitempty"`           // the candidate that it voted for
	Unknown  bool     `json:"unknown,omitempty"`        // a member that has never joined
	Line     int64    `json:"line,omitempty"`
}

// Stored is what a data directory shows in addition to the fields of its event.
type Stored struct {
	Terms      []TermRun `json:"terms,omitempty"` // the newest terms of its log, in order
	Damage     string    `json:"damage,omitempty"`
	DamageLine int64     `json:"damage_line,omitempty"`
	IsPartial  bool      `json:"partial,omitempty"` // the log may continue after the last readable entry
}

// A TermRun is the entries of one term in a log.
type TermRun struct {
	Term  Term   `json:"term"`
	First Index  `json:"first"`
	Last  Index  `json:"last"`
	Sum   string `json:"sum"` // a checksum of their content
	Line  int64  `json:"line"`
}

// Syncs counts the times that a node synced its log to disk.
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
	Period time.Duration `json:"period_ns,omitempty"` // the interval covered, up to the scrape; 0 means since the process started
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

// A Contact is the time since a node was last heard from.
type Contact struct {
	Ago   time.Duration `json:"ago_ns"`
	Never bool          `json:"never,omitempty"` // not since the reporting node started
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
