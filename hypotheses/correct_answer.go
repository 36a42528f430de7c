package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/snapshots"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/trait"
)

// correctAnswer puts what the nodes said when they were asked in the place of what the logs only
// suggest. changedAt is the last line of the logs that shows trouble, a start, a stop or a leader.
func correctAnswer(g *raftdiag.Group, standings []snapshots.Standing, changedAt raftdiag.Stamp) {
	a := g.Answer
	since := raftdiag.NoStamp
	if a != nil && a.Since != nil {
		since = raftdiag.Stamp(phrase.ParseTime(a.Since).UnixNano())
	}
	isCalm := a != nil && (a.State == raftdiag.Fine || a.State == raftdiag.Recovered)
	pick := func(is func(snapshots.Standing) bool) (nodes []string, proof []raftdiag.Quote) {
		for _, x := range generic.Filter(standings, is) {
			nodes, proof = append(nodes, x.Node), append(proof, x.Proof...)
		}
		return nodes, proof[:min(len(proof), 3)]
	}
	isRecent := func(x snapshots.Standing) bool {
		return x.At == raftdiag.NoStamp && !isCalm || x.At >= since && (!isCalm || x.At >= changedAt)
	}
	if sealed, proof := pick(func(x snapshots.Standing) bool { return x.IsSealed && isRecent(x) }); len(sealed) > 0 {
		correctSealed(g, sealed, proof, max(len(g.Voters), len(standings)))
		return
	}
	if isCalm {
		correctCalm(g, generic.Filter(standings, func(x snapshots.Standing) bool { return x.LacksLeader != nil && isRecent(x) }))
	}
	if a == nil || isCalm || !isAboutAbsence(a) {
		return
	}
	if i := slices.IndexFunc(standings, func(x snapshots.Standing) bool { return x.NeverJoined != nil && !x.Answers && isSuspect(a, x.Node) }); i >= 0 && isTrouble(a) {
		x := standings[i]
		setCause(g, "ghost-voters", []string{x.Node}, "The list of members has a voter that was never started, "+phrase.Node(x.Node)+". It counts for the majority all the same.", x.NeverJoined)
		a.Steps = []raftdiag.AnswerStep{}
		return
	}
	well, proof := pick(func(x snapshots.Standing) bool {
		return x.HasLeader && x.At > changedAt && changedAt != raftdiag.NoStamp
	})
	if a.Since != nil && len(well) == len(standings) && len(well) >= max(len(g.Voters), 1) {
		confirmRecovery(g, standings, proof)
		return
	}
	down := answer.CauseNodes(a)
	running, proof := pick(func(x snapshots.Standing) bool {
		return x.Answers && x.At != raftdiag.NoStamp && x.At >= since && changedAt >= x.At && slices.Contains(down, x.Node)
	})
	if cause := generic.Deref(a.Cause); len(running) == len(down) && len(down) > 0 && isTrouble(a) && trait.Has(cause, trait.NodeIsDown) && a.Certainty != raftdiag.Proven {
		setCause(g, "unreachable", running, "The others do not reach "+phrase.Nodes(running)+", which "+phrase.Plural(len(running), "runs and answers", "run and answer")+" a status command.", proof)
		a.Steps = []raftdiag.AnswerStep{}
	}
}

// correctCalm takes back an all-clear where members say later that they have no leader.
func correctCalm(g *raftdiag.Group, leaderless []snapshots.Standing) {
	if len(leaderless) == 0 {
		return
	}
	a := newAnswer(raftdiag.Open, "")
	for _, x := range leaderless {
		a.Nodes, a.Proof = append(a.Nodes, x.Node), append(a.Proof, x.LacksLeader...)
	}
	a.Headline = phrase.Subject(a.Nodes) + phrase.Plural(len(a.Nodes), " says that it has", " say that they have") + " no leader, and the logs do not show why."
	a.Since, a.Unknown = phrase.Stamp(leaderless[0].At), []string{"Whether this lasts, or was an election."}
	if i := slices.IndexFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.FailurePoint != nil && e.End == nil && e.EndAt == nil }); i >= 0 {
		a.State, a.FailurePoint, a.Unknown = raftdiag.Down, g.Episodes[i].FailurePoint, []string{}
	}
	g.Answer = a
}

// isAboutAbsence reports whether all that an answer knows is that nodes or a leader are missing.
func isAboutAbsence(a *raftdiag.Answer) bool {
	cause := generic.Deref(a.Cause)
	return cause == "" && !isTrouble(a) || cause == "sealed" || cause == "quota-exceeded" && !isTrouble(a) || trait.Has(cause, trait.EndsProcess|trait.LacksQuorum|trait.LooksLikeDown) && cause != "packet-loss"
}

func isSuspect(a *raftdiag.Answer, node string) bool {
	return slices.Contains(answer.CauseNodes(a), node) || trait.Has(generic.Deref(a.Cause), trait.LacksQuorum)
}

// correctSealed makes sealed nodes the cause, unless a line proves another or tells why they are sealed.
func correctSealed(g *raftdiag.Group, sealed []string, proof []raftdiag.Quote, voters int) {
	because := phrase.Subject(sealed) + phrase.Plural(len(sealed), " runs and is sealed, so it neither votes nor serves.", " run and are sealed, so they neither vote nor serve.")
	before := g.Answer
	if before != nil && isTrouble(before) && before.Certainty == raftdiag.Proven && before.Cause != nil && (*before.Cause == "sealed" || !isAboutAbsence(before)) {
		if *before.Cause == "sealed" {
			before.CauseNodes = sealed
		} else {
			before.Also = append(before.Also, because)
		}
		return
	}
	a := newAnswer(raftdiag.Impaired, because)
	a.Nodes, because = sealed, ""
	if before != nil && isTrouble(before) {
		a.Since, a.FailurePoint = before.Since, before.FailurePoint
	}
	if 2*len(sealed) >= voters || before != nil && before.State == raftdiag.Down {
		a.State = raftdiag.Down
	}
	if 2*len(sealed) >= voters && len(g.Voters) > 1 {
		a.Scope, a.Headline, because = raftdiag.ClusterScope, "The cluster has no quorum, so no write passes.", a.Headline
	}
	g.Answer = a
	setCause(g, "sealed", sealed, because, proof)
}

// confirmRecovery ends the trouble of the logs, after which every voter has named a leader.
func confirmRecovery(g *raftdiag.Group, standings []snapshots.Standing, proof []raftdiag.Quote) {
	before, until := g.Answer, standings[0].At
	for _, x := range standings {
		until = min(until, x.At)
	}
	a := newAnswer(raftdiag.Recovered, "There was trouble. After it, every member answered and named a leader.")
	a.Scope, a.Nodes, a.Since, a.Until, a.FailurePoint = raftdiag.ClusterScope, before.Nodes, before.Since, phrase.Stamp(until), before.FailurePoint
	a.Proof = slices.Concat(before.Proof[:min(len(before.Proof), 1)], proof)
	if before.Cause != nil && before.Certainty != raftdiag.Possible {
		doc, _ := catalogue.Lookup(*before.Cause)
		a.Cause, a.CauseNodes, a.Certainty = before.Cause, before.CauseNodes, before.Certainty
		a.Because = answer.SayPastCause(g, doc.Name, doc.Title, answer.CauseNodes(a))
	}
	g.Answer = a
	for i := range g.Episodes {
		if e := &g.Episodes[i]; e.End == nil && e.EndAt == nil {
			e.End, e.EndAt = a.Until, &raftdiag.Where{Source: proof[0].Source, Line: proof[0].Line}
		}
	}
}
