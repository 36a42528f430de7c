package messages

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// gateSteps is the pipeline for one life of a group. A step either runs checks, with rules that relate their results to
// earlier ones, or edits the results so far.
var gateSteps = []gateStep{
	// Impossible states. Those that identify a bug come before those that follow from it.
	run(staleLogVote),
	run(forgottenVote),
	run(committedTruncation),
	run(twoLeaders),
	run(oneNodeGroups),
	run(twoLeadersHeard),
	run(committedConflict),
	run(doubleVote),
	run(voteAfterOwn),
	run(oldTermCommit),
	byNode(
		run(regression), run(nextBelowMatch), run(brokenLogRow), run(ownMatchBehind), run(strayMessage),
		run(lossAtRestart), run(forgottenTerm), run(hardStateLost, unlessLogIsLost), run(retractedAccept),
		run(reportedViolation), run(nextZero), run(staleMatch), run(appliedOutOfOrder),
	),
	{edit: dropStatesOfSharedIDs},
	{edit: setAsideUnprovenStates},
	{edit: passOnDuplicateIDs},

	// Blocked or delayed writes.
	run(stuckEntry),
	run(orphanEntry, unlessAnyEarlierResult),
	run(frozenLoop, replaceBlockedStalls),
	run(appendNotSent),
	run(endlessVotes),
	{edit: extendStallToVacancy},
	{edit: extendStallToLaterTerms},
	run(idleVoters),
	run(leaderlessEnd, unlessLeaderWasStuck, unlessLeaderlessAlready),
	run(longElection, unlessLeaderWasStuck),
	run(disruptiveNode),
	run(flappingLeader, replaceIncidentalStalls, unlessLeaderWasStuck),
	run(needlessElections, keepAsHint),
	{edit: passOnStalls},
	run(refusedProposals, unlessClientsSearchLeader),
	run(lostForwards, fileUnderAbsenceOrLeader, fileUnderDeadReceiver, joinAlike),
	firstByNode(run(applyStall, replaceUnloggedCommits, unlessStallExplainsTimeouts, joinAlike), run(waitingClient)),
	run(unappendedProposals, unlessProposalsAreExplained),
	run(unnotifiedClients, unlessOngoing),
	run(commitLag, unlessOngoing, unlessApplyStalls, unlessStateIsImpossible),
	{edit: blameNodesOfCauses},
	run(endlessRejections, unlessEntryIsStalled, unlessBlamed),
	run(applyFailures, unlessApplyIsExplained),
	{edit: dropFinalShutdown},
	{edit: fileUnderImpossibleStates},

	// Writes that are not known to commit.
	run(repeatedWarnings),
	run(earlyStall),
	run(absentMajority, unlessOngoing, unlessQuorumIsDown),
	run(uncommitted, unlessOngoing, unlessStateIsImpossible),

	// Faults of nodes that no result names yet.
	{edit: blameNodesOfCauses},
	{edit: blameNodesOfStates},
	{edit: noteBlockedWrites},
	run(snapshotLoop, unlessBlamed, unlessSnapshotsStop, blameNode),
	run(quorumDown, unlessFaultExplainsIt),
	firstByNode(
		run(downNode, unlessBlamed), run(returnedNode, unlessBlamed), run(unknownVoter, unlessBlamed),
		run(ignoredNode, unlessOngoing), run(laggingVoter, unlessBlamed), run(isolatedNode, unlessBlamed, unlessWritesWereBlocked),
	),
	byNode(run(storageFault, unlessBlamed), run(overload, unlessBlamed), run(processPause, unlessBlamed)),
	run(restartAfterPanic, unlessBlamed),
	run(absentMember, unlessNodeIsNamed, unlessWritesWereBlocked),

	// Unproven findings, library mistakes and final edits.
	{edit: lowerInferredPoints},
	{edit: addUnprovenStates},
	{edit: noteBlockedWrites},
	run(unservedClients, unlessWritesWereBlocked, unlessStateIsImpossible),
	run(finalPanic, unlessNodeIsNamed),
	byNode(run(appliedAgain), run(oscillatingNext), run(rejectBelowMatch)),
	run(tooLittleRead),
	{edit: dropFinalShutdown},
	{edit: joinStalls},
	run(failedSnapshot, explainByMistake),
	run(stuckSnapshot, explainByMistake),
	run(misaddedMember, explainByMistake),
	run(extraBootstrap, unlessHarmless, explainByMistake),
	{edit: dropInjectedFaults},
	{edit: requireCleanEnd},
	{edit: reportUnnamedGroups},
	{edit: noteLaterCommits},
}

