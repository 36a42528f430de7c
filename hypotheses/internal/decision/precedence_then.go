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

// The results of the rows of precedence. Each takes some findings from the best claim so far and some from the new one. Where both have a
// part of the symptom, it returns a new symptom, and leaves theirs as they are.

func replace(p pair) check.Claim { return p.claim }

// withFindings returns a claim of the same source with other findings.
func withFindings(c check.Claim, found model.Findings) check.Claim {
	return check.Claim{Findings: found, Source: c.Source, Data: c.Data, IsExit: c.IsExit, IsAtStart: c.IsAtStart}
}

// withOthers returns a claim with other findings beside its symptom.
func withOthers(c check.Claim, others []model.Finding) check.Claim {
	return withFindings(c, model.Findings{Symptom: c.Symptom, Cause: c.Cause, Others: others, Limits: c.Limits, Deviations: c.Deviations})
}

// withLimits returns a claim with some limits before its own.
func withLimits(c check.Claim, limits []string) check.Claim {
	return withFindings(c, model.Findings{Symptom: c.Symptom, Cause: c.Cause, Others: c.Others, Limits: slices.Concat(limits, c.Limits),
		Deviations: c.Deviations})
}

// explain keeps the symptom, and takes the claim's cause.
func explain(p pair) check.Claim {
	c := p.claim.Cause
	return explainBy(p, c.Summary, c.Certainty)
}

func explainBy(p pair, says string, certainty model.Certainty) check.Claim {
	c := p.claim.Cause
	cause := &model.CauseFinding{Certainty: certainty, Steps: p.claim.Steps(),
		Finding: model.Finding{Rule: c.Rule, Basis: c.Basis, Nodes: c.Nodes, Summary: says, Lines: p.claim.Lines()}}

	// The other lines and the steps were for the cause that the logs suggested.
	symptom, lines := *p.best.Symptom, p.best.Lines()
	symptom.Lines, symptom.Steps = lines[:min(len(lines), 1)], nil

	return check.Claim{Findings: model.Findings{Symptom: &symptom, Cause: cause, Others: p.best.Others},
		Source: p.claim.Source, Data: p.best.Data, IsExit: p.best.IsExit, IsAtStart: p.best.IsAtStart}
}

// blameNodes keeps the cause, and takes the nodes that the claim has for it.
func blameNodes(p pair) check.Claim {
	cause := *p.best.Cause
	cause.Nodes = p.claim.Cause.Nodes
	return withFindings(p.best, replaced(&p.best.Findings, p.best.Symptom, &cause))
}

// mention keeps the best claim, and lists the new one among the other findings.
func mention(p pair) check.Claim {
	f := generic.Deref(p.claim.Cause).Finding
	if f.Summary == "" {
		f = p.claim.Symptom.Finding
	}
	return withOthers(p.best, append(slices.Clip(p.best.Others), f))
}

// doubtHealth withdraws an all-clear that rests on truncated lines.
func doubtHealth(p pair) check.Claim {
	symptom := *p.best.Symptom
	symptom.State, symptom.Basis = model.Open, model.InferredBasis
	symptom.Summary = "The lines of these logs are truncated, and the missing text may show a fault."
	return weaken(pair{p.group, withFindings(p.best, replaced(&p.best.Findings, &symptom, p.best.Cause)), p.claim})
}

// weaken lowers a likely cause to possible, since truncation may have removed the text that contradicts it.
func weaken(p pair) check.Claim {
	cause := p.best.Cause
	if p.cause() != "" && cause.Certainty == model.Likely {
		cause = withCertainty(cause, model.Possible)
	}
	return withLimits(withFindings(p.best, replaced(&p.best.Findings, p.best.Symptom, cause)), p.claim.Limits)
}

// seal takes the claim that members are sealed, with the start and the severity of the incident that the logs show.
func seal(p pair) check.Claim {
	symptom := *p.claim.Symptom
	if isFailing(&p) {
		symptom.Since, symptom.Point = p.best.Symptom.Since, p.best.Symptom.Point
	}
	if p.best.State() == model.Down && p.best.Source == check.LogEnd {
		symptom.State = model.Down
	}
	return withFindings(p.claim, replaced(&p.claim.Findings, &symptom, p.claim.Cause))
}

func finishStart(p pair) check.Claim {
	symptom := *p.claim.Symptom
	symptom.State, symptom.Until, symptom.Summary = model.Fine, nil, "The logs end during startup."
	return withFindings(p.claim, replaced(&p.claim.Findings, &symptom, nil))
}

