package answer

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/verify"
)

// mostWithdrawn bounds the rounds of Verify. Each round removes the claim that failed, so it is never reached.
const mostWithdrawn = 32

// Verify weakens an answer until each of its claims holds, and lists those that did not in Withdrawn.
// It changes nothing that the answer shares with other answers, and a verified answer passes unchanged.
func Verify(in verify.Input) {
	a, g := in.Answer, in.Group
	for range mostWithdrawn {
		f := in.FindFailure()
		if f == nil {
			return
		}
		a.Withdrawn = append(slices.Clip(a.Withdrawn), f.Claim)
		withdraw(a, g, f)
	}
}

// withdraw removes a claim from an answer, with the sentences and the steps that rest on it.
func withdraw(a *raftdiag.Answer, g *raftdiag.Group, f *verify.Failure) {
	if f.IsHeadline {
		withdrawState(a, say("unverified", values{}))
		return
	}
	switch f.Kind {
	case raftdiag.ClaimUnsafe:
		a.Unsafe, a.Certainty = false, raftdiag.Likely
	case raftdiag.ClaimSince:
		a.Since = nil
	case raftdiag.ClaimVerdict:
		if a.State = raftdiag.Impaired; g.Verdict == raftdiag.Healthy {
			a.State = raftdiag.Open
		}
	case raftdiag.ClaimFine, raftdiag.ClaimRecovered:
		withdrawAllClear(a, g)
	case raftdiag.ClaimDestructive:
		a.Steps = guardLosses(a.Steps)
	case raftdiag.ClaimDown:
		if deref(a.Cause) == "dead-voters" { // the headline counts them as down
			a.Headline, a.Claim = say("plain/no-quorum", values{}), nil
		}
		withdrawCause(a)
		a.Cause, a.CauseNodes, a.Certainty = ptr("unreachable"), f.Nodes, raftdiag.Likely
		a.Because = sayCause("unreachable", "", about(g, f.Nodes))
	case raftdiag.ClaimProven:
		withdrawState(a, say("one-warning", values{}))
	case raftdiag.ClaimFailurePoint, raftdiag.ClaimMajorityDown, raftdiag.ClaimQuorumLost, raftdiag.ClaimCurrent:
		withdrawCause(a)
		withdrawState(a, say("unverified", values{}))
	case raftdiag.ClaimMember:
		withdrawCause(a)
		withdrawState(a, say("other-program", values{}))
		a.Nodes = []string{}
	default:
		withdrawCause(a)
	}
}

// withdrawState leaves the state open. The cause stays as a guess if it has a sentence of its own.
func withdrawState(a *raftdiag.Answer, headline string) {
	a.State, a.Scope, a.Certainty, a.Headline, a.Claim = raftdiag.Open, raftdiag.NodeScope, raftdiag.Possible, headline, nil
	a.FailurePoint, a.Until, a.Detail, a.Rule, a.Steps, a.Data = nil, nil, "", "", []raftdiag.AnswerStep{}, nil
	if a.Because == "" {
		a.Cause, a.CauseNodes, a.Episode, a.Certainty = nil, []string{}, nil, raftdiag.Proven
	}
}

// withdrawCause drops the cause. A headline that states it goes too.
func withdrawCause(a *raftdiag.Answer) {
	isInHeadline := a.Because == ""
	a.Cause, a.CauseNodes, a.Episode, a.Because, a.Rule, a.Steps = nil, []string{}, nil, "", "", []raftdiag.AnswerStep{}
	if a.Certainty = raftdiag.Likely; isInHeadline {
		withdrawState(a, say("unverified", values{}))
	}
}

// withdrawAllClear names the members that are still absent, or else leaves the state open.
func withdrawAllClear(a *raftdiag.Answer, g *raftdiag.Group) {
	absent := g.Members.AbsentAfter(phrase.ParseTime(a.Until))
	switch {
	case a.State == raftdiag.Recovered && len(absent) > 0:
		a.State, a.Nodes, a.Headline = raftdiag.Impaired, absent, say("still-absent", about(g, absent))
	case a.State == raftdiag.Recovered:
		a.State, a.Until, a.Headline = raftdiag.Open, nil, say("no-end", values{})
	case len(absent) > 0:
		withdrawState(a, say("absent", about(g, absent)))
		a.Nodes, a.Proof = absent, []raftdiag.Quote{}
	default:
		withdrawState(a, say("unverified", values{}))
	}
}

// guardLosses puts the first step that destroys data, and the unconditional ones after it, under the condition that a copy exists.
func guardLosses(steps []raftdiag.AnswerStep) []raftdiag.AnswerStep {
	steps = slices.Clone(steps)
	if first := slices.IndexFunc(steps, verify.IsUnconditionalLoss); first >= 0 {
		for i := range steps[first:] {
			step := &steps[first+i]
			step.When = cmp.Or(step.When, ptr("it is confirmed that another member or a backup has the data"))
		}
	}
	return steps
}
