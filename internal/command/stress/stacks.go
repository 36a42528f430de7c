package stress

import (
	"bytes"
	"debug/buildinfo"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/command/stress/blocked"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// takeStacks saves the stacks of the Go and Java nodes that may hang, if cause is a wait that has timed out. All processes must have
// got SIGSTOP, so that the end of one unblocks no call of another. A node that gives no stacks changes nothing about the failure.
func (r *run) takeStacks(cause error) {
	f, hasFailed := errors.AsType[*failure](cause)
	timeouts := []model.StressOutcome{model.StressNoWrites, model.StressBehind, model.StressUnreadable}
	if !hasFailed || !slices.Contains(timeouts, f.Outcome) {
		return
	}

	// A node that the step has paused or cut off would show only that.
	for _, n := range filter(r.nodes, func(n *node) bool { return n.isRunning() && !n.isCutOff.Load() }) {
		dump := r.dumpStacks(n)
		if blocked.IsDump(dump) && os.WriteFile(journal.StacksOf(r.Dir, n.name), dump, 0o600) == nil { // it is not masked
			r.journal.Add(journal.Record{Kind: journal.Dumped, Nodes: []string{n.name}, Summary: blocked.Describe(dump)})
		}
	}
}

const (
	dumpTime  = 5 * time.Second // which a runtime gets for its dump
	quietTime = 500 * time.Millisecond
)

// dumpStacks returns what a node prints after SIGQUIT. None of that reaches its log, where it would look like a crash.
func (r *run) dumpStacks(n *node) (dump []byte) {
	server := n.group.findServer()
	if server == nil {
		return nil
	}
	defer server.Release()

	// The last lines of the log may still be in its pipe.
	sleep(r.ctx, writeInterval)
	n.log.divert()
	if quit(server) != nil {
		return nil
	}

	// The server's output may pass through another process of the group. Go exits after its dump, and Java goes on.
	n.group.signal(sigCont)
	defer n.group.signal(sigStop)

	deadline, grown := time.Now().Add(dumpTime), time.Now()
	for time.Now().Before(deadline) && sleep(r.ctx, pollInterval) {
		if now := n.log.diverted(); len(now) > len(dump) {
			dump, grown = now, time.Now()
		}

		isQuiet := time.Since(grown) > quietTime && blocked.IsDump(dump)
		if isQuiet || isClosed(n.group.drained) || bytes.Contains(dump, []byte(blocked.JavaEnd)) {
			break
		}
	}
	return n.log.diverted()
}

// findServer returns the one process of a paused group that runs a Go or Java program, and has started no other. Its parents are
// launchers, such as go run or Maven. It returns nil if there is none, or several.
func (g *group) findServer() *os.Process {
	candidates := filter(g.listProcesses(), func(p process) bool { return printsStacks(p.executable) })
	servers := filter(candidates, func(p process) bool {
		return !slices.ContainsFunc(candidates, func(child process) bool { return child.parent == p.id })
	})
	if len(servers) != 1 {
		return nil
	}

	// On Linux the handle stays with its process. So if the ID is still in the group afterwards, no other process gets the signal.
	server, err := os.FindProcess(servers[0].id)
	if err != nil || !slices.Contains(g.listProcesses(), servers[0]) {
		return nil
	}
	return server
}

// printsStacks reports whether an executable is the JVM, or a Go program other than Go's own tools. SIGQUIT would make others dump core.
func printsStacks(executable string) bool {
	if info, err := buildinfo.ReadFile(executable); err == nil {
		return !strings.HasPrefix(info.Path, "cmd/")
	}

	path, err := filepath.EvalSymlinks(executable)
	if err != nil || filepath.Base(path) != "java" {
		return false
	}

	// The launcher of each JVM loads this library.
	content, err := os.ReadFile(path)
	return err == nil && bytes.Contains(content, []byte("libjli"))
}
