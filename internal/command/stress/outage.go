package stress

import (
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/majority"
)

// Each step waits for writes after its faults. They may also stop later, while it waits for something else.

// An outageClock measures for how long the writers have offered writes without a success, in a cluster that has committed since
// the last fault began or ended.
type outageClock struct {
	mu           sync.Mutex
	lastFault    time.Time
	hasCommitted bool      // a write that began after that
	since        time.Time // of the first offer after the last success or rest; zero if there is none
}

func (o *outageClock) noteFault() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.lastFault, o.hasCommitted = time.Now(), false
}

func (o *outageClock) noteSuccess(began time.Time) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.hasCommitted, o.since = o.hasCommitted || began.After(o.lastFault), time.Time{}
}

// noteWriters is called before each turn of the first writer.
func (o *outageClock) noteWriters(areActive bool) {
	o.mu.Lock()
	defer o.mu.Unlock()

	switch {
	case !areActive:
		o.since = time.Time{}
	case o.since.IsZero():
		o.since = time.Now()
	}
}

// findStart returns when the present outage began. ok is false if there is none.
func (o *outageClock) findStart() (since time.Time, ok bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.since, o.hasCommitted && !o.since.IsZero()
}

// checkOutage returns a failure if a fully connected, running majority has taken none of the offered writes for the whole timeout.
func (r *run) checkOutage() error {
	since, isOut := r.clients.outage.findStart()
	if !isOut || time.Since(since) < r.Timeout || r.isAwaitingWrite || r.hasPartialCut {
		return nil
	}

	serving := filter(r.nodes, func(n *node) bool { return n.isUp.Load() && !n.isApart() })
	if !majority.Reached(len(serving), len(r.nodes)) {
		return nil
	}
	return r.describeNoWrites(since, r.Timeout)
}

// expectEndOfOutage waits for a write if the offered ones have stopped succeeding.
func (r *run) expectEndOfOutage() error {
	if since, isOut := r.clients.outage.findStart(); !isOut || time.Since(since) < r.clients.patience() {
		return nil
	}
	return r.expectWrites(1)
}
