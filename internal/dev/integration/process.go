package integration

import (
	"bytes"
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// Must fails the test if err is not nil.
func Must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A Result is the output and the exit code of a command.
type Result struct {
	Stdout, Stderr string
	Code           int
}

// Exec runs cmd to its end. Only a failure to start it fails the test.
func Exec(t testing.TB, cmd *exec.Cmd) Result {
	t.Helper()
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil && !errors.As(err, new(*exec.ExitError)) {
		t.Fatalf("%s: %v", cmd, err)
	}
	return Result{stdout.String(), stderr.String(), cmd.ProcessState.ExitCode()}
}

// Run runs cmd, which must succeed, and returns its standard output.
func Run(t testing.TB, cmd *exec.Cmd) string {
	t.Helper()
	r := Exec(t, cmd)
	if r.Code != 0 {
		t.Fatalf("%s: exit code %d\n%s%s", cmd, r.Code, tail(r.Stdout), tail(r.Stderr))
	}
	return r.Stdout
}

// A Process is a server that runs until the end of a test.
type Process struct {
	name string
	log  string        // the file with its standard output and error
	done chan struct{} // closed when it has exited
}

// Start starts cmd in a process group of its own. The group is killed when the test ends, also after a timeout or an
// interrupt. If the test fails, the end of the output is logged under name.
func Start(t testing.TB, name string, cmd *exec.Cmd) *Process {
	t.Helper()
	p := &Process{name: name, log: filepath.Join(t.TempDir(), "output"), done: make(chan struct{})}
	log, err := os.Create(p.log)
	Must(t, err)
	defer log.Close()

	// The group's leader kills it when its input closes, which needs no cooperation from this process.
	leader := exec.Command("sh", "-c", "read -r _; kill -KILL 0")
	leader.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	input, err := leader.StdinPipe()
	Must(t, err)
	Must(t, leader.Start())

	if cmd.SysProcAttr == nil {
		cmd.SysProcAttr = &syscall.SysProcAttr{}
	}
	cmd.SysProcAttr.Setpgid, cmd.SysProcAttr.Pgid = true, leader.Process.Pid
	cmd.Stdout, cmd.Stderr = log, log
	t.Cleanup(func() {
		input.Close()
		_ = leader.Wait() // it kills itself
		<-p.done
		if t.Failed() {
			t.Logf("last output of %s:\n%s", name, tail(p.Output()))
		}
	})
	if err := cmd.Start(); err != nil {
		close(p.done)
		t.Fatalf("start %s: %v", name, err)
	}
	go func() {
		_ = cmd.Wait() // Await reports an early exit
		close(p.done)
	}()
	return p
}

// Output returns what the process has written so far.
func (p *Process) Output() string {
	out, err := os.ReadFile(p.log)
	if err != nil {
		return err.Error()
	}
	return string(out)
}

// Await polls check until it returns nil. The test fails if the process exits or the timeout passes first.
func (p *Process) Await(t testing.TB, what string, timeout time.Duration, check func() error) {
	t.Helper()
	deadline := time.After(timeout)
	for {
		err := check()
		if err == nil {
			return
		}
		select {
		case <-p.done:
			t.Fatalf("wait for %s: %s has exited: %v", what, p.name, err)
		case <-deadline:
			t.Fatalf("wait for %s: timed out after %s: %v", what, timeout, err)
		case <-time.After(500 * time.Millisecond):
		}
	}
}

// FreePorts returns n different TCP ports that are unused on loopback.
func FreePorts(t testing.TB, n int) []string {
	t.Helper()
	var ports []string
	for range n {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		Must(t, err)
		defer l.Close()
		ports = append(ports, strconv.Itoa(l.Addr().(*net.TCPAddr).Port))
	}
	return ports
}

// tail returns the last 60 lines of text.
func tail(text string) string {
	lines := strings.SplitAfter(text, "\n")
	return strings.Join(lines[max(0, len(lines)-60):], "")
}
