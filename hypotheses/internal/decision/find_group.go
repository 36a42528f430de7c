package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A lead is what a group's symptom comes from. A breach may be a violation too; otherwise at most one field is set.
type lead struct {
	breach    *model.Deviation
	violation *model.Violation
	episode   *model.Episode
}

// findLead returns the worst breach of a group, unless that is no safety violation and another fault is ongoing.
func findLead(g *model.Group) lead {
	v, e := findSubject(g)
	breaches := g.Breaches()
	isFailing := e != nil && e.IsOngoing() && answer.OngoingStateOf(g, e) != model.Open

	switch {
	case len(breaches) == 0, isFailing:
	case v == nil, v.Mistake == "" && v.Name == generic.Deref(breaches[0].Cause):
		return lead{breach: &breaches[0], violation: v}
	}
	return lead{violation: v, episode: e}
}

// findInGroup returns the findings of a group's episodes, violations and breaches.
func (dc *Decider) findInGroup(g *model.Group) model.Findings {
	first := findLead(g)
	main := dc.findInLead(g, first)

	// A broken invariant fails the run, so it must not be the finding for which the screen has no room.
	others := slices.Concat(listUnusedBreach(g, first, &main), answer.ListCrash(g, &main), main.Others,
		dc.listOthers(g, first.episode, &main))
	limits := slices.Concat(listLimitsOfTest(g, first, &main), main.Limits)
	return model.Findings{Symptom: main.Symptom, Cause: main.Cause, Others: selectOthers(others, main.Symptom), Limits: limits,
		Deviations: withBreaches(main.Deviations, g.Breaches())}
}

func (dc *Decider) findInLead(g *model.Group, first lead) model.Findings {
	switch e := first.episode; {
	case first.breach != nil:
		return dc.findInBreach(g, first.violation)
	case first.violation != nil:
		return dc.FindInViolation(g, first.violation, dc.StateOfGroup(g))
	case e != nil && hasNoLineOfTest(g):
		return dc.FindInEpisode(g, answer.IndexOf(g, e), answer.Headline{State: model.Open, Says: answer.Say("test-open", phrase.Values{})})
	case e != nil:
		return dc.FindInEpisode(g, answer.IndexOf(g, e), dc.HeadlineOfGroup(g, e))
	case isJudgedByFailure(g):
		return dc.findNoReason(g)
	case g.Verdict == model.Healthy:
		return dc.findNoFault(g)
	}

	symptom := answer.Undecided(answer.CommitsUnknown, answer.AskSteps(g.ToDecide)...)
	symptom.Detail = answer.ToSentence(g.Summary)
	return model.Findings{Symptom: symptom}
}

// listOthers returns the violations, the ongoing episodes and the hints that some findings leave out, the earliest first. main is their
// episode, and may be nil.
func (dc *Decider) listOthers(g *model.Group, main *model.Episode, found *model.Findings) (others []model.Finding) {
	for i := range g.Violations {
		if v := &g.Violations[i]; v.Name != found.CauseName() && !isBreach(g, v) {
			others = append(others, answer.FindingOfViolation(g, v))
		}
	}

	for _, n := range g.Notes {
		switch {
		case n.Name == causes.NeedlessElection && n.Name != found.CauseName():
			others = append(others, model.Finding{Rule: n.Name, Basis: model.InferredBasis, Lines: n.Evidence,
				Summary: "Hint: " + n.Summary + ". Check that heartbeats reset the election timer."})
		case n.Name == answer.RestartedEmpty:
			others = append(others, model.Finding{Rule: n.Name, Basis: model.ObservedBasis,
				Summary: answer.ToSentence(n.Summary), Lines: n.Evidence})
		}
	}

	inHeadline := dc.FindRemainingFault(g, main)
	for i := range g.Episodes {
		e := &g.Episodes[i]
		isOwn := !isAlike(e, main) || e.Overdue != nil && len(e.Causes) == 0
		if e.IsOngoing() && isOwn && e != inHeadline && isApart(e, main, found) {
			others = append(others, dc.FindingOfEpisode(g, e))
		}
	}

	slices.SortStableFunc(others, func(a, b model.Finding) int { return cmp.Compare(startOf(a), startOf(b)) })
	return others
}

