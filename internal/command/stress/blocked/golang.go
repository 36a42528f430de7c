package blocked

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/internal/trace/locktrace"
	"github.com/raftdiag/raftdiag/model"
)

func describeGo(dump string) string {
	all := godump.Parse(dump)
	if holder := describeGoHolder(all); holder != "" {
		return holder
	}

	if callback := describePile(countWaits(all, isInCallback), 1, "goroutine"); callback != "" {
		return callback
	}

	if i := slices.IndexFunc(all, isMainCallingOut); i >= 0 {
		own := all[i].Own()
		caller := max(0, slices.IndexFunc(own, func(f godump.Frame) bool { return !strings.HasSuffix(f.Location().File, ".pb.go") }))
		return "the main goroutine waits for an outgoing call in " + formatPlace(own[caller].Location())
	}

	// Handlers mostly pile up behind one of the server's own goroutines.
	pile := describePile(countWaits(all, isHeldUp), leastPile, "goroutine")
	if own := describePile(countWaits(all, isStuckSending), 1, "goroutine"); pile != "" && own != "" && own != pile {
		return own + ", and " + pile
	}
	return pile
}

// outgoingCalls are the functions in which a client waits for another process.
var outgoingCalls = []string{"grpc.(*ClientConn).Invoke", "grpc.DialContext", "rpc.(*Client).Call", "rpc.DialHTTPPath", "http.(*Client).do"}

// isMainCallingOut reports whether the main goroutine waits for a peer, as when it joins a cluster before it serves clients.
func isMainCallingOut(g *godump.Goroutine) bool {
	return g.ID == 1 && len(g.Own()) > 0 && slices.ContainsFunc(outgoingCalls, g.Calls)
}

// isStuckSending reports whether a goroutine that handles no request waits to send on a channel.
func isStuckSending(g *godump.Goroutine) bool {
	return strings.HasPrefix(g.State, "chan send") && !slices.ContainsFunc(handlerCalls, g.Calls)
}

func countWaits(all []*godump.Goroutine, isCounted func(*godump.Goroutine) bool) map[wait]int {
	counts := map[wait]int{}
	for _, g := range all {
		if own := g.Own(); len(own) > 0 && isCounted(g) {
			state, _, _ := strings.Cut(g.State, " (") // as in "select (no cases)"
			counts[wait{formatPlace(own[0].Location()), state}]++
		}
	}
	return counts
}

// describeGoHolder returns the clause for a goroutine that keeps others from a mutex, or the empty string.
func describeGoHolder(all []*godump.Goroutine) string {
	// The server was most likely built on this machine, and its source shows which lines hold a mutex.
	program := stacks.Program{Sections: func(at model.Location) []stacks.Section {
		if info, err := os.Stat(at.File); err != nil || !info.Mode().IsRegular() {
			return nil
		}
		source, _ := os.ReadFile(at.File) // without it, there are no sections
		return locktrace.Sections(at.File, source)
	}}

	for _, d := range stacks.Explain(&model.TestFailure{}, testfail.Hang, &godump.Reader{Goroutines: all}, program) {
		if d.Location != nil && d.Certainty != model.Possible {
			return fmt.Sprintf("%s: %s", formatPlace(*d.Location), answer.WithoutStop(d.Summary))
		}
	}
	return ""
}

// handlerCalls are the functions from which servers call the handler of a request. The last is that of newer versions of gRPC, whose
// processRPC also calls the handlers of streams, which wait by design.
var handlerCalls = []string{"rpc.(*service).call", "http.serverHandler.ServeHTTP", "grpc.(*Server).processUnaryRPC",
	"(*Server).wrapUnaryHandler.func1"}

// isHeldUp reports whether a goroutine waits in the middle of its work. A loop that receives, sleeps or reads a socket may be idle.
func isHeldUp(g *godump.Goroutine) bool {
	if _, awaitsMutex := g.Mutex(); awaitsMutex || strings.HasPrefix(g.State, "chan send") {
		return true
	}
	return !isPassing(g) && slices.ContainsFunc(handlerCalls, g.Calls)
}

// isPassing reports whether a goroutine runs, or waits for something outside of the process.
func isPassing(g *godump.Goroutine) bool {
	return g.IsRunning() || slices.Contains([]string{"sleep", "IO wait", "syscall"}, g.State)
}

var (
	libraryCall = regexp.MustCompile(`^(go\.etcd\.io/(etcd/)?|github\.com/hashicorp/)raft[./]`)

	// idleCallback matches the methods that wait by design: those of a listener, and of a connection that is read.
	idleCallback = regexp.MustCompile(`\.(Accept|Read)$`)
)

// isInCallback reports whether a Raft library waits for the server's own storage, transport or state machine.
func isInCallback(g *godump.Goroutine) bool {
	isOfLibrary := func(f godump.Frame) bool { return libraryCall.MatchString(f.Name) }
	isIdle := slices.ContainsFunc(g.Frames, func(f godump.Frame) bool { return idleCallback.MatchString(f.Name) })

	// A wrapper that has called back into the library is not what waits.
	own, library := slices.IndexFunc(g.Frames, godump.Frame.IsOwn), slices.IndexFunc(g.Frames, isOfLibrary)
	return own >= 0 && own < library && !isPassing(g) && !isIdle
}
