package paperraft

import (
	"fmt"
	"strings"
	"time"
)

// A NodeID identifies a node. The first is 1.
type NodeID int

// A Term is a Raft term.
type Term int

// An Index is a position in the log. The first entry is at 1, whatever the program prints: see [Logging.FromZero].
type Index int

// A Config determines a run. Times count from the start of the run.
type Config struct {
	Seed    uint64 // of latencies, timeouts and the times of writes
	Nodes   int    // including learners, and one that joins
	Dialect Dialect
	Logging Logging
	Faults  []Fault

	Bug        Rule          // the one that the program breaks, or ""
	BugFrom    time.Duration // before it, the program is correct
	Mutation   Mutation
	Scenario   Scenario
	ScenarioAt time.Duration

	// HasService gives each node a state machine, and clients that wait for it. Bugs and snapshots need that.
	HasService bool

	Heartbeat       time.Duration
	Election        time.Duration // the shortest election timeout; the longest is twice that
	Latency, Jitter time.Duration // a message takes Latency and up to Jitter more

	Phases []Phase // in the order of time; each replaces Latency and Jitter

	Slowness Slowness
	Server   Server

	// Linger makes the run a test: a stopped node goes on logging for this long, and all are stopped at the end.
	Linger time.Duration

	Learners  int           // the last nodes of the first configuration
	Changes   []Change      // of members, in their order; faults wait for them
	ChangesAt time.Duration // the start of the first change

	Writes      []time.Duration // the times of writes, besides those of WriteEvery
	WriteEvery  time.Duration   // on average; 0 for no writes
	WritesUntil time.Duration   // 0 for the whole run

	IdleFrom, IdleUntil time.Duration // a period without writes

	Duration time.Duration // it is extended if a fault has to wait for a leader
}

// LongestElection returns the longest election timeout.
func (c *Config) LongestElection() time.Duration { return 2 * c.Election }

// A Phase is the speed of the network and of all disks, from some time on.
type Phase struct {
	From            time.Duration
	Latency, Jitter time.Duration
	Disk            time.Duration // of one write; a single voter commits only if it is above 0
}

// A Dialect has the choices that the paper leaves to an implementation.
type Dialect struct {
	RPC         bool          // a reply returns from a call; otherwise it is a message like any other
	OneInFlight bool          // of RPCs: no append goes to a peer until the previous call has returned
	CallTimeout time.Duration // of RPCs

	DropsLateReplies bool // of RPCs: the caller never sees the reply to a call that has timed out

	OwnHeartbeats  bool // heartbeats have a type; otherwise they are appends, with any pending entries
	SendsAtOnce    bool // a proposal does not wait for the next heartbeat
	RetriesAtOnce  bool // nor does the retry after a rejection
	AdvancesOnSend bool // the next index moves when entries are sent, and not when they are acknowledged
	NoOp           bool // a new leader appends an empty entry
	ChecksQuorum   bool // a leader steps down if no majority responds
	SkipsBack      bool // a rejection has the follower's last index as a hint, which is not logged
	KeepsOrder     bool // no message overtakes another on its link

	Reply      ReplyIndex
	MaxEntries int // in one append; 0 for no limit
}

// A ReplyIndex is the index that the reply to an append states.
type ReplyIndex int

// The indexes of replies.
const (
	NoIndex    ReplyIndex = iota
	LastIndex             // of the follower's log, which may be longer than what matches
	MatchIndex            // the last entry of the accepted request
)

// Logging has what the program logs besides messages and proposals, and how.
type Logging struct {
	Matches       MatchLogging
	Commits       bool
	Roles         bool
	CallErrors    bool // RPCs that time out
	ProposalIndex bool

	FromZero     bool // the first entry is at 0, and an empty log ends at -1
	ListsEntries bool // in place of their count
	Nanoseconds  bool // in place of milliseconds

	ClockOffsets map[NodeID]time.Duration
}

// MatchLogging is when a leader logs a follower's match index.
type MatchLogging int

// The occasions for logging a match index.
const (
	Never MatchLogging = iota
	OnChange
	OnReply // after each reply to an append that it processes
)

// Printed returns an index as the program prints it.
func (l *Logging) Printed(i Index) int {
	if l.FromZero {
		return int(i) - 1
	}
	return int(i)
}

// String describes the configuration in one line.
func (c Config) String() string {
	d, l := c.Dialect, c.Logging
	var words []string
	add := func(applies bool, word string) {
		if applies {
			words = append(words, word)
		}
	}

	add(d.RPC, "rpc")
	add(!d.RPC, "one-way")
	add(d.OneInFlight, "one-in-flight")
	add(d.OwnHeartbeats, "own-heartbeats")
	add(d.SendsAtOnce, "sends-at-once")
	add(d.RetriesAtOnce, "retries-at-once")
	add(d.AdvancesOnSend, "next-on-send")
	add(d.NoOp, "no-op")
	add(d.ChecksQuorum, "checks-quorum")
	add(d.Reply == LastIndex, "reply-last")
	add(d.Reply == MatchIndex, "reply-match")
	add(l.FromZero, "empty-at-minus-1")

	add(l.Matches == OnChange, "logs-match-changes")
	add(l.Matches == OnReply, "logs-matches")
	add(l.Commits, "logs-commits")
	add(l.Roles, "logs-roles")
	add(l.CallErrors, "logs-call-errors")
	add(l.ProposalIndex, "logs-proposal-index")
	add(len(l.ClockOffsets) > 0, "clock-offsets")

	return fmt.Sprintf("%d nodes, %s, heartbeat %v, election %v, write every %v, faults %v",
		c.Nodes, strings.Join(words, " "), c.Heartbeat, c.Election, c.WriteEvery, c.Faults)
}
