package hypotheses

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/gates"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/timeline"
)

// gateSteps is all that is done with one life of a group, in order. A step runs checks, with the
// rules by which their results depend on earlier ones, or it edits the results so far.
var gateSteps = []gateStep{
	// Impossible states. Those that identify a bug come before those that follow from it.
	run(gates.StaleLogVote),
	run(gates.ForgottenVote),
	run(gates.CommittedTruncation),
	run(gates.TwoLeaders),
	run(gates.OneNodeGroups),
	run(gates.TwoLeadersHeard),
	run(gates.CommittedConflict),
	run(gates.DoubleVote),
	run(gates.VoteAfterOwn),
	run(gates.OldTermCommit),
	byNode(
		run(gates.Regression), run(gates.NextBelowMatch), run(gates.BrokenLogRow), run(gates.OwnMatchBehind), run(gates.StrayMessage),
		run(gates.LossAtRestart), run(gates.ForgottenTerm), run(gates.HardStateLost, unlessLogIsLost), run(gates.RetractedAccept),
		run(gates.ReportedViolation), run(gates.NextZero), run(gates.StaleMatch), run(gates.AppliedOutOfOrder),
	),
	{edit: dropStatesOfSharedIDs},
	{edit: setAsideUnprovenStates},
	{edit: passOnDuplicateIDs},

	// Writes that are held up.
	run(gates.StalledEntry),
	run(gates.OrphanEntry, unlessAnyEarlierResult),
	run(gates.FrozenLoop, replaceHeldUpStalls),
	run(gates.AppendNotSent),
	run(gates.EndlessVotes),
	{edit: extendStallToVacancy},
	{edit: extendStallToLaterTerms},
	run(gates.IdleVoters),
	run(gates.LeaderlessEnd, unlessLeaderWasStuck, unlessLeaderlessAlready),
	run(gates.LongElection, unlessLeaderWasStuck),
	run(gates.DisruptiveNode),
	run(gates.FlappingLeader, replaceUnlikeStalls, unlessLeaderWasStuck),
	run(gates.NeedlessElection, keepAsHint),
	{edit: passOnStalls},
	run(gates.RefusedProposals, unlessClientsSearchLeader),
	run(gates.LostForwards, fileUnderAbsenceOrLeader, fileUnderDeadReceiver, joinAlike),
	firstByNode(run(gates.ApplyStall, replaceUnloggedCommits, unlessStallExplainsTimeouts, joinAlike), run(gates.WaitingClient)),
	run(gates.UnappendedProposals, unlessProposalsAreExplained),
	run(gates.UntoldClients, unlessOngoing),
	run(gates.CommitLag, unlessOngoing, unlessApplyStalls, unlessStateIsImpossible),
	{edit: blameNodesOfCauses},
	run(gates.EndlessRejections, unlessEntryIsStalled, unlessBlamed),
	run(gates.ApplyFailures, unlessApplyIsExplained),
	{edit: fileUnderImpossibleStates},

	// Writes of which nothing shows that they commit.
	run(gates.RepeatedWarnings),
	run(gates.EarlyStall),
	run(gates.AbsentMajority, unlessOngoing, unlessQuorumIsDown),
	run(gates.Uncommitted, unlessOngoing, unlessStateIsImpossible),

	// Trouble of nodes that no result names yet.
	{edit: blameNodesOfCauses},
	{edit: blameNodesOfStates},
	{edit: noteHeldUpWrites},
	run(gates.SnapshotLoop, unlessBlamed, unlessSnapshotsStop, blameNode),
	run(gates.QuorumDown, unlessFaultExplainsIt),
	firstByNode(
		run(gates.DownNode, unlessBlamed), run(gates.ReturnedNode, unlessBlamed), run(gates.UnknownVoter, unlessBlamed),
		run(gates.IgnoredNode, unlessOngoing), run(gates.LaggingVoter, unlessBlamed), run(gates.IsolatedNode, unlessBlamed, unlessWritesWereHeldUp),
	),
	byNode(run(gates.StorageTrouble, unlessBlamed), run(gates.Overload, unlessBlamed), run(gates.Pause, unlessBlamed)),
	run(gates.RestartAfterPanic, unlessBlamed),
	run(gates.AbsentMember, unlessNodeIsNamed, unlessWritesWereHeldUp),

	// What stays open.
	{edit: lowerInferredPoints},
	{edit: addUnprovenStates},
	{edit: noteHeldUpWrites},
	run(gates.UnservedClients, unlessWritesWereHeldUp, unlessStateIsImpossible),
	run(gates.Death, unlessNodeIsNamed),
	byNode(run(gates.AppliedAgain), run(gates.OscillatingNext), run(gates.RejectBelowMatch)),
	run(gates.TooLittleRead),
	{edit: joinStalls},
	run(gates.FailedSnapshot, explainByMistake),
	run(gates.StuckSnapshot, explainByMistake),
	run(gates.MisaddedMember, explainByMistake),
	run(gates.ExtraBootstrap, unlessHarmless, explainByMistake),
	{edit: dropInjectedFaults},
	{edit: requireCleanEnd},
	{edit: noteLaterCommits},
}

