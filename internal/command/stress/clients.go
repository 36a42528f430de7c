package stress

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

const (
	mostWriters   = 6
	writeInterval = 100 * time.Millisecond

	// mostErrors bounds the distinct errors that the journal quotes, in case each has a word of its own.
	mostErrors = 200
)

// A write is one run of the write command.
type write struct {
	n            int
	node         *node
	began, ended time.Time // ended is zero while it runs
	result
}

// clients run the user's commands.
type clients struct {
	*Options
	ctx      context.Context
	abort    context.CancelCauseFunc // ends the run
	nodes    []*node                 // all processes; those that turn out to be no members get no calls
	journal  *journal.Writer
	workload workload
	writers  atomic.Int32 // how many are to write now
	numbered atomic.Int64 // the writes so far, including the puts of the registers
	running  sync.WaitGroup
	network  atomic.Pointer[network.Network] // for partitions; nil while commands run at home

	mu           sync.Mutex
	writes       []write        // by $N
	fastest      time.Duration  // of those that succeeded
	endings      map[ending]int // of failed calls, numbered from 1
	hasSucceeded map[journal.Kind]bool
}

// flagOf returns the flag that has the command for writes or for reads.
func (o *Options) flagOf(kind journal.Kind) string {
	switch {
	case kind == journal.Put, kind == journal.Wrote && o.HasKeys:
		return "--put"
	case kind == journal.Wrote:
		return "--write"
	case o.HasKeys:
		return "--get"
	}
	return "--read"
}

// record adds a call to the journal. It ends the run if the command has never worked, and the shell cannot run it.
func (c *clients) record(kind journal.Kind, target *node, x item, began time.Time, r result) {
	c.mu.Lock()
	defer c.mu.Unlock()

	record := journal.Record{Kind: kind, N: x.n, Nodes: []string{target.name}, Since: began.UTC(), OK: r.ok}
	if c.HasKeys {
		record.Key = x.key
	}
	if r.code != noExit {
		record.Exit = &r.code
	}
	if !r.ok {
		record.Ending, record.Output = c.numberEnding(r)
	}
	c.journal.Add(record)

	c.hasSucceeded[kind] = c.hasSucceeded[kind] || r.ok
	if r.isUnrunnable() && !c.hasSucceeded[kind] {
		c.abort(exit.Usagef("%s cannot be run: %q (hint: it runs under /bin/sh, in the working folder)",
			c.flagOf(kind), secrets.Hide(r.output)))
	}
}

// numberEnding returns the number of a failed call's ending, and its output if the journal is to quote that. It needs c.mu.
func (c *clients) numberEnding(r result) (number int, quote string) {
	end := r.ending()
	if number, isKnown := c.endings[end]; isKnown {
		return number, ""
	}

	number = len(c.endings) + 1
	c.endings[end] = number
	if number > mostErrors {
		return number, ""
	}
	return number, r.text
}

// read looks for a write through a node. It may take until deadline, and always for the grace.
func (c *clients) read(target *node, n int, deadline time.Time) result {
	if c.ctx.Err() != nil {
		return result{code: noExit}
	}

	began, x := time.Now(), c.workload.item(n)
	r := c.call(c.Read, target, x, max(time.Until(deadline), c.grace()))
	if c.HasKeys {
		r.ok = r.ok && slices.Contains(r.values, n)
	}
	c.record(journal.ReadFrom, target, x, began, r)
	return r
}

// begin starts a write that may take until the timeout. The channel gets its result.
func (c *clients) begin(target *node) <-chan result { return c.beginWithin(target, c.Timeout) }

