package stress

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/internal/process/abort"
	"github.com/raftdiag/raftdiag/internal/stress/journal"
)

const (
	mostWriters   = 6
	writeInterval = 100 * time.Millisecond

	// neverWritten precedes the first $N. All have six digits, so a search for one does not match another.
	neverWritten = 100_000

	// mostOutput is how many bytes of a client's output are kept.
	mostOutput = 1000
)

// A write is one run of the write command.
type write struct {
	n            int
	node         *node
	began, ended time.Time // ended is zero while it runs
	result
}

// A result is how a client's command ended.
type result struct {
	ok, isTimedOut bool
	output         string // with the exit status
}

// clients run the user's commands.
type clients struct {
	*Options
	ctx     context.Context
	abort   context.CancelCauseFunc // ends the run
	nodes   []*node
	journal *journal.Writer
	writers atomic.Int32 // how many are to write now
	running sync.WaitGroup

	mu      sync.Mutex
	writes  []write       // by $N
	fastest time.Duration // of those that succeeded
}

// A head keeps the first bytes that are written to it.
type head []byte

func (h *head) Write(p []byte) (int, error) {
	*h = append(*h, p[:min(len(p), mostOutput-len(*h))]...)
	return len(p), nil
}

// call runs a command for a node and a $N.
func (c *clients) call(command string, target *node, n int) result {
	var output head
	g, err := startGroup(shellCommand(command, fmt.Sprint("I=", target.position), fmt.Sprint("N=", n)), &output)
	if err != nil {
		c.abort(fmt.Errorf("start a client: %w", err))
		return result{isTimedOut: true}
	}

	r, status := result{isTimedOut: true}, "no exit within "+c.Timeout.String()
	select {
	case <-g.exited:
		r, status = result{ok: g.command.ProcessState.Success()}, g.command.ProcessState.String()
	case <-time.After(c.Timeout):
	case <-c.ctx.Done():
	}

	g.close()
	text := strings.Join(strings.Fields(string(output)), " ")
	r.output = fmt.Sprintf("I=%d N=%d, %s: %s", target.position, n, status, cmp.Or(text, "no output"))
	return r
}

// begin starts a write. The channel gets whether it succeeded.
func (c *clients) begin(target *node) <-chan bool {
	c.mu.Lock()
	defer c.mu.Unlock()

	i := len(c.writes)
	w := write{n: neverWritten + 1 + i, node: target, began: time.Now()}
	c.writes = append(c.writes, w)

	done := make(chan bool, 1)
	c.running.Go(func() {
		defer abort.ExitOnPanic()
		w.result = c.call(c.Write, target, w.n)
		w.ended = time.Now()
		c.journal.Add(journal.Record{Kind: journal.Wrote, N: w.n, Nodes: []string{target.name}, Since: w.began.UTC(), OK: w.ok})

		c.mu.Lock()
		defer c.mu.Unlock()
		c.writes[i] = w
		if took := w.ended.Sub(w.began); w.ok {
			c.fastest = min(cmp.Or(c.fastest, took), took)
		}
		done <- w.ok
	})
	return done
}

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

// try reports whether a write to a node succeeds promptly. A slow one keeps running while the writer turns to the next node, so that
// a node that hangs holds up no writer, and a late acknowledgement still counts.
func (c *clients) try(target *node) bool {
	// A paused node gets one write, which it handles with outdated state when it resumes.
	if target.isPaused.Load() && len(c.list(func(w write) bool { return w.node == target && w.ended.IsZero() })) == 0 {
		c.begin(target)
	}
	if !target.isRunning() {
		return false
	}

	// A client such as a JVM may take seconds for each write.
	c.mu.Lock()
	patience := time.Second + 2*c.fastest
	c.mu.Unlock()

	select {
	case ok := <-c.begin(target):
		return ok
	case <-time.After(patience):
		return false
	}
}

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

// describeFailures returns the last output of a write at each node, since only one of them is the leader's.
func (c *clients) describeFailures() string {
	var outputs []string
	for _, n := range c.nodes {
		if ended := c.list(func(w write) bool { return w.node == n && !w.ended.IsZero() }); len(ended) > 0 {
			outputs = append(outputs, ended[len(ended)-1].output)
		}
	}
	return cmp.Or(strings.Join(outputs, "\n"), "no write command has exited")
}

// selectInParallel returns the items for which test holds. It runs as many tests at once as there are writers at most.
func selectInParallel[T any](items []T, test func(T) bool) (selected []T) {
	for batch := range slices.Chunk(items, mostWriters) {
		var tests sync.WaitGroup
		holds := make([]bool, len(batch))
		for i, item := range batch {
			tests.Go(func() {
				defer abort.ExitOnPanic()
				holds[i] = test(item)
			})
		}
		tests.Wait()

		for i, item := range batch {
			if holds[i] {
				selected = append(selected, item)
			}
		}
	}
	return selected
}

func numbersOf(writes []write) (numbers []int) {
	for _, w := range writes {
		numbers = append(numbers, w.n)
	}
	return numbers
}
