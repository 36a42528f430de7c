// Package pipestatus diagnoses the newest lines of a pipe while another reader consumes it, so that a command can show the
// current state of a cluster before its input ends. That reader gets the same bytes, and never waits for a diagnosis.
package pipestatus

import (
	"context"
	"io"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/command/pace"
	"github.com/raftdiag/raftdiag/model"
)

// Hold is how many of the newest bytes are diagnosed. The garbage collector lets the heap grow by a multiple of it.
const Hold = 16 << 20

// A Status is what is known about a pipe at one moment.
type Status struct {
	Answer    *model.Answer // of the newest diagnosis, or of a preview that has confirmed its OK; may be nil
	IsPartial bool          // the diagnosis had only the last Hold bytes
	Age       time.Duration // of that answer, if bytes have arrived since; otherwise 0

	Bytes int64         // read so far
	Quiet time.Duration // since the last of them, or since the start
}

// A Viewer diagnoses the lines of a pipe, and shows the results. Show may run concurrently with the other methods.
type Viewer interface {
	// Diagnose returns the report on whole lines, or nil. If the stream has earlier lines, head has its first bytes. Otherwise it is nil.
	Diagnose(ctx context.Context, lines, head []byte) *model.Report

	// IsCurrent reports whether a sample of the newest lines has just been written, as [pace.IsCurrent] defines it.
	IsCurrent(ctx context.Context, lines, head []byte) bool

	// Observe takes each report on all the held lines, which have shown its findings since seen. It reports whether a change
	// waits for the next such report.
	Observe(r *model.Report, isPartial bool, seen time.Time) (hasPending bool)

	// Show is called a few times a second, and Hide once after that.
	Show(Status)
	Hide()
}

// A Monitor is a reader that watches what passes through it.
type Monitor struct {
	in      io.Reader
	measure func() func() pace.Cost
	cancel  context.CancelFunc
	done    sync.WaitGroup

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

// Start returns a monitor that reads from in. It uses v until in ends, ctx ends or Stop is called.
func Start(ctx context.Context, in io.Reader, v Viewer) *Monitor {
	return start(ctx, in, v, pace.Measure)
}

func start(ctx context.Context, in io.Reader, v Viewer, measure func() func() pace.Cost) *Monitor {
	m := &Monitor{in: in, measure: measure, tail: tail{limit: Hold}, arrived: time.Now()}

	// The diagnosis must not see the cause of ctx's end, or it would treat an interrupt as its own.
	running, cancel := context.WithCancel(context.Background())
	m.cancel = cancel
	release := context.AfterFunc(ctx, cancel)

	m.done.Go(func() {
		defer abort.ExitOnPanic()
		defer release()
		defer v.Hide()

		for wait := firstShown; sleep(running, wait); wait = showEvery {
			v.Show(m.status())
		}
	})
	m.done.Go(func() {
		defer abort.ExitOnPanic()
		m.keepDiagnosing(running, v)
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

// Stop ends the monitoring, and waits until Hide has returned and no diagnosis runs.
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

const (
	checkEvery = 250 * time.Millisecond

	// A pipe with so many bytes a second is a file being copied, unless its lines are current. The reader of a copy needs the processors,
	// and its present state is soon outdated.
	fastPipe      = Hold / 8
	fastPipePause = time.Minute
)

// keepDiagnosing diagnoses or previews the tail whenever it has changed and that is due, until ctx ends.
func (m *Monitor) keepDiagnosing(ctx context.Context, v Viewer) {
	var schedule pace.Schedule
	var diagnosed, previewed int64 // the bytes read by then
	ended := time.Now()
	sampled, isLive := ended, false

	// The rate is taken over two checks, since a writer may flush less often than each.
	type check struct {
		total int64
		at    time.Time
	}
	older, newer := check{at: ended}, check{at: ended}

	for sleep(ctx, checkEvery) {
		total, now := m.status().Bytes, time.Now()
		isFast := float64(total-older.total)/now.Sub(older.at).Seconds() >= fastPipe // a busy machine checks late
		older, newer = newer, check{total, now}

		if isFast && !isLive && now.Sub(sampled) >= pace.SampleEvery {
			lines, head := m.copyNewest(pace.SampleSize)
			sampled, isLive = now, v.IsCurrent(ctx, lines, head)
		}

		if isFast && !isLive && now.Sub(ended) < fastPipePause {
			continue
		}

		schedule.NoteBytes(total, min(total, Hold))
		if total > previewed && schedule.IsPreviewDue(now) && !schedule.IsDiagnosisDue(now) {
			m.preview(ctx, v, &schedule)
			previewed = total
		}
		if total > diagnosed && schedule.IsDiagnosisDue(time.Now()) { // also right after a preview that shows a change
			m.diagnose(ctx, v, &schedule)
			diagnosed, previewed, ended = total, total, time.Now()
		}
	}
}

// diagnose makes the answer that the status shows.
func (m *Monitor) diagnose(ctx context.Context, v Viewer, schedule *pace.Schedule) {
	cost := m.measure()
	m.mu.Lock()
	lines, head := m.tail.copyLines(Hold)
	d := diagnosis{isPartial: head != nil, bytes: m.tail.total, at: time.Now()}
	m.mu.Unlock()

	r := v.Diagnose(ctx, lines, head)
	if ctx.Err() != nil {
		return // it may have read only some of the lines
	}

	now := time.Now()
	mayPreview := false
	if r != nil {
		d.answer = r.Answer
		mayPreview = !v.Observe(r, d.isPartial, schedule.FirstSeen(now))
	}
	schedule.NoteDiagnosis(r, cost(), mayPreview, now)

	m.mu.Lock()
	defer m.mu.Unlock()
	m.latest = d
}

func (m *Monitor) preview(ctx context.Context, v Viewer, schedule *pace.Schedule) {
	cost := m.measure()
	total, began := m.status().Bytes, time.Now()
	lines, head := m.copyNewest(max(int(min(total, Hold))/pace.PreviewShare, pace.SampleSize))
	r := v.Diagnose(ctx, lines, head)
	isConfirmed := schedule.NotePreview(r, cost(), time.Now())

	m.mu.Lock()
	defer m.mu.Unlock()

	// The headline of any other state is about an incident, whose start the preview may lack.
	if isConfirmed && m.latest.answer != nil && m.latest.answer.State == model.Fine {
		m.latest.answer, m.latest.bytes, m.latest.at = r.Answer, total, began
	}
}

func (m *Monitor) copyNewest(size int) (lines, head []byte) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.tail.copyLines(size)
}

// sleep waits for d, and reports whether ctx is still running.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err() == nil
}
