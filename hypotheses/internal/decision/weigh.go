package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/stored"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// Weigh ranks the claims of results, records those that decide as episodes of g, and gives g the verified findings. If those rest on
// the episodes alone, they are left to [Decider.Fill], unless data has directories to compare.
func Weigh(g *model.Group, results []*check.Result, data stored.Data, v *Verifier) {
	doubtHealthByStacks(g)
	findOpenPoints(g)
	if len(results) == 0 && !data.HasDirectories {
		return
	}

	claims := make([]check.Claim, len(results))
	for i, r := range results {
		claims[i] = *r.Claim
	}

	dc := New(&model.Report{})
	dc.IsBeforeRemedies = true
	best, deciding := dc.rank(g, claims)

	var episode *int
	if best.Symptom != nil {
		episode = best.Episode()
	}
	for _, i := range deciding {
		episode = recordEpisode(g, results[i], best.State(), episode)
	}
	if len(deciding) > 0 {
		rankAgain(g)
	}

	switch {
	case best.Source == check.LibraryLog: // it is worded for the program's author, and rests on lines that the histories omit
		v = &Verifier{IsHeuristic: v.IsHeuristic, System: v.System, IsTested: v.IsTested}
	case g.IsOfTest(), g.IsInstrumented && !best.IsExit && !hasOngoingError(&best), best.Source == check.Unread:
		return // a claim is worded for operators, and a doubt only as an episode
	case best.Source == check.Episodes && !data.HasDirectories:
		return
	}

	support := best.Support
	support.Recorded = episode
	verified := v.verify(g, choice(best.Symptom, best.Cause, support, &best.Findings), best.Data)
	if verified.Data == nil {
		verified.Data = data.Recommend(&verified.Findings)
	}
	if fitsVerdict(&verified.Findings, g.Verdict) {
		g.Server = verified
	}
}

// recordEpisode enters a result that decides an answer among the episodes, and returns the index of the answer's episode, which
// has been answered so far.
// A result with an end closes the ongoing episodes. Another joins the ongoing episode, or becomes one.
func recordEpisode(g *model.Group, r *check.Result, state model.AnswerState, answered *int) *int {
	if v := r.Breaks; v != nil {
		others := slices.DeleteFunc(g.Violations, func(o model.Violation) bool { return o.Name == v.Name })
		g.Violations, g.Verdict, g.Summary = slices.Insert(others, 0, *v), v.Verdict(), v.Summary
	}

	i := generic.LastIndex(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() })
	switch source := r.Claim.Source; {
	case source <= check.Directories: // it is among the episodes already; a status output may have added causes
		if k := r.Claim.Episode(); k != nil {
			g.Episodes[*k].Causes = check.PutFirst(g.Episodes[*k].Causes, r.Causes)
		}
		return r.Claim.Episode()
	case source == check.UnknownError: // it says nothing about the path of a write
		return nil
	case source == check.Unread:
		LeaveUndecided(g, r)
		return new(len(g.Episodes) - 1)
	case !r.IsOngoing() && state == model.Fine: // what the logs left open was no incident
		g.Episodes = slices.DeleteFunc(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() })
		sumUpAgain(g, "no fault found; the logs end during startup", "the logs end during startup")
		return nil
	case !r.IsOngoing():
		for k := range g.Episodes {
			if e := &g.Episodes[k]; e.IsOngoing() {
				e.End, e.EndAt = r.To.Time, r.To.Line
			}
		}
		return answered
	case i < 0:
		i = len(g.Episodes)
		g.Episodes = append(g.Episodes, check.NewEpisode(r))
	case len(r.Causes) == 0:
		return nil
	}

	e := &g.Episodes[i]
	e.Causes = check.PutFirst(e.Causes, r.Causes)
	if state == model.Down && e.Impact == model.NoImpact {
		e.Impact = check.Open.Impact()
	}
	return &i
}
