package watch

import (
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// An Announcer turns the successive reports on growing logs into the changes of [Run], for a caller that reads and diagnoses the
// logs itself. The zero value is ready to use.
type Announcer struct{ incidents incidentTracker }

// Observe takes the newest report. isPartial says that the oldest lines of its logs have been dropped. seen is since when the logs
// have shown its findings.
func (a *Announcer) Observe(r *model.Report, isPartial bool, seen time.Time) {
	a.incidents.observeRisks(listRisks(r), seen)
	a.incidents.observeReport(r, isPartial, 0, seen)
}

// HasPending reports whether a change waits for its announcement, which a further report may confirm or withdraw.
func (a *Announcer) HasPending() bool { return a.incidents.hasPending() }

// Changes returns what is due to be announced, each change once. Time alone makes some due.
func (a *Announcer) Changes(now time.Time) []Change { return a.incidents.takeChanges(now, false) }

// observeReport records the incidents of a report. quiet is how long ago its last line arrived, or 0.
func (l *incidentTracker) observeReport(r *model.Report, isPartial bool, quiet time.Duration, now time.Time) {
	found := listIncidents(r)
	for i := range found {
		found[i].quiet = quiet
	}

	// Each log loses its lines on its own, and an incident needs those of all.
	for _, in := range r.Inputs {
		if first := phrase.ParseTime(in.First); isPartial && first.After(l.horizon) {
			l.horizon = first
		}
	}

	l.isAllClear = isAllClear(r)
	l.observe(found, newestLineTime(r), now)
}

// restoreStart gives the answer of a report the start of its ongoing incident, if the lines that show it have been dropped. It reports
// whether it did.
func (l *incidentTracker) restoreStart(r *model.Report) bool {
	for _, e := range l.entries {
		if a := r.Answer; a != nil && e.isMain && e.Open && l.hasLostStart(e) && e.Start.Before(phrase.ParseTime(a.Since)) {
			r.Answer = answer.WithStart(a, e.Start)
			return true
		}
	}
	return false
}
