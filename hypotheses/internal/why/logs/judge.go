package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/owed"
	"github.com/raftdiag/raftdiag/timeline"
)

// gateSteps is the pipeline for one life of a group. A step either runs checks, with rules that relate their results to
// earlier ones, or edits the results so far.
var gateSteps = []gateStep{
	// Impossible states.
	run(brokenInvariant),
	run(oneNodeGroups),
	byNode(
		run(shrunkLeaderLog), run(nextBelowMatch), run(brokenLogRow), run(ownMatchBehind), run(strayMessage),
		run(hardStateLost, unlessLogIsLost),
		run(reportedViolation), run(nextZero), run(staleMatch),
	),
	{edit: dropStatesOfSharedIDs},
	{edit: setAsideUnprovenStates},

	// Blocked or delayed writes.
	run(stuckEntry),
	run(orphanEntry),
	run(frozenLoop, replaceBlockedStalls),
	run(droppedProposals),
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
	run(lostForwards, fileUnderAbsenceOrLeader, joinAlike),
	firstByNode(run(applyStall, replaceUnloggedCommits, unlessStallExplainsTimeouts, joinAlike), run(waitingClient)),
	run(unappendedProposals, unlessProposalsAreExplained),
	run(unnotifiedClients, unlessOngoing),
	run(commitLag, unlessOngoing, unlessApplyStalls, unlessStateIsImpossible),
	run(endlessRejections, unlessEntryIsStalled, unlessCauseNamesNode),
	run(applyFailures),
	{edit: dropFinalShutdown},
	{edit: fileUnderImpossibleStates},

	// Writes that are not known to commit.
	run(repeatedWarnings),
	run(earlyStall),
	run(absentMajority, unlessOngoing, unlessQuorumIsDown),
	run(uncommitted, unlessOngoing, unlessStateIsImpossible),

	// Faults of nodes that no result names yet.
	{edit: noteBlamedNodes},
	run(snapshotLoop, unlessBlamed, unlessStallMatchesNode),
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
	run(unservedClients, unlessWritesWereBlocked, unlessStateIsImpossible),
	run(finalPanic, unlessNodeIsNamed),
	byNode(run(appliedAgain), run(oscillatingNext), run(rejectBelowMatch), run(commitBeyondLog)),
	run(voterlessNode),
	run(tooLittleRead),
	run(risingTerms),
	run(troubledEnding),
	run(outlastedEntry),
	run(idleChange),
	{edit: dropFinalShutdown},
	{edit: joinStalls},
	run(failedSnapshot, explainByMistake),
	run(stuckSnapshot, explainByMistake),
	run(misaddedMember, explainByMistake),
	run(extraBootstrap, unlessHarmless, explainByMistake),
	{edit: dropInjectedFaults},
	{edit: requireCleanEnd},
	{edit: noteEmptyRestart},
	{edit: reportUnnamedGroups},
	{edit: noteLaterCommits},
	{edit: markStatedCauses},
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
	timeline *timeline.Timeline
	in       *input

	previous *timeline.Timeline // the life before this one, or nil

	results  []*result // all but impossible states
	earlier  []*result // results as it was before the current step
	states   []*result // the impossible states of this life and of earlier ones
	unproven []*result // see setAsideUnprovenStates
	notes    []raftdiag.Note

	blaming      []*result // see unlessBlamed
	consequences []*result // the results that follow from an impossible state
}

// Findings are what the messages and states of a group show. They hold no verdict.
type Findings struct {
	Episodes   []raftdiag.Episode
	Violations []raftdiag.Violation
	Stated     []raftdiag.Violation // those of Violations that a single line states
	Audit      *raftdiag.Audit      // of all lives; may be nil
	Notes      []raftdiag.Note      // on the episodes

	// These are about the last life of the group.
	Cluster
	SilentLeader members.Silence     // of the last leader, if a follower's log shows one
	Activity     string              // how the commit index advanced; empty if the logs show no commit
	Gaps         []check.CoverageGap // what the logs lack
	Owed         *owed.Judge         // nil unless the logs are those of a program, and are read exactly
}

// StatedOnly returns the findings without those that an injected fault can explain.
func (f *Findings) StatedOnly() *Findings {
	return &Findings{Violations: f.Stated, Stated: f.Stated, Cluster: f.Cluster, Activity: f.Activity, Gaps: f.Gaps}
}

