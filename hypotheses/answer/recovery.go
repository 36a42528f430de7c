package answer

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// HasRecoveryHeadline reports whether an answer's headline says what ended, when it began and how long it lasted.
// With Raft messages it names the failure point instead, and a cause without a sentence of its own stays in it.
func HasRecoveryHeadline(a *model.Answer, g *model.Group) bool {
	e := FindIncident(a, g)
	isDatedRecovery := a.State == model.Recovered && !phrase.ParseTime(a.Since).IsZero()
	namesPoint, namesCause := e != nil && hasMessages(g, e), a.Cause != nil && a.Because == ""
	return isDatedRecovery && !namesPoint && !namesCause
}

// NameRecovery gives a past incident its headline, as in "No leader for 13 s from 16:01:47 UTC."
func (s *Source) NameRecovery(a *model.Answer, g *model.Group) {
	if !HasRecoveryHeadline(a, g) {
		return
	}

	key, from, to := "past/incident", phrase.ParseTime(a.Since), phrase.ParseTime(a.Until)
	e := FindIncident(a, g)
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

	v := phrase.Values{What: "at " + s.Clock(from)}
	if a.IsStartUnknown && !to.IsZero() {
		v.What = "until " + s.Clock(to)
	} else if took := to.Sub(from); took >= 10*time.Millisecond {
		v.What, v.Took = "from "+s.Clock(from), took
	}
	a.Headline = v.Fill(sentences[key])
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

// NameLastError gives the time of the last error in the headline of an answer whose errors have stopped. The cluster may have
// recovered, so it also removes the procedures that lose data.
func (s *Source) NameLastError(a *model.Answer) {
	if a.State == model.Open && a.Claim != nil && a.Claim.Kind == model.ClaimCeased {
		a.Headline = Say("ceased", phrase.Values{What: s.Clock(phrase.ParseTime(a.Claim.Until))})
		DropLosses(a)
	}
}
