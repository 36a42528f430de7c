package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// choose returns the answer of a group, and the indexes of the claims that decide its state or its cause.
//
// It starts from the claim about the end of the logs, or else from the episodes. Each further claim is weighed against the
// answer so far by the first row of precedence that fits it, and is ignored if none does.
func (dc *Decider) choose(g *raftdiag.Group, claims []check.Claim) (best check.Claim, deciding []int) {
	if i := slices.IndexFunc(claims,
		func(c check.Claim) bool { return c.Basis <= check.Directories && fitsVerdict(&c.Answer, g.Verdict) }); i < 0 {
		best.Answer = dc.derive(g)
	} else if hidesBlockedWrites(&claims[i].Answer, g) {
		best = mention(pair{g, check.Claim{Answer: dc.derive(g), Basis: check.LogEnd}, claims[i]})
		best.Steps = nil // the advice comes later
	} else {
		best, deciding = claims[i], []int{i}
	}

	for basis := check.UnknownError; basis <= check.CutLines; basis++ {
		i := slices.IndexFunc(claims, func(c check.Claim) bool { return c.Basis == basis })
		if i < 0 {
			continue
		}
		p := pair{g, best, claims[i]}
		if r := findRule(&p); r != nil {
			best = r.then(p)
			if r.decides {
				deciding = append(deciding, i)
			}
		}
	}

	if best.Basis != check.Episodes {
		answer.LimitCause(&best.Answer, g)
	}
	if best.State == raftdiag.Fine && answer.HasNote(g, "writes-commit") {
		best.Unknown = slices.DeleteFunc(slices.Clone(best.Unknown), func(text string) bool { return text == answer.CommitsUnknown })
	}
	return best, deciding
}

// hidesBlockedWrites reports whether an answer is about single nodes, while the leader rejects all writes for another reason.
func hidesBlockedWrites(a *raftdiag.Answer, g *raftdiag.Group) bool {
	e := answer.MainEpisode(g)
	if e != nil && e.IsOngoing() && e.Index != nil && a.State == raftdiag.Impaired && a.Cause == nil {
		return answer.OngoingStateOf(g, e) == raftdiag.Down // failing requests are the effect of the stall that a status output shows
	}
	isRejecting := e != nil && e.IsOngoing() && generic.Deref(e.FailurePoint) == "proposal-dropped"
	hasOtherCause := isRejecting && len(e.Causes) > 0 && e.Causes[0].Name != generic.Deref(a.Cause)
	isClusterDown := a.State == raftdiag.Down && a.Scope == raftdiag.ClusterScope
	return hasOtherCause && answer.IsFailing(a) && !isClusterDown
}

// A pair is the answer so far, and a claim that is weighed against it.
type pair struct {
	group       *raftdiag.Group
	best, claim check.Claim
}

// A rule says what becomes of the answer so far if a claim of one basis meets it.
type rule struct {
	basis   check.Basis
	name    string
	when    func(*pair) bool
	then    func(pair) check.Claim
	decides bool // the claim gives the answer its state or its cause
}

