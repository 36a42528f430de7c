package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/raftdiag/raftdiag/examples/internal/kv"
	"github.com/raftdiag/raftdiag/rafttrace"
)

// TestAcknowledgedWritesSurvive checks only the stores. The first line adds the checks of Raft's rules.
func TestAcknowledgedWritesSurvive(t *testing.T) {
	rafttrace.Test(t) // raftdiag

	synctest.Test(t, func(t *testing.T) { // on a simulated clock
		c := newCluster(t)
		c.write(3)

		// A follower receives nothing, misses writes and campaigns.
		follower := c.leader()%3 + 1
		c.configure(20*time.Millisecond, func(_, to uint64) bool { return to == follower })
		c.write(1)
		time.Sleep(3 * electionTimeout)

		// The leader is partitioned with an entry that cannot commit, and a slow network splits the votes.
		c.configure(20*time.Millisecond, nil)
		c.write(1)
		leader := c.leader()
		c.configure(electionTimeout/2, func(from, to uint64) bool { return from == leader || to == leader })
		c.put(leader, "unacknowledged")
		time.Sleep(5 * electionTimeout)
		c.configure(electionTimeout/2, nil)
		time.Sleep(2 * electionTimeout)
		c.configure(20*time.Millisecond, nil)
		c.write(1)

		for id := range c.peers {
			c.restart(id)
			c.write(1)
		}
		time.Sleep(3 * electionTimeout)
		for id := range c.peers {
			values := c.node(id).store.Snapshot()
			for _, key := range c.acknowledged {
				if _, ok := values[key]; !ok {
					t.Errorf("node %d has lost key %s", id, key)
				}
			}
		}
	})
}

// A cluster is three nodes in one process, on a network that delays, reorders and drops messages.
type cluster struct {
	t     *testing.T
	peers map[uint64]string
	dirs  map[uint64]string

	mu           sync.Mutex
	nodes        map[uint64]*Raft
	delay        time.Duration              // the most that a message takes
	drops        func(from, to uint64) bool // nil drops nothing
	acknowledged []string
}

func newCluster(t *testing.T) *cluster {
	c := &cluster{t: t, peers: map[uint64]string{1: "1", 2: "2", 3: "3"}, dirs: map[uint64]string{}, nodes: map[uint64]*Raft{}}
	c.configure(20*time.Millisecond, nil)
	for id := range c.peers {
		c.dirs[id] = t.TempDir()
		c.restart(id)
	}
	t.Cleanup(func() {
		for id := range c.peers {
			c.node(id).Stop()
		}
		time.Sleep(2 * rpcTimeout) // for the messages in flight
	})
	return c
}

func (c *cluster) node(id uint64) *Raft {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.nodes[id]
}

func (c *cluster) restart(id uint64) {
	if old := c.node(id); old != nil {
		old.Stop()
	}
	time.Sleep(rand.N(heartbeatInterval)) // so that the nodes do not tick together
	r := start(kv.Config{ID: id, Dir: c.dirs[id], Peers: c.peers, SnapshotEvery: 10}, c.send)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.nodes[id] = r
}

func (c *cluster) configure(delay time.Duration, drops func(from, to uint64) bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.delay, c.drops = delay, drops
}

// travels waits for one message, and reports whether it arrives.
func (c *cluster) travels(from, to uint64) bool {
	c.mu.Lock()
	delay, drops := c.delay, c.drops
	c.mu.Unlock()
	time.Sleep(time.Millisecond + rand.N(delay))
	return drops == nil || !drops(from, to)
}

func (c *cluster) send(addr, _ string, args request, reply *Reply) (err error) {
	from, _ := args.origin()
	to := uint64(addr[0] - '0')
	if !c.travels(from, to) || c.node(to) == nil {
		return errors.New("request dropped")
	}
	switch args := args.(type) {
	case VoteArgs:
		err = c.node(to).RequestVote(args, reply)
	case AppendArgs:
		err = c.node(to).AppendEntries(args, reply)
	case SnapshotArgs:
		err = c.node(to).InstallSnapshot(args, reply)
	}
	if err == nil && !c.travels(to, from) {
		return errors.New("response dropped")
	}
	return err
}

// leader waits for a leader, and returns the one with the highest term.
func (c *cluster) leader() (leader uint64) {
	for range 300 {
		var term uint64
		for id := range c.peers {
			if s := c.node(id).Status(); s.Leader && s.Term > term {
				leader, term = id, s.Term
			}
		}
		if leader != 0 {
			return leader
		}
		time.Sleep(heartbeatInterval)
	}
	c.t.Fatal("no leader")
	return 0
}

// put writes a key on one node, and reports whether the write was acknowledged.
func (c *cluster) put(id uint64, key string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), kv.Timeout)
	defer cancel()
	if c.node(id).Propose(ctx, fmt.Appendf(nil, `{"Key":%q}`, key)) != nil {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.acknowledged = append(c.acknowledged, key)
	return true
}

// write has several clients put a new key at once, and tries again until one succeeds.
func (c *cluster) write(clients int) {
	for range 20 {
		leader, before := c.leader(), len(c.acknowledged)
		var wg sync.WaitGroup
		for range clients {
			wg.Go(func() { c.put(leader, fmt.Sprint(rand.Uint64())) })
			time.Sleep(5 * time.Millisecond)
		}
		if wg.Wait(); len(c.acknowledged) > before {
			return
		}
		time.Sleep(heartbeatInterval)
	}
	c.t.Fatal("no write succeeds")
}
