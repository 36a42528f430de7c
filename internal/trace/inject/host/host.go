// Package host is what all runtimes must know of the process that they run in. Package inject copies it into each package that has one.
//
// The race detector must not see a runtime's synchronization, which would order the program's goroutines and hide their races.
// So a runtime takes its lock between [RaceOff] and [RaceOn]. It uses what the lock guards only in go:norace functions, and never
// through a map, append or copy, which are checked regardless. It avoids fmt and encoding/json, whose pools order goroutines too.
package host

import (
	"os"
	"runtime"
	"strconv"
	"strings"
	"syscall"
)

// A runtime finds the directory of its test run in the pprof label, or else in the environment variable, which also reaches
// child processes. Outside of tests the variable names a directory for the test binary or for the whole command.
const (
	DirLabel    = "raftdiag"
	DirVariable = "RAFTDIAG_TEST_DIR"
)

// RecordVariable names the folder in which the hooks of a library record without raftdiag run. DirVariable takes precedence.
const RecordVariable = "RAFTDIAG_RECORD"

// IsTraced reports whether the environment asks for a trace or a recording.
func IsTraced() bool { return Getenv(DirVariable) != "" || Getenv(RecordVariable) != "" }

// SuiteVariable has the directory of a Ginkgo suite while a spec with a directory of its own runs. The goroutines of all specs have
// the suite's label, so DirVariable then takes precedence over that label.
const SuiteVariable = "RAFTDIAG_SUITE_DIR"

// SessionVariable names the directory that all Go processes of one command share.
const SessionVariable = "RAFTDIAG_GO_SESSION"

// ProgramsVariable names the directory with the traced builds of the programs that a test harness starts.
const ProgramsVariable = "RAFTDIAG_PROGRAMS"

// LimitVariable sets how many MiB of trace each process may keep, in Go for each test. In a recording it is for each node.
const (
	LimitVariable   = "RAFTDIAG_TRACE_MIB"
	DefaultLimitMiB = 256
)

// LimitMiB returns the value of LimitVariable, or the default.
func LimitMiB() int64 {
	if mib := ParseLimit(Getenv(LimitVariable)); mib > 0 {
		return mib
	}
	return DefaultLimitMiB
}

// ParseLimit returns 0 for an invalid value of LimitVariable.
func ParseLimit(text string) int64 {
	if mib, _ := strconv.ParseInt(text, 10, 32); mib > 0 {
		return mib
	}
	return 0
}

// Getenv bypasses os.Getenv, which takes a lock of package testing.
func Getenv(name string) string {
	value, _ := syscall.Getenv(name)
	return value
}

// GoroutineID returns the ID that stack dumps show for the caller. It is slow.
func GoroutineID() (id int64) {
	var header [32]byte
	runtime.Stack(header[:], false)

	for i := len("goroutine "); header[i] != ' '; i++ {
		id = id*10 + int64(header[i]-'0')
	}
	return id
}

// MayReportDeadlock reports whether Go would end the process with "all goroutines are asleep". It does so only while no timer is
// pending, so a runtime must then stop its own. The race detector turns that report off, and go test -timeout has a timer too.
func MayReportDeadlock() bool {
	if HasRaceDetector {
		return false
	}

	for _, arg := range os.Args {
		if strings.HasPrefix(arg, "-test.timeout=") && arg != "-test.timeout=0s" {
			return false
		}
	}
	return true
}

// AllStacks returns the stacks of all goroutines, and whether they fit into 64 MiB. runtime.Stack truncates silently.
func AllStacks() (stacks []byte, isWhole bool) {
	for size := 1 << 20; size <= 64<<20 && !isWhole; size *= 4 {
		stacks = make([]byte, size)
		stacks = stacks[:runtime.Stack(stacks, true)]
		isWhole = len(stacks) < size
	}
	return stacks, isWhole
}
