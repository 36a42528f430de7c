// Package derive makes a report's group from the chosen findings. Each of the report's types is made in one literal, and never changed.
package derive

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/choose"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/model"
)

// A Source is a run with the text of its lines.
type Source struct {
	run.Run
	Text func(model.Position) string // may be nil
}

// Group returns the group of a choice.
func (s Source) Group(c choose.Choice) model.Group {
	answer := s.answer(c)
	voters := s.VotersOf(nil, 0)

	return model.Group{
		Group: s.Timeline.Group, Verdict: verdictOf(c, answer.State), Summary: answer.Headline, Headline: answer.Headline, Answer: answer,
		Voters: s.ListNames(voters.All()), Nodes: s.nodes(), Ledgers: s.Summary(), IsInstrumented: true,
		Episodes: s.episodes(c), Ongoing: answer.State == model.Down || answer.State == model.Impaired,
		Hypotheses: []model.HypothesisResult{}, Violations: []model.Violation{}, Notes: []model.Note{},
	}
}

// stateOf returns the state at the end of the logs, given the finding that comes first.
func stateOf(c finding.Claim) model.AnswerState {
	if !c.Period.IsOpen() {
		return model.Recovered
	}

	switch c.Subject {
	case finding.Election, finding.Entry, finding.Write:
		return model.Down
	case finding.Member, finding.Crash:
		return model.Impaired
	case finding.Progress:
		return model.Fine
	}
	return model.Open
}

func verdictOf(c choose.Choice, state model.AnswerState) model.RunVerdict {
	isLocated := len(c.Symptom.Claim().Rules) > 0
	switch {
	case state == model.Down && isLocated, state == model.Recovered, len(c.Past) > 0:
		return model.Fault
	case state == model.Down, state == model.Open:
		return model.Undecided
	case state == model.Impaired:
		return model.Degraded
	}
	return model.Healthy
}

// split returns the rule of a claim if it has one, or else the several that are open.
func split(c finding.Claim) (only *string, open []string) {
	if len(c.Rules) == 1 {
		return &c.Rules[0], nil
	}
	return nil, c.Rules
}

// episodes returns one for each wait, the past ones first.
func (s Source) episodes(c choose.Choice) []model.Episode {
	episodes := []model.Episode{}
	for _, f := range slices.Concat(c.Past, []finding.Finding{c.Symptom}, c.Others) {
		if f.Claim().Subject.IsWait() {
			episodes = append(episodes, s.episode(f))
		}
	}
	return episodes
}

func (s Source) episode(f finding.Finding) model.Episode {
	c := f.Claim()
	point, open := split(c)

	impact, memberPoint := model.Blocked, ""
	switch {
	case c.Subject == finding.Member && point != nil:
		impact, memberPoint, point = model.NoImpact, *point, nil
	case c.Subject == finding.Member:
		impact = model.NoImpact
	case !c.Period.IsOpen():
		impact = model.SlowedBy
	}

	return model.Episode{
		Start: timeOf(c.Period.From), StartAt: placeOf(c.Period.From), End: timeOf(c.Period.To), EndAt: placeOf(c.Period.To),
		Impact: impact, FailurePoint: point, MemberPoint: memberPoint, OpenPoints: open, Basis: f.Basis(),
		Summary: c.Says, Headline: c.Says, Ongoing: c.Period.IsOpen(), Opening: s.quotes(f),
		Suspects: []model.Suspect{}, Causes: []model.Cause{}, Hypotheses: []model.HypothesisResult{}, Followers: []model.Place{},
	}
}

func (s Source) nodes() []model.NodeState {
	nodes := []model.NodeState{}
	for _, id := range s.Nodes {
		role, l := model.UnknownRole, s.Lane(id)
		if l != nil {
			last, _ := l.RoleAt(run.End(l))
			role = last.Role
		}
		nodes = append(nodes, model.NodeState{Node: s.NodeName(id), Logged: l != nil, Role: role.String(), Also: []string{}, Sources: []string{}})
	}
	return nodes
}
