// Package interrupt handles the signals that end a command: the first stops the reading, and the second the process.
package interrupt

import (
	"context"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/internal/exit"
)

// signalOwner is the generation of the newest interrupt handler, the only one that may kill the process. raftdiag run
// forwards interrupts to its command, and starts counting them again afterwards.
var signalOwner atomic.Int64

// Context returns a context that the first interrupt cancels, so that reading stops and the partial input is analyzed.
// A second interrupt removes the temporary files and kills the process. SIGHUP counts as an interrupt unless it is ignored,
// as under nohup.
func Context() (ctx context.Context, stop func()) {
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
				ExitBySignal(s)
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

// KillOnInterrupt makes the first interrupt kill the process, until stop is called. Use it once the input has been read: an
// interrupted analysis has no partial result to report.
func KillOnInterrupt(ctx context.Context) (stop func() bool) {
	// A terminal interrupts a whole pipeline, and the input may end before the signal is seen.
	notBefore := time.Now().Add(250 * time.Millisecond)
	return context.AfterFunc(ctx, func() {
		if i, ok := context.Cause(ctx).(interruption); ok && i.signal != nil && i.at.After(notBefore) {
			abort.RemoveTemporary()
			ExitBySignal(i.signal)
		}
	})
}

// ExitBySignal re-raises the signal, so that a calling shell aborts its loop too. If the signal cannot be sent or is
// ignored, it exits with 128 plus the signal's number.
func ExitBySignal(s os.Signal) {
	signal.Reset(s)
	if self, err := os.FindProcess(os.Getpid()); err == nil && self.Signal(s) == nil {
		time.Sleep(time.Second) // another thread may take the signal
	}
	number, _ := s.(syscall.Signal)
	os.Exit(exit.Signal + int(number))
}

// TakeSignals keeps the present handlers from killing the process, for a caller that forwards signals to a command.
func TakeSignals() { signalOwner.Add(1) }
