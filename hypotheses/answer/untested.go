package answer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/tested"
	"github.com/raftdiag/raftdiag/model"
)

// SayUntested returns the caveat for an answer about a system that raftdiag has not been run against, or the empty string.
// Raft messages and traces mean the same in any program, so an unidentified one that logs them needs no caveat.
func SayUntested(r *model.Report, a *model.Answer, g *model.Group, infoOf func(model.System) model.SystemInfo) string {
	system := r.System
	if e := FindIncident(a, g); e != nil {
		system = cmp.Or(e.System, system)
	}
	if system != model.UnknownSystem {
		return tested.Caveat(infoOf(system))
	}

	for _, in := range r.Inputs { // they may be of several systems
		if caveat := tested.Caveat(infoOf(in.System)); in.System != model.UnknownSystem && !in.IsPassedOver && caveat != "" {
			return caveat
		}
	}

	isOfServer := func(in model.Input) bool {
		family, _, _ := strings.Cut(in.Format, " in ")
		return strings.HasPrefix(family, "Raft") || strings.HasPrefix(family, "NuRaft")
	}

	// A single event is typically a panic, which looks the same in every program.
	isExact := func(in model.Input) bool {
		isMostlyHeuristic := in.IsHeuristic || strings.HasPrefix(in.Format, "own words") // the most frequent format comes first
		return in.Format != "" && !isMostlyHeuristic && in.Events > 1
	}

	isKnown := slices.ContainsFunc(r.Inputs, isExact) && !slices.ContainsFunc(r.Inputs, isOfServer)
	if isKnown || g.IsOfTest() || g.IsInstrumented || len(r.Inputs) == 0 {
		return ""
	}
	return tested.Caveat(infoOf(system))
}

// SayUntestedInvariants returns a sentence for each set of invariants that lack the same statements and fields.
func SayUntestedInvariants(list []model.UntestedInvariant) (sentences []string) {
	var needs []string
	names := map[string][]string{}
	for _, v := range list {
		need := phrase.List(v.Needs)
		if names[need] == nil {
			needs = append(needs, need)
		}
		names[need] = append(names[need], v.Rule)
	}

	for _, need := range needs {
		sentences = append(sentences, "To audit "+strings.Join(names[need], ", ")+", log "+need+".")
	}
	return sentences
}
