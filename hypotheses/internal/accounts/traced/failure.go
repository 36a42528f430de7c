package traced

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A causeSet is the rules whose breach can cause one kind of failure.
type causeSet struct {
	parts      []rules.Part
	rules      []string
	hasAll     bool
	hasAllMust bool
}

var (
	// quietRules are often broken without harm, so they count only where a causeSet names them.
	quietRules = []string{"apply-again", "wrong-reply-term", "commit-lowered"}

	electionParts = []rules.Part{rules.VotePart, rules.CampaignPart, rules.TimerPart, rules.StepDownPart, rules.LockPart}
	wrongLeaders  = []string{causes.DoubleVote, "leader-without-majority", causes.TwoLeaders, "no-new-term", "old-term-accepted"}
	silentLeaders = []string{"no-heartbeat", "late-heartbeat", "request-unanswered", "loop-blocked", "waits-for-all"}

	causesOf = map[testfail.Kind]causeSet{
		testfail.NoLeader:      {parts: electionParts, rules: silentLeaders},
		testfail.UnstableTerms: {parts: electionParts, rules: append([]string{"command-refused", "wrong-reply-term"}, silentLeaders...)},
		testfail.ExtraLeader:   {parts: []rules.Part{rules.StepDownPart, rules.PersistPart}, rules: wrongLeaders},
		testfail.NoAgreement:   {hasAll: true, rules: []string{"wrong-reply-term"}},
		testfail.Hang:          {hasAll: true},
		testfail.ApplyMismatch: {hasAllMust: true},
		testfail.ApplyOrder:    {hasAllMust: true, rules: []string{"apply-again", "commit-lowered"}},
		testfail.EarlyCommit: {parts: []rules.Part{rules.StepDownPart, rules.PersistPart}, rules: slices.Concat(wrongLeaders,
			[]string{"commit-without-majority", "commit-unacknowledged", "commit-unconfirmed", "wrong-leader-commit", "apply-uncommitted"})},
		testfail.WrongIndex: {parts: []rules.Part{rules.ProposePart}, rules: []string{"wrong-log", "entries-duplicated", causes.LogLost}},
		testfail.OverBudget: {parts: []rules.Part{rules.TimerPart, rules.ProgressPart, rules.SnapshotPart}},
		testfail.Service:    {hasAllMust: true},
		testfail.Race:       {},
		testfail.Panic:      {hasAll: true, rules: quietRules},
		testfail.Unknown:    {hasAll: true, rules: quietRules},
	}
)

func (s causeSet) has(r *rule.Rule) bool {
	isIncluded := s.hasAll || s.hasAllMust && r.IsMust || slices.Contains(s.parts, r.Part)
	return slices.Contains(s.rules, r.Name) || isIncluded && !slices.Contains(quietRules, r.Name)
}

// stallingRules are the invariants whose breach can also keep a cluster from making progress.
var stallingRules = []string{"old-term-accepted", "mismatch-accepted", "wrong-log", "log-beyond-leader", "entries-duplicated",
	"entries-not-appended", "conflict-kept", "apply-uncommitted", "apply-gap", "leader-without-majority", "unelected-leader", "term-lowered",
	"snapshot-backwards", "wrong-snapshot", "accept-retracted", "match-overstated", "entry-misplaced", "follower-appends",
	"message-changed", "shared-id"}

// CanCause reports whether the breach of an invariant can have caused a test's failure, which may be nil.
func CanCause(breach *model.Deviation, f *model.TestFailure) bool {
	kind, _ := testfail.Classify(f)
	for _, v := range audit.All {
		if v.Rule.Name == breach.Rule && !v.NeedsClients() {
			return causesOf[kind].has(v.Rule) && (!kind.IsStall() || slices.Contains(stallingRules, v.Rule.Name))
		}
	}
	return true
}

