package main

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/raftdiag/raftdiag/internal/abort"
)

// Exit codes of shells for a command that did not run, and for signals.
const (
	exitNotRun   = 126
	exitNotFound = 127
	exitSignal   = 128 // plus the signal's number
)

// lateOutput is how long output is waited for after the command has ended: another
// process may have its streams.
const lateOutput = 2 * time.Second

// A child is a command that runs as if it had been started without us: it has our
// standard input, its output is passed on at once, and it gets our signals.
type child struct {
	args           []string
	stdin          io.Reader
	stdout, stderr io.Writer
	env            []string // added to ours
	copy           *tail    // of its output; may be nil
	isCaptured     bool     // its standard output goes only to copy, and its standard error only to stderr
	betweenLines   func()   // is called when the output that was passed on ends with a whole line; may be nil
}

// run runs the command and returns the exit code that a shell would.
func (c *child) run() (code int, err error) {
	cmd := exec.Command(c.args[0], c.args[1:]...)
	cmd.Env = append(os.Environ(), c.env...)
	if cmd.Stdin = c.stdin; c.stdin == nil {
		cmd.Stdin = os.Stdin
	}
	var streams []*stream
	defer func() {
		for _, s := range streams {
			s.in.Close()
		}
	}()
	open := func(to io.Writer) (*os.File, error) {
		in, out, err := os.Pipe()
		if err == nil {
			streams = append(streams, &stream{in: in, out: out, to: to, lines: lineWriter{to: c.copy}, betweenLines: c.betweenLines,
				done: make(chan struct{})})
		}
		return out, err
	}
	switch {
	case c.copy == nil:
		cmd.Stdout, cmd.Stderr = c.stdout, c.stderr
	case c.isCaptured:
		if cmd.Stdout, err = open(io.Discard); err != nil {
			return 0, err
		}
		cmd.Stderr = c.stderr
	default:
		out, err := open(c.stdout)
		if err != nil {
			return 0, err
		}
		cmd.Stdout, cmd.Stderr = out, out
		if !sameFile(c.stdout, c.stderr) { // else one pipe keeps the order
			if cmd.Stderr, err = open(c.stderr); err != nil {
				out.Close()
				return 0, err
			}
		}
	}
	// We ignore SIGPIPE, and a child inherits that, but not that we handle it.
	signals := make(chan os.Signal, 16)
	signal.Notify(signals, forwardedSignals...)
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	defer signal.Ignore(syscall.SIGPIPE)
	defer signal.Stop(signals)
	signalOwner.Add(1)
	err = cmd.Start()
	for _, s := range streams {
		s.out.Close()
	}
	switch {
	case errors.Is(err, exec.ErrNotFound) || errors.Is(err, fs.ErrNotExist):
		return exitNotFound, err
	case err != nil:
		return exitNotRun, err
	}
	ended := make(chan struct{})
	defer close(ended)
	go func() {
		defer abort.ExitOnPanic()
		for {
			select {
			case s := <-signals:
				if !fromTerminal(s) { // which has sent it to the child, too
					_ = cmd.Process.Signal(s)
				}
			case <-ended:
				return
			}
		}
	}()
	for _, s := range streams {
		go s.pass()
	}
	err = cmd.Wait()
	for _, s := range streams {
		s.over.Store(true)
		_ = s.in.SetReadDeadline(time.Now().Add(lateOutput)) // where pipes have none we wait for their end
	}
	for _, s := range streams {
		<-s.done
	}
	if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
		return 0, err
	}
	if w, ok := cmd.ProcessState.Sys().(syscall.WaitStatus); ok && w.Signaled() {
		return exitSignal + int(w.Signal()), nil
	}
	return cmd.ProcessState.ExitCode(), nil
}

// A stream passes on one output of a child.
type stream struct {
	in, out      *os.File // of the pipe: where we read, where the child writes
	to           io.Writer
	lines        lineWriter
	betweenLines func()
	over         atomic.Bool // the child has ended
	done         chan struct{}
}

// pass copies until the output ends. Where nobody reads what we write, the child's
// next write fails, as it would without us.
func (s *stream) pass() {
	defer abort.ExitOnPanic()
	defer close(s.done)
	defer s.lines.end()
	defer s.in.Close()
	buf := make([]byte, 64<<10)
	for {
		n, err := s.in.Read(buf)
		if n > 0 {
			if _, err := s.to.Write(buf[:n]); err != nil {
				return
			}
			if s.lines.add(buf[:n]); s.betweenLines != nil && (buf[n-1] == '\n' || s.to == io.Discard) {
				s.betweenLines()
			}
		}
		if err != nil {
			return
		}
		if s.over.Load() { // writing may have taken longer
			_ = s.in.SetReadDeadline(time.Now().Add(lateOutput))
		}
	}
}

// sameFile reports whether two outputs go to the same place.
func sameFile(a, b io.Writer) bool {
	x, ok := a.(*os.File)
	y, also := b.(*os.File)
	if !ok || !also {
		return false
	}
	i, err := x.Stat()
	j, other := y.Stat()
	return err == nil && other == nil && os.SameFile(i, j)
}
