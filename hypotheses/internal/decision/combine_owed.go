package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// In a program's logs, the accounts decide the state, and then one rule may explain it. Neither moves a failure point of the ledger.

// An owedJudge is the judge of package owed.
type owedJudge interface {
	DescribeReach() string
	HasRules() bool
	ExplainPast(*model.Episode) (d *model.Deviation, says string)
	ListRefuted(*model.Episode) []string
	Explain(*model.Episode, *model.Violation) (x *model.Explanation, says string, replaced []string)
}

// noteAccounts gives a group the verdict of its accounts. If nothing is owed, it notes how far the logs follow a write.
func noteAccounts(g *model.Group, j owedJudge) {
	// An outage is a fault even if the logs do not decide where its entry stops, unless a missing log might show the commit. For the log
	// of a library's loop, the released verdict of such a stall is undecided.
	if g.Accounts.Writes.Newest.IsOutage() && len(answer.NodesWithoutLog(g)) == 0 && j.HasRules() {
		g.Verdict = model.Fault
	}

	hasFault := len(g.Violations) > 0 || slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return e.IsOngoing() })
	if reach := j.DescribeReach(); reach != "" && !hasFault {
		g.Notes = append(g.Notes, model.Note{Name: answer.Reach, Summary: reach, Evidence: []model.Quote{}})
	}
}

func (ev *Evidence) explain(g *model.Group) {
	if !ev.Options.SkipsExplainers {
		addExplanation(g, ev.Logs.Owed)
		g.Explanation = ev.Logs.Owed.ExplainRun()
	}
}

// addExplanation gives the finding that the answer is about its explanation, and drops its refuted causes.
func addExplanation(g *model.Group, j owedJudge) {
	v, _ := answer.MainFinding(g)
	e := answer.MainEpisode(g)
	switch {
	case e == nil:
	case !e.IsOngoing():
		if d, says := j.ExplainPast(copyOf(e)); d != nil {
			e.Explanation = &model.Explanation{Deviation: d}
			e.Causes, e.Remedy = listCauses(g, e, d, says, nil)
		}
		e = nil
	case answer.OngoingStateOf(g, e) == model.Open:
		e = nil
	default:
		refuted := j.ListRefuted(copyOf(e))
		e.Causes, e.Remedy = keepCauses(e, func(c model.Cause) bool { return !slices.Contains(refuted, c.Name) })
	}
	if v == nil && (e == nil || e.Mistake != "" && g.Library != model.UnknownSystem) { // that has its own sentence and step
		return
	}

	var violation *model.Violation
	if len(g.Violations) > 0 {
		violation = cmp.Or(v, &g.Violations[0])
	}

	x, says, replaced := j.Explain(copyOf(e), copyOf(violation))
	d := generic.Deref(x).Deviation
	hasOtherCause := e != nil && d != nil && generic.Deref(d.Cause) != generic.Deref(v).Name
	switch {
	case v != nil && (v.Unsafe || !hasOtherCause || !isBreach(g, v)):
		if d != nil || v.Explanation == nil { // without a cause, the audit has given it its history
			v.Explanation = x
		}
	case d != nil && isOutranked(d, e):
	case d != nil && isWhyVotersAreDown(d, e):
		d.Cause = new(causes.DeadVoters)
		e.Explanation = x
	default:
		e.Explanation = x
		e.Causes, e.Remedy = listCauses(g, e, d, says, replaced)
	}
}

// copyOf keeps an explainer from changing the state or the times of a finding, which may be nil.
func copyOf[T any](finding *T) *T {
	if finding == nil {
		return nil
	}
	return new(*finding)
}

// isOutranked reports whether a line states another cause of an episode. That a node is down does not say why the others stall,
// and a call also fails if its peer is blocked.
func isOutranked(d *model.Deviation, e *model.Episode) bool {
	if len(e.Causes) == 0 {
		return false
	}
	// A loop that has stopped also omits the step that a rule misses, such as a campaign.
	c := &e.Causes[0]
	if c.Name == causes.ReadyLoopStopped && c.Proven && d.Basis != model.ObservedBasis && d.Rule != "panic" {
		return true
	}
	return c.Kind == model.StatedCause && c.Name != generic.Deref(d.Cause) && !causes.Has(c.Name, causes.IsInjectable)
}

// isWhyVotersAreDown reports whether a deviation is the crash of voters whose loss is an episode's cause already, and stays that.
func isWhyVotersAreDown(d *model.Deviation, e *model.Episode) bool {
	return len(e.Causes) > 0 && e.Causes[0].Name == causes.DeadVoters && causes.Has(generic.Deref(d.Cause), causes.NodeIsDown)
}

// listCauses returns the causes of an episode whose rules have been tested, and its remedy. The broken rule d comes first, and leaves no
// guess. Without one, only the guesses remain that no tested rule replaces. says is d as a clause.
func listCauses(g *model.Group, e *model.Episode, d *model.Deviation, says string, replaced []string) ([]model.Cause, string) {
	kept, remedy := keepCauses(e, func(c model.Cause) bool {
		isGuess := answer.KindOf(g, e, &c) == model.InferredCause && !causes.Has(c.Name, causes.NodeIsDown)
		if d == nil {
			return !isGuess || !slices.Contains(replaced, c.Name)
		}
		return !isGuess && c.Name != generic.Deref(d.Cause)
	})

	switch {
	case d == nil:
		return kept, remedy
	case d.Cause == nil:
		return kept, d.NextStep
	}

	// The headline names the member that is stalled, also if its leader breaks the rule.
	nodes, involved := d.Nodes, answer.InvolvedNodes(e)
	isOfPeersTerm := *d.Cause == causes.TermMismatch && e.Impact == model.NoImpact && len(involved) > 0
	if e.MemberPoint != "" && len(e.Followers) == 0 || isOfPeersTerm {
		nodes = involved
	}
	return check.PutFirst(kept, []model.Cause{{Name: *d.Cause, Nodes: nodes, Evidence: d.Proof, Kind: model.ProvenCause,
		Summary: says, Remedy: d.NextStep}}), d.NextStep
}

// keepCauses returns some of the causes of an episode, and the remedy that goes with them.
func keepCauses(e *model.Episode, keeps func(model.Cause) bool) ([]model.Cause, string) {
	kept := slices.DeleteFunc(slices.Clone(e.Causes), func(c model.Cause) bool { return !keeps(c) })
	switch {
	case len(kept) == len(e.Causes):
		return kept, e.Remedy
	case len(kept) > 0:
		return kept, kept[0].Remedy
	}
	return kept, causes.Get(cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint)).Remedy
}
