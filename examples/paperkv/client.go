package main

import (
	"context"
	"fmt"
	"log/slog"
	"time"
)

const (
	healthyWrites = 10 // before the fault
	laterWrites   = 30
	maxFailures   = 10 // in a row, after which the client gives up
	writeInterval = 50 * time.Millisecond
)

// A client sends one write at a time.
type client struct {
	nodes    connections
	leader   int // a guess, until a write commits
	logger   *slog.Logger
	commits  int
	failures int // since the last commit
}

// write returns after count commits, or when the client gives up. Unlike a duration, neither depends on the machine's load.
func (c *client) write(ctx context.Context, count int) {
	goal := c.commits + count
	for c.commits < goal && c.failures < maxFailures && ctx.Err() == nil {
		command := Command{Key: fmt.Sprint("k", c.commits%10), Value: fmt.Sprint(c.commits)}
		outcome, err := call[Outcome](c.nodes[c.leader], "Raft.Put", command, 10*commitTimeout)

		switch {
		case err != nil:
			c.failures++
			c.logger.Warn("request failed", "key", command.Key, "err", err)
			c.leader = c.leader%clusterSize + 1
			time.Sleep(electionTimeout) // the other nodes may have to elect a leader
		case outcome == notLeader:
			c.leader = c.leader%clusterSize + 1
		case outcome == timedOut:
			c.failures++
		default:
			c.commits++
			c.failures = 0
			c.logger.Info("put succeeded", "key", command.Key)
		}
		time.Sleep(writeInterval)
	}
}
