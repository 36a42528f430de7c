// Package blocked names the call in which a Go or Java server hangs, from the stacks that it prints after SIGQUIT.
//
// Most threads of a healthy server wait too. So it names only the holder of a lock that others wait for, a call from a Raft
// library that has not returned, or a line at which several calls have piled up.
package blocked

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

const (
	goStart   = "SIGQUIT: quit"
	javaStart = "Full thread dump"

	// JavaEnd follows the threads in a dump of the JVM.
	JavaEnd = "JNI global ref"

	// leastPile is how many calls must wait at one line. Fewer may be those that were in flight.
	leastPile = 3
)

// IsDump reports whether an output has stacks.
func IsDump(output []byte) bool {
	return bytes.Contains(output, []byte(goStart)) || bytes.Contains(output, []byte(javaStart))
}

// Describe returns a clause about the blocked call in a dump, or the empty string if that shows none.
func Describe(dump []byte) string {
	if bytes.Contains(dump, []byte(javaStart)) {
		return describeJava(string(dump))
	}
	return describeGo(string(dump))
}

// A wait is a line of the server's own code, and what a thread does there.
type wait struct{ place, state string }

// describePile returns the clause for the line at which most threads wait, or the empty string if those are fewer than least.
func describePile(counts map[wait]int, least int, unit string) string {
	waits := slices.SortedFunc(maps.Keys(counts), func(a, b wait) int {
		return cmp.Or(counts[b]-counts[a], cmp.Compare(a.place, b.place), cmp.Compare(a.state, b.state))
	})
	if len(waits) == 0 || counts[waits[0]] < least {
		return ""
	}

	top, count := waits[0], counts[waits[0]]
	return fmt.Sprintf("%s %s blocked in %s (%s)", phrase.CountOf(count, unit), phrase.Plural(count, "is", "are"), top.place, top.state)
}

func formatPlace(at model.Location) string {
	return fmt.Sprintf("%s at %s:%d", at.Function, path.Base(at.File), at.Line)
}
