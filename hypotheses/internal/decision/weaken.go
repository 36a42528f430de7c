package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A finding is verified before an answer is made from it. One that says more than its evidence is not changed, but replaced by a weaker
// one, or left out with its sentence, its lines and its steps.

// mostWithdrawn bounds the rounds of withdrawUnsupported. Each round removes the claim that failed, so it is never reached.
const mostWithdrawn = 32

// withdrawUnsupported returns findings whose claims all hold, and the claims that did not. Verified findings pass unchanged.
func withdrawUnsupported(in verify.Input) (model.Findings, []model.Claim) {
	in = in.About(limitByKind(in))
	for range mostWithdrawn {
		f := in.FindFailure()
		if f == nil {
			break
		}
		in = in.About(withdraw(&in.Findings, in.Group, f))
		in.Withdrawn = append(in.Withdrawn, f.Claim)
	}
	return in.Findings, in.Withdrawn
}

// replaced returns findings with another symptom and cause. cause may be nil.
func replaced(found *model.Findings, symptom *model.StateFinding, cause *model.CauseFinding) model.Findings {
	return model.Findings{Symptom: symptom, Cause: cause, Others: found.Others, Limits: found.Limits, Deviations: found.Deviations,
		Pending: found.Pending}
}

// withdraw returns findings without a claim.
func withdraw(found *model.Findings, g *model.Group, f *verify.Failure) model.Findings {
	say := func(key string) string { return answer.Say(key, phrase.Values{}) }
	if f.IsHeadline {
		return withoutState(found, say("unverified"), found.Symptom.Nodes)
	}

	symptom := *found.Symptom
	switch f.Kind {
	case model.ClaimUnsafe:
		symptom.IsUnsafe, symptom.Certainty = false, model.Likely
		return replaced(found, &symptom, withCertainty(found.Cause, model.Likely))
	case model.ClaimSince:
		symptom.Since = nil
		return replaced(found, &symptom, found.Cause)
	case model.ClaimVerdict:
		symptom.State = model.Impaired
		if g.Verdict == model.Healthy {
			symptom.State = model.Open
		}
		return replaced(found, &symptom, found.Cause)

	case model.ClaimFine, model.ClaimRecovered:
		return withoutAllClear(found, g)
	case model.ClaimDown:
		return withoutExit(found, g, f.Nodes)
	case model.ClaimExact:
		return limitHeuristic(found)
	case model.ClaimProven:
		return withoutState(found, say("one-warning"), symptom.Nodes)
	case model.ClaimFailurePoint, model.ClaimMajorityDown, model.ClaimQuorumLost, model.ClaimCurrent, model.ClaimTable, model.ClaimReported:
		return withoutState(new(withoutCause(found)), say("unverified"), symptom.Nodes)
	case model.ClaimMember:
		return withoutState(new(withoutCause(found)), say("other-program"), nil)
	}
	return withoutCause(found)
}

// withCertainty returns a cause with another certainty, or nil if c is.
func withCertainty(c *model.CauseFinding, certainty model.Certainty) *model.CauseFinding {
	if c == nil {
		return nil
	}
	weaker := *c
	weaker.Certainty = certainty
	return &weaker
}

// withoutState returns findings that leave the state open, and quote the same lines. The cause stays as a guess if it has a sentence of
// its own, without the steps that rest on the state.
func withoutState(found *model.Findings, why string, nodes []string) model.Findings {
	was := found.Symptom
	open := answer.NewSymptom(answer.Headline{State: model.Open, Says: why},
		model.Finding{Basis: model.InferredBasis, Nodes: nodes, Lines: found.Lines()})
	open.IsUnsafe, open.Since, open.Harmless, open.UnknownError = was.IsUnsafe, was.Since, was.Harmless, was.UnknownError

	c := found.Cause
	if c == nil || c.Summary == "" {
		return replaced(found, open, nil)
	}
	open.Episode = was.Episode
	return replaced(found, open, &model.CauseFinding{Finding: c.Finding, Certainty: model.Possible, Possible: c.Possible, Deviation: c.Deviation})
}

// withoutCause returns findings without their cause. A symptom that states it goes too.
func withoutCause(found *model.Findings) model.Findings {
	if c := found.Cause; c == nil || c.Summary == "" && len(c.Possible) == 0 {
		return withoutState(found, answer.Say("unverified", phrase.Values{}), found.Symptom.Nodes)
	}

	// The episode would give the cause back to the outputs that look it up.
	symptom := *found.Symptom
	symptom.Episode, symptom.Certainty, symptom.Lines = nil, model.Likely, found.Lines()
	return replaced(found, &symptom, nil)
}

// withoutExit calls nodes unreachable instead of down. To its peers, a node behind a partition looks the same as one that is down.
func withoutExit(found *model.Findings, g *model.Group, nodes []string) model.Findings {
	rest := withoutCause(found)
	symptom := *rest.Symptom
	if found.CauseName() == causes.DeadVoters && rest.State() != model.Open { // the sentence counts them as down
		symptom.Summary, symptom.Clause, symptom.Claim = answer.Say("plain/no-quorum", phrase.Values{}), "", nil
	}

	return replaced(found, &symptom, &model.CauseFinding{Certainty: model.Likely, Finding: model.Finding{Rule: causes.Unreachable,
		Basis:   model.ProvenBasis, // the member table shows it
		Summary: answer.SayCause(causes.Unreachable, "", answer.About(g, nodes)), Nodes: nodes, Lines: found.Cause.Lines}})
}