// Judge runs the checks on all lives of a group.
func Judge(lives []*timeline.Timeline, o check.Options) *Findings {
	found := &Findings{}
	var states, results []*result
	var audits auditor
	for _, t := range lives {
		c := &combiner{timeline: t, in: newInput(t, o), states: states}
		if c.in.hidesFailedSends() {
			c.in.patience.Untrusted = c.in.patience.Untrusted.With(timeline.Sent)
		}
		if t.Life > 0 {
			c.previous = lives[t.Life-1]
		}
		audits.run(c.in)
		if t.Life == t.Lives-1 && o.Trace == check.NoTrace {
			c.in.owed = owed.New(t, c.in.allVoters(), o)
			found.Owed = c.in.owed
			if found.Owed != nil {
				found.Owed.Breaches = c.in.audit.Suspects
			}
		}
		c.runSteps()
		c.judgePeriods()
		c.judgeBeforeFailure()

		slices.SortStableFunc(c.results, func(a, b *result) int {
			return cmp.Or(a.Period-b.Period, cmp.Compare(a.term(), b.term()), cmp.Compare(a.At.I, b.At.I))
		})
		results = c.in.settle(append(results, c.results...))
		found.Notes = append(found.Notes, c.notes...)
		states = c.states

		if t.Life == t.Lives-1 {
			found.Cluster = c.in.describe()
			found.SilentLeader = c.in.silentLeader
			found.Activity = c.in.describeCommits()
			found.Gaps = c.in.findGaps()
			found.Notes = append(found.Notes, c.in.noteEarlierRuns()...)
			if len(c.results)+len(states) == 0 {
				found.Notes = append(found.Notes, c.in.noteIdleness()...)
				found.Notes = append(found.Notes, c.in.noteCommitsAlone()...)
			}
		}
	}

	found.Audit = audits.sumUp(states)
	for _, r := range results {
		found.Episodes = append(found.Episodes, check.NewEpisode(&r.Result))
	}
	for _, s := range states {
		found.Violations = append(found.Violations, *s.Violation)
		if s.isStated {
			found.Stated = append(found.Stated, *s.Violation)
		}
	}
	return found
}

func (c *combiner) runSteps() {
	for i := range gateSteps {
		c.do(&gateSteps[i])
	}
}

func (c *combiner) do(step *gateStep) {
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
		if !c.in.canJudge(check.messageCheck) || check.Fallback && len(c.results)+len(c.states) > 0 {
			continue
		}
		for _, r := range check.Run(c.in) {
			r.check = check.messageCheck
			r.isStated = slices.Contains(statingChecks, check.messageCheck)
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

// logOnlyChecks infer from a few lines what a trace states outright. On a trace, the rules of the paper or of the library's
// contract decide those questions.
var logOnlyChecks = []*messageCheck{
	nextBelowMatch, brokenLogRow, ownMatchBehind, hardStateLost, nextZero, staleMatch,
	needlessElections, appliedAgain, oscillatingNext, rejectBelowMatch, commitBeyondLog,
}

// replacedByAccounts are the checks of clients' results and of crashes for logs that have no accounts, such as guessed ones.
var replacedByAccounts = []*messageCheck{unnotifiedClients, unservedClients, finalPanic}

// statingChecks report what a single line states, so no fault that a test injects can trigger them.
var statingChecks = []*messageCheck{strayMessage, reportedViolation}

// canJudge reports whether the logs show what a check needs, and no other judge takes its place.
func (in *input) canJudge(c *messageCheck) bool {
	switch {
	case in.owed != nil && in.owed.HasRules() && slices.Contains(replacedByAccounts, c):
		return false
	case c == shrunkLeaderLog:
		return !in.shows.HasEachStep()
	case !in.shows.HasEachCall() && !in.shows.HasEachStep():
		return true
	case in.shows.HidesCommits() && c == commitLag, in.shows.HidesApplies() && c == applyStall:
		return false
	case in.shows.HasEachStep() && in.options.Test == raftdiag.TestPassed: // every stall in it was injected
		return slices.Contains(statingChecks, c)
	}
	return !slices.Contains(logOnlyChecks, c)
}
