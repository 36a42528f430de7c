package stress

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/process/abort"
)

type signal int

const (
	sigKill signal = iota
	sigStop
	sigCont
)

// A group is a shell command in a process group of its own.
//
// The group's leader is a guard, a shell that kills the group when its input ends, and so even if raftdiag is killed. If the group is
// paused then, the kernel sends it SIGHUP and SIGCONT. Only close reaps the guard, so until then no other group can get its ID.
type group struct {
	guard, command *exec.Cmd
	output         *os.File
	exited         chan struct{} // closed when the command has exited
	drained        chan struct{} // closed when no process has its output open, and all of that is copied
}

const guardScript = `trap '' HUP INT TERM; read _; kill -s KILL 0`

// drainTime is how long the output of a killed group may stay open. The kernel first frees the memory of its processes.
const drainTime = 3 * time.Second

func shellCommand(script string, env ...string) *exec.Cmd {
	cmd := exec.Command("/bin/sh", "-c", script)
	cmd.Env = append(os.Environ(), env...)
	return cmd
}

// startGroup starts command, and copies both of its outputs to w.
func startGroup(command *exec.Cmd, w io.Writer) (*group, error) {
	output, input, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer input.Close()

	g := &group{guard: shellCommand(guardScript), command: command, output: output, exited: make(chan struct{}), drained: make(chan struct{})}
	joinGroup(g.guard, 0)
	if _, err = g.guard.StdinPipe(); err == nil {
		err = g.guard.Start()
	}
	if err != nil {
		return nil, errors.Join(err, output.Close())
	}

	joinGroup(command, g.guard.Process.Pid)
	command.Stdout, command.Stderr = input, input
	if err := command.Start(); err != nil {
		g.signal(sigKill)
		_ = g.guard.Wait() // it reports the signal
		return nil, errors.Join(err, output.Close())
	}

	go func() {
		defer abort.ExitOnPanic()
		defer close(g.exited)
		_ = command.Wait() // ProcessState has the result
	}()
	go func() {
		defer abort.ExitOnPanic()
		defer close(g.drained)
		_, _ = io.Copy(w, output) // the writers keep their own errors
	}()
	return g, nil
}

// signal ignores errors: a caller that depends on the effect confirms it with countProcesses.
func (g *group) signal(s signal) { _ = signalGroup(g.guard.Process.Pid, s) }

// close kills the group, which must not be used again. It reports whether a process outside the group still has its output open.
func (g *group) close() (hasEscaped bool) {
	g.signal(sigKill)
	_ = g.command.Process.Kill() // it may have left the group
	_ = g.guard.Wait()           // it reports the signal

	select {
	case <-g.drained:
	case <-time.After(drainTime):
		hasEscaped = true
	}
	_ = g.output.Close()
	<-g.drained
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

// countProcesses returns how many processes or threads of the group are alive, apart from the guard, and how many of those are paused.
func (g *group) countProcesses() (alive, paused int, err error) {
	list := listStatesByPS
	if runtime.GOOS == "linux" { // containers often lack ps
		list = listStatesByProc
	}

	states, err := list(strconv.Itoa(g.guard.Process.Pid))
	for _, state := range states {
		if state != 'Z' && state != 'X' {
			alive++
		}
		if state == 'T' || state == 't' {
			paused++
		}
	}
	return alive, paused, err
}

// listStatesByProc returns the state letter of each thread in a process group, apart from its leader.
func listStatesByProc(id string) (states []byte, err error) {
	// After the name in parentheses come the state, the parent and the group.
	readState := func(path string) []byte {
		stat, _ := os.ReadFile(path) // it may have exited
		if fields := bytes.Fields(stat[bytes.LastIndexByte(stat, ')')+1:]); len(fields) > 2 && string(fields[2]) == id {
			return fields[0]
		}
		return nil
	}

	processes, _ := filepath.Glob("/proc/[0-9]*")
	if len(processes) == 0 {
		return nil, errors.New("list processes: /proc is not mounted")
	}
	for _, dir := range processes {
		if filepath.Base(dir) == id || readState(dir+"/stat") == nil {
			continue
		}
		threads, _ := filepath.Glob(dir + "/task/*/stat")
		for _, path := range threads {
			states = append(states, readState(path)...)
		}
	}
	return states, nil
}

// listStatesByPS returns the state letter of each process in a process group, apart from its leader.
func listStatesByPS(id string) (states []byte, err error) {
	table, err := exec.Command("ps", "-A", "-o", "pid=", "-o", "pgid=", "-o", "stat=").Output()
	if err != nil {
		return nil, fmt.Errorf("list processes: %w", err)
	}

	for line := range strings.Lines(string(table)) {
		if fields := strings.Fields(line); len(fields) == 3 && fields[0] != id && fields[1] == id {
			states = append(states, fields[2][0])
		}
	}
	return states, nil
}
