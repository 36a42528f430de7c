package stress

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

const (
	pollInterval  = 20 * time.Millisecond
	probeInterval = 300 * time.Millisecond // for a condition that reads all logs, or runs clients
)

func (o *Options) grace() time.Duration { return journal.Grace(o.Timeout) }

// poll reports whether a condition comes to hold within limit. It returns an error if the run is interrupted, a node exits, or
// writes have stopped.
func (r *run) poll(limit, interval time.Duration, holds func() (bool, error)) (bool, error) {
	for deadline := time.Now().Add(limit); ; sleep(r.ctx, interval) {
		r.markLogs()
		ok, err := holds()
		if err := cmp.Or(context.Cause(r.ctx), r.checkProcesses(), err); err != nil {
			return false, err
		}
		if err := r.checkOutage(); err != nil {
			return false, err
		}
		if ok || time.Now().After(deadline) {
			return ok, nil
		}
	}
}

// await is poll for a cheap condition.
func (r *run) await(limit time.Duration, holds func() bool) (bool, error) {
	return r.poll(limit, pollInterval, func() (bool, error) { return holds(), nil })
}

// linger waits for d, unless the run is interrupted or a node exits.
func (r *run) linger(d time.Duration) error {
	_, err := r.await(d, func() bool { return false })
	return err
}

// announce prints what a phase is doing, if done is not called within a quarter of the timeout. Few phases of a healthy run take
// that long.
func (r *run) announce(limit time.Duration, format string, args ...any) (done func()) {
	ctx, cancel := context.WithCancel(r.ctx)
	var printing sync.WaitGroup
	printing.Go(func() {
		defer abort.ExitOnPanic()
		if sleep(ctx, r.Timeout/4) {
			fmt.Fprintf(r.Progress, "      %s, for up to %s\n", fmt.Sprintf(format, args...), phrase.Duration(limit))
		}
	})

	return func() {
		cancel()
		printing.Wait()
	}
}

// sleep reports whether d has passed before ctx ended.
func sleep(ctx context.Context, d time.Duration) bool {
	if d <= 0 {
		return ctx.Err() == nil
	}

	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}

// mapInParallel returns the result of do for each item. It runs as many calls at once as there are writers at most.
func mapInParallel[T, R any](items []T, do func(T) R) []R {
	results := make([]R, len(items))

	var next atomic.Int64
	var calls sync.WaitGroup
	for range min(mostWriters, len(items)) {
		calls.Go(func() {
			defer abort.ExitOnPanic()
			for i := int(next.Add(1)) - 1; i < len(items); i = int(next.Add(1)) - 1 {
				results[i] = do(items[i])
			}
		})
	}
	calls.Wait()
	return results
}

// selectInParallel returns the items for which test holds.
func selectInParallel[T any](items []T, test func(T) bool) (selected []T) {
	for i, holds := range mapInParallel(items, test) {
		if holds {
			selected = append(selected, items[i])
		}
	}
	return selected
}

func filter[T any](list []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(x T) bool { return !keep(x) })
}