// startOf returns the time of a finding's earliest line. One without a time sorts last.
func startOf(f model.Finding) model.Stamp {
	start := model.Stamp(1<<63 - 1)
	for _, q := range f.Lines {
		if q.Time != "" {
			start = min(start, phrase.DecodeStamp(&q.Time))
		}
	}
	return start
}

// isApart reports whether an episode is an incident beside main, the episode of some findings. A safety violation makes a known mistake
// its own detail.
func isApart(e, main *model.Episode, found *model.Findings) bool {
	return e != main && answer.HasBeginning(e) && (e.Mistake == "" || !found.Symptom.IsUnsafe)
}

// isAlike reports whether an episode adds nothing to the main one: it has the same failure
// point, or none and no proven cause.
func isAlike(e, main *model.Episode) bool {
	if e.FailurePoint == nil {
		return len(e.Causes) == 0 || !e.Causes[0].Proven && e.Impact != model.NoImpact
	}
	return main != nil && *e.FailurePoint == generic.Deref(main.FailurePoint)
}

// mostOthers limits the findings beside the symptom and its cause.
const mostOthers = 3

// selectOthers returns the first few findings that say something new.
func selectOthers(all []model.Finding, symptom *model.StateFinding) (others []model.Finding) {
	for _, f := range all {
		isSaid := f.Summary == symptom.Summary || slices.ContainsFunc(others, func(o model.Finding) bool { return o.Summary == f.Summary })
		if !isSaid && len(others) < mostOthers {
			others = append(others, f)
		}
	}
	return others
}

// countEndedIncidents returns the sentence that counts the incidents which are over, beside that of some findings. A rule that a trace
// breaks is about the whole run, and has none.
func (dc *Decider) countEndedIncidents(g *model.Group, found *model.Findings) []string {
	if g.Replay.IsExplained() {
		return nil
	}

	var main *model.Episode
	if i := found.Episode(); i != nil {
		main = &g.Episodes[*i]
	}

	ended := 0
	if list := answer.ListIncidents(g, found.Episode()); list != nil {
		isMain := func(k int) bool { return &g.Episodes[k] == main }
		ended = len(slices.DeleteFunc(list, func(x model.Incident) bool { return x.Ongoing || slices.ContainsFunc(x.Episodes, isMain) }))
	} else {
		for i := range g.Episodes {
			if e := &g.Episodes[i]; !e.IsOngoing() && e.Impact != model.NoImpact && isApart(e, main, found) {
				ended++
			}
		}
	}

	if ended == 0 {
		return nil
	}
	return []string{answer.Say("other-incidents", phrase.Values{Count: int64(ended)})}
}

// listGaps returns the parts of a run that the logs lack or mix. found are the findings of its messages and traces.
func (dc *Decider) listGaps(g *model.Group, found *model.Findings) (gaps []answer.Gap) {
	// A call that may explain the failure, or the panic that ended a test, needs no other log.
	if g.Replay.IsExplained() || hasSuspect(generic.Deref(g.Replay).Deviations) || generic.Deref(g.TestRun.Failure).IsPanic {
		return nil
	}

	for _, n := range g.Notes {
		if n.Name == answer.SeveralRuns {
			gaps = append(gaps, answer.Gap{Kind: model.UnknownRuns, Says: answer.ToSentence(n.Summary)})
		}
	}

	// A member that was added under a wrong ID does not exist, so it has no log to ask for.
	missing, i := answer.NodesWithoutLog(g), found.Episode()
	if len(missing) == 0 || i != nil && g.Episodes[*i].Mistake == "wrong-member-id" {
		return gaps
	}

	hasUnreadLog := slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
		return n.UnreadLog != "" && slices.Contains(missing, n.Node)
	})
	hasAnonymousLog := slices.ContainsFunc(dc.report.Inputs, func(in model.Input) bool {
		isNamedAfter := func(node string) bool { return logpath.IsNamedAfter(in.Source, node) }
		return in.Node == nil && (in.Unknown > 0 || slices.ContainsFunc(missing, isNamedAfter))
	})
	if hasUnreadLog || hasAnonymousLog || g.IsOfTest() { // a test's output covers every node
		return append(gaps, answer.Gap{Kind: model.UnknownOther, Says: answer.Say("unattributed", answer.About(g, missing))})
	}
	return append(gaps, answer.Gap{Kind: model.UnknownLogs, Says: answer.Say("logs-missing", answer.About(g, missing))})
}
