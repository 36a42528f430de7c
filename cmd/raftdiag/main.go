package main

import (
	"context"
	"os"
	"os/signal"
	"runtime/debug"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/raftdiag/raftdiag/internal/abort"
)

func main() {
	os.Exit(run(prepareProcess(), os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}

// prepareProcess sets how signals and panics end the process, and returns the
// context that the first interrupt ends.
func prepareProcess() context.Context {
	// A reader that closes the pipe (head, less) is no error of ours: the write
	// fails with EPIPE, the other outputs are still written.
	signal.Ignore(syscall.SIGPIPE)
	abort.EnableExit(exitInternal)
	// What cannot be recovered, such as a lack of memory, ends with SIGABRT. The
	// runtime's own exit code, 2, would read as a verdict.
	debug.SetTraceback("crash")
	limitMemory()
	ctx, _ := interruptible() // it lasts as long as the process
	return ctx
}

// signalOwner numbers those who handle interrupts, and only the newest may kill:
// raftdiag run passes them to its command, and then counts them anew.
var signalOwner atomic.Int64

// interruptible makes a context that the first interrupt ends: reading stops
// and what was read is judged. The second one removes the temporary files and
// kills. A terminal that hangs up interrupts too, unless the program was started
// to outlive it.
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

// An interruption is the cause with which a signal ends a context.
type interruption struct {
	signal os.Signal // nil if nobody listens for signals any more
	at     time.Time
}

func (interruption) Error() string { return context.Canceled.Error() }
func (interruption) Unwrap() error { return context.Canceled }

// killOnInterrupt lets the first interrupt end the process, until stop is called. It is for
// the time after the reading, in which there is no half result to report.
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

// exitBySignal ends the process by the signal, so that a shell leaves its loop too. Where the
// signal cannot be sent or is ignored, the exit code tells of it.
func exitBySignal(s os.Signal) {
	signal.Reset(s)
	if self, err := os.FindProcess(os.Getpid()); err == nil && self.Signal(s) == nil {
		time.Sleep(time.Second) // another thread may take the signal
	}
	number, _ := s.(syscall.Signal)
	os.Exit(exitSignal + int(number))
}