var precedence = []rule{
	{check.UnknownError, "an unrecognised error forbids an all-clear", isFine, replace, true},
	{check.UnknownError, "an unrecognised error is all that is known", isUnexplained, replace, true},
	{check.FatalLine, "a fatal last line says more than lines that decide nothing", isUndecided, replace, true},
	{check.Sealed, "a line states why members are sealed", hasProven("sealed"), blameNodes, true},
	{check.Sealed, "a line proves another cause", hasProvenFault, mention, false},
	{check.Sealed, "sealed members explain their absence", always, seal, true},
	{check.NoLeaderStatus, "a later status output outranks an all-clear, and outputs that decide nothing", isClearOrUndecided, replace, true},
	{check.NeverJoined, "the missing voter has never started", missesClaimedNodes, explain, true},
	{check.AllLed, "the logs end during a start that has since finished", isAtStart, finishStart, true},
	{check.AllLed, "every voter has a leader after the incident", isAboutAbsence, recovery, true},
	{check.Responding, "a member that responds is not down", blamesOnlyClaimedNodes, explain, true},
	{check.SlowMetrics, "metrics tell why requests are slow", isSlowdown, replaceSlowdown, true},
	{check.SlowMetrics, "a slow disk or link is the only finding", hasNoFinding, replace, true},
	{check.SlowMetrics, "a slow disk or link explains unstable leadership", isExplainedByLatency, explainByLatency, true},
	{check.SlowMetrics, "the logs show another fault", always, mention, false},
	{check.NormalMetrics, "metrics narrow down a slowdown", isSlowdown, narrowSlowdown, false},
	{check.NormalMetrics, "partial metrics are no all-clear", isOfMetricsAlone, replace, true},
	{check.DataRisk, "lost or diverged data comes first", always, putRiskFirst, true},
	{check.Forced, "a forced start explains removed members", hasCause("member-removed"), explain, true},
	{check.Reverted, "the writes made after the reset are left behind", always, mention, false},
	{check.Damage, "the logs prove another cause", hasCauseBesideDamage, mention, false},
	{check.Damage, "damaged data explains the incident", isFailing, explain, true},
	{check.Damage, "damaged data is the only finding", always, replace, true},
	{check.Unread, "an unread log forbids an all-clear", isHealthy, replace, true},
	{check.CutLines, "truncated lines forbid an all-clear", isFine, doubtHealth, true},
	{check.CutLines, "truncated lines may hide the cause", always, weaken, false},
}

func findRule(p *pair) *rule {
	if i := slices.IndexFunc(precedence, func(r rule) bool { return r.basis == p.claim.Basis && r.when(p) }); i >= 0 {
		return &precedence[i]
	}
	return nil
}

func (p *pair) cause() string { return generic.Deref(p.best.Cause) }

func always(*pair) bool       { return true }
func isFine(p *pair) bool     { return p.best.State == raftdiag.Fine }
func isAllClear(p *pair) bool { return answer.IsAllClear(&p.best.Answer) }
func isFailing(p *pair) bool  { return answer.IsFailing(&p.best.Answer) }
func isHealthy(p *pair) bool {
	return p.group.Verdict == raftdiag.Healthy && !isFailing(p) && p.best.Basis != check.UnknownError
}

func isAtStart(p *pair) bool { return p.best.IsAtStart && p.best.Cause == nil }

func isUnexplained(p *pair) bool {
	return p.best.Basis == check.LogEnd && p.best.State == raftdiag.Open && p.best.Cause == nil
}

func isClearOrUndecided(p *pair) bool { return isAllClear(p) || isStatusUndecided(p) }

// isUndecided reports whether the messages and states show neither a fault nor a commit.
func isUndecided(p *pair) bool {
	isOpen := p.best.State == raftdiag.Open || isFine(p) && !answer.SeesCommits(p.group)
	return isOpen && p.best.Basis == check.Episodes && len(p.group.Violations) == 0
}

func hasCause(name string) func(*pair) bool {
	return func(p *pair) bool { return isFailing(p) && p.cause() == name }
}

func hasProven(name string) func(*pair) bool {
	return func(p *pair) bool {
		return p.best.Basis == check.LogEnd && hasCause(name)(p) && answer.IsProven(&p.best.Answer)
	}
}

func hasProvenFault(p *pair) bool {
	return p.best.Basis == check.LogEnd && answer.IsProven(&p.best.Answer) && isFailing(p) && !isAboutAbsence(p)
}

func hasCauseBesideDamage(p *pair) bool {
	// Damaged data is why a log is corrupt, and can be why a node is down, so these causes do not compete with it.
	isCompatible := p.cause() == "log-corrupt" || p.cause() == "node-down"
	isEstablished := p.best.Certainty == raftdiag.Proven || causes.Has(p.cause(), causes.LacksQuorum)
	return isFailing(p) && !isCompatible && isEstablished
}

// isAboutAbsence reports whether all that the logs show is that nodes or a leader are missing.
func isAboutAbsence(p *pair) bool {
	switch cause := p.cause(); {
	case p.best.Basis != check.LogEnd || isAllClear(p) || cause == "packet-loss":
		return false
	case cause == "" || cause == "quota-exceeded":
		return !isFailing(p)
	default:
		return cause == "sealed" || causes.Has(cause, causes.EndsProcess|causes.LacksQuorum|causes.LooksLikeDown)
	}
}

