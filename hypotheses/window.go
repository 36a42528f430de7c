package hypotheses

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// Between removes the findings that ended before since or began after until, and updates the verdicts and answers. The logs
// were evaluated whole, so earlier events still explain an incident in the range. NoStamp leaves a bound open. Findings
// without a timestamp are kept.
func Between(r *model.Report, since, until model.Stamp) {
	if since == model.NoStamp && until == model.NoStamp || r.Verdict == nil {
		return
	}

	outside := func(from, to model.Stamp) bool {
		endsBefore := since != model.NoStamp && to != model.NoStamp && to < since
		beginsAfter := until != model.NoStamp && from != model.NoStamp && from > until
		return endsBefore || beginsAfter
	}

	isAllOutside := func(quotes []model.Quote) bool {
		return len(quotes) > 0 && !slices.ContainsFunc(quotes, func(q model.Quote) bool {
			t := phrase.DecodeStamp(&q.Time)
			return !outside(t, t)
		})
	}

	for i := range r.Groups {
		g := &r.Groups[i]
		dropLaterSlowdown(g, until)
		dropLaterAbsences(g, until)

		episodes, states := len(g.Episodes), len(g.Violations)
		g.Episodes = slices.DeleteFunc(g.Episodes,
			func(e model.Episode) bool { return outside(phrase.DecodeStamp(e.Start), phrase.DecodeStamp(e.End)) })
		g.Violations = slices.DeleteFunc(g.Violations, func(v model.Violation) bool { return isAllOutside(v.Evidence) })
		breaches := decision.DropBreaches(g, func(d model.Deviation) bool { return isAllOutside(d.Proof) })
		if removed := max(episodes+states-len(g.Episodes)-len(g.Violations), dropDeviations(g, isAllOutside), breaches); removed > 0 {
			decision.SumUpRest(g, removed)
		} else if g.Answer != nil && outside(phrase.DecodeStamp(g.Answer.Since), phrase.DecodeStamp(g.Answer.Until)) {
			decision.SumUpRest(g, 1)
		}
	}

	decision.SetReportVerdict(r, 0)
	Decide(r)
}

// dropLaterAbsences forgets that a member is absent at the end of the logs, if it still logged after until and no incident in the range
// is ongoing.
func dropLaterAbsences(g *model.Group, until model.Stamp) {
	isOngoingInRange := func(e model.Episode) bool { return e.IsOngoing() && phrase.DecodeStamp(e.Start) <= until }
	if until == model.NoStamp || slices.ContainsFunc(g.Episodes, isOngoingInRange) {
		return
	}

	g.Members = slices.Clone(g.Members)
	for i := range g.Members {
		if m := &g.Members[i]; m.Status.IsAbsent() && m.LastLine != nil && m.LastLine.Time.After(time.Unix(0, int64(until))) {
			m.Status, m.Evidence = model.MemberUnknown, nil
		}
	}
}

// dropDeviations removes the deviations outside the range, except one that explains a remaining episode, and returns their
// number.
func dropDeviations(g *model.Group, isAllOutside func([]model.Quote) bool) int {
	if g.Replay == nil || len(g.Replay.Deviations) == 0 {
		return 0
	}
	isDropped := func(d model.Deviation) bool { return isAllOutside(d.Proof) && !(d.Explains && len(g.Episodes) > 0) }
	before := g.Replay.Deviations
	g.Replay.Deviations = slices.DeleteFunc(slices.Clone(before), isDropped)
	if isDropped(before[0]) {
		g.Replay.Scene = nil
	}
	return len(before) - len(g.Replay.Deviations)
}
