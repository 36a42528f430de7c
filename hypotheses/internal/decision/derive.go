package decision

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/logpath"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// derive makes a group's answer from its other fields.
func (dc *Decider) derive(g *model.Group) model.Answer {
	if g.Replay != nil && g.Replay.Contract != "" {
		return dc.deriveFromContract(g)
	}
	if g.Replay != nil {
		return dc.deriveReplayed(g)
	}

	a := dc.deriveFromFindings(g)
	relateToTest(&a, g)
	return a
}

func (dc *Decider) deriveFromFindings(g *model.Group) model.Answer {
	about := dc.findLead(g)
	e := about.Episode

	var a model.Answer
	switch {
	case about.Violation != nil:
		a = about.OfViolation(g)
	case e != nil:
		a = about.OfEpisode(g)
	case about.Deviation != nil:
		answer.Conclude(&a, g, about)
	case g.Verdict == model.Healthy:
		a = dc.sayFine(g)
	default:
		a = model.Answer{Certainty: model.Proven, Detail: answer.ToSentence(g.Summary), Steps: answer.AskSteps(g.ToDecide)}
		leaveOpen(&a, g, answer.Say("commits-unknown", phrase.Values{}))
	}

	addBreaches(&a, g, about)
	answer.AddHistory(&a, about.FindUnexplained(g))
	if about.IsBelowJournal(g) {
		about.ExplainRun(&a, g)
	}
	answer.AddCrash(&a, g)

	for i := range g.Violations {
		if o := &g.Violations[i]; o.Name != generic.Deref(a.Cause) && !isBreach(g, o) {
			addAlso(&a, answer.SayCause(o.Name, o.Title, answer.About(g, o.Nodes)))
		}
	}

	for _, n := range g.Notes {
		if n.Name == causes.NeedlessElection && n.Name != generic.Deref(a.Cause) {
			addAlso(&a, "Hint: "+n.Summary+". Check that heartbeats reset the election timer.")
		}
		if n.Name == answer.RestartedEmpty {
			addAlso(&a, answer.ToSentence(n.Summary))
		}
		if n.Name == answer.SeveralRuns {
			a.Unknown = append(a.Unknown, answer.ToSentence(n.Summary))
		}
	}

	// A guessed cause may be wrong, and must not lead to a step that loses data.
	if a.Certainty == model.Possible {
		answer.DropLosses(&a)
	}

	answer.GuardUnjustifiedLosses(&a, g)
	dc.addOtherEpisodes(&a, g, e, about.FindRemainingFault(g))

	// A member that was added under a wrong ID does not exist, so it has no log to ask for.
	// The folder of a stress run has the log of each node that was started.
	if missing := answer.NodesWithoutLog(g); len(missing) > 0 && generic.Deref(e).Mistake != "wrong-member-id" && g.Stress == nil {
		key := "logs-missing"
		wasPassed := slices.ContainsFunc(g.Nodes, func(n model.NodeState) bool {
			return n.UnreadLog != "" && slices.Contains(missing, n.Node)
		})
		hasAnonymousLog := slices.ContainsFunc(dc.report.Inputs, func(in model.Input) bool { return in.Node == nil && in.Unknown > 0 })
		wasPassed = wasPassed || slices.ContainsFunc(missing, dc.hasAnonymousInput)
		if wasPassed || hasAnonymousLog || g.IsOfTest() { // a test's output covers every node
			key = "unattributed"
		}
		a.Unknown = append(a.Unknown, answer.Say(key, answer.About(g, missing)))
	}
	return a
}

// hasAnonymousInput reports whether an input is named after a node, and none of its lines says which node wrote it.
func (dc *Decider) hasAnonymousInput(node string) bool {
	return slices.ContainsFunc(dc.report.Inputs, func(in model.Input) bool {
		return in.Node == nil && logpath.IsNamedAfter(in.Source, node)
	})
}

