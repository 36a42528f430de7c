package watch

import (
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/command/pace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/picture"
)

// DefaultHold is the default of [Options.Hold].
const DefaultHold = 64 << 20

// Options select the logs to follow and configure their diagnosis.
type Options struct {
	Inputs   []string  // files, directories, globs, LABEL=FILE, or - for Stdin
	Stdin    io.Reader // may be nil
	Hold     int64     // bytes of text to buffer for all logs; 0 means DefaultHold
	Groups   []string  // only these; nil means all
	Patience int       // as in diagnose.Options
	Allowed  []string  // likewise
	Formats  *parser.Described
	Picture  bool // build the diagram with each diagnosis

	// AddSourceLines, if set, fills in the text of the source lines that a report names.
	AddSourceLines func(*model.Report)
}

// A diagnosis is the immutable result of judging the buffered lines once.
type diagnosis struct {
	Report  *model.Report
	Picture *picture.Model // nil unless Options ask for it
	Err     error          // why there is no report, or no verdict in it
	Held    int64          // bytes of buffered text

	pace.Cost
	quiet time.Duration // for how long no line had arrived; see quiet.go

	isPreview  bool        // see package pace
	lacksStart bool        // the ongoing incident is older than the buffered lines
	risks      *[]incident // which Report no longer has; a slice would make a diagnosis incomparable
}

const (
	readEvery   = 250 * time.Millisecond
	scanEvery   = 2 * time.Second
	scanTimes   = 20               // the pause after a scan, as a multiple of its duration
	backlogWait = 30 * time.Second // how long the first diagnosis waits for a pipe's backlog
	backlogRate = 1 << 17          // bytes per tick from which piped input may be a backlog
)

func (l *diagnosis) hasVerdict() bool { return l != nil && l.Report != nil && l.Report.Verdict != nil }

// A watcher is the state of Run.
type watcher struct {
	Options
	files        *fileSet
	incidents    incidentTracker
	alerts       alerter
	look         *diagnosis
	preview      *model.Report // the newest that has confirmed look; may be nil
	dirty        bool          // lines have arrived since the newest diagnosis
	isPreviewed  bool          // none has since the newest preview
	schedule     pace.Schedule
	sampled      time.Time // when the pipes were last read for the end of their backlog
	silence      silenceDetector
	healthySince time.Time // since when no incident is open; zero if one is
	wasStable    bool      // as reported in the newest update
}

// Run follows the inputs until ctx ends, all inputs have ended, or show returns false. It calls show after each diagnosis,
// after each preview that confirms it, and when changes are due. It returns the last update. It waits for inputs that do not exist yet.
func Run(ctx context.Context, o Options, show func(Update) bool) Update {
	w := newWatcher(o)
	defer w.files.close()

	stopped, stop := context.WithCancel(ctx)
	defer stop()

	w.files.scan(ctx)
	w.dirty, w.silence.last = true, w.files.lastWriteTime()
	var (
		tick       = time.NewTicker(readEvery)
		looks      = make(chan *diagnosis, 1)
		settled    <-chan time.Time // a change of the newest diagnosis may be announced, and need not wait for a tick
		busy       = false
		begun      = time.Now()
		isCaughtUp = !slices.ContainsFunc(w.files.parts, func(p *logFile) bool { return p.pipe })
		came       = false // since the last tick
		piped      = 0     // bytes since then
		scan       = begun.Add(scanEvery)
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
			now := time.Now()
			if l.isPreview {
				if w.recordPreview(l, now) && !show(w.currentUpdate(w.incidents.takeChanges(now, false), now, false)) {
					return w.finalUpdate(false)
				}
				busy = w.startDue(stopped, now, looks)
				continue
			}

			settled = time.After(time.Until(w.schedule.FirstSeen(now).Add(settle)))
			if !show(w.updateAfter(l, now)) {
				return w.finalUpdate(false)
			}
			continue
		case <-settled:
			if u, isDue := w.dueUpdate(time.Now()); isDue && !show(u) {
				return w.finalUpdate(false)
			}
		case now := <-tick.C:
			if w.files.readAll(ctx) {
				came, w.dirty = true, true
			}
			if now.After(scan) {
				w.dirty = w.files.scan(ctx) || w.dirty
				scan = time.Now().Add(max(scanEvery, scanTimes*time.Since(now)))
			}

			isCaughtUp = isCaughtUp || now.Sub(begun) > backlogWait || w.hasReadBacklog(ctx, piped, now)
			if came {
				w.isPreviewed = false
				w.silence.noteArrival(now, w.healthySince)
			}

			came, piped = false, 0
			if !busy && isCaughtUp {
				busy = w.startDue(stopped, now, looks)
			}

			if u, isDue := w.dueUpdate(now); isDue && !show(u) {
				return w.finalUpdate(false)
			}
		}

		if ctx.Err() != nil || w.files.allPipesEnded() {
			if busy {
				if l := <-looks; !l.isPreview {
					w.recordDiagnosis(l, time.Now())
				}
			}
			return w.finalUpdate(true)
		}
	}
}

