package main

import (
	"context"
	"errors"
	"maps"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
)

func (r *Raft) applyLoop() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for !r.stopped {
		if r.applied == r.commit {
			r.committed.Wait()
			continue
		}
		e := r.entry(r.applied + 1)
		if e.Command != nil {
			must(r.store.Apply(e.Command))
		}
		r.applied = e.Index
		r.trace.Applied(int(e.Index)) // raftdiag
		if done := r.waiters[e.Index]; done != nil {
			done <- e
			delete(r.waiters, e.Index)
		}
		r.maybeSnapshot()
	}
}

func (r *Raft) Propose(ctx context.Context, payload []byte) error {
	return r.propose(ctx, func() (Entry, error) { return Entry{Command: payload}, nil })
}

func (r *Raft) AddMember(ctx context.Context, id uint64, addr string) error {
	return r.changeMembers(ctx, func(members map[uint64]string) { members[id] = addr })
}

func (r *Raft) RemoveMember(ctx context.Context, id uint64) error {
	return r.changeMembers(ctx, func(members map[uint64]string) { delete(members, id) })
}

func (r *Raft) changeMembers(ctx context.Context, change func(map[uint64]string)) error {
	return r.propose(ctx, func() (Entry, error) {
		if r.entry(r.commit).Term != r.Term || !maps.Equal(r.members, r.membersAt(r.commit)) {
			return Entry{}, errors.New("an election or a membership change is in progress")
		}
		members := maps.Clone(r.members)
		if change(members); members[r.id] == "" {
			return Entry{}, errors.New("the leader cannot be removed")
		}
		return Entry{Members: members}, nil
	})
}

// propose appends the entry that build returns, and waits until it is applied. It takes mu.
func (r *Raft) propose(ctx context.Context, build func() (Entry, error)) error {
	r.mu.Lock()
	term, index, done := r.Term, r.last().Index+1, make(chan Entry, 1)
	e, err := Entry{}, kv.ErrNotLeader
	if r.leading {
		e, err = build()
	}
	r.trace.Proposed(int(index), int(term), err) // raftdiag
	if err != nil {
		r.mu.Unlock()
		return err
	}
	r.waiters[index] = done
	r.appendEntry(e)
	r.mu.Unlock()

	select {
	case applied := <-done:
		if applied.Term != term {
			return errors.New("another leader replaced the entry")
		}
		return nil
	case <-ctx.Done():
		r.trace.Proposed(int(index), int(term), ctx.Err()) // raftdiag
		return ctx.Err()
	}
}
