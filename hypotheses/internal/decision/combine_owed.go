package decision

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// In a program's logs, the accounts decide the state, and then one rule may explain it. Neither moves a failure point of the ledger.

// An owedJudge is the judge of package owed.
type owedJudge interface {
	Account(*raftdiag.Group) (*raftdiag.Accounts, []raftdiag.Episode)
	DescribeReach() string
	HasRules() bool
	ExplainPast(*raftdiag.Episode) *raftdiag.Deviation
	ListRefuted(*raftdiag.Episode) []string
	Explain(*raftdiag.Episode, *raftdiag.Violation) (x *raftdiag.Explanation, replaced []string)
}

// addAccounts gives a group its accounts, and an episode for what they leave owed. If nothing is, it notes how far the logs follow a write.
func addAccounts(g *raftdiag.Group, j owedJudge) {
	accounts, owed := j.Account(g)
	g.Accounts = accounts
	for i := range owed {
		if e := &owed[i]; e.IsOngoing() {
			addOverdue(g, e)
		} else {
			isEarlier := func(o raftdiag.Episode) bool { return phrase.DecodeStamp(o.Start) <= phrase.DecodeStamp(e.Start) }
			g.Episodes = slices.Insert(g.Episodes, generic.LastIndex(g.Episodes, isEarlier)+1, *e)
		}
	}
	enterEpisodes(g)

	// An outage is a fault even if the logs do not decide where its entry stops, unless a missing log might show the commit. For the log
	// of a library's loop, the released verdict of such a stall is undecided.
	if g.Accounts.Writes.Newest.IsOutage() && len(answer.NodesWithoutLog(g)) == 0 && j.HasRules() {
		g.Verdict = raftdiag.Fault
	}

	hasFault := len(g.Violations) > 0 || slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.IsOngoing() })
	if reach := j.DescribeReach(); reach != "" && !hasFault {
		g.Notes = append(g.Notes, raftdiag.Note{Name: answer.Reach, Summary: reach, Evidence: []raftdiag.Quote{}})
	}
}

// addOverdue adds the episode of something that is still owed, unless an ongoing one says as much.
func addOverdue(g *raftdiag.Group, found *raftdiag.Episode) {
	isDown := found.Impact == raftdiag.Blocked
	isOfSameNodes := func(e *raftdiag.Episode) bool { return overlaps(answer.InvolvedNodes(e), found.Overdue.Nodes) }

	saysAsMuch := func(e raftdiag.Episode) bool {
		state := answer.OngoingStateOf(g, &e)
		isOpen := found.Impact == raftdiag.SlowedBy // any finding says more than that
		isSameImpairment := !isDown && state == raftdiag.Impaired && isOfSameNodes(&e)
		return e.IsOngoing() && (state == raftdiag.Down || isOpen || isSameImpairment)
	}
	if slices.ContainsFunc(g.Episodes, saysAsMuch) {
		return
	}

	// An episode that locates where some writes stop explains why all do.
	for i := range g.Episodes {
		if e := &g.Episodes[i]; isDown && e.IsOngoing() && generic.Deref(e.FailurePoint) == causes.ProposalDropped {
			e.Impact, e.Overdue = raftdiag.Blocked, found.Overdue
			return
		}
	}

	// A missing member does not settle a doubt about the writes. Without a leader, no member lags or is isolated.
	showsWrites := found.Overdue.What != raftdiag.OwedMember || len(found.Causes) > 0 || g.Accounts.Writes.Stage == raftdiag.ToResult
	g.Episodes = slices.DeleteFunc(g.Episodes, func(e raftdiag.Episode) bool {
		isMereDoubt := e.IsTentative || e.Index == nil
		isDecidedNow := answer.OngoingStateOf(g, &e) == raftdiag.Open && (isDown || isMereDoubt && showsWrites)
		if e.IsOngoing() && isDecidedNow && len(found.Causes) > 0 && isOfSameNodes(&e) {
			found.Causes = check.AppendNewCauses(found.Causes, e.Causes...)
		}
		isOfStoppedNode := len(e.Causes) > 0 && causes.Has(e.Causes[0].Name, causes.NodeIsDown)
		presumesLeader := found.Overdue.What == raftdiag.OwedLeader && e.Impact == raftdiag.NoImpact && !isOfStoppedNode
		return e.IsOngoing() && (isDecidedNow || presumesLeader)
	})

	// It belongs to the last period, and leads the other ongoing episodes of its state.
	first := len(g.Episodes)
	for i, e := range slices.Backward(g.Episodes) {
		if e.IsOngoing() {
			first, found.Period = i, max(found.Period, e.Period)
		} else if first == len(g.Episodes) && e.Period > 0 {
			found.Period = max(found.Period, e.Period+1)
		}
	}
	g.Episodes = slices.Insert(g.Episodes, first, *found)
}

