package main

import (
	"errors"
	"time"
)

var (
	errNotFound    = errors.New("not found")
	errNotLeader   = errors.New("not leader")
	errNotReady    = errors.New("nothing is committed in this term yet")
	errUnconfirmed = errors.New("no majority has confirmed the leader")
)

// readLocal returns this node's value, which may be stale.
func (r *Raft) readLocal(key string) (string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.lookUp(key)
}

func (r *Raft) lookUp(key string) (string, error) {
	if value, ok := r.values[key]; ok {
		return value, nil
	}
	return "", errNotFound
}

// readLinearizable follows section 8 of the paper. It need not wait for the state machine, since commit applies each entry at once.
func (r *Raft) readLinearizable(key string) (string, error) {
	r.mu.Lock()
	if err := r.checkReadiness(); err != nil {
		r.mu.Unlock()
		return "", err
	}

	value, err := r.lookUp(key)
	if r.fault == deposedRead {
		r.mu.Unlock()
		return value, err
	}

	// If a majority is still in this term, no later leader had committed anything when the value was read.
	followed := make(chan struct{}, len(r.peers))
	for peer, next := range r.nextIndex {
		if next > r.snapshot.Index {
			r.sendAppend(peer, nil, followed)
		}
	}
	r.mu.Unlock()

	timeout := time.After(commitTimeout)
	for range r.majority() - 1 {
		select {
		case <-followed:
		case <-timeout:
			return "", errUnconfirmed
		}
	}
	return value, err
}

// checkReadiness returns an error unless this node leads, and knows all that was committed before its term.
func (r *Raft) checkReadiness() error {
	switch {
	case r.role != leader:
		return errNotLeader
	case r.commitIndex < r.lastIndex() && r.entry(r.commitIndex).Term != r.currentTerm:
		return errNotReady
	}
	return nil
}
