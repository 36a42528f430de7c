//go:build ignore

package hooks

import (
	"runtime"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// The pulse rests once the program has made no call for some seconds, which is long enough to record what is overdue. The next call
// starts it again. See host.MayReportDeadlock.
const raftdiagPeriodsBeforeRest = 20

// The runtime's lock guards these.
var (
	raftdiagQuietPeriods int
	raftdiagIsResting    bool
)

// raftdiagRests reports whether this pulse is the last one before the next call.
//
//go:norace
func raftdiagRests() bool {
	raftdiagLock()
	raftdiagQuietPeriods++
	isQuiet := raftdiagQuietPeriods%raftdiagPeriodsBeforeRest == 0
	raftdiagUnlock()

	if !isQuiet || !raftdiagMayBeDeadlocked() {
		return false
	}

	// A call may have come during the check.
	raftdiagLock()
	defer raftdiagUnlock()
	raftdiagIsResting = raftdiagQuietPeriods > 0
	return raftdiagIsResting
}

// raftdiagMayBeDeadlocked reports whether the pulse may be all that keeps the runtime from ending the process.
// A server that waits for the network keeps its pulse, or its peers would seem to outlive it.
func raftdiagMayBeDeadlocked() bool {
	if !host.MayReportDeadlock() {
		return false
	}

	buffer := make([]byte, raftdiagMostStacks)
	stacks := string(buffer[:runtime.Stack(buffer, true)])
	return !strings.Contains(stacks, " [IO wait") && !strings.Contains(stacks, " [syscall") && !strings.Contains(stacks, " [sleep")
}

// wakePulse notes a call of the program. The lock must be held.
//
//go:norace
func (f *raftdiagFile) wakePulse() {
	raftdiagQuietPeriods = 0
	if raftdiagIsResting && !f.isSimulated { // a timer that starts in a synctest bubble would belong to it
		raftdiagIsResting = false
		time.AfterFunc(raftdiagPeriod, raftdiagPulse)
	}
}
