//go:build ignore

package hooks

import (
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// The pulse rests once the program has made no call for some seconds, which is long enough to record what is overdue. The next call
// starts it again. See host.MayReportDeadlock.
const raftdiagPeriodsBeforeRest = 20

// The runtime's lock guards these.
var (
	raftdiagQuietPeriods int
	raftdiagIsResting    bool
	raftdiagPulseNeed    host.Need
)

// raftdiagUpdateNeed asks for the pulse while a node of an unfinished test runs. The lock must be held.
//
//go:norace
func raftdiagUpdateNeed() {
	isNeeded := false
	for f := raftdiagFiles; f != nil && !isNeeded; f = f.next {
		isNeeded = f.hasPulse()
	}
	raftdiagPulseNeed.Set(isNeeded && !raftdiagIsResting)
}

// hasPulse is false for a simulated trace, which the times of the real clock would not fit.
//
//go:norace
func (f *raftdiagFile) hasPulse() bool { return f.runningNodes > 0 && !f.isSimulated && !f.isEnded }

// raftdiagRestIfQuiet ends each beat.
//
//go:norace
func raftdiagRestIfQuiet() {
	raftdiagLock()
	raftdiagQuietPeriods++
	isQuiet := raftdiagQuietPeriods%raftdiagPeriodsBeforeRest == 0
	raftdiagUnlock()

	if !isQuiet || !raftdiagMayBeDeadlocked() {
		return
	}

	// A call may have come during the check.
	raftdiagLock()
	defer raftdiagUnlock()
	raftdiagIsResting = raftdiagQuietPeriods > 0
	raftdiagUpdateNeed()
}

// raftdiagMayBeDeadlocked reports whether the pulse may be all that keeps the runtime from ending the process.
// A server that waits for the network keeps its pulse, or its peers would seem to outlive it.
func raftdiagMayBeDeadlocked() bool {
	if raftdiagRecordDir != "" || !host.MayReportDeadlock() { // the check pauses the program, which a recording must not do often
		return false
	}

	all, _ := host.AllStacks()
	stacks := string(all)
	return !strings.Contains(stacks, " [IO wait") && !strings.Contains(stacks, " [syscall") && !strings.Contains(stacks, " [sleep")
}

// raftdiagWakePulse notes a call of the program. The lock must be held.
//
//go:norace
func raftdiagWakePulse() {
	raftdiagQuietPeriods = 0
	if raftdiagIsResting {
		raftdiagIsResting = false
		raftdiagUpdateNeed()
	}
}
