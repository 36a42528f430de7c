package watch

import (
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// A diagnosis ends at the last line, and cannot tell whether a recovery just before it has lasted. An idle cluster logs nothing
// more, so this file adds the time that has passed since.

// minQuiet is the shortest pause that is known to be real, and not the delay between writing a line and reading it.
const minQuiet = 2 * time.Second

// quietAt returns for how long no line has arrived, or 0 if that is too short to count or some input cannot be read.
func (w *watcher) quietAt(now time.Time) time.Duration {
	quiet := now.Sub(w.silence.last)
	if w.silence.last.IsZero() || quiet < minQuiet || len(w.files.readErrors()) > 0 {
		return 0
	}
	return quiet
}

// needsDiagnosis reports whether lines have arrived, or enough time has passed to change the answer.
func (w *watcher) needsDiagnosis(now time.Time) bool {
	if w.dirty {
		return true
	}
	if !w.look.hasVerdict() || isAllClear(w.look.Report) {
		return false
	}

	// Each pause is a quarter longer than the last, so an outage that logs nothing costs few diagnoses.
	return w.quietAt(now) > w.look.quiet+w.look.quiet/4
}

// afterQuiet returns the report on logs that have been quiet since their last line, if that time confirms a recovery.
// Otherwise it returns r, their plain report: silence must not become the evidence for a fault.
func afterQuiet(r *model.Report, logs *diagnose.Logs, o diagnose.Options, quiet time.Duration) *model.Report {
	if quiet == 0 || isAllClear(r) {
		return r
	}

	o.Quiet = quiet
	if later, err := logs.Report(o); err == nil && isAllClear(later) {
		return later
	}
	return r
}

func isAllClear(r *model.Report) bool { return r.Answer != nil && answer.IsAllClear(r.Answer) }
