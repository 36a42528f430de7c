//go:build unix

package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"regexp"
	"syscall"
	"testing"
	"time"
)

// A watchedCluster is the nodes, a client, and the lines of raftdiag watch about their log.
type watchedCluster struct {
	*testing.T
	processes map[int]*process
	client    client
	lines     chan string
}

// TestWatched gives the running nodes one fault after another. Each lasts until watch has announced it.
func TestWatched(t *testing.T) {
	t.Parallel()
	c := startWatched(t)
	c.write(5 * healthyWrites)

	followers := c.followers()
	c.signal(syscall.SIGSTOP, followers...)
	c.await(`DOWN +(begins|cause): `)
	c.signal(syscall.SIGCONT, followers...)
	c.await(`RECOVERED +ended `)

	c.write(healthyWrites)
	follower := c.followers()[0]
	c.signal(syscall.SIGKILL, follower)
	c.await(fmt.Sprintf(`IMPAIRED +(begins|cause): .*[Nn]ode %d\b`, follower))
}

func startWatched(t *testing.T) *watchedCluster {
	server, watch := build(t, "."), command(t, buildRaftdiag(t), "watch")
	input, log, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer input.Close()
	defer log.Close()

	watch.Stdin = input
	output := bufio.NewScanner(start(t, watch))
	c := &watchedCluster{T: t, processes: map[int]*process{}, lines: make(chan string, 100)}
	go func() {
		defer close(c.lines)
		for output.Scan() {
			c.lines <- output.Text()
		}
	}()

	t.Cleanup(func() {
		for _, p := range c.processes {
			_ = p.cmd.Process.Kill() // a paused node would not notice the end of its input
		}
		stopAll(c.processes)
		_ = watch.Wait() // the end of the test has killed it
	})

	nodes, err := startAll(c.processes, server, noFault, log)
	if err != nil {
		t.Fatal(err)
	}
	c.client = client{nodes: nodes, leader: 1, logger: newLogger(io.Discard)}
	return c
}

// write returns after some more commits.
func (c *watchedCluster) write(count int) {
	deadline := time.Now().Add(hangTime)
	for goal := c.client.commits + count; c.client.commits < goal; {
		if time.Now().After(deadline) {
			c.Fatal("writes do not commit")
		}
		c.tryWrite()
	}
}

// tryWrite returns after a commit, or after one failure.
func (c *watchedCluster) tryWrite() {
	c.client.failures = maxFailures - 1
	c.client.write(c.Context(), 1)
}

func (c *watchedCluster) followers() []int {
	next := c.client.leader%clusterSize + 1
	return []int{next, next%clusterSize + 1}
}

func (c *watchedCluster) signal(s syscall.Signal, nodes ...int) {
	c.Logf("%v: nodes %v", s, nodes)
	for _, id := range nodes {
		if err := c.processes[id].cmd.Process.Signal(s); err != nil {
			c.Fatal(err)
		}
	}
}

// await keeps writing until watch prints a line that matches a pattern.
func (c *watchedCluster) await(pattern string) {
	for want := regexp.MustCompile(pattern); ; {
		select {
		case line, ok := <-c.lines:
			if !ok {
				c.Fatalf("watch has ended without a line that matches %q", pattern)
			}
			c.Log(line)
			if want.MatchString(line) {
				return
			}
		default:
			c.tryWrite()
		}
	}
}
