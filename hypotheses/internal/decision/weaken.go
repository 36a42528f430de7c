package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/verify"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// mostWithdrawn bounds the rounds of withdrawUnsupported. Each round removes the claim that failed, so it is never reached.
const mostWithdrawn = 32

// withdrawUnsupported weakens an answer until each of its claims holds, and lists those that did not in Withdrawn.
// It changes nothing that the answer shares with other answers, and a verified answer passes unchanged.
func withdrawUnsupported(in verify.Input) {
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
		withdrawState(a, answer.Say("unverified", phrase.Values{}))
		return
	}

	switch f.Kind {
	case raftdiag.ClaimUnsafe:
		a.Unsafe, a.Certainty = false, raftdiag.Likely
	case raftdiag.ClaimSince:
		a.Since = nil
	case raftdiag.ClaimVerdict:
		a.State = raftdiag.Impaired
		if g.Verdict == raftdiag.Healthy {
			a.State = raftdiag.Open
		}
	case raftdiag.ClaimFine, raftdiag.ClaimRecovered:
		withdrawAllClear(a, g)
	case raftdiag.ClaimDestructive:
		a.Steps = answer.GuardLosses(a.Steps)
	case raftdiag.ClaimDown:
		withdrawDown(a, g, f.Nodes)
	case raftdiag.ClaimExact:
		limitHeuristic(a)
	case raftdiag.ClaimProven:
		withdrawState(a, answer.Say("one-warning", phrase.Values{}))
	case raftdiag.ClaimFailurePoint, raftdiag.ClaimMajorityDown, raftdiag.ClaimQuorumLost, raftdiag.ClaimCurrent,
		raftdiag.ClaimTable, raftdiag.ClaimReported:
		withdrawCause(a)
		withdrawState(a, answer.Say("unverified", phrase.Values{}))
	case raftdiag.ClaimMember:
		withdrawCause(a)
		withdrawState(a, answer.Say("other-program", phrase.Values{}))
		a.Nodes = []string{}
	default:
		withdrawCause(a)
	}
}

// withdrawState leaves the state open. The cause stays as a guess if it has a sentence of its own.
func withdrawState(a *raftdiag.Answer, headline string) {
	a.State = raftdiag.Open
	a.Scope = raftdiag.NodeScope
	a.Headline = headline
	a.Certainty = raftdiag.Possible

	// All of these rest on the state.
	a.Claim, a.FailurePoint, a.Until, a.Data = nil, nil, nil, nil
	a.Detail, a.Rule = "", ""
	a.Steps = []raftdiag.AnswerStep{}

	if a.Because == "" {
		dropCause(a)
		a.Episode = nil
		a.Certainty = raftdiag.Proven
	}
}

// withdrawCause drops the cause. A headline that states it goes too.
func withdrawCause(a *raftdiag.Answer) {
	isInHeadline := a.Because == "" && len(a.PossibleCauses) == 0

	dropCause(a)
	a.Episode = nil
	a.Certainty = raftdiag.Likely
	a.Steps = []raftdiag.AnswerStep{}

	if isInHeadline {
		withdrawState(a, answer.Say("unverified", phrase.Values{}))
	}
}

// withdrawDown calls nodes unreachable instead. To its peers, a node behind a partition looks the same as one that is down.
func withdrawDown(a *raftdiag.Answer, g *raftdiag.Group, nodes []string) {
	if generic.Deref(a.Cause) == causes.DeadVoters { // the headline counts them as down
		a.Headline = answer.Say("plain/no-quorum", phrase.Values{})
		a.Claim = nil
	}
	withdrawCause(a)

	a.Cause = new(causes.Unreachable)
	a.CauseNodes = nodes
	a.CauseKind = raftdiag.ProvenCause // the member table shows it
	a.Certainty = raftdiag.Likely
	a.Because = answer.SayCause(causes.Unreachable, "", answer.About(g, nodes))
}

// withdrawAllClear names the members that are still absent, or else leaves the state open.
func withdrawAllClear(a *raftdiag.Answer, g *raftdiag.Group) {
	absent := g.Members.AbsentAfter(phrase.ParseTime(a.Until))
	switch {
	case a.State == raftdiag.Recovered && len(absent) > 0:
		a.State, a.Nodes, a.Headline = raftdiag.Impaired, absent, answer.Say("still-absent", answer.About(g, absent))
	case a.State == raftdiag.Recovered:
		a.State, a.Until, a.Headline = raftdiag.Open, nil, answer.Say("no-end", phrase.Values{})
	case len(absent) > 0:
		withdrawState(a, answer.Say("absent", answer.About(g, absent)))
		a.Nodes = absent
		a.Proof = []raftdiag.Quote{}
	default:
		withdrawState(a, answer.Say("unverified", phrase.Values{}))
	}
}
