package watch

import (
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/picture"
)

// DefaultHold is how many bytes of text are held if Options do not say.
const DefaultHold = 64 << 20

// Options say what to follow and how to judge it.
type Options struct {
	Inputs   []string  // files, directories, globs, LABEL=FILE, or - for Stdin
	Stdin    io.Reader // may be nil
	Hold     int64     // bytes of text that are held of all logs; 0 means DefaultHold
	Groups   []string  // only these; nil means all
	Patience int       // as in diagnose.Options
	Formats  *parser.Described
	Picture  bool // make the diagram with each look
}

// A Look is what one analysis found. It is not changed later.
type Look struct {
	Report  *raftdiag.Report
	Picture *picture.Model // nil unless Options ask for it
	Err     error          // why there is no report, or no verdict in it
	At      time.Time      // when it was made
	Took    time.Duration
	Held    int64 // bytes of text
}

const (
	readEvery = 250 * time.Millisecond
	scanEvery = 2 * time.Second
	scanTimes = 20               // after a scan, the time that it took passes this often without one
	burst     = 30 * time.Second // how long the first look waits for a pipe that brings old lines
	fast      = 1 << 17          // bytes between two reads, from which on lines are taken for old ones
	idleTimes = 4                // after a look, the time that it took passes this often without one
	leastGap  = time.Second      // between looks
)

// A watcher is the state of Run.
type watcher struct {
	Options
	files        *fileSet
	incidents    incidentTracker
	alerts       alerter
	look         *Look
	dirty        bool      // lines came since the newest look
	next         time.Time // when a look may be made
	pulse        silenceDetector
	healthySince time.Time // since when no incident is open; zero if one is
	calm         bool      // as the newest update says
}

// Run follows the inputs until ctx ends, nothing more can come, or show returns
// false. It calls show after each look and when news are due, and returns the last
// update. An input that does not exist yet is waited for.
func Run(ctx context.Context, o Options, show func(Update) bool) Update {
	w := newWatcher(o)
	defer w.files.close()
	stopped, stop := context.WithCancel(ctx)
	defer stop()
	w.files.scan(ctx)
	w.dirty, w.pulse.last = true, w.files.lastWriteTime()
	var (
		tick  = time.NewTicker(readEvery)
		looks = make(chan *Look, 1)
		busy  = false
		begun = time.Now()
		quiet = !slices.ContainsFunc(w.files.parts, func(p *logFile) bool { return p.pipe })
		came  = false // since the last tick
		piped = 0     // bytes since then
		scan  = begun.Add(scanEvery)
	)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
		case a := <-w.files.arrivals:
			if w.files.addChunk(a) {
				came, w.dirty = true, true
				piped += len(a.data)
			}
			if !w.files.allPipesEnded() {
				continue
			}
		case l := <-looks:
			busy = false
			w.recordDiagnosis(l)
			if !show(w.currentUpdate(w.incidents.takeChanges(time.Now(), false), false)) {
				return w.finalUpdate(false)
			}
			continue
		case now := <-tick.C:
			if w.files.readAll(ctx) {
				came, w.dirty = true, true
			}
			if now.After(scan) {
				w.dirty = w.files.scan(ctx) || w.dirty
				scan = time.Now().Add(max(scanEvery, scanTimes*time.Since(now)))
			}
			quiet = quiet || piped < fast && w.files.size() > 0 || now.Sub(begun) > burst
			if came {
				w.pulse.noteArrival(now)
			}
			came, piped = false, 0
			if w.dirty && !busy && quiet && now.After(w.next) {
				busy, w.dirty = true, false
				held := w.files.snapshot()
				go func() {
					defer abort.ExitOnPanic()
					looks <- w.runDiagnosis(stopped, held)
				}()
			}
			if w.look != nil {
				news := append(w.incidents.takeChanges(now, false), w.checkSilence(now)...)
				if (len(news) > 0 || w.alerts.isDue(now) || !w.calm && w.isCalm(now)) && !show(w.currentUpdate(news, false)) {
					return w.finalUpdate(false)
				}
			}
		}
		if ctx.Err() != nil || w.files.allPipesEnded() {
			if busy {
				w.recordDiagnosis(<-looks)
			}
			return w.finalUpdate(true)
		}
	}
}

