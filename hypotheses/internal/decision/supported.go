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

// A finding that says more than its evidence is left out, with its sentence and its steps, and the next one is chosen: an observation in
// place of an inference, what the member table shows (find_members.go), or last that the state is not known.

// mostWithdrawn bounds the rounds of chooseSupported. Each round removes the claim that failed, so it is never reached.
const mostWithdrawn = 32

// chooseSupported returns findings whose claims all hold, and the claims that did not.
func chooseSupported(in verify.Input) (model.Findings, []model.Claim) {
	in = in.About(chooseCause(in))
	for range mostWithdrawn {
		f := in.FindFailure()
		if f == nil {
			break
		}
		in = in.About(chooseNext(&in.Findings, in.Group, f))
		in.Withdrawn = append(in.Withdrawn, f.Claim)
	}
	return in.Findings, in.Withdrawn
}

// choice returns a symptom and a cause, which may be nil, with the other findings of rest.
func choice(symptom *model.StateFinding, cause *model.CauseFinding, support model.Support, rest *model.Findings) model.Findings {
	return model.Findings{Symptom: symptom, Cause: cause, Support: support,
		Others: rest.Others, Limits: rest.Limits, Deviations: rest.Deviations, Pending: rest.Pending}
}

// withCause returns findings with another cause.
func withCause(found *model.Findings, cause *model.CauseFinding) model.Findings {
	return choice(found.Symptom, cause, found.Support, found)
}

// withoutCause leaves the cause of some findings out.
func withoutCause(found *model.Findings) model.Findings {
	support := found.Support
	support.LeftOut = found.Cause
	return choice(found.Symptom, nil, support, found)
}

// atMost returns findings whose answer is no more certain than limit.
func atMost(found *model.Findings, limit model.Certainty) model.Findings {
	support := found.Support
	support.AtMost = limit.UpTo(support.AtMost)
	return choice(found.Symptom, found.Cause, support, found)
}

// chooseNext returns findings without the one that makes a failed claim.
func chooseNext(found *model.Findings, g *model.Group, f *verify.Failure) model.Findings {
	if f.IsHeadline {
		return chooseDoubt(found, "unverified")
	}

	switch f.Kind {
	case model.ClaimSince:
		support := found.Support
		support.IsUndated = true
		return choice(found.Symptom, found.Cause, support, found)

	case model.ClaimFine, model.ClaimRecovered:
		return chooseOverAllClear(found, g)
	case model.ClaimDown:
		return chooseUnreachable(found, g, f.Nodes)
	case model.ClaimExact:
		return chooseOnHeuristics(found)

	case model.ClaimUnsafe:
		return choice(findDoubt(found, "unverified", found.Nodes(), false), nil, model.Support{Checks: found.Support.Checks}, found)
	case model.ClaimVerdict:
		return chooseDoubt(found, "unverified")
	case model.ClaimProven:
		return chooseDoubt(found, "one-warning")
	case model.ClaimFailurePoint, model.ClaimMajorityDown, model.ClaimQuorumLost, model.ClaimCurrent, model.ClaimTable, model.ClaimReported:
		return chooseDoubt(new(withoutCause(found)), "unverified")
	case model.ClaimMember:
		return choice(findDoubt(found, "other-program", nil, found.Symptom.IsUnsafe), nil, model.Support{}, found)
	}
	return refuteCause(found)
}

// findDoubt returns the symptom that the lines of some findings leave the state open. key names its sentence.
func findDoubt(found *model.Findings, key string, nodes []string, isUnsafe bool) *model.StateFinding {
	doubt := answer.NewSymptom(answer.Headline{State: model.Open, Says: answer.Say(key, phrase.Values{})},
		model.Finding{Basis: model.InferredBasis, Nodes: nodes, Lines: found.Lines()})
	doubt.IsUnsafe, doubt.Harmless, doubt.UnknownError = isUnsafe, found.Symptom.Harmless, found.Symptom.UnknownError
	return doubt
}

// chooseDoubt leaves the symptom of some findings out. Their cause stays as a guess if it has a sentence of its own.
func chooseDoubt(found *model.Findings, key string) model.Findings {
	doubt := findDoubt(found, key, found.Nodes(), found.Symptom.IsUnsafe)
	if generic.Deref(found.Cause).Summary == "" {
		return choice(doubt, nil, model.Support{}, found)
	}
	return choice(doubt, found.Cause, model.Support{AtMost: model.Possible, Recorded: found.Episode()}, found)
}

