package answer

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// A Basis is the evidence on which a claim rests. Claims are weighed in this order.
type Basis uint8

// The bases.
const (
	Episodes       Basis = iota // the group's episodes and violations: Raft messages, status outputs, stored reports
	LogEnd                      // the conditions that are open at the end of logs without messages
	Directories                 // data directories without logs
	UnknownError                // an error that no rule recognises, after the last sign of health
	FatalLine                   // a log in an unknown format ends with a fatal error
	Sealed                      // status outputs: members are sealed
	NoLeaderStatus              // status outputs: members have no leader
	NeverJoined                 // status outputs: a voter has never started
	AllLed                      // status outputs: every voter has a leader after the incident
	Responding                  // status outputs: members respond during the incident
	SlowMetrics                 // metrics: a disk or a link is slow
	NormalMetrics               // metrics: what they measure is not slow
	DataRisk                    // data is lost, diverged or overwritten
	Forced                      // a member was forced to form a new cluster
	Reverted                    // members are back on their data directory after a reset
	Damage                      // a data directory is damaged
	Unread                      // much of a log was not understood
	CutLines                    // the lines of a log are truncated
)

// A Claim is what one judge states about the end of a group's logs. A claim without a state offers only a cause.
type Claim struct {
	raftdiag.Answer
	Basis     Basis
	IsAtStart bool // its lines are those of a node that is starting
}

// IsTrouble reports whether an answer is down or impaired.
func IsTrouble(a *raftdiag.Answer) bool {
	return a.State == raftdiag.Down || a.State == raftdiag.Impaired
}

// IsCalm reports whether an answer is fine or recovered.
func IsCalm(a *raftdiag.Answer) bool {
	return a.State == raftdiag.Fine || a.State == raftdiag.Recovered
}

// Choose returns the answer of a group, and the indexes of the claims that decide its state or its cause. No other
// function decides an answer: afterwards the checks only weaken it, and advice only adds to it.
//
// It starts from the claim about the end of the logs, or else from the episodes. Each further claim is weighed
// against the answer so far by the first row of precedence that fits it, and is ignored if none does.
func (s *Source) Choose(g *raftdiag.Group, claims []Claim) (best Claim, deciding []int) {
	if i := slices.IndexFunc(claims, func(c Claim) bool { return c.Basis <= Directories && !hidesVerdict(&c.Answer, g.Verdict) }); i < 0 {
		best.Answer = s.derive(g)
	} else if hidesBlockedWrites(&claims[i].Answer, g) {
		best = mention(pair{g, Claim{Answer: s.derive(g), Basis: LogEnd}, claims[i]})
		best.Steps = nil // the advice comes later
	} else {
		best, deciding = claims[i], []int{i}
	}
	for basis := UnknownError; basis <= CutLines; basis++ {
		i := slices.IndexFunc(claims, func(c Claim) bool { return c.Basis == basis })
		if i < 0 {
			continue
		}
		p := pair{g, best, claims[i]}
		if r := findRule(&p); r != nil {
			if best = r.then(p); r.decides {
				deciding = append(deciding, i)
			}
		}
	}
	if best.Basis != Episodes {
		limitCause(&best.Answer, g)
	}
	if best.State == raftdiag.Fine && hasNote(g, "writes-commit") {
		best.Unknown = slices.DeleteFunc(slices.Clone(best.Unknown), func(text string) bool { return text == CommitsUnknown })
	}
	return best, deciding
}

// hidesBlockedWrites reports whether an answer is about single nodes, while the leader rejects all writes for another reason.
func hidesBlockedWrites(a *raftdiag.Answer, g *raftdiag.Group) bool {
	e := mainEpisode(g)
	if isStuck := e != nil && e.IsOngoing() && e.Index != nil; isStuck && a.State == raftdiag.Impaired && a.Cause == nil {
		return ongoingStateOf(g, e) == raftdiag.Down // failing requests are the effect of the stall that a status output shows
	}
	isRejecting := e != nil && e.IsOngoing() && deref(e.FailurePoint) == "proposal-dropped" && len(e.Causes) > 0
	return isRejecting && IsTrouble(a) && (a.State != raftdiag.Down || a.Scope != raftdiag.ClusterScope) && e.Causes[0].Name != deref(a.Cause)
}

// A pair is the answer so far, and a claim that is weighed against it.
type pair struct {
	group       *raftdiag.Group
	best, claim Claim
}