// recovery ends the incident of the logs, and keeps its cause unless that is a guess.
func recovery(p pair) check.Claim {
	symptom, past, lines := *p.claim.Symptom, p.best.Symptom, p.best.Lines()
	symptom.Nodes, symptom.Since, symptom.Point, symptom.Episode = past.Nodes, past.Since, past.Point, past.Episode
	first := lines[:min(len(lines), 1)]
	symptom.Lines = slices.Concat(first, symptom.Lines)

	var cause *model.CauseFinding
	if c := p.best.Cause; p.cause() != "" && c.Certainty != model.Possible {
		cause = &model.CauseFinding{Certainty: c.Certainty, Finding: model.Finding{Rule: c.Rule, Basis: c.Basis, Nodes: c.Nodes,
			Summary: answer.SayPastCause(p.group, c.Rule, p.best.Suspects()), Lines: first}}
	}
	return withFindings(p.claim, replaced(&p.claim.Findings, &symptom, cause))
}

// putRiskFirst takes the claim, and keeps an outage beside it.
func putRiskFirst(p pair) check.Claim {
	symptom, outage, others := *p.claim.Symptom, p.best.Symptom, p.claim.Others
	symptom.Since = cmp.Or(symptom.Since, outage.Since)
	if outage.State == model.Down {
		symptom.State, symptom.Scope, symptom.Point = model.Down, outage.Scope, outage.Point
		others = []model.Finding{outage.Finding}
	}
	return withOthers(withFindings(p.claim, replaced(&p.claim.Findings, &symptom, p.claim.Cause)), others)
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

// explainByLatency keeps the symptom. The cause is only likely, since the metrics do not show what the latency led to.
func explainByLatency(p pair) check.Claim { return explainBy(p, p.claim.Symptom.Summary, model.Likely) }

// narrowSlowdown adds the figures, and drops a guess at a disk that was measured. The claim's nodes are those with a normal disk.
func narrowSlowdown(p pair) check.Claim {
	// Beside logs, the metrics have no symptom of their own.
	figures := generic.Deref(p.claim.Cause).Finding
	if s := p.claim.Symptom; s != nil {
		figures = model.Finding{Basis: s.Basis, Nodes: s.Nodes, Summary: answer.JoinSentences(s.Summary, s.Detail), Lines: s.Lines}
	}

	symptom, cause := *p.best.Symptom, p.best.Cause
	isUnmeasured := func(n string) bool { return !slices.Contains(figures.Nodes, n) }
	if nodes := p.best.Suspects(); p.cause() == causes.SlowDisk && len(nodes) > 0 && !slices.ContainsFunc(nodes, isUnmeasured) {
		symptom.Certainty, symptom.Lines, symptom.Steps, cause = model.Proven, p.best.Lines(), p.best.Steps(), nil
	}

	if len(p.claim.Limits) == 0 {
		symptom.Claim = nil
		if cause == nil { // more scrapes would add nothing
			symptom.Steps = p.claim.Steps()
		}
	}
	return withFindings(p.best, model.Findings{Symptom: &symptom, Cause: cause, Others: append(slices.Clip(p.best.Others), figures), Limits: p.claim.Limits})
}

// withLimitedCause returns findings with as much of their cause as the member table and the state support.
func withLimitedCause(found *model.Findings, g *model.Group) model.Findings {
	cause := answer.LimitCause(g, found.Symptom, found.Cause)
	if cause != nil || found.Cause == nil {
		return replaced(found, found.Symptom, cause)
	}

	// A step that follows from a quoted line does not rest on the cause.
	symptom, steps := *found.Symptom, found.Steps()
	symptom.Certainty, symptom.Lines, symptom.Steps = model.Proven, found.Lines(), nil
	if len(steps) > 0 && steps[0].IsFromQuote {
		symptom.Steps = steps
	}
	return replaced(found, &symptom, nil)
}

// atEpisode returns findings whose symptom is the episode at an index, which may be nil.
func atEpisode(found *model.Findings, index *int) model.Findings {
	symptom := *found.Symptom
	symptom.Episode = index
	return replaced(found, &symptom, found.Cause)
}

// withoutSteps is for the findings of episodes that have no remedies yet. Their steps would precede the system's own.
func withoutSteps(found *model.Findings) model.Findings {
	symptom := *found.Symptom
	symptom.Steps = nil
	if found.Cause == nil {
		return replaced(found, &symptom, nil)
	}

	cause := *found.Cause
	cause.Steps = nil
	return replaced(found, &symptom, &cause)
}
