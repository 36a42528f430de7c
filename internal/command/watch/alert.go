package watch

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
	"github.com/raftdiag/raftdiag/report/screen"
)

// stateSilent is the state of an alert when all logs have stopped. It replaces every state except down, since old lines do
// not show that a cluster still works.
const stateSilent model.AnswerState = "silent"

// An Alert announces a change in the answer's state, cause, certainty, group, nodes or source line.
type Alert struct {
	Time     time.Time         `json:"time"`     // when it was announced, by this machine's clock
	State    model.AnswerState `json:"state"`    // that of Answer, or stateSilent
	Previous model.AnswerState `json:"previous"` // the state of the previous alert; empty in the first
	Summary  string            `json:"summary"`  // one or two sentences, and the source line that they are about
	Answer   *model.Answer     `json:"answer"`

	point string // see tracedPoint
}

// isChangeFrom reports whether the alert differs from earlier, which may be nil.
func (a *Alert) isChangeFrom(earlier *Alert) bool {
	if earlier == nil || a.State != earlier.State {
		return true
	}
	now, before := a.Answer, earlier.Answer
	if a.State == model.Recovered && before.Until != nil && phrase.ParseTime(now.Until).Sub(phrase.ParseTime(before.Until)) > settleEnd {
		return true // another incident began and ended in between
	}

	// The peers of one faulty member notice it one after another.
	isAboutCause := a.State == model.Impaired && len(now.CauseNodes) > 0
	isSameSubject := now.Scope == before.Scope && now.Group == before.Group && (isAboutCause || slices.Equal(now.Nodes, before.Nodes))
	isSameCause := causeOf(now) == causeOf(before) && now.Certainty == before.Certainty && slices.Equal(now.CauseNodes, before.CauseNodes)
	return !isSameSubject || !isSameCause || isNew(placeOf(now), placeOf(before)) || isNew(a.point, earlier.point)
}

// isMilderThan reports whether the alert may be a stage in the recovery from earlier, which may be nil: writes succeed again,
// or the cause has become less certain.
func (a *Alert) isMilderThan(earlier *Alert) bool {
	switch {
	case earlier == nil:
		return false
	case a.State != earlier.State:
		return a.State == model.Impaired && earlier.State == model.Down
	}
	return earlier.Answer.Cause != nil && (a.Answer.Cause == nil || isLessCertain(a.Answer.Certainty, earlier.Answer.Certainty))
}

// summarize adds to the summary of an answer the source line that the first screen has below it.
func summarize(a *model.Answer) string {
	d := locatedDeviation(a)
	if d == nil {
		return screen.Summary(a)
	}

	text := screen.Summary(a)
	isStated := slices.ContainsFunc(a.Findings, func(f model.Finding) bool { return f.Role != model.OtherRole && f.Rule == d.Rule })
	if !d.Explains && !isStated {
		text += " Suspect: " + d.Summary
	}
	return text + describePlace(d)
}

// describePlace returns the sentence that names the line of a deviation, with its text if that is known.
func describePlace(d *model.Deviation) string {
	text := " At " + d.Location.String()
	if d.IsNear {
		text = " Near " + d.Location.String()
	}
	if d.Location.Function != "" {
		text += ", in " + d.Location.Function
	}
	if d.Location.Source == "" {
		return text + "."
	}
	return text + ": " + d.Location.Source
}

// abridge returns shorter forms of an answer's summary, the longest first. The source line is the last thing to go.
func abridge(a *model.Answer) []string {
	brief := a.Headline
	if len(a.PossibleCauses) == 0 {
		brief = screen.Summary(a)
	}

	d := locatedDeviation(a)
	if d == nil {
		return []string{brief, a.Headline}
	}

	// These forms omit what a suspect did. Without the label, its line would read as the place of what the headline states.
	label := ""
	if !d.Explains {
		label = " Suspect:"
	}

	place := label + describePlace(d)
	forms := []string{brief + place, a.Headline + place}
	if point := a.FailurePoint; point != nil && answer.TitleOf(*point) != "" {
		forms = append(forms, answer.TitleOf(*point)+"."+place)
	}

	place = label + " " + map[bool]string{true: "Near ", false: "At "}[d.IsNear] + d.Location.String() + "."
	return append(forms, brief+place, a.Headline+place)
}

