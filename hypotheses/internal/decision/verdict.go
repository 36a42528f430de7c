package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

// rank returns the worst of a group's verdict and those of its violations and episodes.
func rank(g *model.Group) model.RunVerdict {
	if v := g.Rank(); v.Worse(g.Verdict) {
		return v
	}
	return g.Verdict
}

// SetVerdict gives a group the verdict of its findings, unless it has a worse one.
func SetVerdict(g *model.Group) { g.Verdict = rank(g) }

// sumUp sets the verdict, the hypotheses and the summary of a group from its episodes and violations.
func sumUp(g *model.Group, activity string, gaps []check.CoverageGap) {
	SetVerdict(g)
	check.Describe(g, activity, gaps)
	if list := g.Breaches(); len(list) > 0 && len(g.Violations)+len(g.Episodes) == 0 {
		g.Summary = list[0].Summary
	}
}

// rankAgain updates the verdict, the hypotheses and the summary after episodes were added or decided.
func rankAgain(g *model.Group) {
	for i := range g.Hypotheses {
		f := &g.Hypotheses[i]
		for k := range g.Episodes {
			for _, x := range g.Episodes[k].Hypotheses {
				if x.Name == f.Name && x.Verdict == model.Confirmed && f.Verdict != model.Confirmed {
					*f = x
				}
			}
		}
	}

	for i := range g.Episodes { // violations are ranked already
		if v := g.Episodes[i].Verdict(); v.Worse(g.Verdict) {
			g.Verdict, g.Summary = v, g.WorstEpisode().Summary
		}
	}
}

// LeaveUndecided records doubt as an episode, and makes it the group's summary and verdict.
func LeaveUndecided(g *model.Group, doubt *check.Result) {
	e := check.NewEpisode(doubt)
	g.Episodes = append(g.Episodes, e)
	g.Verdict = model.Undecided
	g.Summary = e.Summary
	g.Hypotheses = slices.Clone(e.Hypotheses)
}

// SumUpRest updates a group from which some findings were removed.
func SumUpRest(g *model.Group, removed int) {
	g.Accounts = nil // they may be about a removed finding
	summary, _ := say.Clause("no fault in this time range; findings outside it: {}", say.Count(removed)).Text()
	sumUpAgain(g, summary, "confirmed only outside this time range")
}

// sumUpAgain is SumUpRest with the summary if no finding is left, and the reason for which a hypothesis is then no longer confirmed.
func sumUpAgain(g *model.Group, summary, unconfirmed string) {
	g.Answer, g.Server = nil, nil
	restoreVerdict(g)
	if rest := g.Rank(); g.Verdict.Worse(rest) {
		g.Verdict = rest
	}

	worst := g.WorstEpisode()
	switch {
	case worst != nil:
		g.Summary = worst.Summary
	case len(g.Violations) > 0:
		g.Summary = g.Violations[0].Summary
	default:
		g.Summary = summary
	}

	if worst != nil && len(worst.Hypotheses) == len(g.Hypotheses) {
		g.Hypotheses = worst.Hypotheses
		return
	}

	for i := range g.Hypotheses {
		if f := &g.Hypotheses[i]; f.Verdict == model.Confirmed && worst == nil {
			f.Verdict = model.Unknown
			f.Summary = unconfirmed
			f.Evidence = []model.Quote{}
		}
	}
}

// SetReportVerdict gives a report the verdict and the summary of its worst group. If it has no group, because events name no
// node, the verdict is undecided; without such events there is none.
func SetReportVerdict(r *model.Report, unattributed int64) {
	worst := answer.GroupOfVerdict(r)
	switch {
	case worst != nil:
		r.Verdict = new(worst.Verdict)
		r.Summary = worst.Summary
	case unattributed > 0:
		r.Verdict = new(model.Undecided)
		r.Summary, _ = say.Clause("{} events name no node, so no write can be traced", say.Count(int(unattributed))).Text()
	case r.Verdict == nil:
		r.Summary = "no Raft events found"
	}
}

// MergeVerdict gives all the verdict, the summary and the system of part, unless all has a verdict that is as bad.
func MergeVerdict(all, part *model.Report) {
	if part.Verdict == nil {
		return
	}

	if all.Verdict == nil || part.Verdict.Worse(*all.Verdict) {
		all.Verdict = new(*part.Verdict)
		all.Summary = part.Summary
		all.System = part.System
	}
}
