// Package testfail classifies the ways in which a test fails. All that raftdiag knows about the messages and the
// harnesses of particular test suites is in suites.go.
package testfail

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A Kind is what a failed test observed.
type Kind string

// The kinds of failure.
const (
	Unknown       Kind = ""
	Panic         Kind = "panic"
	Race          Kind = "race"
	Hang          Kind = "hang"
	NoLeader      Kind = "no-leader"
	UnstableTerms Kind = "unstable-terms"
	ExtraLeader   Kind = "extra-leader"
	NoAgreement   Kind = "no-agreement"
	ApplyMismatch Kind = "apply-mismatch"
	ApplyOrder    Kind = "apply-order"
	EarlyCommit   Kind = "early-commit"
	WrongIndex    Kind = "wrong-index"
	OverBudget    Kind = "over-budget" // too many RPCs or bytes
	Service       Kind = "service"     // a wrong result from the service on top of Raft
)

// IsStall reports whether the test waited in vain for something.
func (k Kind) IsStall() bool {
	return k == Hang || k == NoLeader || k == UnstableTerms || k == NoAgreement
}

// MayBeWait reports whether a stall can cause a failure of this kind. The other kinds have observed something wrong.
func (k Kind) MayBeWait() bool {
	return k.IsStall() || k == Unknown || k == OverBudget || k == Race
}

// IsViolation reports whether the test's own check has found that Raft is unsafe.
func (k Kind) IsViolation() bool { return k == ApplyMismatch || k == ApplyOrder || k == ExtraLeader }

// Classify returns the kind of a failure, which may be nil, and the node that its message names, if any.
func Classify(f *model.TestFailure) (kind Kind, node string) {
	if f == nil {
		return Unknown, ""
	} else if f.IsPanic {
		return Panic, ""
	}

	for _, row := range messages {
		if m := row.pattern.FindStringSubmatch(f.Message); m != nil {
			if i := row.pattern.SubexpIndex("node"); i > 0 {
				node = m[i]
			}
			return row.kind, node
		}
	}
	return Unknown, ""
}

// KindOf returns the kind of failure that a message reports.
func KindOf(message string) Kind {
	kind, _ := Classify(&model.TestFailure{Message: message})
	return kind
}

// NextStep says what to check if no deviation explains a failure of this kind. It is empty if the kind suggests nothing.
func (k Kind) NextStep() string {
	switch k {
	case NoLeader, UnstableTerms, ExtraLeader:
		return "Check the term and the role that a node reports to the test, and compare the election timeout with the test's wait."
	case ApplyMismatch, ApplyOrder:
		return "Check the fields of each applied message, and that a snapshot's data is saved, sent and restored with its index."
	case WrongIndex:
		return "Check the index that a proposal returns, and whether the log has entries that the test does not expect, such as no-ops."
	case OverBudget:
		return "Check the heartbeat interval, retries without a pause, entries that are sent again, and that snapshots trim the log."
	}
	return ""
}

// IsTimeout reports whether go test ended the test at its -timeout. f may be nil.
func IsTimeout(f *model.TestFailure) bool {
	return f != nil && strings.HasPrefix(f.Message, "panic: test timed out")
}
