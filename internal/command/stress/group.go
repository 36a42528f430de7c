package stress

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
)

type signal int

const (
	sigKill signal = iota
	sigStop
	sigCont
)

// A group is a shell command in a process group of its own.
//
// The group's leader is a guard, a shell that kills the group when its input ends, and so even if raftdiag is killed. Only close reaps
// the guard, so until then no other group can get its ID.
type group struct {
	guard    *exec.Cmd
	command  network.Process
	exit     network.Exit // set once it has exited
	lifeline io.Closer    // the guard's input
	output   *os.File
	exited   chan struct{} // closed when the command has exited
	drained  chan struct{} // closed when no process has its output open, and all of that is copied
}

const guardScript = `trap '' HUP INT TERM; read _; kill -s KILL 0`

// drainTime is how long the output of a killed group may stay open. The kernel first frees the memory of its processes.
const drainTime = 3 * time.Second

// unbufferedPython is needed since Python buffers a piped output, which a kill would lose.
const unbufferedPython = "PYTHONUNBUFFERED=1"

func shellCommand(script string, env ...string) *exec.Cmd {
	cmd := exec.Command("/bin/sh", "-c", script)
	cmd.Env = append(os.Environ(), env...)
	return cmd
}

// A site is where commands run: a namespace of a network, or the host if that is nil.
type site struct {
	network   *network.Network
	namespace int
}

func (s site) start(cmd *exec.Cmd, groupID int) (network.Process, error) {
	if s.network != nil {
		return s.network.Start(s.namespace, cmd, groupID)
	}

	joinGroup(cmd, groupID)
	wait := func() network.Exit {
		_ = cmd.Wait() // ProcessState has the result
		return network.Exit{Code: cmd.ProcessState.ExitCode(), Status: cmd.ProcessState.String()}
	}
	return network.Process{Wait: wait, Kill: func() { _ = cmd.Process.Kill() }}, cmd.Start() // a kill fails only after the exit
}

func (s site) dial(ctx context.Context, protocol, address string) (net.Conn, error) {
	if s.network != nil {
		return s.network.Dial(ctx, s.namespace, protocol, address)
	}
	return new(net.Dialer).DialContext(ctx, protocol, address)
}

// startGroup starts command on the host.
func startGroup(command *exec.Cmd, w io.Writer) (*group, error) { return site{}.startGroup(command, w) }

// startGroup starts command, and copies its standard error to w. Its standard output goes there too, unless it has a file.
func (s site) startGroup(command *exec.Cmd, w io.Writer) (*group, error) {
	output, input, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer input.Close()

	g := &group{guard: shellCommand(guardScript), output: output, exited: make(chan struct{}), drained: make(chan struct{})}
	joinGroup(g.guard, 0)
	if g.lifeline, err = g.guard.StdinPipe(); err == nil {
		err = g.guard.Start()
	}
	if err != nil {
		return nil, errors.Join(err, output.Close())
	}

	command.Stdout, command.Stderr = cmp.Or(command.Stdout, io.Writer(input)), input
	if g.command, err = s.start(command, g.guard.Process.Pid); err != nil {
		g.signal(sigKill)
		_ = g.guard.Wait() // it reports the signal
		return nil, errors.Join(err, output.Close())
	}

	go func() {
		defer abort.ExitOnPanic()
		defer close(g.exited)
		g.exit = g.command.Wait()
	}()
	go func() {
		defer abort.ExitOnPanic()
		defer close(g.drained)
		_, _ = io.Copy(w, output) // the writers keep their own errors
	}()
	return g, nil
}

// signal ignores errors: a caller that depends on the effect confirms it with countProcesses.
func (g *group) signal(s signal) {
	_ = signalGroup(g.guard.Process.Pid, s)

	// The guard must keep running. The kernel resumes an abandoned group only if its new parent is in another session.
	if s == sigStop {
		_ = resumeProcess(g.guard.Process)
	}
}

// close kills the group, which must not be used again. It reports whether a process outside the group still has its output open.
func (g *group) close() (hasEscaped bool) {
	g.signal(sigKill)
	g.command.Kill()   // it may have left the group
	_ = g.guard.Wait() // it reports the signal

	select {
	case <-g.drained:
	case <-time.After(drainTime):
		hasEscaped = true
	}
	_ = g.output.Close()
	<-g.drained

	// A command that cannot be killed is still to be reaped by its own Wait.
	select {
	case <-g.exited:
		reapOrphans(g.guard.Process.Pid)
	case <-time.After(drainTime):
	}
	return hasEscaped
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
