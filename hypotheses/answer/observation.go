package answer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// MostPossibleCauses is how many causes an answer offers for one observation.
const MostPossibleCauses = 3

// SayObservation words the cause of an answer, or its failure point if it has no cause, as what was observed, with the causes that
// fit and the check that separates them. It changes nothing if the catalogue has no such wording. e may be nil.
func SayObservation(a *model.Answer, g *model.Group, e *model.Episode, library model.System) {
	name := cmp.Or(deref(a.Cause), deref(a.FailurePoint))
	observed := causes.For(name, library).Observed
	if len(observed.Possible) == 0 {
		return
	}

	isNotRunning := func(m model.MemberState) bool { return m.Status != model.MemberRunning }
	areAllRunning := len(g.Members) > 1 && a.Until == nil && !slices.ContainsFunc(g.Members, isNotRunning)
	if areAllRunning && len(observed.IfAllRun) > 0 {
		observed.Possible, observed.Check = observed.IfAllRun, observed.CheckIfAllRun
	}

	// The nodes to repair may be the leader, while the sentences are about the followers that it affects.
	nodes := CauseNodes(a)
	if e != nil && len(e.Causes) > 0 && e.Causes[0].Name == name {
		nodes = e.Causes[0].Nodes
	}
	v := About(g, nodes)
	v.IsPast = a.Until != nil || e != nil && !e.IsOngoing()
	v.What = phrase.SomeNodes(listSenders(e), "each node")

	a.PossibleCauses = observed.Possible
	a.Because = fill(observed.Under(deref(a.FailurePoint)), v)

	// The judge's own summary says what was seen of a node. The causes of a link need the sentence, since they refer to its messages.
	isInHeadline := e != nil && a.Headline == ToSentence(e.Summary) && !causes.Has(name, causes.LooksLikeDown|causes.BlamesNetwork)
	if isInHeadline || a.Because == a.Headline {
		a.Because = ""
	}

	if observed.Check == "" {
		return
	}
	check := fill(observed.Check, v)
	if g.IsOfTest() && causes.Has(name, causes.IsInjectable) && causes.Has(name, causes.LooksLikeDown|causes.NodeIsDown|causes.LacksQuorum) {
		check = "Unless the test causes this, " + Uncapitalize(check, nil)
	}
	a.Steps = []model.AnswerStep{{Says: check, Run: []string{}}}
}

// SaySilence words the lost quorum of an answer that rests on voters whose logs end just as their responses stop. That is
// likely and not just possible, since a running voter would have campaigned. It changes no other answer. e may be nil.
func SaySilence(a *model.Answer, g *model.Group, e *model.Episode) {
	if !BlamesSilentVoters(a, e) {
		return
	}

	v := About(g, CauseNodes(a))
	v.IsPast = !e.IsOngoing()
	a.Certainty, a.Because, a.PossibleCauses = model.Likely, Say("silent", v), nil
}

// BlamesSilentVoters reports whether the cause of an answer is that voters are absent, and some of them are only silent. e may be nil.
func BlamesSilentVoters(a *model.Answer, e *model.Episode) bool {
	return deref(a.Cause) == causes.DeadVoters && slices.ContainsFunc(deref(e).Followers, func(f model.Place) bool { return f.IsSilent })
}

// listSenders returns the nodes whose messages the entry of e waits for, if e follows one that is in transit. e may be nil.
func listSenders(e *model.Episode) []string {
	switch {
	case e == nil || e.Leader == nil || len(e.Followers) == 0:
		return nil
	case deref(e.Gate) == "heard":
		return InvolvedNodes(e)
	case deref(e.Gate) == "received":
		return []string{*e.Leader}
	}
	return nil
}

// SayPossibleCauses returns the sentence that lists the possible causes of an answer, or the empty string.
func SayPossibleCauses(a *model.Answer) string {
	last := len(a.PossibleCauses) - 1
	switch {
	case last < 0:
		return ""
	case last == 0:
		return "Possible cause: " + a.PossibleCauses[0] + "."
	}
	return "Possible causes: " + strings.Join(a.PossibleCauses[:last], ", ") + ", or " + a.PossibleCauses[last] + "."
}