// sayFine words the answer where nothing was found.
func (dc *Decider) sayFine(g *model.Group) model.Answer {
	why := answer.NoDoubt
	if dc.StateOfGroup(g) == model.Fine {
		why = dc.FindDoubt(g)
	}

	a := model.Answer{Scope: model.NodeScope, Certainty: model.Proven}
	key := "fine"
	switch {
	case answer.ShowsCommit(g):
		a.Scope = model.ClusterScope
		key = "fine-commits"
	case answer.HasNote(g, "nothing-waits"):
		key = "fine-status"
	default:
		a.Unknown = []string{answer.Say("commits-unknown", phrase.Values{})}
	}

	headline := answer.Say(key, phrase.Values{Count: dc.Extent().Lines})
	if g.Accounts != nil {
		headline, a.Detail = answer.SayAccounts(g)
	}
	if l := answer.LastLeader(g); l != nil {
		a.Detail = strings.TrimSpace(a.Detail + " " + answer.Say("last-leader", answer.About(g, []string{*l.Leader})))
	}

	for _, n := range g.Notes {
		if n.Name == "last-commit" || n.Name == answer.Reach {
			a.Detail = strings.TrimSpace(a.Detail + " " + answer.ToSentence(n.Summary))
		}
	}

	if g.Audit != nil && why == answer.NoDoubt {
		found := "The audit found no broken invariant."
		if len(g.Allowed) > 0 {
			found = "The audit found only what is allowed."
		}
		a.Detail = strings.TrimSpace(a.Detail + " " + found)
	}

	switch {
	case why == answer.TestHasFailed:
		headline, a.Detail = answer.Say("test-open", phrase.Values{}), headline
	case why == answer.NoSignOfHealth:
		headline, a.Unknown = answer.CommitsUnknown, nil
	case why == answer.LinesAreSkipped:
		headline, a.Unknown = answer.CommitsUnknown, nil
		a.Steps = []model.AnswerStep{{Says: "Pass one log per node, because most lines could not be attributed to one."}}
	case len(a.Unknown)+len(answer.NodesWithoutLog(g)) > 0:
		a.Steps = answer.WithCondition(answer.AskSteps(g.ToDecide), "writes fail")
		a.Steps = a.Steps[:min(len(a.Steps), 1)]
	}

	if why != answer.NoDoubt {
		leaveOpen(&a, g, headline)
		return a
	}

	if generic.Deref(g.Replay).Contract == string(model.EtcdRaft) {
		headline = sayFineCalls(g)
	}
	answer.Conclude(&a, g, answer.Subject{Topic: answer.WholeGroup, Logs: dc.Source, Says: headline})
	return a
}

// addOtherEpisodes mentions the episodes other than main and the one that the headline adds to it. Both may be nil.
func (dc *Decider) addOtherEpisodes(a *model.Answer, g *model.Group, main, inHeadline *model.Episode) {
	over := 0
	for i := range g.Episodes {
		e := &g.Episodes[i]
		switch {
		case e == main, e == inHeadline, !answer.HasBeginning(e), e.Mistake != "" && a.Unsafe:
		case !e.IsOngoing():
			if e.Impact != model.NoImpact {
				over++
			}
		case !isAlike(e, main), e.Overdue != nil && len(e.Causes) == 0:
			addAlso(a, dc.HeadlineOf(g, e))
		}
	}

	// Where the incidents are listed, the count is that of the list.
	if list := answer.ListIncidents(g, a); list != nil {
		isMain := func(k int) bool { return &g.Episodes[k] == main }
		over = len(slices.DeleteFunc(list, func(x model.Incident) bool { return x.Ongoing || slices.ContainsFunc(x.Episodes, isMain) }))
	}
	if over > 0 {
		a.Also = append(a.Also, answer.Say("other-incidents", phrase.Values{Count: int64(over)}))
	}
}

// mostAlso limits the secondary findings in an answer.
const mostAlso = 3

func addAlso(a *model.Answer, text string) {
	if len(a.Also) < mostAlso && text != a.Headline && !slices.Contains(a.Also, text) {
		a.Also = append(a.Also, text)
	}
}

// isAlike reports whether an episode adds nothing to the main one: it has the same failure
// point, or none and no proven cause.
func isAlike(e, main *model.Episode) bool {
	if e.FailurePoint == nil {
		return len(e.Causes) == 0 || !e.Causes[0].Proven && e.Impact != model.NoImpact
	}
	return main != nil && *e.FailurePoint == generic.Deref(main.FailurePoint)
}
