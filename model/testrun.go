package model

import "time"

// A TestOutcome records whether logs come from a run of a Go test, and how that run ended.
type TestOutcome string

// The outcomes of a test run.
const (
	NoTest         TestOutcome = ""           // the logs are not known to come from a test
	TestUnfinished TestOutcome = "unfinished" // still running, skipped, or its output is cut off
	TestPassed     TestOutcome = "passed"
	TestFailed     TestOutcome = "failed" // also by a panic or a timeout
)

// IsFinished reports whether the run has ended, so that its output is complete.
func (o TestOutcome) IsFinished() bool { return o == TestPassed || o == TestFailed }

// A TestRunner is the program that ran a test which is in neither Go nor Rust.
type TestRunner string

// The runners. More may be added.
const (
	Pytest       TestRunner = "pytest"
	Maven        TestRunner = "maven"
	Gradle       TestRunner = "gradle"
	JUnitReport  TestRunner = "junit"   // any other that wrote JUnit XML
	PlainCommand TestRunner = "command" // only the exit code of a command is known, and it may have run no test
)

// A TestRun is one run of a test.
//
// The zero value means that the logs do not come from a test.
type TestRun struct {
	Outcome TestOutcome `json:"outcome"` // failed includes a panic and a timeout; unfinished is still running, skipped or cut off

	// IsSkipped is set if the run is unfinished because its runner has skipped it; absent otherwise.
	IsSkipped bool `json:"skipped,omitempty"`
	IsRunning bool `json:"running,omitempty"` // it is unfinished, and its output is still being written; absent otherwise

	// Package is the test's package, its cargo target in Rust, or its file under pytest; absent if unknown.
	Package string `json:"package,omitempty"`

	Name string `json:"name,omitempty"` // the test or subtest, such as TestA or TestA/case; absent if unknown

	// IsRust is set if the test is in Rust; package is then the crate name of a cargo target, or nextest's ID for that; absent otherwise.
	IsRust bool `json:"rust,omitempty"`

	// Runner is pytest, maven, gradle, junit for other JUnit XML, or command if only an exit code is known; absent for Go and Rust.
	Runner TestRunner `json:"runner,omitempty"`

	// Rerun is the shell command that runs the failed test alone, or with similar ones if its name has a credential; absent if unknown or
	// redacted.
	Rerun string `json:"rerun,omitempty"`

	// Unsplit is how to get an output that shows which test printed the lines; absent unless they may be another test's.
	Unsplit string `json:"unsplit,omitempty"`

	// Number is which run of the test this is, from 1; absent unless the output shows several, as with go test -count.
	Number   int `json:"number,omitempty"`
	Runs     int `json:"runs,omitempty"`     // how many runs of the test the output shows; likewise
	Failures int `json:"failures,omitempty"` // how many of them failed; absent if none did

	// LastLine is the time of the run's last log line, RFC 3339; absent unless the report is on several runs.
	LastLine string `json:"last_line,omitempty"`

	// Failure is why the run failed; absent unless the test's output shows it.
	Failure *TestFailure `json:"failure,omitempty"`
}

// IsCutOff reports whether the run lacks a result that it should have, as after a hang or a killed job.
func (r TestRun) IsCutOff() bool { return r.Outcome == TestUnfinished && !r.IsSkipped && !r.IsRunning }

// A TestFailure is the reason that a failed test printed.
type TestFailure struct {
	Message string `json:"message"` // the test's message, the line of log.Fatal, or the panic

	// IsPanic is set if the process ended in a panic or a fatal error of the Go runtime, other than the timeout of go test.
	IsPanic bool `json:"is_panic"`

	Location *Location `json:"location,omitempty"` // the top frame of a panic in the user's code; otherwise absent
	Shown    Quote     `json:"shown"`              // the line of the output

	Context *FailureContext `json:"-"` // an input of the diagnosis; may be nil
}

// A FailureContext is what a test's output shows beyond the message of its failure.
type FailureContext struct {
	Package    string      // the import path of the test; empty if unknown
	Deviations []Deviation // the panic, hang or data race in its stacks, best first
	Goroutines []Stack     // those of the test when it failed, if run --trace took their stacks
}

// A TestTimeout describes a test binary that exceeded the -timeout of go test.
type TestTimeout struct {
	Limit   time.Duration // for all runs of the package together
	Ran     time.Duration // how long the test that was running had taken
	Blocked []BlockedCall // the most suspect first
}

// IsHang reports whether the running test used a large part of the limit. If not, earlier runs used it up.
func (t *TestTimeout) IsHang() bool { return t.Ran >= min(t.Limit/4, time.Minute) }

// A BlockedCall is a place in a program at which goroutines wait.
type BlockedCall struct {
	Call       string // such as sync.(*Mutex).Lock, or chan send
	Function   string // the program's function that makes the call
	Position   string // FILE:LINE
	Goroutines int
	IsTest     bool // it is the goroutine of a test function
}

// IsOfTest reports whether the group's lines come from a test, whatever its outcome.
func (g *Group) IsOfTest() bool { return g.Test != "" || g.TestRun.Outcome != NoTest }
