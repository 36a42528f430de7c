// Package testfail classifies the ways in which a test fails. All that raftdiag knows about the messages and the
// harnesses of particular test suites is in suites.go.
package testfail

import "github.com/raftdiag/raftdiag"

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

// Classify returns the kind of a failure, which may be nil, and the node that its message names, if any.
func Classify(f *raftdiag.TestFailure) (kind Kind, node string) {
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
	kind, _ := Classify(&raftdiag.TestFailure{Message: message})
	return kind
}
