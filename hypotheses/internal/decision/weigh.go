package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// Weigh ranks the claims of results, records those that decide as episodes of g, and sets the verified answer.
// If the answer rests on the episodes alone, it is left to [Decider.Fill], unless isNeeded.
func Weigh(g *model.Group, results []*check.Result, isNeeded bool, v *Verifier) {
	doubtHealthByStacks(g)
	findOpenPoints(g)
	if len(results) == 0 && !isNeeded {
		return
	}

	claims := make([]adapted, len(results))
	for i, r := range results {
		claims[i] = adapt(r.Claim)
	}

	chosen, deciding := New(&model.Report{}).choose(g, claims)
	a := &chosen.Answer
	for _, i := range deciding {
		a.Episode = recordEpisode(g, results[i], a)
	}

	a.Group = g.Group
	fillEmptyLists(a)
	if len(deciding) > 0 {
		rankAgain(g)
	}

	switch {
	case chosen.Basis == check.LibraryLog: // it is worded for the program's author, and rests on lines that the histories omit
		g.Answer = a
		v = &Verifier{IsHeuristic: v.IsHeuristic, System: v.System, IsTested: v.IsTested}
	case g.IsOfTest(), g.IsInstrumented && !chosen.IsExit, chosen.Basis == check.Unread:
		// A claim is worded for operators, and a doubt only as an episode.
	case chosen.Basis != check.Episodes:
		g.Answer = a
	case isNeeded:
		g.Answer, a.Steps = a, []model.AnswerStep{} // the advice comes later
	}

	if g.Answer != nil {
		v.verify(g)
	}
}

// fillEmptyLists replaces the nil lists of an answer, since its JSON form has arrays there.
func fillEmptyLists(a *model.Answer) {
	a.Nodes = generic.OrEmpty(a.Nodes)
	a.CauseNodes = generic.OrEmpty(a.CauseNodes)
	a.Also = generic.OrEmpty(a.Also)
	a.Unknown = generic.OrEmpty(a.Unknown)
	a.Proof = generic.OrEmpty(a.Proof)
	a.Harmless = generic.OrEmpty(a.Harmless)
	a.Steps = generic.OrEmpty(a.Steps)
}

// recordEpisode enters a result that decides an answer among the episodes, and returns the index of the answer's episode.
// A result with an end closes the ongoing episodes. Another joins the ongoing episode, or becomes one.
func recordEpisode(g *model.Group, r *check.Result, a *model.Answer) *int {
	if v := r.Breaks; v != nil {
		others := slices.DeleteFunc(g.Violations, func(o model.Violation) bool { return o.Name == v.Name })
		g.Violations, g.Verdict, g.Summary = slices.Insert(others, 0, *v), v.Verdict(), v.Summary
	}

	i := generic.LastIndex(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() })
	switch basis := r.Claim.Source; {
	case basis <= check.Directories: // it is among the episodes already; a status output may have added causes
		if k := generic.Deref(r.Claim.Symptom).Episode; k != nil {
			g.Episodes[*k].Causes = check.PutFirst(g.Episodes[*k].Causes, r.Causes)
		}
		return generic.Deref(r.Claim.Symptom).Episode
	case basis == check.UnknownError: // it says nothing about the path of a write
		return nil
	case basis == check.Unread:
		LeaveUndecided(g, r)
		return new(len(g.Episodes) - 1)
	case !r.IsOngoing():
		for k := range g.Episodes {
			if e := &g.Episodes[k]; e.IsOngoing() {
				e.End, e.EndAt = r.To.Time, r.To.Line
			}
		}
		return a.Episode
	case i < 0:
		i = len(g.Episodes)
		g.Episodes = append(g.Episodes, check.NewEpisode(r))
	case len(r.Causes) == 0:
		return nil
	}

	e := &g.Episodes[i]
	e.Causes = check.PutFirst(e.Causes, r.Causes)
	if a.State == model.Down && e.Impact == model.NoImpact {
		e.Impact = check.Open.Impact()
	}
	return &i
}
