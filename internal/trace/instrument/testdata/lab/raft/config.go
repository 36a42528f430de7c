package raft

import (
	"sync"
	"testing"
	"time"

	"lab/labrpc"
)

type Persister struct {
	mu    sync.Mutex
	state []byte
}

func (p *Persister) Save(state, _ []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.state = state
}

func (p *Persister) ReadRaftState() []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.state
}

// A config is a cluster under test. Its methods have the names that the course's have.
type config struct {
	t       *testing.T
	mu      sync.Mutex
	nodes   []*Raft
	isCut   map[int]bool
	applied map[int]int // the highest index, by node
	inboxes []chan ApplyMsg
}

func newConfig(t *testing.T, size int) *config {
	c := &config{t: t, nodes: make([]*Raft, size), isCut: map[int]bool{}, applied: map[int]int{}}
	for id := range c.nodes {
		c.start1(id, nil)
	}
	time.Sleep(time.Second)
	return c
}

func (c *config) locked(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
}

func (c *config) start1(id int, state []byte) {
	var ends []*labrpc.ClientEnd
	for peer := range c.nodes {
		peer := peer
		ends = append(ends, &labrpc.ClientEnd{Dial: func() (server interface{}) {
			c.locked(func() {
				if !c.isCut[id] && !c.isCut[peer] {
					server = c.nodes[peer]
				}
			})
			return server
		}})
	}
	inbox := make(chan ApplyMsg)
	node := Make(ends, id, &Persister{state: state}, inbox)
	c.locked(func() { c.nodes[id], c.inboxes = node, append(c.inboxes, inbox) })
	c.connect(id)
	go func() {
		for m := range inbox {
			c.locked(func() { c.applied[id] = m.CommandIndex + m.SnapshotIndex })
			if m.CommandValid && m.CommandIndex%4 == 0 {
				node.Snapshot(m.CommandIndex, nil)
			}
			time.Sleep(25 * time.Millisecond) // so that some sends time out
		}
	}()
	time.Sleep(37 * time.Microsecond) // so that no two nodes, nor the test, act at the same instant
}

func (c *config) connect(id int)    { c.locked(func() { c.isCut[id] = false }) }
func (c *config) disconnect(id int) { c.locked(func() { c.isCut[id] = true }) }

func (c *config) crash1(id int) []byte {
	c.disconnect(id)
	state := c.nodes[id].persister.ReadRaftState()
	time.Sleep(time.Second) // the node keeps running
	c.nodes[id].Kill()
	time.Sleep(23 * time.Millisecond) // for its last requests to fail
	return state
}

func (c *config) cleanup() {
	for _, node := range c.nodes {
		node.Kill()
	}
	time.Sleep(time.Second)
	for _, inbox := range c.inboxes {
		close(inbox)
	}
}

// submit offers commands to the connected nodes, and checks how many apply the last.
func (c *config) submit(want int, commands ...interface{}) {
	c.t.Helper()
	last, got := 0, 0
	for _, command := range commands {
		for id, node := range c.nodes {
			if c.isCut[id] {
				continue
			}
			if index, _, ok := node.Start(command); ok {
				last = index
			}
		}
	}
	time.Sleep(2 * time.Second)
	c.locked(func() {
		for _, index := range c.applied {
			if index == last {
				got++
			}
		}
	})
	if got != want {
		c.t.Fatalf("%d nodes applied entry %d, want %d", got, last, want)
	}
}
