package decision

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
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
func withdraw(a *model.Answer, g *model.Group, f *verify.Failure) {
	if f.IsHeadline {
		withdrawState(a, g, answer.Say("unverified", phrase.Values{}))
		return
	}

	switch f.Kind {
	case model.ClaimUnsafe:
		a.Unsafe, a.Certainty = false, model.Likely
	case model.ClaimSince:
		a.Since = nil
	case model.ClaimVerdict:
		about := answer.Subject{Topic: answer.Unrecovered, Says: a.Headline}
		if g.Verdict == model.Healthy {
			about.Topic = answer.Undecided
		}
		answer.Conclude(a, g, about)
	case model.ClaimFine, model.ClaimRecovered:
		withdrawAllClear(a, g)
	case model.ClaimDestructive:
		a.Steps = answer.GuardLosses(a.Steps)
	case model.ClaimDown:
		withdrawDown(a, g, f.Nodes)
	case model.ClaimExact:
		limitHeuristic(a, g)
	case model.ClaimProven:
		withdrawState(a, g, answer.Say("one-warning", phrase.Values{}))
	case model.ClaimFailurePoint, model.ClaimMajorityDown, model.ClaimQuorumLost, model.ClaimCurrent,
		model.ClaimTable, model.ClaimReported:
		withdrawCause(a, g)
		withdrawState(a, g, answer.Say("unverified", phrase.Values{}))
	case model.ClaimMember:
		withdrawCause(a, g)
		withdrawState(a, g, answer.Say("other-program", phrase.Values{}))
		a.Nodes = []string{}
	default:
		withdrawCause(a, g)
	}
}

// withdrawState leaves the state open. The cause stays as a guess if it has a sentence of its own.
func withdrawState(a *model.Answer, g *model.Group, headline string) {
	leaveOpen(a, g, headline)
	a.Scope = model.NodeScope
	a.Certainty = model.Possible

	// All of these rest on the state.
	a.Claim, a.FailurePoint, a.Until, a.Data = nil, nil, nil, nil
	a.Detail, a.Rule = "", ""
	a.Steps = []model.AnswerStep{}

	if a.Because == "" {
		dropCause(a)
		a.Episode = nil
		a.Certainty = model.Proven
	}
}

// withdrawCause drops the cause. A headline that states it goes too.
func withdrawCause(a *model.Answer, g *model.Group) {
	isInHeadline := a.Because == "" && len(a.PossibleCauses) == 0

	dropCause(a)
	a.Episode = nil
	a.Certainty = model.Likely
	a.Steps = []model.AnswerStep{}

	if isInHeadline {
		withdrawState(a, g, answer.Say("unverified", phrase.Values{}))
	}
}

// withdrawDown calls nodes unreachable instead. To its peers, a node behind a partition looks the same as one that is down.
func withdrawDown(a *model.Answer, g *model.Group, nodes []string) {
	if generic.Deref(a.Cause) == causes.DeadVoters { // the headline counts them as down
		answer.Conclude(a, g, answer.Subject{Topic: answer.UnreachableVoters})
		a.Claim = nil
	}
	withdrawCause(a, g)

	a.Cause = new(causes.Unreachable)
	a.CauseNodes = nodes
	a.CauseKind = model.ProvenCause // the member table shows it
	a.Certainty = model.Likely
	a.Because = answer.SayCause(causes.Unreachable, "", answer.About(g, nodes))
}

// withdrawAllClear names the members that are still absent, or else leaves the state open.
func withdrawAllClear(a *model.Answer, g *model.Group) {
	absent := g.Members.AbsentAfter(phrase.ParseTime(a.Until))
	switch {
	case a.State == model.Recovered && len(absent) > 0:
		answer.Conclude(a, g, answer.Subject{Topic: answer.Unrecovered, Says: answer.Say("still-absent", answer.About(g, absent))})
		a.Nodes = absent
	case a.State == model.Recovered:
		leaveOpen(a, g, answer.Say("no-end", phrase.Values{}))
		a.Until = nil
	case len(absent) > 0:
		withdrawState(a, g, answer.Say("absent", answer.About(g, absent)))
		a.Nodes = absent
		a.Proof = []model.Quote{}
	default:
		withdrawState(a, g, answer.Say("unverified", phrase.Values{}))
	}
}
