package raftdiag

import "time"

// A TestOutcome says whether logs come from a run of a Go test, and how that run ended.
type TestOutcome string

// The outcomes of a test run.
const (
	NoTest         TestOutcome = ""           // the logs are not known to come from a test
	TestUnfinished TestOutcome = "unfinished" // still running, skipped, or its output is cut off
	TestPassed     TestOutcome = "passed"
	TestFailed     TestOutcome = "failed" // also by a panic or a timeout
)

// IsFinished reports whether the run has ended, so that no line of it is still to come.
func (o TestOutcome) IsFinished() bool { return o == TestPassed || o == TestFailed }

// A TestRun is one run of a Go test. The zero value stands for logs that are not of a test.
type TestRun struct {
	Outcome TestOutcome `json:"outcome"`
	Package string      `json:"package,omitempty"`
	Name    string      `json:"name,omitempty"` // TestA or TestA/case; empty if unknown

	// These are set where the output shows several runs of the test, as with go test -count.
	Number   int `json:"number,omitempty"` // of this run, from 1
	Runs     int `json:"runs,omitempty"`
	Failures int `json:"failures,omitempty"` // how many of the runs failed

	// LastLine is the time of the run's last log line, in RFC 3339. It is set in a report on several runs.
	LastLine string `json:"last_line,omitempty"`

	// Failure is nil unless the test's output shows why the run failed.
	Failure *TestFailure `json:"failure,omitempty"`
}

// A TestFailure is the reason that a failed test printed.
type TestFailure struct {
	Message  string    `json:"message"`            // "raft_test.go:241: ...", the line of log.Fatal, or "panic: ..."
	IsPanic  bool      `json:"is_panic"`           // also a fatal error of the runtime, but not the timeout of go test
	Location *Location `json:"location,omitempty"` // of a panic: the top frame in the user's code
	Shown    Quote     `json:"shown"`              // the line of the output
}

// A TestTimeout is the end of a test binary at the -timeout of go test.
type TestTimeout struct {
	Limit   time.Duration // for all runs of the package together
	Ran     time.Duration // how long the test that was running had taken
	Blocked []BlockedCall // the most suspect first
}

// IsHang reports whether the running test used up a large part of the limit, which earlier runs otherwise did.
func (t *TestTimeout) IsHang() bool { return t.Ran >= min(t.Limit/4, time.Minute) }

// A BlockedCall is a place in a program at which goroutines wait.
type BlockedCall struct {
	Call       string // such as sync.(*Mutex).Lock, or chan send
	Function   string // of the program, which makes the call
	Position   string // FILE:LINE
	Goroutines int
	IsTest     bool // it is the goroutine of a test function
}

// IsOfTest reports whether the group's lines come from a Go test, whatever its outcome.
func (g *Group) IsOfTest() bool { return g.Test != "" || g.TestRun.Outcome != NoTest }
