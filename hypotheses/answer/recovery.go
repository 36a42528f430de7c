package answer

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// HasRecoveryHeadline reports whether an answer's headline says what ended, when it began and how long it lasted.
func HasRecoveryHeadline(a *model.Answer, g *model.Group) bool {
	return subjectOfAnswer(a).isDatedRecovery(g)
}

// isDatedRecovery is false with Raft messages, where the headline names the failure point, and for a cause that has no sentence
// apart from the headline.
func (about subject) isDatedRecovery(g *model.Group) bool {
	e := about.findIncident(g)
	namesPoint := e != nil && hasMessages(g, e)
	return about.state == model.Recovered && !phrase.ParseTime(about.since).IsZero() && !namesPoint && !about.isCauseInHeadline
}

// sayRecovery returns the headline of a past incident, as in "No leader for 13 s from 16:01:47 UTC."
func (s *Source) sayRecovery(g *model.Group, found *model.Findings, isStartUnknown bool) string {
	key, from, to := dateRecovery(g, subjectOfFindings(found).findIncident(g), found.Since(), found.Symptom.Until)

	v := phrase.Values{What: "at " + s.Clock(from)}
	if isStartUnknown && !to.IsZero() {
		v.What = "until " + s.Clock(to)
	} else if took := to.Sub(from); took >= 10*time.Millisecond {
		v.What, v.Took = "from "+s.Clock(from), took
	}
	return v.Fill(sentences[key])
}

// PeriodOf returns the period of an answer's incident, as its screen states it. A time that is unknown or yet to come is zero.
func PeriodOf(a *model.Answer, g *model.Group) (from, to time.Time) {
	e := FindIncident(a, g)
	if a.State == model.Recovered && e != nil && !hasMessages(g, e) {
		_, from, to = dateRecovery(g, e, a.Since, a.Until)
		return from, to
	}
	return phrase.ParseTime(a.Since), phrase.ParseTime(a.Until)
}

// dateRecovery returns the sentence for a past incident, and its period. e may be nil.
func dateRecovery(g *model.Group, e *model.Episode, since, until *string) (key string, from, to time.Time) {
	key, from, to = "past/incident", phrase.ParseTime(since), phrase.ParseTime(until)
	hasSpan := e != nil && e.Start != nil && e.End != nil
	if hasSpan && e.Impact == model.Blocked && sentences["past/"+deref(e.FailurePoint)] != "" {
		key, from, to = "past/"+*e.FailurePoint, phrase.ParseTime(e.Start), phrase.ParseTime(e.End)

		// The errors may outlast an outage, or join several.
		if key == "past/no-leader" && isMostlyLed(g, from, to) || slices.Contains(outageKeys, key) && isLedInBetween(g, from, to) {
			key = "past/incident"
		} else if key == "past/no-leader" {
			from, to = trimLed(g, from, to, time.Second)
			if countLeadersWithin(g, from, to) > 1 { // one may be elected without a quorum ever hearing it
				key = "past/unstable"
			}
		} else if key == "past/no-quorum" { // a leader takes up to two election timeouts to notice
			from, to = trimLed(g, from, to, 10*time.Second)
		}
	}
	return key, from, to
}

// trimLed removes from either end of a period the time in which the group had a leader, if that exceeds both slack and a
// tenth of the period. Nodes notice the loss of a leader late.
func trimLed(g *model.Group, from, to time.Time, slack time.Duration) (time.Time, time.Time) {
	slack = max(slack, to.Sub(from)/10)
	for _, row := range g.Ledgers.Leadership {
		switch begin, end := phrase.ParseTime(row.From), phrase.ParseTime(row.To); {
		case row.Leader == nil || begin.IsZero():
		case !begin.After(from) && end.Sub(from) > slack && end.Before(to):
			from = end
		case begin.After(from) && to.Sub(begin) > slack && (end.IsZero() || end.After(to)):
			to = begin
		}
	}
	return from, to
}

// isMostlyLed reports whether the group had a leader for more than half of a period.
func isMostlyLed(g *model.Group, from, to time.Time) bool {
	var led time.Duration
	for _, row := range g.Ledgers.Leadership {
		begin, end := phrase.ParseTime(row.From), phrase.ParseTime(row.To)
		if end.IsZero() {
			end = to
		}
		if row.Leader != nil && !begin.IsZero() {
			led += max(0, min(end.Sub(from), to.Sub(from))-max(begin.Sub(from), 0))
		}
	}
	return 2*led > to.Sub(from)
}

// countLeadersWithin counts the leaderships that begin and end within a period.
func countLeadersWithin(g *model.Group, from, to time.Time) (count int) {
	for _, row := range g.Ledgers.Leadership {
		if row.Leader != nil && row.To != nil && phrase.ParseTime(row.From).After(from) && phrase.ParseTime(row.To).Before(to) {
			count++
		}
	}
	return count
}

// outageKeys are the sentences that deny any leader with a quorum.
var outageKeys = []string{"past/no-leader", "past/no-quorum"}

// isLedInBetween reports whether a leadership began and ended within a period, and lasted longer than that of a leader which
// never has a quorum.
func isLedInBetween(g *model.Group, from, to time.Time) bool {
	return slices.ContainsFunc(g.Ledgers.Leadership, func(row model.TermRow) bool {
		begin, end := phrase.ParseTime(row.From), phrase.ParseTime(row.To)
		return row.Leader != nil && begin.After(from) && end.Before(to) && end.Sub(begin) > 10*time.Second
	})
}

// hasCeased reports whether a symptom is that errors have stopped, without a line that shows a recovery.
func hasCeased(symptom *model.StateFinding) bool {
	return symptom.State == model.Open && symptom.Claim != nil && symptom.Claim.Kind == model.ClaimCeased
}
