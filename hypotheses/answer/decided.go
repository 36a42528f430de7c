package answer

import (
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// OfReport returns the answer of a report, and the group that it is about. The answer is nil if nothing was read, and the group if
// the report has none.
func OfReport(r *model.Report) (*model.Answer, *model.Group) {
	if r.Verdict == nil {
		return nil, nil
	}

	g := MainGroup(r)
	if r.Answer == nil {
		return sayUndecided(new(deref(g))), g
	}
	return r.Answer, g
}

// OfGroup returns the answer of one of the report's groups.
func (s *Source) OfGroup(g *model.Group) *model.Answer {
	switch {
	case g.Answer != nil:
		return g.Answer
	case !g.Short():
		return sayUndecided(g)
	}

	// A shortened group is healthy, and has dropped its answer with its details.
	about := Subject{Topic: WholeGroup, Logs: s, Says: Say("fine", phrase.Values{Count: s.Extent().Lines})}
	if s.FindDoubt(g) != NoDoubt {
		about = Subject{Topic: Undecided, Says: CommitsUnknown}
	}

	a := &model.Answer{Group: g.Group}
	Conclude(a, g, about)
	return a
}

// sayUndecided stands for an answer that is missing. Package diagnose returns no such report.
func sayUndecided(g *model.Group) *model.Answer {
	a := &model.Answer{Group: g.Group, Steps: []model.AnswerStep{{Says: "Analyze its logs again."}}}
	Conclude(a, g, Subject{Topic: Undecided, Says: "This report has no answer."})
	return a
}

// MarkOf returns what a finding alone shows of its step; e may be nil. A hypothesis is also ruled_out when another one is the
// failure point, but its step is shown only if lines support that.
func MarkOf(g *model.Group, e *model.Episode, f *model.HypothesisResult) model.Mark {
	point := ""
	if e != nil && e.Impact != model.NoImpact {
		point = StopPoint(e)
	}

	switch {
	case f.Verdict == model.Confirmed:
		return model.MarkBroken
	case f.Verdict != model.RuledOut:
		return model.MarkUndecided
	case IsConsequence(e, f), (point == causes.NoLeader || point == causes.NoQuorum) && !FollowsEntry(e):
		return model.MarkNotReached
	case causes.Get(f.Name).ID == "", e != nil && len(e.Followers) > 0 && len(f.Evidence) > 0:
		return model.MarkShown
	case point != "" && point != causes.ApplyStalled:
		return model.MarkUndecided
	case SeesCommits(g) || len(f.Evidence) > 0:
		return model.MarkShown
	}
	return model.MarkUndecided
}
