package blocked

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/testrun/godump"
	"github.com/raftdiag/raftdiag/internal/testrun/stacks"
	"github.com/raftdiag/raftdiag/internal/testrun/testfail"
	"github.com/raftdiag/raftdiag/internal/trace/locktrace"
)

func describeGo(dump string) string {
	all := godump.Parse(dump)
	if holder := describeGoHolder(all); holder != "" {
		return holder
	}

	counts := map[wait]int{}
	for _, g := range all {
		if own := g.Own(); len(own) > 0 && isHeldUp(g) {
			state, _, _ := strings.Cut(g.State, " (") // as in "select (no cases)"
			counts[wait{formatPlace(own[0].Location()), state}]++
		}
	}
	return describePile(counts, "goroutines")
}

// describeGoHolder returns the clause for a goroutine that keeps others from a mutex, or the empty string.
func describeGoHolder(all []*godump.Goroutine) string {
	// The server was most likely built on this machine, and its source shows which lines hold a mutex.
	program := stacks.Program{Sections: func(at raftdiag.Location) []stacks.Section {
		if info, err := os.Stat(at.File); err != nil || !info.Mode().IsRegular() {
			return nil
		}
		source, _ := os.ReadFile(at.File) // without it, there are no sections
		return locktrace.Sections(at.File, source)
	}}

	for _, d := range stacks.Explain(&raftdiag.TestFailure{}, testfail.Hang, &godump.Reader{Goroutines: all}, program) {
		if d.Location != nil && d.Certainty != raftdiag.Possible {
			return fmt.Sprintf("%s: %s", formatPlace(*d.Location), strings.TrimSuffix(d.Summary, "."))
		}
	}
	return ""
}

// handlerCalls are the functions from which servers call the handler of a request.
var handlerCalls = []string{"rpc.(*service).call", "http.HandlerFunc.ServeHTTP", "http.serverHandler.ServeHTTP", "grpc.(*Server).processUnaryRPC"}

// isHeldUp reports whether a goroutine waits in the middle of its work. A loop that receives, sleeps or reads a socket may be idle.
func isHeldUp(g *godump.Goroutine) bool {
	if _, awaitsMutex := g.Mutex(); awaitsMutex || strings.HasPrefix(g.State, "chan send") {
		return true
	}

	isPassing := g.IsRunning() || slices.Contains([]string{"sleep", "IO wait", "syscall"}, g.State)
	return !isPassing && slices.ContainsFunc(handlerCalls, g.Calls)
}
