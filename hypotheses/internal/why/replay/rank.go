package replay

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// The least and the most time that a test waits before it gives up.
const (
	shortestWait = 2 * time.Second
	longestWait  = 10 * time.Second
)

// A failure is what is wrong at the end of a trace.
type failure struct {
	stall rules.Stall  // 0 for damage
	path  []*deviation // those that lead to it

	certainty model.Certainty // that they do; empty if it is proven
}

// A harm is a broken safety property that remains at the end. A test does not see what has healed.
type harm struct {
	index index      // 0 for two leaders
	shown *deviation // the deviation that reports it; may be nil
	node  *node      // that applied the index last; may be nil
}

// listDeviations returns all deviations in the order of the trace.
func (r *replay) listDeviations() (all []*deviation) {
	for _, rule := range rules.Traced {
		all = append(all, r.found[rule]...)
	}
	all = slices.DeleteFunc(all, func(d *deviation) bool { return d.isCutOff && r.now-d.until > minTimeout }) // a stopped node owes nothing
	slices.SortStableFunc(all, func(a, b *deviation) int { return cmp.Or(cmp.Compare(a.onset(), b.onset()), a.at.step-b.at.step) })
	return all
}

// isIdle reports whether d has changed no outcome by the end of the trace.
func (r *replay) isIdle(d *deviation) bool {
	switch {
	case d.leader != nil: // an early commit does no harm once a majority has acknowledged it, and an entry of the leader's term
		return r.isMajority(d.node, r.acknowledgers(d.leader, max(d.damage.last, d.leader.firstOwnIndex())))
	case d.rule == rules.VoteRefused || d.rule == rules.NoVoteRequest: // an election that was won did not need this vote
		return r.election(d.term).winner != nil
	case d.isStreak: // heartbeats may repeat for as long as nothing waits
		return d.busyRounds < r.rounds
	}
	return d.wasUndone || d.seemsHarmless && !d.misledPeer
}

// onset is when a deviation began. A node that keeps hearing of elections may wait for them, so its silence counts once it is overdue.
func (d *deviation) onset() time.Duration {
	if d.rule == rules.NoCampaign {
		return d.due
	}
	return d.time
}

func (d *deviation) root() *deviation {
	for d.cause != nil && d.cause.group != nil {
		d = d.cause
	}
	return d
}

// lastLeadership returns the one that had a majority last, or nil.
func (r *replay) lastLeadership() *leadership {
	if len(r.leaderships) == 0 {
		return nil
	}
	return slices.MaxFunc(r.leaderships, func(a, b *leadership) int { return cmp.Compare(a.until, b.until) })
}

func (r *replay) listHarms(all []*deviation) []harm {
	var harms, rivalries []harm
	final := r.lastLeadership()
	for _, d := range all {
		remains := false
		switch d.rule {
		case rules.CommittedConflict, rules.CommandsDiffer:
			remains = true
		case rules.ApplyUncommitted, rules.ApplyAgain, rules.ApplyGap, rules.ApplyOutOfOrder, rules.SnapshotBackwards, rules.WrongSnapshot:
			remains = r.now-d.time < minTimeout // a test checks each applied entry at once
		case rules.CommitWithoutMajority, rules.CommitUnacknowledged:
			remains = !r.isIdle(d) && !r.isMajority(d.node, r.holders(d.got))
		case rules.TwoLeaders:
			if d.got.term >= final.term {
				rivalries = append(rivalries, harm{shown: d})
			}
		}

		if remains {
			harms = append(harms, harm{index: d.got.index, shown: d})
		}
	}

	for _, c := range r.commits { // Leader Completeness
		if final != nil && final.term > c.during && c.missingFrom(final.log, c.span) > 0 {
			harms = append(harms, harm{index: c.missingFrom(final.log, c.span)})
			break
		}
	}

	// The process died right after an apply: the test compares commands, which older traces do not show.
	if a := r.lastApply; a.node != nil && a.node.isUp && r.now-a.time < slack {
		harms = append(harms, harm{index: a.index, node: a.node})
	}
	return append(harms, rivalries...)
}

