package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
)

// The results of the rows of precedence. Those about metrics are in choose_metrics.go.

func replace(p pair) adapted { return p.claim }

// explain keeps the state, and takes the claim's cause.
func explain(p pair) adapted {
	a, c := p.best, p.claim
	a.Basis = c.Basis
	takeCause(&a.Answer, &c.Answer)
	a.Because = c.Because

	// One line of the former proof stays, to show the state.
	a.Proof = slices.Concat(c.Proof, a.Proof[:min(len(a.Proof), 1)])
	a.Steps = c.Steps
	a.Unknown = nil
	return a
}

func blameNodes(p pair) adapted {
	p.best.CauseNodes = p.claim.CauseNodes
	return p.best
}

// mention keeps the answer, and lists the claim among the other problems.
func mention(p pair) adapted {
	p.best.Also = append(slices.Clip(p.best.Also), cmp.Or(p.claim.Because, p.claim.Headline))
	return p.best
}

// doubtHealth withdraws an all-clear that rests on truncated lines.
func doubtHealth(p pair) adapted {
	p.best.State = model.Open
	p.best.Headline = "The lines of these logs are truncated, and the missing text may show a fault."
	return weaken(p)
}

// weaken lowers a likely cause to possible, since truncation may have removed the text that contradicts it.
func weaken(p pair) adapted {
	p.best.Unknown = slices.Concat(p.claim.Unknown, p.best.Unknown)
	if p.best.Cause != nil && p.best.Certainty == model.Likely {
		p.best.Certainty = model.Possible
	}
	return p.best
}

// seal takes the claim that members are sealed, with the start and the severity of the incident that the logs show.
func seal(p pair) adapted {
	if isFailing(&p) {
		p.claim.Since, p.claim.FailurePoint = p.best.Since, p.best.FailurePoint
	}
	if p.best.State == model.Down && p.best.Basis == check.LogEnd {
		p.claim.State = model.Down
	}
	return p.claim
}

func finishStart(p pair) adapted {
	p.claim.State = model.Fine
	p.claim.Until = nil
	p.claim.Headline = "The logs end during startup."
	return p.claim
}

// recovery ends the incident of the logs, and keeps its cause unless that is a guess.
func recovery(p pair) adapted {
	a, past := p.claim, p.best
	a.Nodes = past.Nodes
	a.Since = past.Since
	a.FailurePoint = past.FailurePoint
	a.Episode = past.Episode
	a.Proof = slices.Concat(past.Proof[:min(len(past.Proof), 1)], a.Proof)

	if past.Cause != nil && past.Certainty != model.Possible {
		takeCause(&a.Answer, &past.Answer)
		a.Because = answer.SayPastCause(p.group, *a.Cause, answer.CauseNodes(&a.Answer))
	}
	return a
}

// putRiskFirst takes the claim, and keeps an outage beside it.
func putRiskFirst(p pair) adapted {
	a, outage := p.claim, p.best
	a.Since = cmp.Or(a.Since, outage.Since)
	if outage.State == model.Down {
		a.State = model.Down
		a.Scope = outage.Scope
		a.FailurePoint = outage.FailurePoint
		a.Also = []string{outage.Headline}
	}
	return a
}
