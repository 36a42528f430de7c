package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// The results of the rows of precedence. Each chooses among the findings of the best claim so far and those of the new one. A few state
// what only both together show, as a finding of their own.

func replace(p pair) check.Claim { return p.claim }

// withFindings returns a claim of the same source with other findings.
func withFindings(c check.Claim, found model.Findings) check.Claim {
	return check.Claim{Findings: found, Source: c.Source, Data: c.Data, IsExit: c.IsExit, IsAtStart: c.IsAtStart}
}

// withOthers returns a claim with other findings beside its symptom.
func withOthers(c check.Claim, others []model.Finding) check.Claim {
	rest := model.Findings{Others: others, Limits: c.Limits, Deviations: c.Deviations}
	return withFindings(c, choice(c.Symptom, c.Cause, c.Support, &rest))
}

// withLimits returns a claim with some limits before its own.
func withLimits(c check.Claim, limits []string) check.Claim {
	rest := model.Findings{Others: c.Others, Limits: slices.Concat(limits, c.Limits), Deviations: c.Deviations}
	return withFindings(c, choice(c.Symptom, c.Cause, c.Support, &rest))
}

// duringIncident takes the new claim as a part of the incident that the best one shows.
func duringIncident(p pair, cause *model.CauseFinding) check.Claim {
	support := model.Support{Incident: cmp.Or(p.best.Support.Incident, p.best.Symptom)}
	return withFindings(p.claim, choice(p.claim.Symptom, cause, support, &p.claim.Findings))
}

// explain keeps the symptom, and takes the claim's cause.
func explain(p pair) check.Claim { return explainBy(p, p.claim.Cause) }

func explainBy(p pair, cause *model.CauseFinding) check.Claim {
	found := choice(p.best.Symptom, cause, model.Support{Incident: p.best.Support.Incident}, &model.Findings{Others: p.best.Others})
	return check.Claim{Findings: found, Source: p.claim.Source, Data: p.best.Data, IsExit: p.best.IsExit, IsAtStart: p.best.IsAtStart}
}

// explainByLatency keeps the symptom. The cause is only likely, since the metrics do not show what the latency led to.
func explainByLatency(p pair) check.Claim {
	slow := &p.claim
	cause := check.NewCause(slow.CauseName(), slow.Cause.Basis, slow.Symptom.Summary, slow.Suspects(), slow.Lines())
	cause.Certainty, cause.Steps = model.Likely, slow.Steps()
	return explainBy(p, cause)
}

// mention keeps the best claim, and lists the new one among the other findings.
func mention(p pair) check.Claim {
	f := generic.Deref(p.claim.Cause).Finding
	if f.Summary == "" {
		f = p.claim.Symptom.Finding
	}
	return withOthers(p.best, append(slices.Clip(p.best.Others), f))
}

// doubtHealth leaves out an all-clear that rests on truncated lines.
func doubtHealth(p pair) check.Claim {
	doubt := choice(findDoubt(&p.best.Findings, "truncated", nil, false), nil, model.Support{}, &p.best.Findings)
	return withLimits(withFindings(p.best, doubt), p.claim.Limits)
}

// doubtCause makes a likely cause only possible, since truncation may have removed the text that contradicts it.
func doubtCause(p pair) check.Claim {
	best := p.best
	if p.cause() != "" && best.Certainty() == model.Likely {
		best = withFindings(best, atMost(&best.Findings, model.Possible))
	}
	return withLimits(best, p.claim.Limits)
}

// seal takes the claim that members are sealed. The logs may show since when, and that writes fail.
func seal(p pair) check.Claim {
	// Episodes may be down for the same outputs, and the claim has counted the voters in those.
	isDownByEpisodes := p.best.State() == model.Down && p.best.Source != check.LogEnd
	if !isFailing(&p) || isDownByEpisodes {
		return p.claim
	}
	return duringIncident(p, p.claim.Cause)
}

// finishStart finds no incident in logs that end during a start, if a later status output shows a leader.
func finishStart(p pair) check.Claim {
	led := p.claim.Symptom
	symptom := check.NewSymptom(model.Fine, model.ObservedBasis, "The logs end during startup.", nil, led.Lines)
	symptom.Scope, symptom.Detail = model.ClusterScope, led.Detail
	return withFindings(p.claim, model.Findings{Symptom: symptom})
}

// recovery ends the incident of the logs, and says what its cause was unless that is a guess.
func recovery(p pair) check.Claim {
	past := &p.best
	if p.cause() == "" || past.Certainty() == model.Possible {
		return duringIncident(p, nil)
	}

	lines, says := past.Lines(), answer.SayPastCause(p.group, p.cause(), past.Suspects())
	cause := check.NewCause(p.cause(), past.Cause.Basis, says, past.Cause.Nodes, lines[:min(len(lines), 1)])
	cause.Certainty = past.Certainty()
	return duringIncident(p, cause)
}

// putRiskFirst takes the claim, and keeps an outage beside it.
func putRiskFirst(p pair) check.Claim {
	if p.best.State() != model.Down {
		return p.claim
	}
	return withOthers(duringIncident(p, p.claim.Cause), []model.Finding{p.best.Symptom.Finding})
}

// replaceSlowdown takes the claim of the metrics, and keeps the symptom that the logs show beside it.
func replaceSlowdown(p pair) check.Claim {
	logs := &p.best
	hasUnexplainedLines := p.cause() == "" && len(logs.Lines()) > 0
	hasCurrentClaim := logs.Symptom.Claim != nil && logs.Symptom.Claim.Kind != model.ClaimCeased
	isSymptom := logs.State() == model.Impaired || hasCurrentClaim || hasUnexplainedLines
	isSameCause := logs.IsProven() && p.cause() == p.claim.CauseName()

	others := slices.Concat(p.claim.Others, logs.Others)
	if isSymptom && !isSameCause {
		others = slices.Insert(others, 0, logs.Symptom.Finding)
	}
	return withOthers(p.claim, others)
}

// narrowSlowdown lists the metrics, and leaves out a guess at a disk that was measured. The claim's nodes are those with a normal disk.
func narrowSlowdown(p pair) check.Claim {
	// Beside logs, the metrics have no symptom of their own.
	metrics := generic.Deref(p.claim.Cause).Finding
	if p.claim.Symptom != nil {
		metrics = p.claim.Symptom.Finding
	}

	found, nodes := p.best.Findings, p.best.Suspects()
	isUnmeasured := func(n string) bool { return !slices.Contains(metrics.Nodes, n) }
	if p.cause() == causes.SlowDisk && len(nodes) > 0 && !slices.ContainsFunc(nodes, isUnmeasured) {
		found = withoutCause(&found)
	}

	support := found.Support
	support.Checks = p.claim.Steps()
	rest := model.Findings{Others: append(slices.Clip(found.Others), metrics), Limits: p.claim.Limits}
	return withFindings(p.best, choice(found.Symptom, found.Cause, support, &rest))
}
