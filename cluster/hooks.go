package cluster

import (
	"context"
	"slices"
	"sync"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// A chain is a list of hooks that are called in order.
type chain[F any] struct {
	mu    sync.RWMutex
	links []*F
}

// add appends f and returns a function that removes it.
func (c *chain[F]) add(f F) (remove func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	link := &f
	c.links = append(slices.Clip(c.links), link)
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.links = slices.DeleteFunc(slices.Clone(c.links), func(l *F) bool { return l == link })
	}
}

func (c *chain[F]) all() []*F {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.links
}

// hooks are the points at which an application around Raft can go wrong. They belong to the host, so they survive restarts.
type hooks struct {
	drains   chain[func(group string) bool]                            // false: Ready is not consumed
	taken    chain[func(group string, rd *raft.Ready)]                 // modifies a Ready before it is logged
	leaves   chain[func(group string, m raftpb.Message) bool]          // false: the message gets lost before the transport
	refuses  chain[func(group string, m raftpb.Message) error]         // the transport rejects the message
	steps    chain[func(group string, m raftpb.Message) (bool, error)] // false: the message is not stepped; any error is logged
	stores   chain[func(group string) bool]                            // false: entries are not appended
	hards    chain[func(group string) bool]                            // false: the HardState is not written
	stored   chain[func(group string, s *store, commit uint64)]        // after storage took a Ready
	disk     chain[func(group string) (time.Duration, error)]          // delay and failure of a write
	applies  chain[func(ctx context.Context, group string)]            // blocks the state machine
	notifies chain[func(group string) bool]                            // false: the client is not notified
	takes    chain[func(group string, leads bool) error]               // refuses a proposal
}

func allow[F any](c *chain[F], ask func(F) bool) bool {
	for _, f := range c.all() {
		if !ask(*f) {
			return false
		}
	}
	return true
}

// A gate blocks callers of pass while it is closed.
type gate struct {
	mu     sync.Mutex
	shut   int
	opened notifier
}

// close shuts the gate until the returned function is called.
func (g *gate) close() (reopen func()) {
	g.mu.Lock()
	defer g.mu.Unlock()

	g.shut++
	var once sync.Once
	return func() {
		once.Do(func() {
			g.mu.Lock()
			g.shut--
			g.mu.Unlock()
			g.opened.broadcast()
		})
	}
}

func (g *gate) closed() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.shut > 0
}

// pass waits while the gate is shut; false if ctx ended first.
func (g *gate) pass(c clock, ctx context.Context) bool {
	if !g.closed() {
		return ctx.Err() == nil
	}
	return c.await(ctx, never, &g.opened, func() bool { return !g.closed() }) && ctx.Err() == nil
}
