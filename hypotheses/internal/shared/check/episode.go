package check

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// NewGroup returns a healthy group whose lists are empty and not nil, as the JSON form needs them.
func NewGroup(name string) model.Group {
	return model.Group{
		Group: name, Verdict: model.Healthy, Voters: []string{}, Nodes: []model.NodeState{},
		Hypotheses: []model.HypothesisResult{}, Violations: []model.Violation{}, Episodes: []model.Episode{}, Notes: []model.Note{},
		Ledgers: model.Ledgers{Pairs: []model.PairRow{}, Leadership: []model.TermRow{}, Membership: []model.MemberRow{},
			Clocks: []model.ClockRow{}},
	}
}

// NewEpisode returns the episode of a result.
func NewEpisode(r *Result) model.Episode {
	e := model.Episode{
		Start: r.From.Time, StartAt: r.From.Line, End: r.To.Time, EndAt: r.To.Line, Leader: r.Leader, Term: r.Term, Index: r.Index,
		Impact: r.State.Impact(), Summary: r.Says, Remedy: r.Remedy, ToDecide: r.ToDecide, Served: r.Served, Assumes: r.Assumes,
		MemberPoint: r.MemberPoint, IsTentative: r.IsTentative, Mistake: r.Mistake, Period: r.Period, Overdue: r.Overdue, Opening: r.Opening,
		Suspects: generic.OrEmpty(r.Suspects), Causes: generic.OrEmpty(r.Causes), Followers: generic.OrEmpty(r.Followers),
		Hypotheses: make([]model.HypothesisResult, len(catalogue.Points)),
	}

	for i, h := range catalogue.Points {
		f, verdict := r.Finding(h), model.Unknown
		switch {
		case h == r.Point():
			verdict, e.FailurePoint, e.Gate = model.Confirmed, new(h.Name), new(r.Gate.String())
		case f.IsRuledOut:
			verdict = model.RuledOut
		}
		row := NewFinding(h, verdict, f.Says)
		row.Evidence, row.Missing, row.Ask, row.IsConsequence = generic.OrEmpty(f.Proof), generic.OrEmpty(f.Missing), f.Ask, f.IsConsequence
		e.Hypotheses[i] = row
	}
	return e
}

// AppendNewCauses appends the causes whose names list lacks.
func AppendNewCauses(list []model.Cause, more ...model.Cause) []model.Cause {
	for _, c := range more {
		if !slices.ContainsFunc(list, func(o model.Cause) bool { return o.Name == c.Name }) {
			list = append(list, c)
		}
	}
	return list
}

// PutFirst puts a cause, if there is one, before the others. Where the list has it already, that entry moves.
func PutFirst(list, cause []model.Cause) []model.Cause {
	if len(cause) == 0 {
		return list
	}
	first := cause[0]
	if i := slices.IndexFunc(list, func(c model.Cause) bool { return c.Name == first.Name }); i >= 0 {
		first, list = list[i], slices.Delete(slices.Clone(list), i, i+1)
	}
	return append([]model.Cause{first}, list...)
}
