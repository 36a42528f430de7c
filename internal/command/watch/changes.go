package watch

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A changeKind is the type of a [Change].
type changeKind string

// The types of changes, in the order in which they occur.
const (
	Opened    changeKind = "begins"
	Explained changeKind = "cause"     // its cause became known or changed
	Ended     changeKind = "ended"     // it is over
	Withdrawn changeKind = "withdrawn" // later lines show that it did not happen
)

// A Change is a transition of one incident.
type Change struct {
	News changeKind
	incident
}

// settle is how long a finding must be stable before it is announced: the logs of different nodes arrive at different times,
// and an election takes a moment.
const settle = 2 * time.Second

// settleEnd is how long an incident must be over before its end is announced: failures often recur within seconds.
const settleEnd = 10 * time.Second

// settleEarly replaces settle for incidents that began with the logs, and for undecided ones.
const settleEarly = 10 * time.Second

// settleVague replaces settle if too few lines were recognised, which is normal for a log that has just begun.
const settleVague = 30 * time.Second

// endedRecently reports whether the incident ended moments ago, so that it may still be ongoing.
func (x *incident) endedRecently() bool {
	return !x.seen.IsZero() && x.seen.Add(x.quiet).Sub(x.End) < settleEnd
}

// isUnproven reports whether the lines do not show yet what an incident means for writes, as in the first seconds of a lost link.
func (x *incident) isUnproven() bool {
	return x.Verdict == model.Undecided && !(x.isListed && x.label == screen.Down) ||
		x.Verdict == model.Degraded && x.label == screen.Unknown
}

// saysSameAs ignores the sentence if both name the same source line, since a trace's counts and durations change with each diagnosis.
func (x *incident) saysSameAs(o *incident) bool {
	if x.State { // its sentence may count lost writes
		return true
	}
	if x.isListed && x.place == "" { // its sentence may count messages, and gains nodes one by one
		return x.label == o.label && x.point == o.point
	}
	return x.What == o.What || x.place != "" && x.place == o.place
}

// isOver reports whether the incident has ended. A violation never does.
func (x *incident) isOver() bool { return !x.Open && !x.State }

// An incidentTracker remembers which incidents have been announced.
type incidentTracker struct {
	entries []*trackedIncident
	risks   []*risk
	began   bool      // there has been a diagnosis
	end     time.Time // the end of the logs at the newest diagnosis
	at      time.Time // when that diagnosis ran
	past    int       // incidents that were over before the first diagnosis

	isAllClear bool      // the answer of the newest diagnosis is
	horizon    time.Time // lines up to this time have been dropped; zero if none has
}

// A trackedIncident is an incident as last diagnosed and as last announced.
type trackedIncident struct {
	incident
	announced *incident // nil until then
	since     time.Time // when it last changed
	past      bool      // it was over before the watch began
}

// observe records the incidents of a report. end is the time of the newest line.
func (l *incidentTracker) observe(found []incident, end, now time.Time) {
	// A pipe may begin with a backlog. As long as log time advances faster than wall time, the watch has not begun.
	hasAnnounced := slices.ContainsFunc(l.entries, func(e *trackedIncident) bool { return e.announced != nil })
	if l.began && !hasAnnounced && end.Sub(l.end) > 2*now.Sub(l.at)+3*time.Second {
		l.entries, l.began, l.past = nil, false, 0
	}

	l.end, l.at = end, now
	var kept []*trackedIncident
	matched, rest := l.match(found)
	for i, x := range found {
		e := matched[i]
		if e == nil {
			e = &trackedIncident{incident: x, since: now, past: !l.began && x.isOver() && !x.endedRecently()}
			if e.past {
				l.past++
			}
			kept = append(kept, e)
			continue
		}

		// What is left of its lines shows less than they all did.
		if l.hasLostStart(e) && e.isOver() && x.isOver() {
			kept = append(kept, e)
			continue
		}

		x.keepCause(&e.incident)
		if (x.mayVanish || l.hasLostStart(e)) && e.Start.Before(x.Start) {
			x.Start = e.Start
		}

		hasNewDiagnosis := e.Cause != x.Cause || e.Verdict != x.Verdict || !e.saysSameAs(&x)
		hasNewEnd := e.Open != x.Open || !x.Open && x.End.Sub(e.End) > timeTolerance
		if hasNewDiagnosis || hasNewEnd {
			e.since = now
		}

		e.past = e.past && !x.Open
		e.incident = x
		kept = append(kept, e)
	}

	var summaries []*trackedIncident
	for _, e := range rest { // no longer found
		isAwaited := e.announced != nil && e.announced.Open && !e.past
		switch isMerged := e.isListed && slices.ContainsFunc(found, func(x incident) bool { return e.isSameAs(&x) && !x.Start.After(e.Start) }); {
		case isMerged && !l.hasLostStart(e) && e.isWithinAnnounced(kept):
		case isAwaited:
			l.noteVanished(e, found, now)
			kept = append(kept, e)
		case e.isOver() && (l.hasLostStart(e) || e.isListed && e.announced != nil):
			summaries = append(summaries, e)
		}
	}

	l.entries, l.began = append(summaries[max(0, len(summaries)-mostSummaries):], kept...), true
	slices.SortStableFunc(l.entries, func(a, b *trackedIncident) int { return a.Start.Compare(b.Start) })
}