// startDue starts the diagnosis or the preview that is due, and reports whether there is one. Its result goes to looks.
func (w *watcher) startDue(ctx context.Context, now time.Time, looks chan<- *diagnosis) bool {
	work := w.takeDue(ctx, now)
	if work == nil {
		return false
	}

	go func() {
		defer abort.ExitOnPanic()
		looks <- work()
	}()
	return true
}

// takeDue returns the diagnosis or the preview that is due, or nil. It has the lines as they are now, and may run concurrently.
func (w *watcher) takeDue(ctx context.Context, now time.Time) func() *diagnosis {
	w.schedule.NoteBytes(w.files.arrived, w.files.size())

	switch {
	case w.schedule.IsDiagnosisDue(now) && w.needsDiagnosis(now):
		w.dirty, w.isPreviewed = false, true
		held, quiet := w.snapshot(ctx), w.quietAt(now)
		return func() *diagnosis { return w.runDiagnosis(ctx, held, quiet) }

	case w.schedule.IsPreviewDue(now) && !w.isPreviewed:
		w.isPreviewed = true
		held := w.files.newestLines()
		return func() *diagnosis { return w.runPreview(ctx, held) }
	}
	return nil
}

func newWatcher(o Options) *watcher {
	if o.Hold <= 0 {
		o.Hold = DefaultHold
	}
	return &watcher{Options: o, files: newFiles(o.Inputs, o.Stdin, o.Hold)}
}

// snapshot returns the text to diagnose. A node whose next segment is not found yet would seem to have died, so it looks again.
func (w *watcher) snapshot(ctx context.Context) []parser.Held {
	if w.files.hasSegments() {
		w.files.scan(ctx)
		w.files.readAll(ctx)
	}
	return w.files.snapshot()
}

// finalUpdate returns the last update. If judge is set, lines that arrived after the newest
// diagnosis are diagnosed first.
func (w *watcher) finalUpdate(judge bool) Update {
	isOutdated := w.dirty || w.look == nil || errors.Is(w.look.Err, context.Canceled)
	if judge && isOutdated {
		w.recordDiagnosis(w.runDiagnosis(context.Background(), w.snapshot(context.Background()), 0), time.Now())
	}
	now := time.Now()
	return w.currentUpdate(w.incidents.takeChanges(now, true), now, true)
}

// updateAfter records a diagnosis and returns the update for it.
func (w *watcher) updateAfter(l *diagnosis, now time.Time) Update {
	w.recordDiagnosis(l, now)
	return w.currentUpdate(w.incidents.takeChanges(now, false), now, false)
}

// dueUpdate returns an update if time alone has made one necessary.
func (w *watcher) dueUpdate(now time.Time) (u Update, isDue bool) {
	if w.look == nil {
		return u, false
	}

	news := append(w.incidents.takeChanges(now, false), w.checkSilence(now)...)
	becameStable := !w.wasStable && w.isStable(now)
	if len(news) == 0 && !w.alerts.isDue(now) && !becameStable {
		return u, false
	}
	return w.currentUpdate(news, now, false), true
}

