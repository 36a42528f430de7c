// Package pipestatus diagnoses the newest lines of a pipe while another reader consumes it, so that a command can show the
// current state of a cluster before its input ends. That reader gets the same bytes, and never waits for a diagnosis.
package pipestatus

import (
	"context"
	"io"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/model"
)

// Hold is how many of the newest bytes are diagnosed. The garbage collector lets the heap grow by a multiple of it.
const Hold = 16 << 20

// A Status is what is known about a pipe at one moment.
type Status struct {
	Answer    *model.Answer // of the newest diagnosis; may be nil
	IsPartial bool          // that had only the last Hold bytes
	Age       time.Duration // of that diagnosis, if bytes have arrived since; otherwise 0

	Bytes int64         // read so far
	Quiet time.Duration // since the last of them, or since the start
}

// A Diagnoser returns the answer for whole lines, or nil. If earlier lines were dropped, head has the first bytes of the
// stream. Otherwise it is nil.
type Diagnoser func(ctx context.Context, lines, head []byte) *model.Answer

// A Monitor is a reader that watches what passes through it.
type Monitor struct {
	in     io.Reader
	cancel context.CancelFunc
	done   sync.WaitGroup

	mu      sync.Mutex // guards the fields below
	tail    tail
	arrived time.Time
	latest  diagnosis
}

// A diagnosis is an answer with the part of the stream that it covers.
type diagnosis struct {
	answer    *model.Answer
	isPartial bool
	bytes     int64
	at        time.Time
}

const (
	firstShown = time.Second // a pipe that ends sooner shows nothing
	showEvery  = 250 * time.Millisecond
)

// Start returns a monitor that reads from in. It calls show a few times a second until in ends, ctx ends or Stop is called, and
// then calls hide once.
func Start(ctx context.Context, in io.Reader, diagnose Diagnoser, show func(Status), hide func()) *Monitor {
	m := &Monitor{in: in, tail: tail{limit: Hold}, arrived: time.Now()}

	// The diagnosis must not see the cause of ctx's end, or it would treat an interrupt as its own.
	running, cancel := context.WithCancel(context.Background())
	m.cancel = cancel
	release := context.AfterFunc(ctx, cancel)

	m.done.Go(func() {
		defer abort.ExitOnPanic()
		defer release()
		defer hide()

		for wait := firstShown; sleep(running, wait); wait = showEvery {
			show(m.status())
		}
	})
	m.done.Go(func() {
		defer abort.ExitOnPanic()
		m.keepDiagnosing(running, diagnose)
	})
	return m
}

// Read reads from the pipe, and keeps a copy.
func (m *Monitor) Read(b []byte) (int, error) {
	n, err := m.in.Read(b)
	if n > 0 {
		m.mu.Lock()
		m.tail.write(b[:n])
		m.arrived = time.Now()
		m.mu.Unlock()
	}

	if err != nil {
		m.cancel()
	}
	return n, err
}

// Stop ends the monitoring, and waits until hide has returned and no diagnosis runs.
func (m *Monitor) Stop() {
	m.cancel()
	m.done.Wait()
}

func (m *Monitor) status() Status {
	m.mu.Lock()
	defer m.mu.Unlock()

	s := Status{Answer: m.latest.answer, IsPartial: m.latest.isPartial, Bytes: m.tail.total, Quiet: time.Since(m.arrived)}
	if s.Answer != nil && s.Bytes > m.latest.bytes {
		s.Age = time.Since(m.latest.at)
	}
	return s
}

// keepDiagnosing diagnoses the tail whenever it has changed and a diagnosis is due, until ctx ends.
func (m *Monitor) keepDiagnosing(ctx context.Context, diagnose Diagnoser) {
	var took time.Duration // of the last diagnosis
	var diagnosed int64
	ended, checked := time.Now(), time.Now()

	for before := int64(0); sleep(ctx, checkEvery); {
		total := m.status().Bytes
		rate := float64(total-before) / time.Since(checked).Seconds() // a busy machine checks late
		isDue := total > diagnosed && time.Since(ended) >= pauseAfter(took, rate)
		before, checked = total, time.Now()
		if !isDue {
			continue
		}

		m.mu.Lock()
		lines := m.tail.copyLines()
		d := diagnosis{isPartial: m.tail.isPartial(), bytes: m.tail.total, at: time.Now()}
		var head []byte
		if d.isPartial {
			head = m.tail.head
		}
		m.mu.Unlock()

		d.answer = diagnose(ctx, lines, head)
		if ctx.Err() != nil {
			return // it may have read only some of the lines
		}

		m.mu.Lock()
		m.latest = d
		m.mu.Unlock()
		diagnosed, took, ended = d.bytes, time.Since(d.at), time.Now()
	}
}

const checkEvery = 500 * time.Millisecond

// longestPause limits the lag of the state of a live cluster. On a busy machine, a diagnosis mostly waits for a processor, and its
// duration says little about its cost.
const longestPause = 2 * time.Second

// pauseAfter returns how long to wait after a diagnosis that took so long, given the bytes per second since the last check.
//
// A live cluster may use a fifth of a core, as in watch, as long as that keeps the state current. A faster pipe is a file being
// copied: its reader needs the processors, and its present state is soon outdated.
func pauseAfter(took time.Duration, rate float64) time.Duration {
	const fastPipe = 1 << 20
	if rate >= fastPipe {
		return max(time.Minute, 50*took)
	}
	return min(4*took, longestPause)
}

// sleep waits for d, and reports whether ctx is still running.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}
