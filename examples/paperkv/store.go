package main

import (
	"fmt"
	"hash/crc32"
	"time"
)

const commitTimeout = 400 * time.Millisecond

// A Command sets a key.
type Command struct {
	Key   string
	Value string
}

func (c Command) hash() uint32 { return crc32.ChecksumIEEE(fmt.Appendf(nil, "%q %q", c.Key, c.Value)) }

// An Outcome is the response to a write.
type Outcome string

const (
	committed Outcome = "committed"
	notLeader Outcome = "not leader"
	timedOut  Outcome = "timed out" // the write may still commit
)

// Put proposes a client's command, and waits until it is applied.
func (r *Raft) Put(command Command, outcome *Outcome) error {
	r.logger.Info("proposing")
	r.mu.Lock()
	if r.role != leader {
		r.mu.Unlock()
		*outcome = notLeader
		r.logger.Info("proposal failed", "error", *outcome)
		return nil
	}

	entry := Entry{Term: r.currentTerm, Command: command}
	r.log = append(r.log, entry)
	r.persist()
	index := r.lastIndex()
	applied := make(chan Entry, 1)
	if r.fault.affectsIndex(earlyAnswer, index) {
		applied <- entry
	} else {
		r.waiting[index] = applied
	}
	r.logger.Info("proposed", "index", index, "term", entry.Term)
	r.replicate()
	r.mu.Unlock()

	timeout, checksEntry := commitTimeout, true
	if r.fault.affectsIndex(replacedWrite, index) {
		timeout, checksEntry = time.Minute, false
	}

	select {
	case got := <-applied:
		*outcome = committed
		if checksEntry && got != entry { // a later leader has replaced it
			*outcome = notLeader
		}
	case <-time.After(timeout):
		*outcome = timedOut
	}

	if *outcome == committed {
		r.logger.Info("proposal done", "index", index)
	} else {
		r.logger.Warn("proposal failed", "index", index, "error", *outcome)
	}
	return nil
}

// commit advances the commit index to index, and applies the entries up to it.
func (r *Raft) commit(index int) {
	r.commitIndex = index
	r.logger.Info("committed", "commit", index)

	for r.lastApplied < r.commitIndex {
		r.lastApplied++
		entry := r.entry(r.lastApplied)
		r.values[entry.Command.Key] = entry.Command.Value
		r.logger.Debug("applied", "index", r.lastApplied, "entry_term", entry.Term, "hash", entry.Command.hash())

		if applied, ok := r.waiting[r.lastApplied]; ok && !r.fault.affectsIndex(lostWakeup, r.lastApplied) {
			applied <- entry
			delete(r.waiting, r.lastApplied)
		}
	}
	r.compact()
}
