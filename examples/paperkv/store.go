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

// A proposal is a command on its way into the log. Its other fields are guarded by the node's lock.
type proposal struct {
	command Command
	index   int // 0 if the node does not lead
	entry   Entry
	applied chan Entry
}

// Put proposes a client's command, and waits until it is applied.
func (r *Raft) Put(command Command, outcome *Outcome) error {
	r.logger.Info("proposing")
	p := &proposal{command: command, applied: make(chan Entry, 1)}
	r.proposals <- p

	r.mu.Lock()
	r.appendProposals()
	index, entry, applied := p.index, p.entry, p.applied
	r.mu.Unlock()

	if index == 0 {
		*outcome = notLeader
		r.logger.Info("proposal failed", "error", *outcome)
		return nil
	}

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

// appendProposals takes all that have arrived while the lock was held, so that they share one sync.
func (r *Raft) appendProposals() {
	var batch []*proposal
	for range len(r.proposals) {
		batch = append(batch, <-r.proposals)
	}
	if len(batch) == 0 || r.role != leader {
		return
	}

	for _, p := range batch {
		p.entry = Entry{Term: r.currentTerm, Command: p.command}
		r.log = append(r.log, p.entry)
		p.index = r.lastIndex()
	}
	r.persist()

	for _, p := range batch {
		if r.fault.affectsIndex(earlyAnswer, p.index) {
			p.applied <- p.entry
		} else {
			r.waiting[p.index] = p.applied
		}
		r.logger.Info("proposed", "index", p.index, "term", p.entry.Term)
	}
	r.replicate()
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
