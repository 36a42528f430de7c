package testrun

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
	"github.com/raftdiag/raftdiag/internal/exit"
	"github.com/raftdiag/raftdiag/internal/interrupt"
	"github.com/raftdiag/raftdiag/internal/spool"
	"github.com/raftdiag/raftdiag/internal/stream"
	"github.com/raftdiag/raftdiag/internal/testrun/godump"
)

// lateOutput is how long to wait for output after the command exits. A process that it started may keep the pipes open.
const lateOutput = 2 * time.Second

// A Command is a command that is wrapped transparently: it inherits our standard input, and its output and our signals are
// forwarded immediately.
type Command struct {
	Args           []string
	Stdin          io.Reader
	Stdout, Stderr io.Writer
	env            []string             // added to ours
	copy           *spool.Tail          // receives a copy of the output; may be nil
	isCaptured     bool                 // its standard output goes only to copy, and its standard error only to stderr
	attributes     *syscall.SysProcAttr // may be nil
	dumps          string               // the file for the goroutine dumps that are folded on a terminal; may be empty
	betweenLines   func()               // called when the forwarded output is at a line boundary; may be nil
	filter         func([]byte) []byte  // edits each piece of the forwarded output, but not the copy; may be nil

	isInterrupted atomic.Bool // we got a signal to end while it ran
}

// run runs the command and returns the exit code that a shell would.
func (c *Command) run() (code int, err error) {
	cmd := exec.Command(c.Args[0], c.Args[1:]...)
	cmd.Env, cmd.SysProcAttr = append(os.Environ(), c.env...), c.attributes
	cmd.Stdin = c.Stdin
	if c.Stdin == nil {
		cmd.Stdin = os.Stdin
	}

	var streams []*forwarder
	defer func() {
		for _, s := range streams {
			s.in.Close()
		}
	}()

	open := func(to io.Writer) (*os.File, error) {
		if c.dumps != "" && stream.IsTerminal(to) {
			to = &godump.Folder{To: to, Kept: c.dumps, Keeps: true}
		}
		in, out, err := os.Pipe()
		if err == nil {
			streams = append(streams, &forwarder{in: in, out: out, to: to, lines: spool.LineWriter{To: c.copy}, betweenLines: c.betweenLines,
				filter: c.filter, done: make(chan struct{})})
		}
		return out, err
	}

	switch {
	case c.copy == nil:
		cmd.Stdout, cmd.Stderr = c.Stdout, c.Stderr
	case c.isCaptured:
		if cmd.Stdout, err = open(io.Discard); err != nil {
			return 0, err
		}
		cmd.Stderr = c.Stderr
	default:
		out, err := open(c.Stdout)
		if err != nil {
			return 0, err
		}
		cmd.Stdout, cmd.Stderr = out, out
		if !sameFile(c.Stdout, c.Stderr) { // otherwise a shared pipe preserves the order
			if cmd.Stderr, err = open(c.Stderr); err != nil {
				out.Close()
				return 0, err
			}
		}
	}

	// A child would inherit our ignored SIGPIPE. Installing a handler gives it the default action instead.
	signals := make(chan os.Signal, 16)
	signal.Notify(signals, forwardedSignals...)
	signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE)
	defer signal.Ignore(syscall.SIGPIPE)
	defer signal.Stop(signals)

	interrupt.TakeSignals()
	err = cmd.Start()
	for _, s := range streams {
		s.out.Close()
	}

	switch {
	case errors.Is(err, exec.ErrNotFound) || errors.Is(err, fs.ErrNotExist):
		return exit.NotFound, err
	case err != nil:
		return exit.NotRun, err
	}

	ended := make(chan struct{})
	defer close(ended)

	go func() {
		defer abort.ExitOnPanic()

		for {
			select {
			case s := <-signals:
				if s == os.Interrupt || s == syscall.SIGTERM {
					c.isInterrupted.Store(true)
				}
				if !fromTerminal(s) { // the terminal signals the child itself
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
		_ = s.in.SetReadDeadline(time.Now().Add(lateOutput)) // without deadline support, wait for EOF
	}

	for _, s := range streams {
		<-s.done
	}

	var exited *exec.ExitError
	if err != nil && !errors.As(err, &exited) {
		return 0, err
	}
	if w, ok := cmd.ProcessState.Sys().(syscall.WaitStatus); ok && w.Signaled() {
		return exit.Signal + int(w.Signal()), nil
	}
	return cmd.ProcessState.ExitCode(), nil
}

// A forwarder forwards a child's stdout or stderr.
type forwarder struct {
	in, out      *os.File // the pipe's read end and the child's write end
	to           io.Writer
	lines        spool.LineWriter
	betweenLines func()
	filter       func([]byte) []byte
	over         atomic.Bool // the child has exited
	done         chan struct{}
}

// pass copies until EOF. If our own output is closed, it closes the pipe, so the child's next write fails just as it would
// unwrapped.
func (s *forwarder) pass() {
	defer abort.ExitOnPanic()
	defer close(s.done)
	defer s.lines.End()
	defer s.in.Close()

	if folder, ok := s.to.(*godump.Folder); ok {
		defer folder.Close()
	}

	buf := make([]byte, 64<<10)
	for {
		n, err := s.in.Read(buf)
		if n > 0 {
			shown := buf[:n]
			if s.filter != nil {
				shown = s.filter(shown)
			}
			if _, err := s.to.Write(shown); err != nil {
				return
			}
			s.lines.Add(buf[:n])
			if s.betweenLines != nil && (buf[n-1] == '\n' || s.to == io.Discard) {
				s.betweenLines()
			}
		}

		if err != nil {
			return
		}
		if s.over.Load() { // the write may have used up the deadline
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
