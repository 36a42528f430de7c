// This file lets a deadlocked program end as it does without the probes.

package probe

import (
	raftdiagOS "os"
	raftdiagStrings "strings"
	raftdiagTime "time"
)

// The runtime reports "all goroutines are asleep" only if no timer is pending. So the watchdog rests once no mutex has been
// locked for some seconds, which is long enough for its dumps, and the next lock wakes it.
const raftdiagTicksBeforeRest = 20

var raftdiagRestingWatchdog *raftdiagLockWatchdog

// rests reports whether this tick is the last one before the next lock.
func (w *raftdiagLockWatchdog) rests() bool {
	count := raftdiagLockCount()
	w.quietTicks++
	if count != w.lastCount {
		w.lastCount, w.quietTicks = count, 0
	}
	if w.quietTicks < raftdiagTicksBeforeRest || !raftdiagMayReportDeadlock() {
		return false
	}

	w.quietTicks = 0
	raftdiagHide()
	raftdiagRestingWatchdog = w
	raftdiagShow()
	return true
}

//go:norace
func raftdiagLockCount() int {
	raftdiagHide()
	defer raftdiagShow()
	return raftdiagHolds.count
}

// raftdiagMayReportDeadlock is false with the race detector, which turns that report off, and with the timer of go test -timeout.
func raftdiagMayReportDeadlock() bool {
	if raftdiagHasRaceDetector {
		return false
	}
	for _, arg := range raftdiagOS.Args {
		if raftdiagStrings.HasPrefix(arg, "-test.timeout=") && arg != "-test.timeout=0s" {
			return false
		}
	}
	return true
}

//go:norace
func raftdiagWakeWatchdog() {
	// A stale read only delays this to the next lock. A timer that starts in a synctest bubble would belong to it.
	if raftdiagRestingWatchdog == nil || raftdiagTime.Now().UTC().Year() == 2000 {
		return
	}

	raftdiagHide()
	w := raftdiagRestingWatchdog
	raftdiagRestingWatchdog = nil
	raftdiagShow()

	if w != nil {
		raftdiagTime.AfterFunc(raftdiagTickMillis*raftdiagTime.Millisecond, w.tick)
	}
}