func (w *watcher) currentUpdate(news []Change, now time.Time, final bool) Update {
	u := Update{diagnosis: w.look, News: news, Past: w.incidents.past, Errors: w.files.readErrors(), Settled: !w.incidents.hasPending(),
		Newest: w.silence.last, Silent: w.silence.silent, Final: final, incidents: w.incidents.list(), preview: w.preview}
	u.ownOutputs = w.files.listOwnOutputs()
	if w.look.hasVerdict() && w.look.Report.Answer != nil {
		w.alerts.report = w.look.Report
		w.alerts.observe(w.look.Report.Answer, u.Silent, now)
		u.Alert = w.alerts.takeDue(now, final)
	}

	switch {
	case !u.Healthy():
		w.healthySince = time.Time{}
	case w.healthySince.IsZero():
		w.healthySince = now
	}

	w.wasStable = w.isStable(now) || !w.healthySince.IsZero() && w.files.allPipesEnded()
	u.Calm = w.wasStable
	return u
}

// isStable reports whether no incident has been open for a while: a fault takes some
// seconds to show in the logs.
func (w *watcher) isStable(now time.Time) bool {
	return !w.healthySince.IsZero() && now.Sub(w.healthySince) >= settleEnd
}

func (w *watcher) recordDiagnosis(l *diagnosis, now time.Time) {
	// A change that waits for its announcement needs the whole buffer to confirm or withdraw it.
	defer func() {
		w.schedule.NoteDiagnosis(l.Report, l.Cost, w.files.canPreview() && !w.incidents.hasPending(), now)
	}()

	if errors.Is(l.Err, context.Canceled) {
		w.dirty = true
		return
	}

	isFresh := l.Report != nil
	if !isFresh && w.look != nil { // the previous report is better than none
		l.Report, l.Picture, l.lacksStart = w.look.Report, w.look.Picture, w.look.lacksStart
	}

	w.look, w.preview = l, nil
	if l.Report == nil {
		return
	}

	seen := w.schedule.FirstSeen(now)
	if isFresh && l.risks != nil {
		w.incidents.observeRisks(*l.risks, seen)
	}
	w.incidents.observeReport(l.Report, w.files.hasDroppedLines(), l.quiet, seen)
	if isFresh { // an earlier report has been published, and must not change
		l.lacksStart = w.incidents.restoreStart(l.Report)
	}
	w.files.markNonRaftFiles(l.Report)
}

// checkSilence returns the changes for logs that stop or resume.
func (w *watcher) checkSilence(now time.Time) []Change {
	if w.look.Report == nil {
		return nil
	}
	return w.silence.check(now, newestLineTime(w.look.Report))
}

// runDiagnosis parses and diagnoses the buffered logs on one CPU. quiet is the time since their last line, or 0.
func (w *watcher) runDiagnosis(ctx context.Context, held []parser.Held, quiet time.Duration) *diagnosis {
	l, finish := beginDiagnosis()
	defer finish()

	l.quiet = quiet
	for _, h := range held {
		l.Held += h.Size
	}

	if len(held) == 0 {
		l.Err = diagnose.ErrNothingRead
		return l
	}

	o := w.optionsFor(held)
	logs, err := diagnose.Open(ctx, nil, o)
	if err != nil {
		l.Err = err
		return l
	}
	defer logs.Close()

	l.Err = ctx.Err()
	if l.Err != nil { // it was not read to its end
		return l
	}

	l.Report, l.Err = logs.Report(o)
	if l.Err == nil {
		l.Report = afterQuiet(l.Report, logs, o, quiet)
		l.risks = new(listRisks(l.Report))
		hypotheses.DropRisks(l.Report)
	}
	if w.AddSourceLines != nil && l.Report != nil {
		w.AddSourceLines(l.Report)
	}
	if w.Picture && l.Report != nil {
		l.Picture = logs.Draw(l.Report)
	}
	return l
}

func (w *watcher) optionsFor(held []parser.Held) diagnose.Options {
	return diagnose.Options{Groups: w.Groups, Patience: w.Patience, Allowed: w.Allowed, Formats: w.Formats, Held: held, Workers: 1,
		IsLive: true}
}

// beginDiagnosis returns an empty diagnosis, and the function that sets its cost.
func beginDiagnosis() (l *diagnosis, finish func()) {
	l = &diagnosis{}
	cost := pace.Measure()
	return l, func() { l.Cost = cost() }
}
