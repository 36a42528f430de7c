package stored

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// listClaims returns a claim for the most serious risk, or else claims for any forced start, reverted reset and corruption.
// isMismatch is true if the logs end with members that reject each other's cluster IDs.
func (s *replicaSet) listClaims(isMismatch bool) (results []*check.Result) {
	copyFirst := []model.AnswerStep{answer.CopyFirst()}
	if risk := s.findRisk(isMismatch); risk != nil {
		a := model.Answer{State: model.Impaired, Scope: model.ClusterScope,
			Nodes: risk.Nodes, Headline: risk.Headline, Since: risk.Since,
			Cause: &risk.Cause, CauseNodes: risk.Nodes, Certainty: risk.Certainty, Because: risk.Because, Proof: risk.Proof,
			Data: risk.Data, Steps: copyFirst, Unsafe: risk.Violation != ""}

		if risk.Now != "" {
			a.Steps[0].Says += " " + risk.Now
		}

		for _, says := range risk.Then {
			a.Steps = append(a.Steps, model.AnswerStep{Says: says, Run: []string{}})
		}

		r := check.NewClaim(check.DataRisk, a)
		if a.Unsafe {
			r.Breaks = &model.Violation{Name: risk.Violation, Nodes: r.Causes[0].Nodes, Summary: r.Says, Evidence: slices.Clone(a.Proof),
				Unsafe: true, Remedy: answer.CopyFirst().Says}
		}
		return []*check.Result{r}
	}

	if nodes, proof := s.findForced(); len(nodes) > 0 {
		results = append(results, check.NewClaim(check.Forced, model.Answer{Cause: new(causes.ForcedNewCluster),
			CauseNodes: nodes, Proof: proof,
			Because: phrase.Subject(nodes) + " was forced to form a new cluster, which removed the other members.", Steps: copyFirst}))
	}
	if nodes := s.filter(func(n *node) bool { return n.hasReverted }); len(nodes) > 0 {
		results = append(results, check.NewClaim(check.Reverted, model.Answer{Because: subject(nodes...) +
			" ran on another data directory before returning to the previous one. Any writes from that time exist only in the other directory."}))
	}

	if nodes, says, proof := s.findDamage(); len(nodes) > 0 {
		results = append(results, check.NewClaim(check.Damage, model.Answer{State: model.Impaired, Nodes: nodes,
			Headline: "The stored data of " + phrase.Nodes(nodes) + " is corrupt.",
			Cause:    new(causes.LogCorrupt), CauseNodes: nodes, Because: says, Proof: proof, Steps: copyFirst,
			Unknown: []string{"Files that a running server wrote to while they were read or copied can look corrupt."}}))
	}
	return results
}