// mostSummaries bounds the incidents that are remembered after their lines have been dropped.
const mostSummaries = 100

// hasLostStart reports whether the first lines of an incident have been dropped.
func (l *incidentTracker) hasLostStart(e *trackedIncident) bool {
	return !l.horizon.IsZero() && !e.Start.IsZero() && e.Start.Before(l.horizon.Add(timeTolerance))
}

// isWithinAnnounced reports whether e is now a part of another incident, whose end is still to be announced.
func (e *trackedIncident) isWithinAnnounced(others []*trackedIncident) bool {
	return slices.ContainsFunc(others, func(o *trackedIncident) bool {
		return o.announced != nil && o.announced.Open && e.isSameAs(&o.incident) && !e.Verdict.Worse(o.Verdict)
	})
}

// noteVanished records that an announced incident is no longer found. It is withdrawn unless it is known to have happened: its lines
// have been dropped, or messages showed it, and it was too brief to count once it was over. It has then ended with the first
// all-clear, or with the next incident.
func (l *incidentTracker) noteVanished(e *trackedIncident, found []incident, now time.Time) {
	hasHappened := e.mayVanish || l.hasLostStart(e) || e.isListed && e.label != screen.Unknown
	hasSuccessor := slices.ContainsFunc(found, func(x incident) bool { return x.isListed && x.Start.After(e.Start) })

	switch {
	case e.Verdict == "", hasHappened && e.isOver():
	case hasHappened && (l.isAllClear || hasSuccessor):
		e.since = now
		e.Open, e.End, e.after = false, l.end, screen.Recovered
	case !hasHappened:
		e.since, e.Verdict = now, ""
	}
}

// list returns the incidents of the newest diagnosis, and those that are remembered.
func (l *incidentTracker) list() []incident {
	out := []incident{}
	for _, e := range l.entries {
		if e.Verdict != "" {
			out = append(out, e.incident)
		}
	}
	return out
}

// match returns the entry of each found incident, or nil, and the entries that were not found. Those that begin together are
// matched first, because a long incident, such as repeated changes of leader, overlaps several others.
func (l *incidentTracker) match(found []incident) (matched, rest []*trackedIncident) {
	matched, rest = make([]*trackedIncident, len(found)), slices.Clone(l.entries)
	for _, needsSameStart := range []bool{true, false} {
		for i := range found {
			x := &found[i]
			at := slices.IndexFunc(rest, func(e *trackedIncident) bool { return e.isSameAs(x) && (!needsSameStart || e.beginsWith(x)) })
			if matched[i] == nil && at >= 0 {
				matched[i] = rest[at]
				rest = slices.Delete(rest, at, at+1)
			}
		}
	}
	return matched, rest
}

