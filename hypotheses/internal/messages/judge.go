package messages

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/timeline"
)

// gateSteps is the pipeline for one life of a group. A step either runs checks, with rules that relate their results to
// earlier ones, or edits the results so far.
var gateSteps = []gateStep{
	// Impossible states. Those that identify a bug come before those that follow from it.
	run(StaleLogVote),
	run(ForgottenVote),
	run(CommittedTruncation),
	run(TwoLeaders),
	run(OneNodeGroups),
	run(TwoLeadersHeard),
	run(CommittedConflict),
	run(DoubleVote),
	run(VoteAfterOwn),
	run(OldTermCommit),
	byNode(
		run(Regression), run(NextBelowMatch), run(BrokenLogRow), run(OwnMatchBehind), run(StrayMessage),
		run(LossAtRestart), run(ForgottenTerm), run(HardStateLost, unlessLogIsLost), run(RetractedAccept),
		run(ReportedViolation), run(NextZero), run(StaleMatch), run(AppliedOutOfOrder),
	),
	{edit: dropStatesOfSharedIDs},
	{edit: setAsideUnprovenStates},
	{edit: passOnDuplicateIDs},

	// Blocked or delayed writes.
	run(StalledEntry),
	run(OrphanEntry, unlessAnyEarlierResult),
	run(FrozenLoop, replaceHeldUpStalls),
	run(AppendNotSent),
	run(EndlessVotes),
	{edit: extendStallToVacancy},
	{edit: extendStallToLaterTerms},
	run(IdleVoters),
	run(LeaderlessEnd, unlessLeaderWasStuck, unlessLeaderlessAlready),
	run(LongElection, unlessLeaderWasStuck),
	run(DisruptiveNode),
	run(FlappingLeader, replaceUnlikeStalls, unlessLeaderWasStuck),
	run(NeedlessElection, keepAsHint),
	{edit: passOnStalls},
	run(RefusedProposals, unlessClientsSearchLeader),
	run(LostForwards, fileUnderAbsenceOrLeader, fileUnderDeadReceiver, joinAlike),
	firstByNode(run(ApplyStall, replaceUnloggedCommits, unlessStallExplainsTimeouts, joinAlike), run(WaitingClient)),
	run(UnappendedProposals, unlessProposalsAreExplained),
	run(UntoldClients, unlessOngoing),
	run(CommitLag, unlessOngoing, unlessApplyStalls, unlessStateIsImpossible),
	{edit: blameNodesOfCauses},
	run(EndlessRejections, unlessEntryIsStalled, unlessBlamed),
	run(ApplyFailures, unlessApplyIsExplained),
	{edit: fileUnderImpossibleStates},

	// Writes that are not known to commit.
	run(RepeatedWarnings),
	run(EarlyStall),
	run(AbsentMajority, unlessOngoing, unlessQuorumIsDown),
	run(Uncommitted, unlessOngoing, unlessStateIsImpossible),

	// Faults of nodes that no result names yet.
	{edit: blameNodesOfCauses},
	{edit: blameNodesOfStates},
	{edit: noteHeldUpWrites},
	run(SnapshotLoop, unlessBlamed, unlessSnapshotsStop, blameNode),
	run(QuorumDown, unlessFaultExplainsIt),
	firstByNode(
		run(DownNode, unlessBlamed), run(ReturnedNode, unlessBlamed), run(UnknownVoter, unlessBlamed),
		run(IgnoredNode, unlessOngoing), run(LaggingVoter, unlessBlamed), run(IsolatedNode, unlessBlamed, unlessWritesWereHeldUp),
	),
	byNode(run(StorageTrouble, unlessBlamed), run(Overload, unlessBlamed), run(Pause, unlessBlamed)),
	run(RestartAfterPanic, unlessBlamed),
	run(AbsentMember, unlessNodeIsNamed, unlessWritesWereHeldUp),

	// Unproven findings, library mistakes and final edits.
	{edit: lowerInferredPoints},
	{edit: addUnprovenStates},
	{edit: noteHeldUpWrites},
	run(UnservedClients, unlessWritesWereHeldUp, unlessStateIsImpossible),
	run(Death, unlessNodeIsNamed),
	byNode(run(AppliedAgain), run(OscillatingNext), run(RejectBelowMatch)),
	run(TooLittleRead),
	{edit: joinStalls},
	run(FailedSnapshot, explainByMistake),
	run(StuckSnapshot, explainByMistake),
	run(MisaddedMember, explainByMistake),
	run(ExtraBootstrap, unlessHarmless, explainByMistake),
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
	*Check
	rules []rule
}

// A rule reports whether a new result is kept. It may change earlier results.
type rule func(c *combiner, r *Result) bool

// run returns the step that runs a check, and keeps the results that all rules keep.
func run(check *Check, rules ...rule) gateStep {
	return gateStep{checks: []gateCheck{{check, rules}}}
}

// byNode merges steps whose checks examine each node, so that their results are ordered by node.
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
	in *Input

	previous      *timeline.Timeline // the life before t, or nil
	followsWrites bool               // the checks that start from a stuck write are selected

	results  []*Result // all but impossible states
	earlier  []*Result // results as it was before the current step
	states   []*Result // the impossible states of this life and of earlier ones
	unproven []*Result // see setAsideUnprovenStates
	notes    []raftdiag.Note

	blamed       []string  // see unlessBlamed
	wasHeldUp    bool      // see noteBlockedWrites
	consequences []*Result // the results that follow from an impossible state
}

// Judge runs the selected checks on all lives of a group. amend may change the findings before they are summed up.
func Judge(lives []*timeline.Timeline, o check.Options, selection Selection,
	amend func(*raftdiag.Group)) raftdiag.Group {
	g := check.NewGroup(lives[0].Group)
	var states []*Result
	var activity string
	var gaps []check.CoverageGap
	for _, t := range lives {
		c := &combiner{t: t, in: NewInput(t, o), states: states, followsWrites: selection.includes(StalledEntry)}
		if t.Life > 0 {
			c.previous = lives[t.Life-1]
		}
		for i := range gateSteps {
			c.do(&gateSteps[i], selection)
		}
		slices.SortStableFunc(c.results, func(a, b *Result) int {
			return cmp.Or(cmp.Compare(a.term(), b.term()), cmp.Compare(a.At.I, b.At.I))
		})
		for _, r := range c.results {
			g.Episodes = append(g.Episodes, check.NewEpisode(&r.Result))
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
	check.SumUp(&g, activity, gaps)
	return g
}

func (c *combiner) do(step *gateStep, selection Selection) {
	if step.edit != nil {
		step.edit(c)
		return
	}
	type candidate struct {
		*Result
		rules []rule
	}
	var found []candidate
	for _, check := range step.checks {
		if !selection.includes(check.Check) || check.Fallback && len(c.results)+len(c.states) > 0 {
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

func (c *combiner) add(r *Result) {
	if r.Violation != nil {
		c.states = c.in.AddViolation(c.states, r)
		return
	}
	c.results = append(c.results, r)
	if r.Note != nil {
		c.notes = append(c.notes, *r.Note)
	}
}

func (r *Result) term() raftdiag.Term { return raftdiag.Term(generic.Deref(r.Term)) }
