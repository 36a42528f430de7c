// Package testrun diagnoses the runs of Go and Rust tests, each on its own.
//
// A run arrives in one of two ways. [Run] wraps a command, follows its output and its traces, and keeps the runs that fail
// (run*.go, command*.go and watcher.go). [DiagnoseOutputs] and [ReadRecorded] find the runs in files that were saved earlier,
// such as the output of go test or a CI artifact (read_*.go). Both pass them to a [Diagnosis], which judges each run and merges
// the reports (diagnosis*.go).
//
// The packages below this one read the parts of a run, and the judges may import them: gotest splits the output of go test and
// cargo test, godump parses goroutine dumps, stacks explains a panic or a hang, testfail classifies a failure message, and
// testrecord stores a test's outcome in its trace.
package testrun
