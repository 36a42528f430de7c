// Package crash reads what the runtimes of Go, Rust, Python, Java, Node.js and C++ print about a panic or an uncaught exception.
// Such output has no level and names no node, and its message and its frame are on different lines.
package crash

import (
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// Survived is the What of an UnknownError symptom for a panic or an exception after which its node went on.
const Survived = "survived crash"

// An Effect is what a line shows about its process.
type Effect uint8

// The effects.
const (
	None      Effect = iota
	Detail           // it completes the previous crash
	Withdrawn        // the previous exception was caught, and has caused another
	Handled          // the program or its framework has caught it
	MayEnd           // it ends a thread, or was caught and printed
	EndsMain         // it ends the main thread, which other threads may outlive
	EndsWhole        // the runtime ends the process
)

// A Report is what a line adds to a crash. A Detail may lack the text or the frame.
type Report struct {
	Effect Effect
	Line   int64 // the one to quote
	Text   string
	Frame  *model.Location // the innermost in the user's code; may be nil
}

// Marks returns texts of which each line that [Begin] or [FindHandled] accepts has one. They spare other lines the patterns.
func Marks() []string {
	return []string{"anic", "PANIC", "atal error", "Fatal Python", "FATAL ERROR", "Traceback (", "Exception", "Error: ", "Error [",
		"terminate called", "libc++abi", "Assertion ", "Sanitizer", "Segmentation fault", "(core dumped)", "nhandled", "ncaught",
		"never retrieved"}
}

var (
	// net/http, gin, echo, chi and gRPC's interceptors; Node.js's process handlers; grpc-java and Python's grpcio.
	handledLine = regexp.MustCompile(`(?i)\bpanic serving |\bpanic recover|\brecover(?:ed|ing) (?:from )?(?:a )?panic|` +
		`\bunhandled ?(?:promise ?)?rejection(?:warning)?(?::| at\b)|\buncaught ?exception(?::| in )|` +
		`\bException (?:while executing runnable|calling application)`)
	clientOfPanic = regexp.MustCompile(`^.*\bpanic serving \S+: `)
)

// FindHandled returns the message of a logged line about a panic or an exception that a handler has caught. It leaves out the
// client's address, so that repeats are equal.
func FindHandled(message string) (text string, ok bool) {
	message, _, _ = strings.Cut(message, "\n")
	lower := strings.ToLower(message)
	mayMatch := strings.Contains(lower, "panic") || strings.Contains(lower, "rejection") || strings.Contains(lower, "exception")
	if !mayMatch || !handledLine.MatchString(message) {
		return "", false
	}
	return clientOfPanic.ReplaceAllString(message, ""), true
}

var connectionError = regexp.MustCompile(`\b(OS|IO|EOF|Socket|Connect\w*|BrokenPipe|ClosedChannel|Interrupted)(Error|Exception)\b`)

// MayBeOfConnection reports whether an exception is one with which the thread of a connection ends when its peer does.
func MayBeOfConnection(text string) bool {
	return connectionError.MatchString(text) && errclass.Of(text).InStorage == ""
}