func missesClaimedNodes(p *pair) bool {
	isBlamed := slices.Contains(answer.CauseNodes(&p.best.Answer), p.claim.CauseNodes[0])
	isMissed := isBlamed || causes.Has(p.cause(), causes.LacksQuorum)
	return isFailing(p) && isAboutAbsence(p) && isMissed
}

func blamesOnlyClaimedNodes(p *pair) bool {
	// A node that its peers cannot reach may still run. A response refutes that guess, but not a logged exit.
	isPresumedDown := causes.Has(p.cause(), causes.NodeIsDown) && p.best.Certainty != raftdiag.Proven
	isGuess := isFailing(p) && isAboutAbsence(p) && isPresumedDown
	return isGuess && slices.Equal(answer.CauseNodes(&p.best.Answer), p.claim.CauseNodes)
}

func replace(p pair) check.Claim { return p.claim }

// explain keeps the state, and takes the claim's cause.
func explain(p pair) check.Claim {
	a, c := p.best, p.claim
	a.Basis, a.Cause, a.CauseNodes, a.Certainty, a.Because = c.Basis, c.Cause, c.CauseNodes, c.Certainty, c.Because
	a.CauseKind = c.CauseKind
	a.Proof, a.Steps, a.Unknown = slices.Concat(c.Proof, a.Proof[:min(len(a.Proof), 1)]), c.Steps, nil
	return a
}

func blameNodes(p pair) check.Claim {
	p.best.CauseNodes = p.claim.CauseNodes
	return p.best
}

func mention(p pair) check.Claim {
	p.best.Also = append(slices.Clip(p.best.Also), cmp.Or(p.claim.Because, p.claim.Headline))
	return p.best
}

// doubtHealth withdraws an all-clear that rests on truncated lines.
func doubtHealth(p pair) check.Claim {
	p.best.State, p.best.Headline = raftdiag.Open, "The lines of these logs are truncated, and the missing text may show a fault."
	return weaken(p)
}

// weaken lowers an inferred cause to possible, since truncation may have removed the text that contradicts it.
func weaken(p pair) check.Claim {
	p.best.Unknown = slices.Concat(p.claim.Unknown, p.best.Unknown)
	if p.best.Cause != nil && p.best.Certainty == raftdiag.Likely {
		p.best.Certainty = raftdiag.Possible
	}
	return p.best
}

func seal(p pair) check.Claim {
	if isFailing(&p) {
		p.claim.Since, p.claim.FailurePoint = p.best.Since, p.best.FailurePoint
	}
	if p.best.State == raftdiag.Down && p.best.Basis == check.LogEnd {
		p.claim.State = raftdiag.Down
	}
	return p.claim
}

func finishStart(p pair) check.Claim {
	p.claim.State, p.claim.Until, p.claim.Headline = raftdiag.Fine, nil, "The logs end during startup."
	return p.claim
}

// recovery ends the incident of the logs, and keeps its cause unless that is a guess.
func recovery(p pair) check.Claim {
	a, past := p.claim, p.best
	a.Nodes, a.Since, a.FailurePoint, a.Episode = past.Nodes, past.Since, past.FailurePoint, past.Episode
	a.Proof = slices.Concat(past.Proof[:min(len(past.Proof), 1)], a.Proof)
	if past.Cause != nil && past.Certainty != raftdiag.Possible {
		a.Cause, a.CauseNodes, a.Certainty = past.Cause, past.CauseNodes, past.Certainty
		a.CauseKind = past.CauseKind
		a.Because = answer.SayPastCause(p.group, *a.Cause, answer.CauseNodes(&a.Answer))
	}
	return a
}

// putRiskFirst takes the claim, and keeps an outage beside it.
func putRiskFirst(p pair) check.Claim {
	a, outage := p.claim, p.best
	a.Since = cmp.Or(a.Since, outage.Since)
	if outage.State == raftdiag.Down {
		a.State, a.Scope, a.FailurePoint, a.Also = raftdiag.Down, outage.Scope, outage.FailurePoint, []string{outage.Headline}
	}
	return a
}
