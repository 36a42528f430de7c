package watch

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
)

// A News is what has become of an incident.
type News string

// The news, in the order in which they come.
const (
	Opened    News = "begins"
	Explained News = "cause"     // its cause became clear, or is another one
	Ended     News = "ended"     // it is over
	Withdrawn News = "withdrawn" // the lines that are held now do not show it
)

// A Change is news of one incident.
type Change struct {
	News
	Incident
}

// settle is how long a finding must hold before it is told: the logs of several
// nodes do not arrive at once, and an election takes a moment.
const settle = 2 * time.Second

// settleEnd is how long an incident must be over before that is told: trouble often
// comes back within seconds.
const settleEnd = 10 * time.Second

// settleEarly is the same for what began with the logs, and for what is not proven.
const settleEarly = 10 * time.Second

// settleVague is how long it must be that too little was understood: a log that has
// only begun says little.
const settleVague = 30 * time.Second

// endedRecently reports whether the incident ended at or near the newest line, so that it may still
// be going on.
func (x *Incident) endedRecently() bool { return !x.seen.IsZero() && x.seen.Sub(x.End) < settleEnd }

// An incidentTracker remembers which incidents have been announced.
type incidentTracker struct {
	entries []*trackedIncident
	began   bool      // there was a look
	end     time.Time // of the logs at the newest look
	at      time.Time // when that was
	past    int       // incidents that were over before the first look
}

// A trackedIncident is an incident as last diagnosed and as last announced.
type trackedIncident struct {
	Incident
	announced *Incident // nil until then
	since     time.Time // when it was first found as it is
	past      bool      // it was over before the watching began
}

// observe records the incidents of a report. end is the time of the newest line.
func (l *incidentTracker) observe(found []Incident, end, now time.Time) {
	// A pipe may begin with old lines. While time passes faster in the logs than here,
	// the watching has not begun.
	told := slices.ContainsFunc(l.entries, func(e *trackedIncident) bool { return e.announced != nil })
	if l.began && !told && end.Sub(l.end) > 2*now.Sub(l.at)+3*time.Second {
		l.entries, l.began, l.past = nil, false, 0
	}
	l.end, l.at = end, now
	var kept []*trackedIncident
	rest := slices.Clone(l.entries)
	for _, x := range found {
		i := slices.IndexFunc(rest, func(e *trackedIncident) bool { return e.isSameAs(&x) })
		if i < 0 {
			e := &trackedIncident{Incident: x, since: now, past: !l.began && !x.Open && !x.State && !x.endedRecently()}
			if e.past {
				l.past++
			}
			kept = append(kept, e)
			continue
		}
		e := rest[i]
		rest = slices.Delete(rest, i, i+1)
		x.keepCause(&e.Incident)
		if e.Open != x.Open || e.Cause != x.Cause || e.Verdict != x.Verdict || e.What != x.What || !x.Open && x.End.Sub(e.End) > near {
			e.since = now
		}
		e.past = e.past && !x.Open
		e.Incident = x
		kept = append(kept, e)
	}
	for _, e := range rest { // no longer found
		if e.announced != nil && e.announced.Open && !e.past {
			if e.Verdict != "" {
				e.since, e.Verdict = now, ""
			}
			kept = append(kept, e)
		}
	}
	l.entries, l.began = kept, true
}

// takeChanges returns the changes that have been stable long enough to announce, or all of them if
// final is set.
func (l *incidentTracker) takeChanges(now time.Time, final bool) []Change {
	var out []Change
	l.entries = slices.DeleteFunc(l.entries, func(e *trackedIncident) bool {
		needs := settle
		switch {
		case e.lacksEvidence(), e.announced == nil && e.Cause == "stopped" && e.Verdict == raftdiag.Degraded: // most are planned restarts
			needs = settleVague
		case e.announced == nil && (e.early || e.Verdict == raftdiag.Undecided):
			needs = settleEarly
		}
		if e.past || !final && now.Sub(e.since) < needs {
			return false
		}
		over := !e.Open && !e.State && (final || now.Sub(e.since) >= settleEnd)
		if e.Verdict == "" {
			out = append(out, Change{Withdrawn, *e.announced})
			return true
		}
		if e.announced == nil || e.Open && !e.announced.Open {
			out = append(out, Change{Opened, e.Incident})
		} else if e.hasNewCause() {
			out = append(out, Change{Explained, e.Incident})
		}
		told := e.Incident
		if e.announced != nil {
			told.also = cmp.Or(told.also, e.announced.also)
		}
		if over && (e.announced == nil || e.announced.Open) {
			out = append(out, Change{Ended, e.Incident})
		} else if !e.State && (e.announced == nil || e.announced.Open) {
			told.Open = true // as far as was told
		} else if e.announced != nil {
			told.End = e.announced.End
		}
		e.announced = &told
		return false
	})
	return out
}

// hasNewCause reports whether the cause became known or changed, or a second fault appeared. For an
// incident that was already over when announced, only the first counts.
func (e *trackedIncident) hasNewCause() bool {
	if !e.announced.Open && !e.State && e.announced.Verdict != raftdiag.Undecided {
		return false
	}
	return e.announced.Cause != e.Cause || e.announced.Verdict != e.Verdict &&
		(e.Cause == "" || e.Verdict.Worse(e.announced.Verdict)) || e.announced.also == "" && e.also != ""
}

// hasPending reports whether a change is waiting to be announced.
func (l *incidentTracker) hasPending() bool {
	return slices.ContainsFunc(l.entries, func(e *trackedIncident) bool {
		return !e.past && (e.announced == nil || e.Verdict == "" || e.announced.Open != e.Open || e.hasNewCause())
	})
}
