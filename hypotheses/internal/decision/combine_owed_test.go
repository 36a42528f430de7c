package decision

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

// An owedScene is a group, and what the judge of package owed says about it.
type owedScene struct {
	Group       model.Group
	Accounts    model.Accounts
	Derived     model.AnswerState
	IsOfLoop    bool
	Reach       string
	Explanation *model.Explanation
	Clause      string
	Replaced    []string
	Refuted     []string
	Answer      model.Answer
	Inputs      []model.Input
	BreachLeads bool
}

func (s *owedScene) ListRefuted(*model.Episode) []string { return s.Refuted }

func (s *owedScene) HasRules() bool        { return !s.IsOfLoop }
func (s *owedScene) DescribeReach() string { return s.Reach }

func (s *owedScene) ExplainPast(*model.Episode) (*model.Deviation, string) { return nil, "" }

func (s *owedScene) Explain(*model.Episode, *model.Violation) (*model.Explanation, string, []string) {
	return s.Explanation, s.Clause, s.Replaced
}

func TestOwedConditions(t *testing.T) {
	changes := func(f func(*model.Group, owedJudge)) func(*owedScene) any {
		return func(s *owedScene) any {
			f(&s.Group, s)
			return s
		}
	}

	facts.Run(t, "testdata/owed", map[string]func(*owedScene) any{
		"noteAccounts": func(s *owedScene) any {
			s.Group.Accounts = &s.Accounts
			noteAccounts(&s.Group, s)
			return s
		},
		"addExplanation": changes(addExplanation),
		"state": func(s *owedScene) any {
			s.Group.Accounts = &s.Accounts
			dc := New(&model.Report{})
			s.Derived, s.BreachLeads = dc.StateOfGroup(&s.Group), findLead(&s.Group).breach != nil
			return s
		},
		"find": func(s *owedScene) any {
			s.Answer = *flatten(&s.Group, New(&model.Report{Inputs: s.Inputs}).findInGroup(&s.Group))
			return s
		},
		"dropRisks": func(s *owedScene) any { return DropRisks(&s.Group) },
		"sumUp":     changes(func(g *model.Group, _ owedJudge) { sumUp(g, "", nil) }),
	}, nil)
}

func TestTestedRulesReplaceGuesses(t *testing.T) {
	for _, c := range []struct {
		broken         *model.Deviation
		replaced, want []string
		remedy         string
	}{
		{nil, nil, []string{causes.SplitVote, causes.ElectionStorm}, "first"},
		{nil, []string{causes.SplitVote}, []string{causes.ElectionStorm}, "second"},
		{nil, []string{causes.SplitVote, causes.ElectionStorm}, nil, causes.Get(causes.NoLeader).Remedy},
		{&model.Deviation{Cause: new(causes.NoTick), NextStep: "own"}, nil, []string{causes.NoTick}, "own"},
	} {
		e := &model.Episode{FailurePoint: new(causes.NoLeader), Remedy: "first",
			Causes: []model.Cause{{Name: causes.SplitVote, Remedy: "first"}, {Name: causes.ElectionStorm, Remedy: "second"}}}

		kept, remedy := listCauses(&model.Group{}, e, c.broken, "", c.replaced)
		isWanted := slices.EqualFunc(kept, c.want, func(got model.Cause, want string) bool { return got.Name == want })
		if !isWanted || remedy != c.remedy {
			t.Errorf("with %v tested: got %v and %q, want %v and %q", c.replaced, kept, remedy, c.want, c.remedy)
		}
	}
}
