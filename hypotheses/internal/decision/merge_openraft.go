package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/openraft"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// MergeOpenraft makes the fault in openraft's own log the ongoing incident of its group. Incidents that have ended remain.
func MergeOpenraft(g *model.Group, ends check.Endings, found *openraft.Result) {
	f := found.Fault
	if f == nil {
		if end := ends.FindLogEnd(g.Group); end != nil {
			if findings, ok := found.Overrule(end.Claim); ok {
				end.Claim = &check.Claim{Findings: findings, Source: check.LogEnd}
			}
		}
		return
	}

	point := f.Point
	var stall model.Episode
	for _, e := range g.Episodes { // messages show more exactly where writes stop
		locatesEntry := e.FailurePoint != nil && e.Index != nil
		if h := where.OngoingPoint(&e); h != nil && locatesEntry && f.State == model.Down {
			point = h
			stall = e
		}
	}

	symptom := check.NewSymptom(f.State, model.ObservedBasis, f.Headline.Sentence(), f.Nodes, f.Cause.Lines)
	symptom.Since, symptom.Detail = f.Since, f.Detail
	if f.Point != nil {
		symptom.Scope = model.ClusterScope
	}
	if point != nil {
		symptom.Point = point.Name
	}
	if f.HasStopped {
		symptom.Claim = &model.Claim{Kind: model.ClaimDown, Nodes: f.Nodes}
	} else if point != f.Point {
		symptom.Summary = answer.NewSource(&model.Report{}).HeadlineOf(g, &stall)
	}

	remedy, row := f.Cause.Steps[0].Says, causes.Get(f.Cause.Rule)
	isViolation := row.Class == "violation" || row.AsViolation != nil
	if isViolation && !slices.ContainsFunc(g.Violations, func(v model.Violation) bool { return v.Name == row.Name }) {
		g.Violations = append(g.Violations, model.Violation{Name: row.Name, Nodes: append([]string{}, f.Cause.Nodes...),
			Summary: f.Headline.Clause(), Evidence: slices.Clone(f.Cause.Lines), Remedy: remedy, Unsafe: f.IsUnsafe})
	}

	g.Episodes = slices.DeleteFunc(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() })
	symptom.Episode, symptom.IsUnsafe = new(len(g.Episodes)), g.Rank() == model.Unsafe

	r := check.NewClaim(check.LibraryLog, f.Headline.Clause(), model.Findings{Symptom: symptom, Cause: f.Cause})
	r.Mistake, r.Remedy = f.Mistake, remedy
	if point != nil {
		r.State = check.Down
		r.Confirm(point, f.Cause.Lines)
	}

	e := check.NewEpisode(r)
	if stall.Index != nil {
		e.Leader = stall.Leader
		e.Term = stall.Term
		e.Index = stall.Index
		e.Gate = stall.Gate
		e.Followers = stall.Followers
	}

	g.Episodes, g.Members = append(g.Episodes, e), f.Members
	g.Verdict, g.Hypotheses = model.Healthy, nil
	sumUp(g, "", nil)
	ends[g.Group] = []*check.Result{r}
}
