package main

import (
	"fmt"
	"slices"
)

// A fault breaks one step of Raft, and logs nothing. Heartbeats still work, so the leader stays unless the launcher stops it.
type fault string

const (
	noFault         fault = "none"
	omittedEntries  fault = "h1"         // the leader leaves new entries out of its appends
	blockedHandler  fault = "h2"         // a follower's handler never returns from an append with entries
	lostAppends     fault = "h3"         // the transport loses appends with entries
	lostReplies     fault = "h3-replies" // the transport loses the replies to them
	ignoredAcks     fault = "h4"         // the leader receives those replies and does not update matchIndex
	stuckCommit     fault = "h5"         // the commit rule does not look at new entries
	killedFollowers fault = "kill"       // the launcher sends SIGKILL to both followers

	lowMatch   fault = "low-match"   // the leader sets matchIndex one too low
	keptVote   fault = "kept-vote"   // votedFor is not cleared in a new term, and the launcher stops the leader
	lostWakeup fault = "lost-wakeup" // the client that waits for an entry is not woken when it is applied

	// Writes keep succeeding with these. They do harm when raftdiag stress kills nodes.
	forgottenLog fault = "forgotten-log" // new entries are not stored
	earlyAnswer  fault = "early-answer"  // the leader responds to a write before it commits
	noTruncation fault = "no-truncation" // a follower keeps the entries that conflict with the leader's

	replacedWrite    fault = "replaced-write"    // a client waits long, and is told of success whichever entry is applied at its index
	lazyCatchUp      fault = "lazy-catch-up"     // the leader sends entries only when a client writes
	unloadedSnapshot fault = "unloaded-snapshot" // a follower takes the index of a snapshot, and not its values

	unsyncedLog    fault = "unsynced-log"    // a node replies before it syncs its log, which only a snapshot does
	uncheckedVote  fault = "unchecked-vote"  // a voter does not compare the candidate's log with its own
	rejectedCommit fault = "rejected-commit" // a follower takes the commit index from an append that it rejects

	deposedRead fault = "deposed-read" // a leader serves linearizable reads without confirming that it still leads
)

var faults = []fault{
	noFault, omittedEntries, blockedHandler, lostAppends, lostReplies, ignoredAcks, stuckCommit, killedFollowers,
	lowMatch, keptVote, lostWakeup, forgottenLog, earlyAnswer, noTruncation, replacedWrite, lazyCatchUp, unloadedSnapshot, deposedRead,
	unsyncedLog, uncheckedVote, rejectedCommit,
}

func (f *fault) choose(name string) error {
	if !slices.Contains(faults, fault(name)) {
		return fmt.Errorf("want one of %v", faults)
	}
	*f = fault(name)
	return nil
}

// affects reports whether f is bug, and args has an entry that follows the healthy writes.
func (f fault) affects(bug fault, args AppendEntriesArgs) bool {
	return len(args.Entries) > 0 && f.affectsIndex(bug, args.lastIndex())
}

// affectsIndex reports whether f is bug, and index follows the healthy writes.
func (f fault) affectsIndex(bug fault, index int) bool { return f == bug && index > healthyWrites }

// limit returns index. If f is bug, it returns at most the index of the last healthy write.
func (f fault) limit(bug fault, index int) int {
	if f == bug {
		return min(index, healthyWrites)
	}
	return index
}
