// This file lets a deadlocked program end as it does without the probes: see host.MayReportDeadlock.

package probe

import "github.com/raftdiag/raftdiag/internal/trace/inject/host"

// The watchdog rests once no mutex has been locked for some seconds, which is long enough for its dumps. The next lock wakes it.
const ticksBeforeRest = 20

var restingWatchdog *watchdog

// rests reports whether this tick is the last one before the next lock.
func (w *watchdog) rests() bool {
	w.quietTicks++
	if count := lockCount(); count != w.lastLockCount {
		w.lastLockCount = count
		w.quietTicks = 0
	}
	if w.quietTicks < ticksBeforeRest || !host.MayReportDeadlock() {
		return false
	}

	w.quietTicks = 0
	acquire()
	restingWatchdog = w
	release()
	return true
}

//go:norace
func lockCount() int {
	acquire()
	defer release()
	return holds.lockCount
}

//go:norace
func wakeWatchdog() {
	// A stale read only delays this to the next lock. A timer that starts in a synctest bubble would belong to it.
	if restingWatchdog == nil || host.IsClockSimulated() {
		return
	}

	acquire()
	w := restingWatchdog
	restingWatchdog = nil
	release()

	if w != nil {
		w.scheduleTick()
	}
}
