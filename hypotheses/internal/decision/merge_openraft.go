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
			end.Claim.Answer = found.Reassess(end.Claim.Answer)
		}
		return
	}

	a, point := f.Answer, f.Point
	var stall model.Episode
	for _, e := range g.Episodes { // messages show more exactly where writes stop
		locatesEntry := e.FailurePoint != nil && e.Index != nil
		if h := where.OngoingPoint(&e); h != nil && locatesEntry && a.State == model.Down {
			point = h
			stall = e
		}
	}
	if point != f.Point && a.Claim == nil {
		a.Headline = answer.NewSource(&model.Report{}).HeadlineOf(g, &stall)
	}

	g.Episodes = slices.DeleteFunc(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() })
	a.Episode = new(len(g.Episodes))
	if point != nil {
		a.FailurePoint = new(point.Name)
	}

	r := check.NewClaim(check.LibraryLog, a)
	r.Mistake = f.Mistake
	r.Remedy = a.Steps[0].Says
	if point != nil {
		r.State = check.Down
		r.Confirm(point, a.Proof)
	}
	g.Episodes = append(g.Episodes, check.NewEpisode(r))
	if e := &g.Episodes[*a.Episode]; stall.Index != nil {
		e.Leader = stall.Leader
		e.Term = stall.Term
		e.Index = stall.Index
		e.Gate = stall.Gate
		e.Followers = stall.Followers
	}
	g.Members = f.Members

	row := causes.Get(*a.Cause)
	isViolation := row.Class == "violation" || row.AsViolation != nil
	if isViolation && !slices.ContainsFunc(g.Violations, func(v model.Violation) bool { return v.Name == row.Name }) {
		g.Violations = append(g.Violations, model.Violation{Name: row.Name, Nodes: r.Causes[0].Nodes, Summary: r.Says,
			Evidence: slices.Clone(a.Proof), Remedy: r.Remedy, Unsafe: f.IsUnsafe})
	}

	g.Verdict, g.Hypotheses = model.Healthy, nil
	sumUp(g, "", nil)
	r.Claim.Unsafe = g.Verdict == model.Unsafe
	ends[g.Group] = []*check.Result{r}
}