// explainHarm returns the deviations that damaged the index, or that elected a leader who lacked it.
func (r *replay) explainHarm(h harm, all []*deviation) failure {
	committed := r.firstCommit(h.index)
	wrong := map[candidacy]*leadership{}
	for _, l := range r.leaderships {
		isRival := h.shown != nil && h.shown.rule == rules.TwoLeaders && l.term == h.shown.got.term
		lacksEntry := committed != nil && l.term >= committed.during && !l.log.holds(entry{h.index, committed.term})
		if isRival || lacksEntry {
			wrong[l.candidacy] = l
		}
	}

	related := generic.Filter(all, func(d *deviation) bool {
		l := wrong[d.elects]
		return d.damage.contains(h.index) || l != nil && d.time >= l.bootedAt
	})

	// Committing an entry of an old term does harm only if a later leader lacks it (figure 8).
	path := generic.Filter(related, func(d *deviation) bool { return !r.isIdle(d) && (len(wrong) > 0 || d.rule != rules.OldTermCommitted) })
	if len(path) == 0 {
		path = generic.Filter(related, func(d *deviation) bool { return d.node == h.node })
	}

	// Unless the harm itself points to a handler, any broken safety rule is a better lead than where the harm showed.
	if len(path) == 0 && h.shown != nil && !h.shown.site.OK() {
		path = generic.Filter(all, func(d *deviation) bool { return d.rule.IsMust && !r.isIdle(d) })
		if len(path) > 0 && path[0] != h.shown {
			return failure{path: path, certainty: model.Likely}
		}
		return failure{path: path}
	}

	if h.shown != nil {
		path = append(path, h.shown)
	}
	return failure{path: path}
}

// listStalls returns what the cluster was failing to do since a time, the best description first.
func (r *replay) listStalls(since time.Duration) []rules.Stall {
	recent := generic.Filter(r.leaderships, func(l *leadership) bool { return l.until >= since })
	// Among several recent leaders, one is stable only if it has outlasted an election timeout by a margin.
	isStable := func(l *leadership) bool {
		return r.now-l.until < r.patience() && (len(recent) == 1 || l.until-l.since > r.patience()*3/2)
	}

	switch {
	case slices.ContainsFunc(recent, isStable):
		return []rules.Stall{rules.StuckWrite, rules.UnstableLeaders, rules.NoLeader}
	case len(recent) >= 3: // a single change of leader is the normal result of a fault
		return []rules.Stall{rules.UnstableLeaders, rules.StuckWrite, rules.NoLeader}
	}
	return []rules.Stall{rules.NoLeader, rules.UnstableLeaders, rules.StuckWrite}
}

// explainStall returns the stall at the end of the trace, with the deviations of that period that can cause it.
func (r *replay) explainStall(all []*deviation, since time.Duration) failure {
	recent := generic.Filter(all, func(d *deviation) bool { return d.until >= since && !r.isIdle(d) })
	count := map[*rules.Rule]int{}
	latest := map[*rules.Rule]time.Duration{}
	for _, d := range recent {
		count[d.rule]++
		latest[d.rule] = max(latest[d.rule], d.until)
	}

	recent = slices.DeleteFunc(recent, func(d *deviation) bool {
		hasCeased := d.damage == span{} && latest[d.rule] < (since+r.now)/2 // so it cannot explain why the stall continues
		return hasCeased || d.rule.IsRacy && count[d.rule] == 1
	})

	stalls := r.listStalls(since)
	// An obligation that was not yet due when its node stopped might still have been met, so it is the last resort.
	for _, isCutOff := range []bool{false, true} {
		for _, s := range stalls {
			if path := generic.Filter(recent, func(d *deviation) bool { return d.rule.Stalls&s != 0 && d.isCutOff == isCutOff }); len(path) > 0 {
				return failure{stall: stalls[0], path: withoutEffects(path)}
			}
		}
	}
	return failure{}
}

// withoutEffects leaves out that a node does not commit or apply, if it also rejects appends that match its log. It may do that first,
// but the mistake is then in its handler. The rules for the statements have the same order.
func withoutEffects(path []*deviation) []*deviation {
	return generic.Filter(path, func(d *deviation) bool {
		isLater := d.rule == rules.CommitNotLearned || d.rule == rules.NoApply
		return !isLater || !slices.ContainsFunc(path, func(o *deviation) bool { return o.rule == rules.MatchRejected && o.node == d.node })
	})
}