func (c *clients) beginWithin(target *node, limit time.Duration) <-chan result {
	c.mu.Lock()
	defer c.mu.Unlock()

	i, x := len(c.writes), c.workload.item(c.takeNumber())
	w := write{n: x.n, node: target, began: time.Now()}
	c.writes = append(c.writes, w)

	done := make(chan result, 1)
	c.running.Go(func() {
		defer abort.ExitOnPanic()
		w.result = c.call(c.Write, target, x, limit)
		w.ended = time.Now()
		c.record(journal.Wrote, target, x, w.began, w.result)

		c.mu.Lock()
		defer c.mu.Unlock()
		c.writes[i] = w
		if took := w.ended.Sub(w.began); w.ok {
			c.fastest = min(cmp.Or(c.fastest, took), took)
		}
		done <- w.result
	})
	return done
}

// takeNumber returns a new $N.
func (c *clients) takeNumber() int { return c.workload.first + int(c.numbered.Add(1)) - 1 }

// startWriters starts all writers, of which c.writers are active.
func (c *clients) startWriters() {
	for slot := range mostWriters {
		c.running.Go(func() {
			defer abort.ExitOnPanic()
			for turn := slot; sleep(c.ctx, writeInterval); {
				if slot < int(c.writers.Load()) && !c.try(c.nodes[turn%len(c.nodes)]) {
					turn++
				}
			}
		})
	}
}

// useWriters sets how many writers are active, until restore is called.
func (c *clients) useWriters(count int) (restore func()) {
	before := c.writers.Swap(int32(count))
	return func() { c.writers.Store(before) }
}

// try reports whether a write to a node succeeds promptly. A slow one keeps running while the writer turns to the next node, so that
// a node that hangs holds up no writer, and a late acknowledgement still counts.
func (c *clients) try(target *node) bool {
	// A paused node gets one write, which it handles with outdated state when it resumes. A node that is cut off gets one at a time.
	// Its success may be that of a redirect, or of a write that will be lost, so no writer stays with it.
	isApart := target.isPaused.Load() || target.isCutOff.Load()
	if isApart && len(c.list(func(w write) bool { return w.node == target && w.ended.IsZero() })) == 0 {
		c.begin(target)
	}
	if isApart || !target.isUp.Load() || target.isOther.Load() {
		return false
	}
	return c.probe(target, c.patience()).ok
}

// probe returns the result of a write, or noExit if that takes longer than wait. The write then keeps running.
func (c *clients) probe(target *node, wait time.Duration) result {
	select {
	case r := <-c.begin(target):
		return r
	case <-time.After(wait):
		return result{code: noExit}
	}
}

// writeTime returns how long a write takes while nothing is wrong. A client such as a JVM may take seconds.
func (c *clients) writeTime() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return 2 * c.fastest
}

// patience returns the time after which a write counts as slow.
func (c *clients) patience() time.Duration { return time.Second + c.writeTime() }

func (c *clients) list(keep func(write) bool) []write {
	c.mu.Lock()
	defer c.mu.Unlock()
	return filter(c.writes, keep)
}

func (c *clients) acknowledged() []write { return c.acknowledgedSince(time.Time{}) }

// acknowledgedSince returns the writes that began after t and have succeeded.
func (c *clients) acknowledgedSince(t time.Time) []write {
	return c.list(func(w write) bool { return w.ok && w.began.After(t) })
}

// servedSince is acknowledgedSince without the writes through a node that is cut off.
func (c *clients) servedSince(t time.Time) []write {
	return filter(c.acknowledgedSince(t), func(w write) bool { return !w.node.isCutOff.Load() })
}

// describeFailures returns the last output of a write after t at each of some nodes, since only one of them is the leader's.
func (c *clients) describeFailures(nodes []*node, t time.Time) string {
	var outputs []string
	for _, n := range nodes {
		if ended := c.list(func(w write) bool { return w.node == n && !w.ok && w.ended.After(t) }); len(ended) > 0 {
			outputs = append(outputs, ended[len(ended)-1].output)
		}
	}
	return cmp.Or(strings.Join(outputs, "\n"), "no write command has exited")
}

func numbersOf(writes []write) (numbers []int) {
	for _, w := range writes {
		numbers = append(numbers, w.n)
	}
	return numbers
}
