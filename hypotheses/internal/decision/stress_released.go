package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// AddStress is SetStress for a report that may have been judged without the run's journal, as programs written for 0.11 do. No command
// takes this path with findings.
func AddStress(r *model.Report, run *model.StressRun) {
	if slices.ContainsFunc(r.Groups, func(g model.Group) bool { return g.Stress != nil }) {
		return
	}

	j := check.Journal{StressRun: run}
	for i := range r.Groups {
		g := &r.Groups[i]
		if g.Short() {
			continue
		}

		accounts := g.Accounts
		g.Episodes = generic.OrEmpty(generic.Filter(g.Episodes, func(e model.Episode) bool {
			return j.AdmitsStated(g, &e) || isOwedByRunningNodes(j, g, &e)
		}))
		sumUpAgain(g, "no fault apart from those that were staged", "confirmed only while a fault was staged")
		g.Accounts, g.Members, g.History, g.Latency, g.BadGuess = accounts, j.Correct(g.Members), nil, nil, ""
	}
	SetStress(r, run)
}

// isOwedByRunningNodes reports whether an incident of the accounts goes on at the end of a stalled run, and blames no node that the run
// has stopped.
func isOwedByRunningNodes(j check.Journal, g *model.Group, e *model.Episode) bool {
	if e.Span == nil || !e.IsOngoing() || !j.EndsInStall() {
		return false
	}

	blamed := e.Span.Nodes
	if len(e.Causes) > 0 {
		blamed = e.Causes[0].Nodes
	}
	if e.Leader != nil {
		blamed = append(slices.Clip(blamed), *e.Leader)
	}

	return !slices.ContainsFunc(blamed, func(n string) bool {
		last := generic.Deref(g.Members.Find(n)).LastLine
		return j.StatusOf(generic.Deref(last).Source) == model.MemberUnreachable
	})
}
