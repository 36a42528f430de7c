package decision

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// requireCommits returns the claim that holds for logs without commits: no all-clear, if their pack names a setting that shows them.
// A program on such a library can elect a leader and never commit, without one warning. The verdict is unchanged. pack may be nil.
func requireCommits(claim *check.Claim, pack *systems.Pack) *check.Claim {
	if claim.State() != model.Fine || pack == nil || pack.ShowCommits == "" {
		return claim
	}

	const says = "No line shows a fault, but none that was read shows whether writes commit."
	calm := claim.Symptom
	symptom := check.NewSymptom(model.Open, calm.Basis, says, calm.Nodes, calm.Lines)
	symptom.Scope, symptom.Point, symptom.Harmless = calm.Scope, calm.Point, calm.Harmless
	symptom.Steps = []model.AnswerStep{{Says: "Run the program with " + pack.ShowCommits + ", and make a write.", Run: []string{}}}
	return &check.Claim{Findings: model.Findings{Symptom: symptom, Others: claim.Others}, Source: claim.Source}
}