func newWatcher(o Options) *watcher {
	if o.Hold <= 0 {
		o.Hold = DefaultHold
	}
	return &watcher{Options: o, files: newFiles(o.Inputs, o.Stdin, o.Hold)}
}

// finalUpdate returns the last update. If judge is set, lines that arrived after the newest
// diagnosis are diagnosed first.
func (w *watcher) finalUpdate(judge bool) Update {
	if judge && (w.dirty || w.look == nil || errors.Is(w.look.Err, context.Canceled)) {
		w.recordDiagnosis(w.runDiagnosis(context.Background(), w.files.snapshot()))
	}
	return w.currentUpdate(w.incidents.takeChanges(time.Now(), true), true)
}

// currentUpdate returns the current state.
func (w *watcher) currentUpdate(news []Change, final bool) Update {
	now := time.Now()
	u := Update{Look: w.look, News: news, Past: w.incidents.past, Errors: w.files.readErrors(), Settled: !w.incidents.hasPending(),
		Newest: w.pulse.last, Silent: w.pulse.silent, Final: final}
	if w.look != nil && w.look.Report != nil && w.look.Report.Verdict != nil && w.look.Report.Answer != nil {
		w.alerts.observe(w.look.Report.Answer, u.Silent, now)
		u.Alert = w.alerts.takeDue(now, final)
	}
	switch {
	case !u.Healthy():
		w.healthySince = time.Time{}
	case w.healthySince.IsZero():
		w.healthySince = now
	}
	w.calm = w.isCalm(now) || !w.healthySince.IsZero() && w.files.allPipesEnded()
	u.Calm = w.calm
	return u
}

// isCalm reports whether no incident has been open for a while: a fault takes some
// seconds to show in the logs.
func (w *watcher) isCalm(now time.Time) bool {
	return !w.healthySince.IsZero() && now.Sub(w.healthySince) >= settleEnd
}

// recordDiagnosis records the result of a diagnosis.
func (w *watcher) recordDiagnosis(l *Look) {
	w.next = time.Now().Add(max(leastGap, idleTimes*l.Took))
	if errors.Is(l.Err, context.Canceled) {
		w.dirty = true
		return
	}
	if l.Report == nil && w.look != nil { // the newest report still tells most
		l.Report, l.Picture = w.look.Report, w.look.Picture
	}
	w.look = l
	if l.Report == nil {
		return
	}
	w.incidents.observe(listIncidents(l.Report), newestLineTime(l.Report), time.Now())
	w.files.markNonRaftFiles(l.Report)
}

// checkSilence returns the changes for logs that stop or resume.
func (w *watcher) checkSilence(now time.Time) []Change {
	if w.look.Report == nil {
		return nil
	}
	return w.pulse.check(now, newestLineTime(w.look.Report))
}

// runDiagnosis parses and diagnoses the buffered logs on one CPU.
func (w *watcher) runDiagnosis(ctx context.Context, held []parser.Held) *Look {
	l := &Look{At: time.Now()}
	for _, h := range held {
		l.Held += h.Size
	}
	if len(held) == 0 {
		l.Err = diagnose.ErrNothingRead
		return l
	}
	o := diagnose.Options{Groups: w.Groups, Patience: w.Patience, Formats: w.Formats, Held: held, Workers: 1}
	rec := &picture.Recorder{}
	if w.Picture {
		o.Tap = rec.Tap
	}
	logs, err := diagnose.Open(ctx, nil, o)
	if err != nil {
		l.Err = err
		return l
	}
	defer logs.Close()
	if l.Err = ctx.Err(); l.Err != nil { // it was not read to its end
		return l
	}
	l.Report, l.Err = logs.Report(o)
	if w.Picture && l.Report != nil {
		l.Picture = logs.Picture(l.Report, rec)
	}
	l.Took = time.Since(l.At)
	return l
}