// refuteCause leaves out a cause that the events contradict. A symptom that states it goes too.
func refuteCause(found *model.Findings) model.Findings {
	if c := found.Cause; c == nil || c.Summary == "" && len(c.Possible) == 0 {
		return chooseDoubt(found, "unverified")
	}

	support := found.Support
	support.LeftOut, support.IsRefuted, support.AtMost = found.Cause, true, model.Likely
	return choice(found.Symptom, nil, support, found)
}

// chooseUnreachable calls nodes unreachable instead of down. To its peers, a node behind a partition looks the same as one that is down.
func chooseUnreachable(found *model.Findings, g *model.Group, nodes []string) model.Findings {
	rest, cause := refuteCause(found), findUnreachable(g, nodes, found.Cause.Lines)
	if found.CauseName() != causes.DeadVoters || rest.Symptom != found.Symptom {
		return withCause(&rest, cause)
	}

	// The symptom counts those voters as down.
	support := rest.Support
	support.Incident = found.Symptom
	return choice(findLostQuorum(found), cause, support, found)
}

// chooseOverAllClear names the members that are still absent, or else leaves the state open.
func chooseOverAllClear(found *model.Findings, g *model.Group) model.Findings {
	switch absent := findAbsentMembers(g, found.Symptom); {
	case absent != nil && found.State() == model.Recovered:
		support := found.Support
		support.Incident, support.Recorded = found.Symptom, found.Episode()
		return choice(absent, found.Cause, support, found)
	case absent != nil:
		return choice(absent, nil, model.Support{}, found)
	case found.State() == model.Recovered:
		return chooseDoubt(found, "no-end")
	}
	return chooseDoubt(found, "unverified")
}

// chooseCause returns findings with the cause that their basis supports, given what wrote the lines.
func chooseCause(in verify.Input) model.Findings {
	if in.RestsOnHeuristics() {
		in = in.About(chooseOnHeuristics(&in.Findings))
	}
	found, e, origin := &in.Findings, in.FindEpisode(), in.Origin()

	basis := generic.Deref(found.Cause).Basis
	if found.CauseName() == "" {
		followsEntry := e != nil && len(e.Causes) == 0 && len(e.Followers) > 0
		if followsEntry && origin == answer.Program {
			return chooseObservation(in, basis)
		}
		return *found
	}

	isAssertion := basis == model.ObservedBasis && in.RestsOnAssertion()
	switch {
	case basis != model.InferredBasis && !isAssertion:
		if origin == answer.Program && causes.Has(found.CauseName(), causes.IsObservation) {
			return chooseObservation(in, basis)
		}
		return *found

	case origin == answer.UntestedServer: // the episode keeps the cause and its step, for the full report
		return atMost(new(withoutCause(found)), model.Likely)

	case origin == answer.Program, isAssertion:
		guess := chooseObservation(in.About(atMost(found, model.Possible)), model.InferredBasis)
		if answer.BlamesSilentVoters(found.CauseName(), e) {
			return withCause(found, findSilentVoters(in.Group, e, &guess))
		}
		return guess
	}
	return atMost(found, model.Likely)
}

// chooseOnHeuristics returns those of some findings that hold if all their lines may be misread.
func chooseOnHeuristics(found *model.Findings) model.Findings {
	if causes.Has(found.CauseName(), causes.NeedsExactLines) {
		rest := refuteCause(found)
		support := rest.Support
		support.IsHeuristic, support.Checks = true, []model.AnswerStep{{Says: answer.Say("check-parsing", phrase.Values{})}}
		return choice(rest.Symptom, nil, support, found)
	}

	support := found.Support
	support.IsHeuristic = true
	isClaimed := found.Certainty() == model.Proven && (found.CauseName() != "" || found.IsFailing())
	if isClaimed {
		support.AtMost = model.Likely
	}

	// The headline is then the cause, and has no label that would show its certainty.
	chosen := choice(found.Symptom, found.Cause, support, found)
	if isClaimed && found.CauseName() != "" && found.Cause.Summary == "" {
		chosen.Limits = append(slices.Clip(chosen.Limits), answer.Say("heuristic", phrase.Values{}))
	}
	return chosen
}

// chooseObservation returns findings with what was observed as their cause, unless a deviation or a known mistake has more exact words.
func chooseObservation(in verify.Input, basis model.Basis) model.Findings {
	found, g, e := &in.Findings, in.Group, in.FindEpisode()
	hasDeviation := generic.Deref(found.Cause).Deviation != nil || len(found.Deviations) > 0 && found.Deviations[0].Explains
	isOfTrace := g.Replay != nil && answer.MainDeviation(g) != nil
	if hasDeviation || isOfTrace || generic.Deref(e).Mistake != "" {
		return *found
	}
	return withCause(found, answer.Observe(g, e, found, basis, answer.LibraryOf(g, in.System)))
}
