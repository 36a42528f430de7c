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

// recent reports whether an incident ended with the newest lines, or nearly: it may
// go on.
func (x *Incident) recent() bool { return !x.seen.IsZero() && x.seen.Sub(x.End) < settleEnd }

// A ledger remembers which incidents were told.
type ledger struct {
	entries []*entry
	began   bool      // there was a look
	end     time.Time // of the logs at the newest look
	at      time.Time // when that was
	past    int       // incidents that were over before the first look
}

// An entry is one incident as it was found last, and as it was told.
type entry struct {
	Incident
	told  *Incident // nil until then
	since time.Time // when it was first found as it is
	past  bool      // it was over before the watching began
}

// look takes in what a report found. The newest line is of the time end.
func (l *ledger) look(found []Incident, end, now time.Time) {
	// A pipe may begin with old lines. While time passes faster in the logs than here,
	// the watching has not begun.
	told := slices.ContainsFunc(l.entries, func(e *entry) bool { return e.told != nil })
	if l.began && !told && end.Sub(l.end) > 2*now.Sub(l.at)+3*time.Second {
		l.entries, l.began, l.past = nil, false, 0
	}
	l.end, l.at = end, now
	var kept []*entry
	rest := slices.Clone(l.entries)
	for _, x := range found {
		i := slices.IndexFunc(rest, func(e *entry) bool { return e.same(&x) })
		if i < 0 {
			e := &entry{Incident: x, since: now, past: !l.began && !x.Open && !x.State && !x.recent()}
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
		if e.told != nil && e.told.Open && !e.past {
			if e.Verdict != "" {
				e.since, e.Verdict = now, ""
			}
			kept = append(kept, e)
		}
	}
	l.entries, l.began = kept, true
}

// news returns what has held for long enough to be told, or all if nothing more
// can come.
func (l *ledger) news(now time.Time, final bool) []Change {
	var out []Change
	l.entries = slices.DeleteFunc(l.entries, func(e *entry) bool {
		needs := settle
		switch {
		case e.vague(), e.told == nil && e.Cause == "stopped" && e.Verdict == raftdiag.Degraded: // most are planned restarts
			needs = settleVague
		case e.told == nil && (e.early || e.Verdict == raftdiag.Undecided):
			needs = settleEarly
		}
		if e.past || !final && now.Sub(e.since) < needs {
			return false
		}
		over := !e.Open && !e.State && (final || now.Sub(e.since) >= settleEnd)
		if e.Verdict == "" {
			out = append(out, Change{Withdrawn, *e.told})
			return true
		}
		if e.told == nil || e.Open && !e.told.Open {
			out = append(out, Change{Opened, e.Incident})
		} else if e.clearer() {
			out = append(out, Change{Explained, e.Incident})
		}
		told := e.Incident
		if e.told != nil {
			told.also = cmp.Or(told.also, e.told.also)
		}
		if over && (e.told == nil || e.told.Open) {
			out = append(out, Change{Ended, e.Incident})
		} else if !e.State && (e.told == nil || e.told.Open) {
			told.Open = true // as far as was told
		} else if e.told != nil {
			told.End = e.told.End
		}
		e.told = &told
		return false
	})
	return out
}

// clearer reports whether the cause became known or is another one, or a second fault has joined it. Of an incident
// that was over when it was told, only the first counts.
func (e *entry) clearer() bool {
	if !e.told.Open && !e.State && e.told.Verdict != raftdiag.Undecided {
		return false
	}
	return e.told.Cause != e.Cause || e.told.Verdict != e.Verdict && (e.Cause == "" || e.Verdict.Worse(e.told.Verdict)) || e.told.also == "" && e.also != ""
}

// waits reports whether there is something to be told later.
func (l *ledger) waits() bool {
	return slices.ContainsFunc(l.entries, func(e *entry) bool {
		return !e.past && (e.told == nil || e.Verdict == "" || e.told.Open != e.Open || e.clearer())
	})
}
