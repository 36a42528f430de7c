package stress

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// Overload is no fault of the cluster. Each writer has one write at a time, slow writes halve the number of writers, and an outage
// leaves one.
//
// A fault lands under the full load, which then lasts only for --lag writes. A correct leader may look for the end of a follower's log
// by one index for each heartbeat, so a node that has missed thousands of writes could need minutes.

// DefaultRate is that of --rate.
const DefaultRate = 1000

const (
	mostWriters     = 6  // that run shell commands
	mostFastWriters = 16 // that need no process for a write

	// writeInterval is the rest of a writer that runs shell commands, or is backing off.
	writeInterval = 100 * time.Millisecond

	// writeTick is when fast writers that are held back by the rate try again. They do so together, so that their writes overlap.
	writeTick = 20 * time.Millisecond
)

// A pace says how fast clients may write.
type pace struct {
	isFast  bool // no call needs a process of its own
	limiter *rate.Limiter
	spacing time.Duration // between two writes at the full rate

	mu       sync.Mutex
	heldBack int // how many of mostFastWriters must not write, because of slow or failed writes

	isLimited  bool // the full load ends once writesLeft more have succeeded
	writesLeft int
}

func newPace(writesPerSecond int, isFast bool) *pace {
	perSecond := cmp.Or(writesPerSecond, DefaultRate)
	const burstsPerSecond = 10 // so that a busy machine, which wakes the writers late, does not lower the rate
	return &pace{isFast: isFast, spacing: time.Second / time.Duration(perSecond),
		limiter: rate.NewLimiter(rate.Limit(perSecond), max(perSecond/burstsPerSecond, 1))}
}

// usualWriters is how many write unless a step says otherwise.
func (p *pace) usualWriters() int {
	if p.isFast {
		return mostFastWriters
	}
	return 1
}

func (p *pace) allWriters() int { return max(p.usualWriters(), mostWriters) }

// easeAfter leaves a light load, of one writer that rests, once some more writes have succeeded.
func (p *pace) easeAfter(writes int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.isLimited, p.writesLeft = true, writes
}

func (p *pace) restoreLoad() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.isLimited = false
}

func (p *pace) countSuccess() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.writesLeft--
}

func (p *pace) isEased() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.isLimited && p.writesLeft <= 0
}

// noteFault limits the load at the first of several faults.
func (p *pace) noteFault(lag int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.isLimited {
		p.isLimited, p.writesLeft = true, lag
	}
}

// isFull reports whether clients go on without a rest.
func (p *pace) isFull() bool { return p.isFast && !p.isEased() }

func (p *pace) countAllowed() int {
	if p.isEased() {
		return 1
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	return mostFastWriters - p.heldBack
}

// adjust sets how many writers are allowed, of which there is always one.
func (p *pace) adjust(next func(allowed int) int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.heldBack = mostFastWriters - min(max(next(mostFastWriters-p.heldBack), 1), mostFastWriters)
}

// A writer stays with a node for as long as its writes succeed promptly.
type writer struct {
	*clients
	slot, turn int
	refusals   int             // nodes in a row that have not taken a write
	slow       []<-chan result // writes that it has left running
}

// startWriters starts all writers, of which c.writers are active.
func (c *clients) startWriters() {
	for slot := range c.pace.allWriters() {
		c.running.Go(func() {
			defer abort.ExitOnPanic()
			w := &writer{clients: c, slot: slot, turn: slot}
			for rest := writeInterval; sleep(c.ctx, rest); {
				rest = w.takeTurn()
			}
		})
	}
}

// useWriters sets how many writers are active, until restore is called.
func (c *clients) useWriters(count int) (restore func()) {
	before := c.writers.Swap(int32(count))
	return func() { c.writers.Store(before) }
}

// beginWriting turns the usual writers on.
func (c *clients) beginWriting() { c.useWriters(c.pace.usualWriters()) }

// takeTurn makes at most one write, and returns how long to rest.
func (w *writer) takeTurn() (rest time.Duration) {
	// A write that was lost in an election may hang until the timeout. So the first writer never waits for those, and the others do.
	const mostSlow = 2
	w.slow = slices.DeleteFunc(w.slow, func(c <-chan result) bool { return len(c) > 0 })
	isOverdrawn := w.slot > 0 && len(w.slow) >= mostSlow

	if w.slot == 0 {
		w.outage.noteWriters(w.writers.Load() > 0)
	}

	switch {
	case isOverdrawn, w.slot >= min(int(w.writers.Load()), w.pace.countAllowed()):
		return writeInterval
	case !w.pace.limiter.Allow():
		return time.Until(time.Now().Truncate(writeTick).Add(writeTick))
	}

	began := time.Now()
	ok := w.try(w.nodes[w.turn%len(w.nodes)])
	if rest = w.backOff(ok, time.Since(began)); !w.pace.isFull() {
		return writeInterval
	}
	return rest
}

// backOff adapts the load to the end of a write, and returns how long a fast writer rests.
func (w *writer) backOff(ok bool, took time.Duration) (rest time.Duration) {
	if ok {
		w.refusals = 0
	} else {
		w.refusals++
		w.turn++
	}

	// A queue of a quarter of a second would delay the heartbeats of many servers by an election timeout.
	slow := w.patience()
	if w.pace.isFast {
		slow /= 8
	}

	switch {
	case w.refusals >= len(w.nodes):
		w.pace.adjust(func(int) int { return 1 })
		return writeInterval
	case took > slow:
		w.pace.adjust(func(allowed int) int { return allowed / 2 })
		return min(took, writeInterval)
	case ok:
		w.pace.adjust(func(allowed int) int { return allowed + 1 })
	}
	return 0
}

// try reports whether a write to a node succeeds promptly. A slow one keeps running while the writer turns to the next node, so that
// a node that hangs holds up no writer, and a late acknowledgement still counts.
func (w *writer) try(target *node) bool {
	// A paused node gets one write, which it handles with outdated state when it resumes. A node that is cut off gets one at a time.
	// Its success may be that of a redirect, or of a write that will be lost, so no writer stays with it.
	if target.isApart() && target.openWrites.Load() == 0 {
		w.begin(target)
	}
	if target.isApart() || !target.isUp.Load() || target.isOther.Load() {
		return false
	}

	done := w.begin(target)
	select {
	case r := <-done:
		return r.ok
	case <-time.After(w.patience()):
		w.slow = append(w.slow, done)
		return false
	}
}

// loadCluster returns while writes are in flight, so that the next fault lands among them. It does nothing if the step wants no writes,
// or none can succeed.
func (r *run) loadCluster() error {
	c := r.clients
	newest, hasSucceeded := c.lastAcknowledged()
	isServing := func(n *node) bool { return n.isUp.Load() && !n.isApart() }
	if !hasSucceeded || c.writers.Load() == 0 || 2*len(filter(r.nodes, isServing)) <= len(r.nodes) {
		return nil
	}

	// After a read-back, it takes a few rests until all writers are at work again, and queues have formed.
	if c.pace.isFull() {
		if err := r.linger(5 * writeInterval); err != nil {
			return err
		}
		newest, _ = c.lastAcknowledged()
	}

	// The writers may all be resting. The fault may hit any phase of these writes.
	if isServing(newest.node) {
		for range someWrites {
			c.pace.limiter.Reserve()
			c.begin(newest.node)
		}
		if pause := rand.N(c.writeTime()/2 + 1); pause > time.Millisecond { // a shorter sleep may outlast them
			sleep(r.ctx, pause)
		}
	}
	return nil
}
