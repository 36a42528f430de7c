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

// rule decides the path that some findings are about. The ruling is empty if the logs have nothing to fill the rows with.
func (dc *Decider) rule(found *model.Findings, g *model.Group) where.Ruling {
	point := found.Point()
	e := generic.Deref(answer.StallOf(found, g))

	hasVotes := slices.ContainsFunc(g.Ledgers.Pairs, func(p model.PairRow) bool { return p.Type != "any" })
	isProgramsElection := point == catalogue.NoLeader.Name && !answer.IsProduct(dc.report.System)
	followsVotes := hasVotes && (g.Replay != nil || isProgramsElection)
	hasMessages := where.HasAppends(g) || followsVotes
	isProgramsEntry := len(e.Followers) > 0 && !answer.IsProduct(cmp.Or(e.System, dc.report.System))

	// A status output may show a stuck entry, and none of its steps.
	ruling := where.OfFindings(found, g, dc.IsAllHeuristic()).Decide()
	decidesStep := slices.ContainsFunc(ruling.Rows, func(r where.Row) bool { return r.Mark == model.MarkShown || r.Mark == model.MarkBroken })
	isProgramsStall := g.IsInstrumented && point != ""
	followsEntry := isProgramsEntry && (g.IsInstrumented || decidesStep)
	switch {
	case !hasMessages && !isProgramsStall && !followsEntry:
		return where.Ruling{}
	case isNoStall(found, g):
		return ruling.WithoutStall()
	case !isOfOtherWrites(ruling, found, &e):
		return ruling
	case found.State() == model.Down && blamesPart(found, "loop", "lock", "hang"): // no write gets an entry any more
		return ruling.WithoutEntry()
	}
	return ruling.WithoutStall()
}

// isNoStall reports whether a symptom is a breach or a crash. The marks and counts would then be those of another
// incident, or of the healthy part of the run.
func isNoStall(found *model.Findings, g *model.Group) bool {
	e := generic.Deref(answer.StallOf(found, g))
	hasOwnStall := found.Episode() != nil && (found.Point() != "" || answer.FollowsEntry(&e))
	switch {
	case hasOwnStall, where.LeadingLoss(found) != nil:
		return false
	case found.Symptom.IsUnsafe:
		return true
	case found.Point() == "" && found.State() == model.Open && generic.Deref(e.Overdue).What == model.OwedMember:
		return true // it is about one member, and not about a write
	case found.Point() != "", found.State() != model.Impaired: // if writes fail, the rows show how far they get
		return false
	}
	return isOfCrash(found, g) || found.Episode() == nil && isOfBreach(found, g)
}

// isOfOtherWrites reports whether the rows of a fault would only count writes that have committed, in a healthy part of the run. If the
// fault is about what follows a commit, those counts are its evidence.
func isOfOtherWrites(ruling where.Ruling, found *model.Findings, e *model.Episode) bool {
	owed := generic.Deref(e.Overdue).What
	followsCommit := owed == model.OwedResult || owed == model.OwedSuccess || blamesPart(found, "apply")
	isFault := found.State() != model.Fine && found.State() != model.Open
	return isFault && !followsCommit && !slices.ContainsFunc(ruling.Rows, func(r where.Row) bool { return r.Mark != model.MarkShown })
}

// blamesPart reports whether the first deviation of some findings is in one of some parts of a program.
func blamesPart(found *model.Findings, parts ...string) bool {
	isNamed := func(part string) bool { return slices.Contains(parts, part) }
	return len(found.Deviations) > 0 && slices.ContainsFunc(found.Deviations[0].Parts, isNamed)
}

func isOfCrash(found *model.Findings, g *model.Group) bool {
	hasExited := found.Episode() == nil && generic.Deref(g.Stress).Outcome == model.StressExited
	return hasExited || causes.Has(found.CauseName(), causes.EndsProcess)
}

func isOfBreach(found *model.Findings, g *model.Group) bool {
	// A misuse of a library, such as entries that are not stored, often stops the last write too.
	if generic.Deref(g.Replay).Contract != "" {
		return false
	}

	isViolated := func(v model.Violation) bool { return v.Name == found.CauseName() }
	isBroken := func(d model.Deviation) bool { return (d.Must || d.IsInvariant) && d.Rule == found.Symptom.Rule }
	return slices.ContainsFunc(g.Violations, isViolated) || slices.ContainsFunc(found.Deviations, isBroken)
}

// locate returns the rows of some findings, and the failure point or the open points that those show.
func (dc *Decider) locate(found *model.Findings, g *model.Group) answer.Location {
	ruling, e := dc.rule(found, g), generic.Deref(answer.StallOf(found, g))
	at := answer.Location{Rows: ruling.Rows, Point: found.Point()}

	if len(at.Rows) > 0 && at.Rows[0].IsInapplicable {
		// One of the five would contradict its row. An outage beside the finding keeps it in its own episode.
		if causes.Get(at.Point).ID != "" {
			at.Point = ""
		}
		return at
	}

	at.Point, at.Open = decidePoint(found, g, &e, ruling)
	switch {
	case at.Open == nil:
	case found.Point() == "":
		at.Ask = askForMissing(found, &e)
		if ask := answer.AskSteps(e.ToDecide); found.CauseName() == "" && len(found.Deviations) == 0 && len(ask) > 0 {
			at.Step = &ask[0]
		}

	case e.OpenPoints == nil: // a judge has confirmed more than the rows show
		at.Withdrawn = []model.Claim{{Kind: model.ClaimPath, Reason: "an earlier step on the path is not shown"}}

	// The check that separates the causes of lost messages logs each send, and so decides the hypotheses too.
	case len(generic.Deref(found.Cause).Possible) == 0 || !causes.Has(found.CauseName(), causes.BlamesNetwork):
		at.Ask = "To decide, " + answer.AskToDecide(&e) + "."
	}
	return at
}

// decidePoint returns the failure point of findings with the stall e, or the points between which their rows do not decide. At most one
// of the two is set.
func decidePoint(found *model.Findings, g *model.Group, e *model.Episode, ruling where.Ruling) (point string, open []string) {
	point = found.Point()
	if ruling.Point != nil {
		point = ruling.Point.Name
	}
	if len(ruling.Open) < 2 {
		return point, nil
	}

	namesAll := len(ruling.Open) == len(ruling.Rows) // that would say nothing
	followsStuckEntry := found.Episode() != nil && isStuck(e) && where.HasAppends(g)
	if point == "" && (namesAll || !followsStuckEntry) {
		return "", nil
	}
	return "", ruling.Open
}

// isStuck reports whether all that an episode states is that an entry is overdue.
func isStuck(e *model.Episode) bool {
	return e.Index != nil && e.Impact != model.NoImpact && !e.IsTentative && e.Mistake == ""
}

// askForMissing returns the sentence that asks for the evidence which e lacks. It is empty if the next step does that, which is
// the case without a cause.
func askForMissing(found *model.Findings, e *model.Episode) string {
	for _, f := range e.Hypotheses {
		if found.CauseName() != "" && len(f.Missing) > 0 {
			return "To decide, add " + f.Missing[0] + "."
		}
	}
	return ""
}