// preferWrongInputs replaces a deviation by one that has given its node wrong input meanwhile, if its rule declares that premise for the
// statements. A leader rightly ignores replies of a wrong term, and so does not commit.
func preferWrongInputs(path, all []*deviation) (causes []*deviation) {
	for _, d := range path {
		inputs := generic.Filter(all, func(o *deviation) bool {
			isRequired := d.rule.InLogs != nil && slices.Contains(d.rule.InLogs.Requires, o.rule)
			return isRequired && o.node != d.node && o.time <= d.until && o.until >= d.time
		})
		if len(inputs) == 0 {
			inputs = []*deviation{d}
		}
		causes = append(causes, generic.Filter(inputs, func(o *deviation) bool { return !slices.Contains(causes, o) })...)
	}
	return causes
}

// explain finds what is wrong at the end: damage that remains, or else a stall. Only those in fit can be its cause.
func (r *replay) explain(fit []*deviation) failure {
	for _, h := range r.listHarms(fit) {
		if f := r.explainHarm(h, fit); len(f.path) > 0 {
			return f
		}
	}
	// The test has waited since the last apply, but for no less and no more than tests usually do.
	return r.explainStall(fit, max(min(r.progressedAt, r.now-shortestWait), r.now-longestWait))
}

// A ranked deviation represents its group in the report.
type ranked struct {
	*deviation
	effect   *deviation // the reason for listing it: itself, or a consequence
	explains bool
	stall    rules.Stall // that it explains

	certainty model.Certainty // see failure
}

// rank returns one deviation for each rule and location, best first. A cause comes before its consequences.
func (r *replay) rank(all []*deviation, f failure) (best []ranked) {
	onPath := map[*deviation]bool{}
	for _, d := range f.path {
		onPath[d] = true
	}

	mayStall := func(d *deviation) bool {
		return d.rule.Stalls != 0 && (r.now-d.until < shortestWait || d.rule.IsMust && !r.isIdle(d))
	}

	// No timing can cause a safety violation, so it never outranks one that concerns entries. A vote or a leader too many
	// in a past term has left no damage, and does not displace the reason for which the test failed.
	isDamaged := slices.ContainsFunc(all, func(d *deviation) bool { return r.isUnsafe(d) && d.damage != span{} })
	tier := func(d *deviation) int {
		switch {
		case onPath[d] && (!isDamaged || d.root().rule.IsMust):
			return -1
		case r.isUnsafe(d):
			return 0
		case onPath[d]:
			return 1
		case r.isViolation(d):
			return 2
		case mayStall(d) && !r.isIdle(d):
			return 3
		case mayStall(d):
			return 4
		case !r.isIdle(d):
			return 5
		}
		return 6
	}

	all = generic.Filter(all, func(d *deviation) bool { return onPath[d] || r.isViolation(d) || r.isHint(d) })
	slices.SortStableFunc(all, func(a, b *deviation) int { return tier(a) - tier(b) })
	for _, d := range all {
		for _, x := range []*deviation{d.root(), d} {
			if !slices.ContainsFunc(best, func(o ranked) bool { return r.isSameFinding(o.deviation, x) }) {
				best = append(best, ranked{x, d, onPath[d], f.stall, f.certainty})
			}
		}
	}
	return best
}

// isSameFinding reports whether two deviations have one rule and location. The latter may have moved since they were grouped.
func (r *replay) isSameFinding(a, b *deviation) bool {
	if a.group == b.group || a.rule != b.rule {
		return a.group == b.group
	}
	here, there := r.locate(a), r.locate(b)
	return here != nil && there != nil && here.File == there.File && here.Line == there.Line
}

// isHint reports whether a deviation that explains nothing is worth a look. The others occur in correct programs too.
func (r *replay) isHint(d *deviation) bool {
	hasFailed := r.options.Test == model.TestFailed
	switch {
	case d.rule == rules.TermForgotten && d.got.term == 0: // unproven, because boot may have been traced too early
		return true
	case d.rule.Part == rules.PersistPart: // a crash may lose what no peer has seen
		return hasFailed && d.node.starts > 1
	case r.isIncomplete || d.mayBeUnlogged() || r.assumption(d) != "":
		return hasFailed
	case d.rule.IsMust:
		return true
	case hasFailed && r.now-d.until < shortestWait:
		return true
	}

	isRepeated := d.group.count >= r.rounds || d.busyRounds >= r.rounds // a busy machine can make any node late once
	return isRepeated && !r.isIdle(d) && !d.isCutOff
}

// isViolation reports whether the trace proves that d is a violation.
func (r *replay) isViolation(d *deviation) bool {
	return d.violation == proven || d.violation == provenIfComplete && !r.isIncomplete
}

func (r *replay) isUnsafe(d *deviation) bool { return d.rule.IsUnsafe && r.isViolation(d) }