// addExplanation gives the finding that the answer is about its explanation, and drops its refuted causes.
func addExplanation(g *raftdiag.Group, j owedJudge) {
	v, _ := answer.MainFinding(g)
	e := answer.MainEpisode(g)
	switch {
	case e == nil:
	case !e.IsOngoing():
		if d := j.ExplainPast(e); d != nil {
			e.Explanation = &raftdiag.Explanation{Deviation: d}
			e.Causes, e.Remedy = listCauses(g, e, d, nil)
		}
		e = nil
	case answer.OngoingStateOf(g, e) == raftdiag.Open:
		e = nil
	default:
		refuted := j.ListRefuted(e)
		e.Causes, e.Remedy = keepCauses(e, func(c raftdiag.Cause) bool { return !slices.Contains(refuted, c.Name) })
	}
	if v == nil && (e == nil || e.Mistake != "" && g.Library != raftdiag.UnknownSystem) { // that has its own sentence and step
		return
	}

	var violation *raftdiag.Violation
	if len(g.Violations) > 0 {
		violation = cmp.Or(v, &g.Violations[0])
	}

	x, replaced := j.Explain(e, violation)
	d := generic.Deref(x).Deviation
	hasOtherCause := e != nil && d != nil && generic.Deref(d.Cause) != generic.Deref(v).Name
	switch {
	case v != nil && (v.Unsafe || !hasOtherCause || !isBreach(g, v)):
		v.Explanation = x
	case d != nil && isOutranked(d, e):
	case d != nil && isWhyVotersAreDown(d, e):
		d.Cause = new(causes.DeadVoters)
		e.Explanation = x
	default:
		e.Explanation = x
		e.Causes, e.Remedy = listCauses(g, e, d, replaced)
	}
}

// isOutranked reports whether a line states another cause of an episode. That a node is down does not say why the others stall,
// and a call also fails if its peer is blocked.
func isOutranked(d *raftdiag.Deviation, e *raftdiag.Episode) bool {
	if len(e.Causes) == 0 {
		return false
	}
	c := &e.Causes[0]
	return c.Kind == raftdiag.StatedCause && c.Name != generic.Deref(d.Cause) && !causes.Has(c.Name, causes.IsInjectable)
}

// isWhyVotersAreDown reports whether a deviation is the crash of voters whose loss is an episode's cause already, and stays that.
func isWhyVotersAreDown(d *raftdiag.Deviation, e *raftdiag.Episode) bool {
	return len(e.Causes) > 0 && e.Causes[0].Name == causes.DeadVoters && causes.Has(generic.Deref(d.Cause), causes.NodeIsDown)
}

// listCauses returns the causes of an episode whose rules have been tested, and its remedy. The broken rule d comes first, and leaves no
// guess. Without one, only the guesses remain that no tested rule replaces.
func listCauses(g *raftdiag.Group, e *raftdiag.Episode, d *raftdiag.Deviation, replaced []string) ([]raftdiag.Cause, string) {
	kept, remedy := keepCauses(e, func(c raftdiag.Cause) bool {
		isGuess := answer.KindOf(g, e, &c) == raftdiag.InferredCause && !causes.Has(c.Name, causes.NodeIsDown)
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
	nodes := d.Nodes
	if e.MemberPoint != "" && len(e.Followers) == 0 {
		nodes = answer.InvolvedNodes(e)
	}
	return check.PutFirst(kept, []raftdiag.Cause{{Name: *d.Cause, Nodes: nodes, Evidence: d.Proof, Kind: raftdiag.ProvenCause,
		Summary: answer.Uncapitalize(strings.TrimSuffix(d.Summary, "."), d.Nodes), Remedy: d.NextStep}}), d.NextStep
}

// keepCauses returns some of the causes of an episode, and the remedy that goes with them.
func keepCauses(e *raftdiag.Episode, keeps func(raftdiag.Cause) bool) ([]raftdiag.Cause, string) {
	kept := slices.DeleteFunc(slices.Clone(e.Causes), func(c raftdiag.Cause) bool { return !keeps(c) })
	switch {
	case len(kept) == len(e.Causes):
		return kept, e.Remedy
	case len(kept) > 0:
		return kept, kept[0].Remedy
	}
	return kept, causes.Get(cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint)).Remedy
}