// A rule says what becomes of the answer so far if a claim of one basis meets it.
type rule struct {
	basis   Basis
	name    string
	when    func(*pair) bool
	then    func(pair) Claim
	decides bool // the claim gives the answer its state or its cause
}

var precedence = []rule{
	{UnknownError, "an unrecognised error forbids an all-clear", isFine, replace, true},
	{UnknownError, "an unrecognised error is all that is known", isClueless, replace, true},
	{FatalLine, "a fatal last line says more than lines that decide nothing", isUndecided, replace, true},
	{Sealed, "a line states why members are sealed", hasProven("sealed"), blameNodes, true},
	{Sealed, "a line proves another cause", hasProvenFault, mention, false},
	{Sealed, "sealed members explain their absence", always, seal, true},
	{NoLeaderStatus, "a later status output outranks an all-clear", isCalm, replace, true},
	{NeverJoined, "the missing voter has never started", missesClaimedNodes, explain, true},
	{AllLed, "the logs end during a start that has since finished", isAtStart, finishStart, true},
	{AllLed, "every voter has a leader after the incident", isAboutAbsence, recovery, true},
	{Responding, "a member that responds is not down", blamesOnlyClaimedNodes, explain, true},
	{SlowMetrics, "metrics tell why requests are slow", isSlowdown, replaceSlowdown, true},
	{SlowMetrics, "a slow disk or link is the only finding", hasNoFinding, replace, true},
	{SlowMetrics, "a slow disk or link explains unstable leadership", isExplainedByLatency, explainByLatency, true},
	{SlowMetrics, "the logs show another fault", always, mention, false},
	{NormalMetrics, "metrics narrow down a slowdown", isSlowdown, narrowSlowdown, false},
	{NormalMetrics, "partial metrics are no all-clear", isOfMetricsAlone, replace, true},
	{DataRisk, "lost or diverged data comes first", always, putRiskFirst, true},
	{Forced, "a forced start explains removed members", hasCause("member-removed"), explain, true},
	{Reverted, "the writes made after the reset are left behind", always, mention, false},
	{Damage, "the logs prove another cause", hasCauseBesideDamage, mention, false},
	{Damage, "damaged data explains the incident", isTrouble, explain, true},
	{Damage, "damaged data is the only finding", always, replace, true},
	{Unread, "an unread log forbids an all-clear", isHealthy, replace, true},
	{CutLines, "truncated lines forbid an all-clear", isFine, doubtHealth, true},
	{CutLines, "truncated lines may hide the cause", always, weaken, false},
}

func findRule(p *pair) *rule {
	if i := slices.IndexFunc(precedence, func(r rule) bool { return r.basis == p.claim.Basis && r.when(p) }); i >= 0 {
		return &precedence[i]
	}
	return nil
}

func (p *pair) cause() string { return deref(p.best.Cause) }

func always(*pair) bool      { return true }
func isFine(p *pair) bool    { return p.best.State == raftdiag.Fine }
func isCalm(p *pair) bool    { return IsCalm(&p.best.Answer) }
func isTrouble(p *pair) bool { return IsTrouble(&p.best.Answer) }
func isHealthy(p *pair) bool {
	return p.group.Verdict == raftdiag.Healthy && !isTrouble(p) && p.best.Basis != UnknownError
}

func isAtStart(p *pair) bool { return p.best.IsAtStart && p.best.Cause == nil }

func isClueless(p *pair) bool {
	return p.best.Basis == LogEnd && p.best.State == raftdiag.Open && p.best.Cause == nil
}

// isUndecided reports whether the messages and states show neither a fault nor a commit.
func isUndecided(p *pair) bool {
	isOpen := p.best.State == raftdiag.Open || isFine(p) && !SeesCommits(p.group)
	return isOpen && p.best.Basis == Episodes && len(p.group.Violations) == 0
}

func hasCause(name string) func(*pair) bool {
	return func(p *pair) bool { return isTrouble(p) && p.cause() == name }
}

func hasProven(name string) func(*pair) bool {
	return func(p *pair) bool { return p.best.Basis == LogEnd && hasCause(name)(p) && isProven(&p.best.Answer) }
}

func hasProvenFault(p *pair) bool {
	return p.best.Basis == LogEnd && isTrouble(p) && isProven(&p.best.Answer) && !isAboutAbsence(p)
}