// takeChanges returns the changes that have been stable long enough to announce, or all of them if
// final is set.
func (l *incidentTracker) takeChanges(now time.Time, final bool) []Change {
	// The end of an incident is announced before the start of the next.
	var newest time.Time
	for _, e := range l.entries {
		if e.isListed && !e.past && e.label != screen.Unknown && now.Sub(e.since) >= settle && e.Start.After(newest) {
			newest = e.Start
		}
	}

	out := l.takeRisks(now, final)
	l.entries = slices.DeleteFunc(l.entries, func(e *trackedIncident) bool {
		isSuperseded := e.isListed && e.isOver() && e.End.Before(newest)
		needs := settle
		switch {
		case isSuperseded:
			needs = 0
		case e.lacksEvidence(), e.announced == nil && e.Cause == causes.Stopped && e.Verdict == model.Degraded: // most are planned restarts
			needs = settleVague
		case e.announced == nil && (e.early || e.isUnproven()):
			needs = settleEarly
		case e.mayBeRecovering():
			needs = settleEnd
		}

		if e.past || !final && now.Sub(e.since) < needs {
			return false
		}

		over := e.isOver() && (final || isSuperseded || now.Sub(e.since) >= settleEnd)
		if e.Verdict == "" {
			out = append(out, Change{Withdrawn, *e.announced})
			return true
		}

		if e.announced == nil || e.Open && !e.announced.Open {
			out = append(out, Change{Opened, e.incident})
		} else if e.hasNewCause() && !(over && e.announced.Open) { // the line on its end has the cause
			out = append(out, Change{Explained, e.incident})
		}

		announced := e.incident
		if e.announced != nil {
			announced.also = cmp.Or(announced.also, e.announced.also)
		}

		if over && (e.announced == nil || e.announced.Open) {
			out = append(out, Change{Ended, e.incident})
		} else if !e.State && (e.announced == nil || e.announced.Open) {
			announced.Open = true // its end has not been announced yet
		} else if e.announced != nil {
			announced.End = e.announced.End
		}

		e.announced = &announced
		return false
	})
	return out
}

// mayBeRecovering reports whether an announced incident is over, or its diagnosis has become milder or less certain. A recovery
// passes through such stages, as when a node is back and has not connected yet, and they are not worth a line.
func (e *trackedIncident) mayBeRecovering() bool {
	if e.announced == nil || !e.announced.Open || e.Verdict == "" || e.Verdict.Worse(e.announced.Verdict) {
		return false
	}
	return e.isOver() || e.announced.Verdict.Worse(e.Verdict) || isLessCertain(e.certainty, e.announced.certainty)
}

// isLessCertain reports whether a is below b. The empty certainty, of an incident without a cause, is the lowest.
func isLessCertain(a, b model.Certainty) bool {
	order := []model.Certainty{model.Possible, model.Likely, model.Proven}
	return slices.Index(order, a) < slices.Index(order, b)
}

// hasNewCause reports whether the cause became known or changed, the state became known or down, or a second fault appeared. For an
// incident that was already over when announced, only the first counts.
func (e *trackedIncident) hasNewCause() bool {
	if !e.announced.Open && !e.State && e.announced.Verdict != model.Undecided {
		return false
	}
	hasNewVerdict := e.announced.Verdict != e.Verdict && (e.Cause == "" || e.Verdict.Worse(e.announced.Verdict))
	hasSecondFault := e.announced.also == "" && e.also != ""
	hasNewState := e.Open && e.label != e.announced.label && (e.label == screen.Down || e.announced.label == screen.Unknown || e.isListed)
	hasNewPlace := isNew(e.place, e.announced.place) || isNew(e.point, e.announced.point)
	return e.announced.Cause != e.Cause || hasNewPlace || hasNewState || hasNewVerdict || hasSecondFault
}

// hasPending reports whether a change is waiting to be announced.
func (l *incidentTracker) hasPending() bool {
	if slices.ContainsFunc(l.risks, func(r *risk) bool { return !r.isAnnounced }) {
		return true
	}
	return slices.ContainsFunc(l.entries, func(e *trackedIncident) bool {
		if e.past {
			return false
		}
		return e.announced == nil || e.Verdict == "" || e.announced.Open != e.Open || e.hasNewCause()
	})
}