// locatedDeviation returns the deviation that an answer blames or suspects, if its line is known, or nil.
func locatedDeviation(a *model.Answer) *model.Deviation {
	if len(a.Deviations) == 0 || answer.IsAllClear(a) {
		return nil
	}
	if d := &a.Deviations[0]; d.Location != nil && (d.Explains || d.IsSuspect) {
		return d
	}
	return nil
}

// placeOf returns FILE:LINE of that deviation, or "".
func placeOf(a *model.Answer) string {
	if d := locatedDeviation(a); d != nil {
		return d.Location.String()
	}
	return ""
}

// tracedPoint returns the failure point of an answer on a trace, or "". It may become known later than the cause. r may be nil.
func tracedPoint(r *model.Report, a *model.Answer) string {
	if r == nil || a.FailurePoint == nil || !slices.ContainsFunc(r.Groups, func(g model.Group) bool { return g.Replay != nil }) {
		return ""
	}
	return *a.FailurePoint
}

// isNew reports whether a value has become known or has changed.
func isNew(now, before string) bool { return now != "" && now != before }

func causeOf(a *model.Answer) string {
	if a.Cause == nil {
		return ""
	}
	return *a.Cause
}

// An alerter debounces answers: it decides when one has been stable long enough to announce.
type alerter struct {
	report  *model.Report // of the newest answer; may be nil
	sent    *Alert
	pending *Alert    // the newest answer, if it is a change
	changed time.Time // since when the answers have differed from the last alert
	entered time.Time // since when they have had the state of pending, and have or have not been milder than the last alert
}

// observe records the newest answer. silence is nil unless all logs have stopped.
func (t *alerter) observe(a *model.Answer, silence *incident, now time.Time) {
	names := screen.WithHexIDs(nil, t.report)
	next := &Alert{State: a.State, Summary: names.Replace(summarize(a)), Answer: a, point: tracedPoint(t.report, a)}
	if silence != nil && a.State != model.Down {
		next.State, next.Summary = stateSilent, silence.What
	}

	switch {
	case !next.isChangeFrom(t.sent):
		next = nil
	case t.pending == nil:
		t.changed, t.entered = now, now
	case t.pending.State != next.State, t.pending.isMilderThan(t.sent) != next.isMilderThan(t.sent):
		t.entered = now
	}
	t.pending = next
}

// isDue reports whether a change has been stable long enough. A failure is announced quickly, even while its cause flaps. An
// improvement or an all-clear waits longer, since failures often recur within seconds.
func (t *alerter) isDue(now time.Time) bool {
	switch {
	case t.pending == nil:
		return false
	case t.pending.isMilderThan(t.sent):
	case t.pending.State == model.Down || t.pending.State == model.Impaired || t.pending.State == stateSilent:
		return now.Sub(t.changed) >= settle
	}
	return now.Sub(t.entered) >= settleEnd
}

// takeDue returns the alert that is due, or nil. If final is set, a pending change is due at once.
func (t *alerter) takeDue(now time.Time, final bool) *Alert {
	if t.pending == nil || !final && !t.isDue(now) {
		return nil
	}
	a := t.pending
	a.Time = now.UTC().Truncate(time.Second)
	if t.sent != nil {
		a.Previous = t.sent.State
	}
	t.sent, t.pending = a, nil

	// It goes to a pager or a chat. Later answers are compared with the whole one.
	if t.report == nil || !t.report.ShowsPayloads {
		return redact.Mask(a)
	}
	return a
}
