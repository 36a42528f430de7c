package screen

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// shortest is the least duration that is worth stating.
const shortest = 10 * time.Millisecond

// A lineKind says what one of the lines below the headline is about.
type lineKind int

const (
	figuresLine lineKind = iota // also the time and the group
	causeLine
	testLine    // the test that failed
	failureLine // the step that failed, or the caveat on whose lines a failed test has
)

// addHead adds the headline and the lines below it.
func (b *builder) addHead(s *Screen) {
	add := func(kind lineKind, text string) {
		if text != "" {
			s.Lines, s.kinds = append(s.Lines, text), append(s.kinds, kind)
		}
	}

	a := b.answer
	s.Headline, s.Lines = a.Headline, []string{}
	if answer.HasRecoveryHeadline(a, b.group) {
		s.Headline = describeRecovery(a)
	} else {
		if i := slices.IndexFunc(a.Findings, b.locatesRun); i >= 0 {
			add(causeLine, a.Findings[i].Summary)
		}
		add(causeLine, b.describeCause(s))
		add(causeLine, answer.SayPossibleCauses(a))
	}

	add(figuresLine, strings.TrimSpace(a.Detail+" "+b.describeWhen(s)))
	if b.showsStep() {
		add(failureLine, string(StepNote)+": "+b.describeStep())
	}

	if b.group.TestRun.Outcome == model.TestFailed {
		add(testLine, b.describeTest().String())
		add(failureLine, b.describeUnsplit())
	} else {
		add(figuresLine, b.describeTest().String())
		add(figuresLine, b.describeUnsplit())
	}
	add(figuresLine, b.describeGroup())
}

// Summary is the label, the headline and the cause in one line.
func (s *Screen) Summary() string {
	text := string(s.Label) + "  " + s.Headline
	for i, line := range s.Lines {
		if s.kinds[i] == causeLine {
			text += " " + line
		}
	}
	return text
}

// describeRecovery returns the headline of a past incident, which includes its cause.
func describeRecovery(a *model.Answer) string {
	if a.Certainty != model.Proven || a.Because == "" || len(a.PossibleCauses) > 0 {
		return Summary(a)
	}
	return answer.WithoutStop(a.Headline) + ": " + answer.Uncapitalize(a.Because, slices.Concat(a.Nodes, a.CauseNodes))
}

// describeWhen returns the sentence on the period that the answer is about. It may be empty.
func (b *builder) describeWhen(s *Screen) string {
	switch a := b.answer; {
	case a.State == model.Fine:
		return b.describeExtent()
	case answer.HasRecoveryHeadline(a, b.group):
		return b.describeLeader()
	case b.isOfBreach(): // its line has the time
		return ""
	case s.IsOfRows && detailHasDuration(a, b.episode):
		return ""
	}
	return b.describeTime()
}

// isOfBreach reports whether the symptom is a broken rule of safety, which happens at a line, and not a span such as a stall.
func (b *builder) isOfBreach() bool {
	a := b.answer
	isViolated := func(v model.Violation) bool { return v.Name == deref(a.Cause) }
	isBroken := len(a.Deviations) > 0 && a.Deviations[0].IsInvariant || slices.ContainsFunc(b.group.Violations, isViolated)
	isSpan := a.Episode != nil || a.FailurePoint != nil
	return a.Unsafe || isBroken && !isSpan
}

// detailHasDuration reports whether the answer's detail already states how long the commit index has been stuck. e may be nil.
func detailHasDuration(a *model.Answer, e *model.Episode) bool {
	hasStuckEntry := e != nil && e.IsOngoing() && e.Index != nil
	return hasStuckEntry && a.Detail != ""
}

// describeTime gives the start and the duration of the incident, if the logs show its start.
func (b *builder) describeTime() string {
	end, logs := b.To, b.Logs
	if last := b.group.TestRun.LastLine; last != "" { // the other inputs belong to other runs
		end, logs = phrase.ParseTime(&last), 1
	}

	from, to := phrase.ParseTime(b.answer.Since), phrase.ParseTime(b.answer.Until)
	switch {
	case from.IsZero(), b.answer.IsStartUnknown:
		return ""
	case to.Sub(from) >= shortest:
		return fmt.Sprintf("Lasted %s from %s.", phrase.Duration(to.Sub(from)), b.Clock(from))
	case !to.IsZero() || end.Sub(from) < shortest:
		return "At " + b.Clock(from) + "."
	}

	start, lasted := b.Clock(from), phrase.Duration(end.Sub(from))
	if answer.MayLackStart(b.group) {
		start, lasted = start+" or earlier", "at least "+lasted
	}
	if logs > 1 && b.MayEndOnOtherClock(from) {
		return "Since " + start + "."
	}
	return fmt.Sprintf("Since %s, %s before the %s.", start, lasted, phrase.Plural(logs, "log ends", "logs end"))
}

// describeExtent gives the period that an all-clear covers, so that a short log is not mistaken for a healthy cluster.
func (b *builder) describeExtent() string {
	// Only a library's lines at the start may have a time.
	isUntimed := func(m model.MemberState) bool { return m.LastLine != nil && m.LastLine.Time.IsZero() }
	if b.From.IsZero() || b.To.Sub(b.From) < shortest || slices.ContainsFunc(b.answer.Members, isUntimed) {
		return ""
	}
	logs := phrase.Plural(b.Logs, "The analysed lines cover", "The analysed lines of "+phrase.Count(b.Logs)+" logs cover")
	return fmt.Sprintf("%s %s up to %s.", logs, phrase.Duration(b.To.Sub(b.From)), b.Moment(b.To))
}

// describeLeader names the leader whose term lasts to the end of the logs.
func (b *builder) describeLeader() string {
	terms := b.group.Ledgers.Leadership
	if len(terms) == 0 {
		return ""
	}

	last := terms[len(terms)-1]
	since := phrase.ParseTime(last.From)
	isCurrent := last.Leader != nil && last.To == nil && !b.group.Members.StatusOf(*last.Leader).IsAbsent()
	if !isCurrent || since.IsZero() {
		return ""
	}

	// The first line that shows a leader is not its election, unless it has the term.
	if len(terms) == 1 && last.Term == 0 {
		return phrase.Subject([]string{*last.Leader}) + " is the leader."
	}
	return fmt.Sprintf("%s has been the leader since %s.", phrase.Subject([]string{*last.Leader}), b.Clock(since))
}
