package main

import (
	"context"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/rusttrace"
)

func main() {
	exitIfTool()
	os.Exit(run(prepareProcess(), os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}

// exitIfTool serves the other names under which run --trace links this program, such as go and cargo.
func exitIfTool() {
	for _, tool := range []func([]string, io.Writer) (int, bool){rusttrace.RunTool, goshim.RunTool, wrapTestBinary} {
		if code, isTool := tool(os.Args, os.Stderr); isTool {
			os.Exit(code)
		}
	}
}

// prepareProcess sets up signal and panic handling. It returns a context that the first interrupt cancels.
func prepareProcess() context.Context {
	// A reader such as head or less may close the pipe. Get EPIPE instead of being killed, so that the other outputs are
	// still written.
	signal.Ignore(syscall.SIGPIPE)
	abort.EnableExit(exitInternal)
	// Make fatal errors, such as running out of memory, raise SIGABRT. The runtime's default exit code, 2, would be mistaken
	// for a verdict.
	debug.SetTraceback("crash")
	limitMemory()
	ctx, _ := interruptible() // it lasts as long as the process
	return ctx
}

// signalOwner is the generation of the newest interrupt handler, the only one that may kill the process. raftdiag run
// forwards interrupts to its command, and starts counting them again afterwards.
var signalOwner atomic.Int64

// interruptible returns a context that the first interrupt cancels, so that reading stops and the partial input is analyzed.
// A second interrupt removes the temporary files and kills the process. SIGHUP counts as an interrupt unless it is ignored,
// as under nohup.
func interruptible() (ctx context.Context, stop func()) {
	owner := signalOwner.Add(1)
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	if !signal.Ignored(syscall.SIGHUP) {
		signal.Notify(signals, syscall.SIGHUP)
	}

	ctx, cancel := context.WithCancelCause(context.Background())
	go func() {
		defer abort.ExitOnPanic()
		cancel(interruption{<-signals, time.Now()})
		for s := range signals {
			if signalOwner.Load() == owner {
				abort.RemoveTemporary()
				exitBySignal(s)
			}
		}
	}()

	return ctx, func() {
		signal.Stop(signals)
		close(signals)
	}
}

// An interruption is the cause of a context that a signal cancelled.
type interruption struct {
	signal os.Signal // nil if the handler was stopped
	at     time.Time
}

func (interruption) Error() string { return context.Canceled.Error() }
func (interruption) Unwrap() error { return context.Canceled }

// killOnInterrupt makes the first interrupt kill the process, until stop is called. Use it once the input has been read: an
// interrupted analysis has no partial result to report.
func killOnInterrupt(ctx context.Context) (stop func() bool) {
	// A terminal interrupts a whole pipeline, and the input may end before the signal is seen.
	notBefore := time.Now().Add(250 * time.Millisecond)
	return context.AfterFunc(ctx, func() {
		if i, ok := context.Cause(ctx).(interruption); ok && i.signal != nil && i.at.After(notBefore) {
			abort.RemoveTemporary()
			exitBySignal(i.signal)
		}
	})
}

// exitBySignal re-raises the signal, so that a calling shell aborts its loop too. If the signal cannot be sent or is
// ignored, it exits with 128 plus the signal's number.
func exitBySignal(s os.Signal) {
	signal.Reset(s)
	if self, err := os.FindProcess(os.Getpid()); err == nil && self.Signal(s) == nil {
		time.Sleep(time.Second) // another thread may take the signal
	}
	number, _ := s.(syscall.Signal)
	os.Exit(exitSignal + int(number))
}