func hasCauseBesideDamage(p *pair) bool {
	isCompatible := p.cause() == "log-corrupt" || p.cause() == "node-down"
	return isTrouble(p) && !isCompatible && (p.best.Certainty == raftdiag.Proven || causes.Has(p.cause(), causes.LacksQuorum))
}

// isAboutAbsence reports whether all that the logs show is that nodes or a leader are missing.
func isAboutAbsence(p *pair) bool {
	switch cause := p.cause(); {
	case p.best.Basis != LogEnd || isCalm(p) || cause == "packet-loss":
		return false
	case cause == "" || cause == "quota-exceeded":
		return !isTrouble(p)
	default:
		return cause == "sealed" || causes.Has(cause, causes.EndsProcess|causes.LacksQuorum|causes.LooksLikeDown)
	}
}

func missesClaimedNodes(p *pair) bool {
	isBlamed := slices.Contains(CauseNodes(&p.best.Answer), p.claim.CauseNodes[0])
	return isTrouble(p) && isAboutAbsence(p) && (isBlamed || causes.Has(p.cause(), causes.LacksQuorum))
}

func blamesOnlyClaimedNodes(p *pair) bool {
	isGuess := isTrouble(p) && isAboutAbsence(p) && causes.Has(p.cause(), causes.NodeIsDown) && p.best.Certainty != raftdiag.Proven
	return isGuess && slices.Equal(CauseNodes(&p.best.Answer), p.claim.CauseNodes)
}

func replace(p pair) Claim { return p.claim }

// explain keeps the state, and takes the claim's cause.
func explain(p pair) Claim {
	a, c := p.best, p.claim
	a.Basis, a.Cause, a.CauseNodes, a.Certainty, a.Because = c.Basis, c.Cause, c.CauseNodes, c.Certainty, c.Because
	a.Proof, a.Steps, a.Unknown = slices.Concat(c.Proof, a.Proof[:min(len(a.Proof), 1)]), c.Steps, nil
	return a
}

func blameNodes(p pair) Claim {
	p.best.CauseNodes = p.claim.CauseNodes
	return p.best
}

func mention(p pair) Claim {
	p.best.Also = append(slices.Clip(p.best.Also), cmp.Or(p.claim.Because, p.claim.Headline))
	return p.best
}

// doubtHealth withdraws an all-clear that rests on truncated lines.
func doubtHealth(p pair) Claim {
	p.best.State, p.best.Headline = raftdiag.Open, "The lines of these logs are truncated, and the missing text may show a fault."
	return weaken(p)
}

// weaken makes a guess of a cause that no line states, since it may rest on an error text that is only truncated.
func weaken(p pair) Claim {
	if p.best.Unknown = slices.Concat(p.claim.Unknown, p.best.Unknown); p.best.Cause != nil && p.best.Certainty == raftdiag.Likely {
		p.best.Certainty = raftdiag.Possible
	}
	return p.best
}

func seal(p pair) Claim {
	if isTrouble(&p) {
		p.claim.Since, p.claim.FailurePoint = p.best.Since, p.best.FailurePoint
	}
	if p.best.State == raftdiag.Down && p.best.Basis == LogEnd {
		p.claim.State = raftdiag.Down
	}
	return p.claim
}

func finishStart(p pair) Claim {
	p.claim.State, p.claim.Until, p.claim.Headline = raftdiag.Fine, nil, "The logs end during startup."
	return p.claim
}

// recovery ends the incident of the logs, and keeps its cause unless that is a guess.
func recovery(p pair) Claim {
	a, past := p.claim, p.best
	a.Nodes, a.Since, a.FailurePoint, a.Episode = past.Nodes, past.Since, past.FailurePoint, past.Episode
	a.Proof = slices.Concat(past.Proof[:min(len(past.Proof), 1)], a.Proof)
	if past.Cause != nil && past.Certainty != raftdiag.Possible {
		a.Cause, a.CauseNodes, a.Certainty = past.Cause, past.CauseNodes, past.Certainty
		a.Because = SayPastCause(p.group, *a.Cause, CauseNodes(&a.Answer))
	}
	return a
}

// putRiskFirst takes the claim, and keeps an outage beside it.
func putRiskFirst(p pair) Claim {
	a, outage := p.claim, p.best
	if a.Since = cmp.Or(a.Since, outage.Since); outage.State == raftdiag.Down {
		a.State, a.Scope, a.FailurePoint, a.Also = raftdiag.Down, outage.Scope, outage.FailurePoint, []string{outage.Headline}
	}
	return a
}
