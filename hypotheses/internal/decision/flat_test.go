package decision

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
)

// A flatClaim is a claim in the fields of an answer, which are shorter to write in a case.
type flatClaim struct {
	model.Answer
	Basis             check.ClaimSource
	IsExit, IsAtStart bool
}

func (f *flatClaim) findings() *model.Findings { return facts.FindingsOf(&f.Answer) }

func (f *flatClaim) claim() check.Claim {
	return check.Claim{Findings: *f.findings(), Source: f.Basis, IsExit: f.IsExit, IsAtStart: f.IsAtStart}
}

// flatten returns the answer that some findings give by themselves.
func flatten(g *model.Group, found model.Findings) *model.Answer {
	found.Symptom = cmp.Or(found.Symptom, &model.StateFinding{})
	return answer.NewSource(&model.Report{}).Choose(answer.Input{Group: g, Logs: found})
}