// A gateStep has either checks or an edit.
type gateStep struct {
	checks      []scheduledCheck
	isFirstOnly bool // of the results about one node, only the first counts
	edit        func(*combiner)
}

type scheduledCheck struct {
	*messageCheck
	rules []rule
}

// A rule reports whether a new result is kept. It may change earlier results.
type rule func(c *combiner, r *result) bool

// run returns the step that runs a check, and keeps the results that all rules keep.
func run(check *messageCheck, rules ...rule) gateStep {
	return gateStep{checks: []scheduledCheck{{check, rules}}}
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
	in *input

	previous      *timeline.Timeline // the life before t, or nil
	followsWrites bool               // the checks that start from a stuck write are selected

	results  []*result // all but impossible states
	earlier  []*result // results as it was before the current step
	states   []*result // the impossible states of this life and of earlier ones
	unproven []*result // see setAsideUnprovenStates
	notes    []raftdiag.Note

	blamed            []string  // see unlessBlamed
	wereWritesBlocked bool      // see noteBlockedWrites
	consequences      []*result // the results that follow from an impossible state
}

// Judge runs the selected checks on all lives of a group. amend may change the findings before they are summed up.
func Judge(lives []*timeline.Timeline, o check.Options, selection Selection,
	amend func(*raftdiag.Group)) raftdiag.Group {
	g := check.NewGroup(lives[0].Group)
	var states []*result
	var activity string
	var gaps []check.CoverageGap
	for _, t := range lives {
		c := &combiner{t: t, in: newInput(t, o), states: states, followsWrites: selection.includes(stuckEntry)}
		if t.Life > 0 {
			c.previous = lives[t.Life-1]
		}
		for i := range gateSteps {
			c.do(&gateSteps[i], selection)
		}
		slices.SortStableFunc(c.results, func(a, b *result) int {
			return cmp.Or(cmp.Compare(a.term(), b.term()), cmp.Compare(a.At.I, b.At.I))
		})
		for _, r := range c.results {
			g.Episodes = append(g.Episodes, check.NewEpisode(&r.Result))
		}
		states, g.Notes = c.states, append(g.Notes, c.notes...)
		if t.Life == t.Lives-1 {
			c.in.describe(&g)
			activity, gaps = c.in.describeCommits(), c.in.findGaps()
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
		*result
		rules []rule
	}
	var found []candidate
	for _, check := range step.checks {
		if !selection.includes(check.messageCheck) || check.Fallback && len(c.results)+len(c.states) > 0 {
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
		if !slices.ContainsFunc(r.rules, func(keeps rule) bool { return !keeps(c, r.result) }) {
			c.add(r.result)
		}
	}
}

func (c *combiner) add(r *result) {
	if r.Violation != nil {
		c.states = c.in.addViolation(c.states, r)
		return
	}
	c.results = append(c.results, r)
	if r.Note != nil {
		c.notes = append(c.notes, *r.Note)
	}
}

// replacedChecks overlap with the rules of package replay, so they never run on the trace of a hand-written Raft.
var replacedChecks = []*messageCheck{
	staleLogVote, forgottenVote, committedTruncation, twoLeaders, twoLeadersHeard, committedConflict,
	doubleVote, voteAfterOwn, oldTermCommit, regression, nextBelowMatch, brokenLogRow,
	ownMatchBehind, lossAtRestart, forgottenTerm, hardStateLost, retractedAccept, nextZero,
	staleMatch, appliedOutOfOrder, needlessElections, appliedAgain, oscillatingNext, rejectBelowMatch,
}

// A Selection names the checks that Judge runs.
type Selection int

// The selections.
const (
	AllChecks            Selection = iota
	BesideReplay                   // all but those that the rules of package replay replace
	BeyondReplay                   // only the checks for impossible states that no such rule covers
	BesideBrokenContract           // BesideReplay, and the check that makes a leader's lost entries H5
)

func (s Selection) includes(c *messageCheck) bool {
	switch s {
	case BesideReplay:
		return !slices.Contains(replacedChecks, c)
	case BesideBrokenContract:
		return c == regression || BesideReplay.includes(c)
	case BeyondReplay:
		return c == strayMessage || c == reportedViolation
	}
	return true
}