// A gateStep has either checks or an edit.
type gateStep struct {
	checks      []gateCheck
	isFirstOnly bool // of the results about one node, only the first counts
	edit        func(*combiner)
}

type gateCheck struct {
	*gates.Check
	rules []rule
}

// A rule reports whether a new result is kept. It may change earlier results.
type rule func(c *combiner, r *gates.Result) bool

// run returns the step that runs a check, and keeps the results that all rules keep.
func run(check *gates.Check, rules ...rule) gateStep {
	return gateStep{checks: []gateCheck{{check, rules}}}
}

// byNode joins steps whose checks look at each node: it takes their results node by node.
func byNode(steps ...gateStep) (joined gateStep) {
	for _, s := range steps {
		joined.checks = append(joined.checks, s.checks...)
	}
	return joined
}

// firstByNode is byNode for checks that exclude one another.
func firstByNode(steps ...gateStep) gateStep {
	joined := byNode(steps...)
	joined.isFirstOnly = true
	return joined
}

// A combiner holds the results of one life of a group.
type combiner struct {
	t  *timeline.Timeline
	in *gates.Input

	previous      *timeline.Timeline // the life before t, or nil
	followsWrites bool               // the checks that start from a stuck write are selected

	results  []*gates.Result // all but impossible states
	earlier  []*gates.Result // those of them that there were before the current step
	states   []*gates.Result // the impossible states of this life and of earlier ones
	unproven []*gates.Result // see setAsideUnprovenStates
	notes    []raftdiag.Note

	blamed       []string        // see unlessBlamed
	wasHeldUp    bool            // see noteHeldUpWrites
	consequences []*gates.Result // the results that follow from an impossible state
}

// combineGates runs the selected checks on all lives of a group. amend may change the findings before they are summed up.
func combineGates(lives []*timeline.Timeline, o check.Options, selects func(*gates.Check) bool,
	amend func(*raftdiag.Group)) raftdiag.Group {
	g := newGroup(lives[0].Group)
	var states []*gates.Result
	var activity string
	var gaps []check.CoverageGap
	for _, t := range lives {
		c := &combiner{t: t, in: gates.NewInput(t, o), states: states, followsWrites: selects(gates.StalledEntry)}
		if t.Life > 0 {
			c.previous = lives[t.Life-1]
		}
		for i := range gateSteps {
			c.do(&gateSteps[i], selects)
		}
		slices.SortStableFunc(c.results, func(a, b *gates.Result) int {
			return cmp.Or(cmp.Compare(termOf(a), termOf(b)), cmp.Compare(a.At.I, b.At.I))
		})
		for _, r := range c.results {
			g.Episodes = append(g.Episodes, newEpisode(&r.Result))
		}
		states, g.Notes = c.states, append(g.Notes, c.notes...)
		if t.Life == t.Lives-1 {
			c.in.Describe(&g)
			activity, gaps = c.in.DescribeCommits(), c.in.FindGaps()
		}
	}
	for _, s := range states {
		g.Violations = append(g.Violations, *s.Violation)
	}
	amend(&g)
	sumUp(&g, activity, gaps)
	return g
}

func (c *combiner) do(step *gateStep, selects func(*gates.Check) bool) {
	if step.edit != nil {
		step.edit(c)
		return
	}
	type candidate struct {
		*gates.Result
		rules []rule
	}
	var found []candidate
	for _, check := range step.checks {
		if !selects(check.Check) || check.Fallback && len(c.results)+len(c.states) > 0 {
			continue
		}
		for _, r := range check.Run(c.in) {
			found = append(found, candidate{r, check.rules})
		}
	}
	if len(step.checks) > 1 {
		slices.SortStableFunc(found, func(a, b candidate) int { return a.Order - b.Order })
	}
	if step.isFirstOnly {
		found = slices.CompactFunc(found, func(a, b candidate) bool { return a.Order == b.Order })
	}
	c.earlier = slices.Clone(c.results)
	for _, r := range found {
		if !slices.ContainsFunc(r.rules, func(keeps rule) bool { return !keeps(c, r.Result) }) {
			c.add(r.Result)
		}
	}
}

func (c *combiner) add(r *gates.Result) {
	if r.Violation != nil {
		c.states = c.in.AddViolation(c.states, r)
		return
	}
	c.results = append(c.results, r)
	if r.Note != nil {
		c.notes = append(c.notes, *r.Note)
	}
}

func termOf(r *gates.Result) raftdiag.Term { return raftdiag.Term(generic.Deref(r.Term)) }
