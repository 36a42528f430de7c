package errclass

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// assertionPhrases are how Raft libraries report that the indexes of a log do not fit together.
var assertionPhrases = []string{
	"out of range", "out of bound", "conflict with committed entry", "unavailable from storage", "requested index is unavailable",
	"requested entry at index is unavailable", "missing log entry", "invalid slice", "invalid unstable.slice",
	"conflicts with committed entry", "committed value moving backwards", "unexpected committed entry index",
	"snapshot from outdated index", "unexpected hole", "has a hole", "overwrite compacted entries",
}

// IsAssertion reports whether text is a failed comparison of log indexes that does not itself say that data is corrupt.
func IsAssertion(text string) bool {
	lower := strings.ToLower(text)
	isComparison := slices.ContainsFunc(assertionPhrases, func(phrase string) bool { return strings.Contains(lower, phrase) })
	return isComparison && Trouble(text) != model.Corrupted
}
