package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// rule decides the path that an answer is about. The ruling is empty if the logs have nothing to fill the rows with.
func (dc *Decider) rule(a *model.Answer, g *model.Group) where.Ruling {
	point := generic.Deref(a.FailurePoint)
	e := generic.Deref(answer.FindStall(a, g))

	hasVotes := slices.ContainsFunc(g.Ledgers.Pairs, func(p model.PairRow) bool { return p.Type != "any" })
	isProgramsElection := point == catalogue.NoLeader.Name && !answer.IsProduct(dc.report.System)
	followsVotes := hasVotes && (g.Replay != nil || isProgramsElection)
	hasMessages := where.HasAppends(g) || followsVotes
	isProgramsEntry := len(e.Followers) > 0 && !answer.IsProduct(cmp.Or(e.System, dc.report.System))

	// A status output may show a stuck entry, and none of its steps.
	ruling := where.OfAnswer(a, g, dc.IsAllHeuristic()).Decide()
	decidesStep := slices.ContainsFunc(ruling.Rows, func(r where.Row) bool { return r.Mark == model.MarkShown || r.Mark == model.MarkBroken })
	isProgramsStall := g.IsInstrumented && point != ""
	followsEntry := isProgramsEntry && (g.IsInstrumented || decidesStep)
	switch {
	case !hasMessages && !isProgramsStall && !followsEntry:
		return where.Ruling{}
	case isNoStall(a, g):
		return ruling.WithoutStall()
	case !isOfOtherWrites(ruling, a, &e):
		return ruling
	case a.State == model.Down && blamesPart(a, "loop", "lock", "hang"): // no write gets an entry any more
		return ruling.WithoutEntry()
	}
	return ruling.WithoutStall()
}

// isNoStall reports whether the headline of an answer is a breach or a crash. The marks and counts would then be those of another
// incident, or of the healthy part of the run.
func isNoStall(a *model.Answer, g *model.Group) bool {
	e := generic.Deref(answer.FindStall(a, g))
	hasOwnStall := a.Episode != nil && (a.FailurePoint != nil || answer.FollowsEntry(&e))
	switch {
	case hasOwnStall, where.LeadingLoss(a) != nil:
		return false
	case a.Unsafe:
		return true
	case a.FailurePoint != nil, a.State != model.Impaired: // if writes fail, the rows show how far they get
		return false
	}
	return isOfCrash(a, g) || a.Episode == nil && isOfBreach(a, g)
}

// isOfOtherWrites reports whether the rows of a fault would only count writes that have committed, in a healthy part of the run. If the
// fault is about what follows a commit, those counts are its evidence.
func isOfOtherWrites(ruling where.Ruling, a *model.Answer, e *model.Episode) bool {
	owed := generic.Deref(e.Overdue).What
	followsCommit := owed == model.OwedResult || owed == model.OwedSuccess || blamesPart(a, "apply")
	isFault := a.State != model.Fine && a.State != model.Open
	return isFault && !followsCommit && !slices.ContainsFunc(ruling.Rows, func(r where.Row) bool { return r.Mark != model.MarkShown })
}

// blamesPart reports whether the first deviation of an answer is in one of some parts of a program.
func blamesPart(a *model.Answer, parts ...string) bool {
	return len(a.Deviations) > 0 && slices.ContainsFunc(a.Deviations[0].Parts, func(p string) bool { return slices.Contains(parts, p) })
}

func isOfCrash(a *model.Answer, g *model.Group) bool {
	hasExited := a.Episode == nil && generic.Deref(g.Stress).Outcome == model.StressExited
	return hasExited || causes.Has(generic.Deref(a.Cause), causes.EndsProcess)
}

func isOfBreach(a *model.Answer, g *model.Group) bool {
	// A misuse of a library, such as entries that are not stored, often stops the last write too.
	if generic.Deref(g.Replay).Contract != "" {
		return false
	}

	isViolated := func(v model.Violation) bool { return v.Name == generic.Deref(a.Cause) }
	isBroken := func(d model.Deviation) bool { return (d.Must || d.IsInvariant) && d.Summary == a.Headline }
	return slices.ContainsFunc(g.Violations, isViolated) || slices.ContainsFunc(a.Deviations, isBroken)
}

// addRuling gives an answer its rows, and the failure point or the open points that they show.
func (dc *Decider) addRuling(a *model.Answer, g *model.Group) {
	ruling := dc.rule(a, g)
	e := generic.Deref(answer.FindStall(a, g))
	wasConfirmed := a.FailurePoint != nil

	a.Hypotheses = ruling.Rows
	if a.IsNoStall() {
		// One of the five would contradict its row. An outage beside the finding keeps it in its own episode.
		if causes.Get(generic.Deref(a.FailurePoint)).ID != "" {
			a.FailurePoint = nil
		}
		return
	}

	a.FailurePoint, a.OpenPoints = decidePoint(a, g, &e, ruling)
	if a.OpenPoints == nil {
		return
	}

	about := answer.Subject{Topic: answer.OpenPoints}
	switch {
	case !wasConfirmed:
		about.Says = askForMissing(a, &e)

		// The steps for causes that the answer does not name come after the one that decides.
		if ask := answer.AskSteps(e.ToDecide); a.Cause == nil && len(a.Deviations) == 0 && len(ask) > 0 {
			others := slices.DeleteFunc(slices.Clone(a.Steps), func(s model.AnswerStep) bool { return s.Says == ask[0].Says })
			a.Steps = slices.Insert(others, 0, ask[0])
		}

	case e.OpenPoints == nil: // a judge has confirmed more than the rows show
		a.Withdrawn = append(slices.Clip(a.Withdrawn), model.Claim{Kind: model.ClaimPath, Reason: "an earlier step on the path is not shown"})

	// The check that separates the causes of lost messages logs each send, and so decides the hypotheses too.
	case len(a.PossibleCauses) == 0 || !causes.Has(generic.Deref(a.Cause), causes.BlamesNetwork):
		about.Says = " To decide, " + answer.AskToDecide(&e) + "."
	}
	answer.Conclude(a, g, about)
}

// decidePoint returns the failure point of an answer about the stall e, or the points between which its rows do not decide. At most one
// of the two is set.
func decidePoint(a *model.Answer, g *model.Group, e *model.Episode, ruling where.Ruling) (point *string, open []string) {
	point = a.FailurePoint
	if ruling.Point != nil {
		point = new(ruling.Point.Name)
	}
	if len(ruling.Open) < 2 {
		return point, nil
	}

	namesAll := len(ruling.Open) == len(ruling.Rows) // that would say nothing
	followsStuckEntry := a.Episode != nil && isStuck(e) && where.HasAppends(g)
	if point == nil && (namesAll || !followsStuckEntry) {
		return nil, nil
	}
	return nil, ruling.Open
}

// isStuck reports whether all that an episode states is that an entry is overdue.
func isStuck(e *model.Episode) bool {
	return e.Index != nil && e.Impact != model.NoImpact && !e.IsTentative && e.Mistake == ""
}

// askForMissing returns the sentence that asks for the evidence which e lacks. It is empty if the next step does that, which is
// the case without a cause.
func askForMissing(a *model.Answer, e *model.Episode) string {
	for _, f := range e.Hypotheses {
		if a.Cause != nil && len(f.Missing) > 0 {
			return " To decide, add " + f.Missing[0] + "."
		}
	}
	return ""
}