// explainFailure returns the broken rules that can have caused what the test observed, causes first.
func (r *run) explainFailure() []*suspect {
	kind, named := testfail.Classify(r.options.Failure)
	fit := generic.Filter(r.breaches, func(b *audit.Breach) bool {
		// If the test's message names a node, a mistake between other nodes is not what it saw.
		isElsewhere := named != "" && !slices.ContainsFunc(b.Lines, func(m audit.MarkedLine) bool { return r.involves(m.At, named) })
		return causesOf[kind].has(b.Rule) && !isElsewhere
	})

	if r.testsService(kind) {
		seen := generic.Filter(fit, func(b *audit.Breach) bool { return slices.Contains(deliveryRules, b.Rule.Name) })
		switch {
		case len(seen) > 0:
			return conclude(r.explainHarm(seen, fit), model.Likely)
		case kind == testfail.Service, r.isServing():
			return nil
		}
	}

	// The trace proves a deviation, but not that the test failed because of it, unless the test saw the damage that remains.
	certainty := model.Likely
	if kind == testfail.OverBudget {
		certainty = model.Possible
	}

	if harms := generic.Filter(fit, r.remains); len(harms) > 0 {
		if !kind.MayBeWait() && kind != testfail.Panic {
			certainty = ""
		}
		return conclude(r.explainHarm(harms, fit), certainty)
	}

	if kind.MayBeWait() || kind == testfail.Panic {
		if found := r.explainWait(kind, fit); len(found) > 0 || kind != testfail.Unknown {
			return conclude(found, certainty)
		}
	}
	found := r.explainDamage(kind, fit)
	if len(found) > 0 && found[0].Unsafe && !kind.MayBeWait() {
		certainty = ""
	}
	return conclude(found, certainty)
}

// conclude marks the suspects that explain a failure.
func conclude(found []*suspect, certainty model.Certainty) []*suspect {
	for _, x := range found {
		x.Explains, x.Certainty = true, cmp.Or(certainty, x.Certainty)
	}
	return found
}

// involves reports whether a line is of a node, or is a message to or from it.
func (r *run) involves(p timeline.Proof, node string) bool {
	e := p.Event()
	return slices.ContainsFunc([]model.NodeID{e.Node, e.From, e.To}, func(n model.NodeID) bool { return n != 0 && r.NodeName(n) == node })
}

// remains reports whether a breach is damage that a test can still see at its end.
func (r *run) remains(b *audit.Breach) bool {
	const atOnce = 150 * time.Millisecond // a test checks each applied entry as it gets it

	switch {
	case b.Rule.Name == causes.TwoLeaders:
		return !slices.ContainsFunc(r.log.Tenures, func(later recent.Tenure) bool { return later.Term > int64(b.Term) })
	case b.IsHarm:
		return true
	case b.Rule.Part == rules.PersistPart: // most nodes have lost their state, so that a new life has begun
		return b.Life > r.lives[0].Life
	case b.Rule.Part == rules.ApplyPart, b.Rule.Part == rules.SnapshotPart:
		return r.log.End-r.timeOf(b.Last) < atOnce
	}
	return false
}

// explainHarm returns the worst of some harms, behind the earliest breach that can have led to it.
func (r *run) explainHarm(harms, all []*audit.Breach) []*suspect {
	harm, _ := audit.Explain(harms)
	cause := audit.FindCause(harm, all)
	if cause != harm {
		return []*suspect{r.fromBreach(cause), r.fromBreach(harm)}
	}
	return []*suspect{r.fromBreach(harm)}
}

// explainDamage is for a test that saw something wrong, of which the trace shows no remains. It checks within seconds. A failure of an
// unknown kind may be a check of any invariant.
func (r *run) explainDamage(kind testfail.Kind, fit []*audit.Breach) []*suspect {
	fresh := generic.Filter(fit, func(b *audit.Breach) bool { return r.log.End-r.timeOf(b.Last) < shortestWait })
	if len(fresh) == 0 || kind == testfail.Unknown {
		fresh = generic.Filter(fit, func(b *audit.Breach) bool { return kind != testfail.Unknown || b.Severity > audit.AtRisk })
	}
	if len(fresh) > 0 {
		return r.explainHarm(fresh, fit)
	}

	// A wrong value in a request or a result is damage too.
	found := r.listBroken(kind, rules.AnyStep)
	for _, x := range found {
		x.stall = 0
	}
	return generic.Filter(found, func(x *suspect) bool { return x.Must })
}
