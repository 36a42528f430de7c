package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// This file is temporary: it goes when choose takes findings.

// An adapted is a claim in the form in which choose weighs it.
type adapted struct {
	model.Answer
	Basis             check.ClaimSource
	IsExit, IsAtStart bool
}

func adapt(c *check.Claim) adapted {
	s, cause := generic.Deref(c.Symptom), generic.Deref(c.Cause)
	a := model.Answer{State: s.State, Scope: cmp.Or(s.Scope, model.NodeScope), Nodes: s.Nodes, Headline: s.Summary, Detail: s.Detail,
		Episode: s.Episode, Claim: s.Claim, Since: s.Since, Until: s.Until, Unsafe: s.IsUnsafe, Harmless: s.Harmless,
		UnknownError: s.UnknownError, CauseNodes: cause.Nodes, Because: cause.Summary, PossibleCauses: cause.Possible,
		Rule: cause.Requirement, Certainty: cmp.Or(cause.Certainty, s.Certainty, model.Proven), Unknown: c.Limits, Proof: c.Lines(),
		Steps: slices.Concat(cause.Steps, s.Steps), Data: c.Data}

	if s.Point != "" {
		a.FailurePoint = &s.Point
	}
	if cause.Rule != "" {
		a.Cause, a.CauseKind = &cause.Rule, cause.Basis.Kind()
	}
	if c.Source == check.NormalMetrics && c.Symptom == nil {
		a.Headline, a.Nodes = cause.Summary, cause.Nodes
	}
	for _, f := range c.Others {
		a.Also = append(a.Also, f.Summary)
	}
	return adapted{a, c.Source, c.IsExit, c.IsAtStart}
}

// FindingsOf returns the state and the cause of an answer.
func FindingsOf(a *model.Answer) *model.Findings {
	return &model.Findings{Symptom: &model.StateFinding{State: a.State, Scope: a.Scope},
		Cause: &model.CauseFinding{Finding: model.Finding{Rule: generic.Deref(a.Cause)}}}
}
