package replay

import (
	"path"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// A causeSet is the deviations that can cause one kind of failure.
type causeSet struct {
	parts      []rules.Part
	rules      []*rules.Rule
	hasAll     bool
	hasAllMust bool
}

var (
	// quietRules are often broken without harm, so they count only where a causeSet names them.
	quietRules = []*rules.Rule{rules.ApplyAgain, rules.WrongReplyTerm, rules.CommitLowered}
	// deliveryRules are those that a service can observe.
	deliveryRules = []*rules.Rule{rules.CommandsDiffer, rules.CommittedConflict, rules.ApplyGap, rules.ApplyOutOfOrder,
		rules.SnapshotBackwards, rules.WrongSnapshot}

	electionParts = []rules.Part{rules.VotePart, rules.CampaignPart, rules.TimerPart, rules.StepDownPart, rules.LockPart}
	wrongLeaders  = []*rules.Rule{rules.DoubleVote, rules.MinorityLeader, rules.TwoLeaders, rules.NoNewTerm, rules.OldTermAccepted}

	causesOf = map[testfail.Kind]causeSet{
		testfail.NoLeader: {parts: electionParts, rules: []*rules.Rule{rules.NoHeartbeat, rules.SilentLeader}},
		testfail.UnstableTerms: {parts: electionParts, rules: []*rules.Rule{rules.NoHeartbeat, rules.SilentLeader, rules.CommandRefused,
			rules.WrongReplyTerm}},
		testfail.ExtraLeader:   {parts: []rules.Part{rules.StepDownPart, rules.PersistPart}, rules: wrongLeaders},
		testfail.NoAgreement:   {hasAll: true},
		testfail.Hang:          {hasAll: true},
		testfail.ApplyMismatch: {hasAllMust: true},
		testfail.ApplyOrder:    {hasAllMust: true, rules: []*rules.Rule{rules.ApplyAgain, rules.CommitLowered}},
		testfail.EarlyCommit: {parts: []rules.Part{rules.StepDownPart, rules.PersistPart}, rules: slices.Concat(wrongLeaders,
			[]*rules.Rule{rules.CommitWithoutMajority, rules.CommitUnacknowledged, rules.CommitUnconfirmed, rules.WrongLeaderCommit,
				rules.ApplyUncommitted})},
		testfail.WrongIndex: {parts: []rules.Part{rules.ProposePart},
			rules: []*rules.Rule{rules.WrongLog, rules.EntriesDuplicated, rules.LogLost}},
		testfail.OverBudget: {parts: []rules.Part{rules.TimerPart, rules.ProgressPart, rules.SnapshotPart}},
		testfail.Service:    {hasAllMust: true},
		testfail.Race:       {},
		testfail.Panic:      {hasAll: true, rules: quietRules},
		testfail.Unknown:    {hasAll: true, rules: quietRules},
	}
)

func (s causeSet) has(d *deviation) bool {
	isIncluded := s.hasAll || s.hasAllMust && d.rule.IsMust || slices.Contains(s.parts, d.rule.Part) || slices.Contains(s.parts, d.part)
	return slices.Contains(s.rules, d.rule) || isIncluded && !slices.Contains(quietRules, d.rule)
}

// CanCause reports whether an invariant that a log breaks can have caused a test's failure, which may be nil.
func CanCause(breach *model.Deviation, f *model.TestFailure) bool {
	i := slices.IndexFunc(rules.Traced, func(r *rules.Rule) bool { return r.Name == breach.Rule })
	if i < 0 { // nothing is known of its effects
		return true
	}

	kind, _ := testfail.Classify(f)
	broken := rules.Traced[i]
	return causesOf[kind].has(&deviation{rule: broken}) && (!kind.IsStall() || broken.Stalls != 0)
}

// testsService reports whether the failed test checks a service: by its message, or because it is outside Raft's package.
func (r *replay) testsService(kind testfail.Kind) bool {
	f := r.options.Failure
	site := r.tracer.Sites[string(rules.AppendPart)]
	if kind == testfail.Service {
		return true
	}

	isOfRaft := kind != testfail.Unknown && kind != testfail.Hang && kind != testfail.Panic
	if isOfRaft || f == nil || f.Context == nil || site == nil {
		return false
	}

	test := f.Context.Package
	raft := path.Dir(site.File)
	if raft == "." { // only a path within the module can be compared with its root
		return strings.HasPrefix(test, "./")
	}
	return test != "" && path.Base(test) != path.Base(raft)
}

// explainFailure returns the deviations that can have caused what the test observed.
func (r *replay) explainFailure(all []*deviation, p *progress) (f failure) {
	kind, named := testfail.Classify(r.options.Failure)
	isService := r.testsService(kind)
	fit := generic.Filter(all, func(d *deviation) bool {
		// If the test's message names a node, a mistake between other nodes is not what it saw.
		isElsewhere := named != "" && d.node.name != named && (d.peer == nil || d.peer.name != named)
		mayBeReader := isService && d.rule == rules.NoApply // a service that does not read its channel looks the same
		return causesOf[kind].has(d) && !isElsewhere && !mayBeReader
	})

	switch {
	case isService:
		f = r.explainService(fit)
	case kind.IsStall():
		f = p.explainWait(kind, fit)
	case kind == testfail.Unknown:
		// As with the statements, a broken invariant is the answer even if it has left no damage: the test may check just that.
		if f = r.explain(fit); len(f.path) == 0 {
			f.path = generic.Filter(fit, r.breaksInvariant)
		}
	case kind == testfail.Panic, kind == testfail.OverBudget:
		f = r.explain(fit)
	default:
		// The test saw damage. If that remains in the trace, the cause is as certain as the trace makes it.
		f = r.explain(fit)
		if f.stall == 0 && len(f.path) > 0 {
			return f
		}

		f.stall = 0
		if len(f.path) == 0 { // a test checks for damage within seconds
			f.path = generic.Filter(fit, func(d *deviation) bool { return d.rule.IsMust && !r.isIdle(d) && r.now-d.until < shortestWait })
		}
	}

	if f.stall != 0 {
		f.path = preferWrongInputs(f.path, all)
	}

	// The trace proves the deviation, but not that the test failed because of it.
	f.certainty = model.Likely
	if kind == testfail.OverBudget {
		f.certainty = model.Possible
	}
	return f
}

// breaksInvariant is isViolation, but also holds for a node that was only lucky.
func (r *replay) breaksInvariant(d *deviation) bool { return r.isViolation(d) || d.isUnchecked }

// explainService blames Raft only for what a service can observe: wrong deliveries, or none.
func (r *replay) explainService(fit []*deviation) failure {
	for _, d := range fit {
		if slices.Contains(deliveryRules, d.rule) {
			return r.explainHarm(harm{index: d.got.index, shown: d}, fit)
		}
	}
	if kind, _ := testfail.Classify(r.options.Failure); kind == testfail.Service || r.isServing() {
		return failure{}
	}
	return r.explain(fit)
}

// isServing reports whether the trace ends with a leader that has a majority and keeps up with its clients.
func (r *replay) isServing() bool {
	l := r.lastLeadership()
	isApplying := r.progressedAt > 0 && r.now-r.progressedAt < r.patience()
	isLed := l != nil && r.now-l.until < r.patience()
	return isLed && (isApplying || r.servesClients())
}

// findAgreed returns the index up to which the trace clears Raft of a service's failure, or 0. That takes positive evidence.
func (r *replay) findAgreed(all []*deviation, p *progress) (agreed index) {
	kind, _ := testfail.Classify(r.options.Failure)
	isDoubt := func(d *deviation) bool {
		// A service that has failed its own check may stop reading, so a missing apply then raises no doubt about Raft.
		isOmission := d.rule == rules.NoResponse || d.rule == rules.NoApply && kind != testfail.Service
		isStuck := isOmission && !d.isCutOff && r.now-d.until < minTimeout
		isVisible := slices.Contains(deliveryRules, d.rule) ||
			slices.Contains([]*rules.Rule{rules.ApplyAgain, rules.ApplyUncommitted, rules.WrongIndex}, d.rule)
		return isStuck || isVisible || r.isViolation(d)
	}

	isShown := r.covers(rules.CoversApply|rules.CoversCommit|rules.CoversMessages) && !r.isIncomplete && !p.lacksHashes
	if !r.testsService(kind) || !isShown || !r.isServing() || slices.ContainsFunc(all, isDoubt) {
		return 0
	}

	for _, n := range r.nodes {
		if !n.isTraced {
			return 0
		}
		agreed = max(agreed, n.highestApplied)
	}
	return agreed
}

// findStuckWrite returns a deviation that blocks writes at the end of the trace, whatever the test observed, or nil.
func (r *replay) findStuckWrite(all []*deviation) *deviation {
	i := slices.IndexFunc(all, func(d *deviation) bool {
		isOverdue := !d.isCutOff && !r.isIdle(d) && d.elapsed > r.patience() && r.now-d.until < minTimeout
		return isOverdue && d.rule.Point != nil && d.rule.Stalls&rules.StuckWrite != 0
	})
	if l := r.lastLeadership(); i < 0 || l == nil || l.lastProposed <= l.node.applied || r.isServing() {
		return nil
	}
	return all[i]
}

// addStacks merges the panic, hang or data race in the test's output with the deviations of the trace.
func (result *Result) addStacks(r *replay, p *progress) {
	found := result.blameBlockedTimer(r, testfail.Deviations(r.options.Failure))
	if len(found) == 0 {
		return
	}
	if r.options.Failure.IsPanic {
		result.addPanicStacks(r, found)
		return
	}

	d := &found[0]
	if d.Certainty == model.Possible && p.confirmsHolder(d) {
		d.Certainty = model.Likely
	}

	result.Deviations = testfail.Merge(found, result.Deviations, result.isExplainedByOmission())
	if testfail.IsFromStacks(result.Deviations[0]) {
		result.Scene = nil
		result.Agreed = 0
	}

	if d.Explains && result.Stall != nil {
		result.Stall.Causes = nil
		if result.Stall.Leader == nil { // no write is stuck
			result.Stall = nil
		}
	}
}

// addPanicStacks keeps the panic first, where addPanic has put it. One from the stacks replaces it, since that has the callers.
func (result *Result) addPanicStacks(r *replay, found []model.Deviation) {
	if d := found[0]; d.Rule == rules.Panic.Name {
		if !r.testsService(testfail.Panic) {
			d.NextStep = rules.Panic.NextStep()
		}
		result.Deviations[0] = d
		found = found[1:]
	}
	result.Deviations = slices.Insert(result.Deviations, 1, found...)
}

// isExplainedByOmission reports whether the trace blames a missing action. A held mutex stops a node from acting, so that would
// be its effect and not a second mistake.
func (result *Result) isExplainedByOmission() bool {
	if slices.ContainsFunc(result.Deviations, func(d model.Deviation) bool { return d.Explains && d.Rule == rules.NoResponse.Name }) {
		return true
	}

	isFirstAndOmission := func(r *rules.Rule) bool { return r.Name == result.Deviations[0].Rule && r.IsOmission }
	return result.IsExplained() && slices.ContainsFunc(rules.Traced, isFirstAndOmission)
}