// withoutAllClear names the members that are still absent, or else leaves the state open.
func withoutAllClear(found *model.Findings, g *model.Group) model.Findings {
	symptom := *found.Symptom
	absent := g.Members.AbsentAfter(phrase.ParseTime(symptom.Until))

	switch {
	case symptom.State == model.Recovered && len(absent) > 0:
		symptom.State, symptom.Nodes = model.Impaired, absent
		symptom.Summary, symptom.Clause = answer.Say("still-absent", answer.About(g, absent)), ""
		return replaced(found, &symptom, found.Cause)
	case symptom.State == model.Recovered:
		symptom.State, symptom.Until = model.Open, nil
		symptom.Summary, symptom.Clause = answer.Say("no-end", phrase.Values{}), ""
		return replaced(found, &symptom, found.Cause)
	case len(absent) > 0: // the lines show health, and not that
		symptom.Lines = nil
		return withoutState(new(replaced(found, &symptom, nil)), answer.Say("absent", answer.About(g, absent)), absent)
	}
	return withoutState(found, answer.Say("unverified", phrase.Values{}), symptom.Nodes)
}

// limitByKind returns findings whose cause says no more than its basis supports, given what wrote the lines.
func limitByKind(in verify.Input) model.Findings {
	if in.RestsOnHeuristics() {
		in = in.About(limitHeuristic(&in.Findings))
	}
	found, e, origin := &in.Findings, in.FindEpisode(), in.Origin()

	if found.CauseName() == "" {
		followsEntry := e != nil && len(e.Causes) == 0 && len(e.Followers) > 0
		if followsEntry && origin == answer.Program {
			return asObservation(in)
		}
		return *found
	}

	cause := *found.Cause
	isAssertion := cause.Basis == model.ObservedBasis && in.RestsOnAssertion()
	switch {
	case cause.Basis != model.InferredBasis && !isAssertion:
		if origin == answer.Program && causes.Has(cause.Rule, causes.IsObservation) {
			return asObservation(in)
		}
		return *found

	case origin == answer.UntestedServer: // the episode keeps the cause and its step, for the full report
		symptom := *found.Symptom
		symptom.Certainty, symptom.Lines = model.Likely, found.Lines()
		symptom.Steps = answer.AskSteps(cmp.Or(generic.Deref(e).ToDecide, in.Group.ToDecide))
		return replaced(found, &symptom, nil)

	case origin == answer.Program, isAssertion:
		cause.Basis, cause.Certainty = model.InferredBasis, model.Possible
		return asSilence(in.About(asObservation(in.About(replaced(found, found.Symptom, &cause)))))

	case cause.Certainty == model.Proven:
		cause.Certainty = model.Likely
	}
	return replaced(found, found.Symptom, &cause)
}

// limitHeuristic returns as much of some findings as holds if all their lines may be misread.
func limitHeuristic(found *model.Findings) model.Findings {
	if causes.Has(found.CauseName(), causes.NeedsExactLines) {
		symptom := *withoutCause(found).Symptom
		symptom.Detail = "" // it describes that fault
		symptom.Steps = []model.AnswerStep{{Says: answer.Say("check-parsing", phrase.Values{})}}
		return replaced(found, &symptom, nil)
	}

	isClaimed := found.Certainty() == model.Proven && (found.CauseName() != "" || found.IsFailing())
	symptom := *found.Symptom
	symptom.Steps = answer.WithoutLosses(symptom.Steps)
	if isClaimed {
		symptom.Certainty = model.Likely
	}
	if found.Cause == nil {
		return replaced(found, &symptom, nil)
	}

	cause := *found.Cause
	cause.Steps = answer.WithoutLosses(cause.Steps)
	if isClaimed {
		cause.Certainty = model.Likely
	}

	// The headline is then the cause, and has no label that would show its certainty.
	weaker := replaced(found, &symptom, &cause)
	if isClaimed && cause.Rule != "" && cause.Summary == "" {
		weaker.Limits = append(slices.Clip(weaker.Limits), answer.Say("heuristic", phrase.Values{}))
	}
	return weaker
}

// asObservation returns findings whose cause is worded as what was observed, unless a deviation or a known mistake has more exact words.
func asObservation(in verify.Input) model.Findings {
	found, g, e := &in.Findings, in.Group, in.FindEpisode()
	hasDeviation := generic.Deref(found.Cause).Deviation != nil || len(found.Deviations) > 0 && found.Deviations[0].Explains
	if hasDeviation || g.Replay != nil && answer.MainDeviation(g) != nil || generic.Deref(e).Mistake != "" {
		return *found
	}
	return replaced(found, found.Symptom, answer.Observe(g, e, found, answer.LibraryOf(g, in.System)))
}

// asSilence returns findings whose cause is that voters are stopped, paused or blocked, if it rests on their silence.
func asSilence(in verify.Input) model.Findings {
	found, e := &in.Findings, in.FindEpisode()
	if !answer.BlamesSilentVoters(found.CauseName(), e) {
		return *found
	}

	v := answer.About(in.Group, found.Suspects())
	v.IsPast = !e.IsOngoing()
	cause := *found.Cause
	cause.Certainty, cause.Summary, cause.Possible = model.Likely, answer.Say("silent", v), nil
	return replaced(found, found.Symptom, &cause)
}
