package stored

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// listClaims returns a claim for the most serious risk, or else claims for any forced start, reverted reset and corruption.
// isMismatch is true if the logs end with members that reject each other's cluster IDs.
func (s *replicaSet) listClaims(isMismatch bool) (results []*check.Result) {
	if risk := s.findRisk(isMismatch); risk != nil {
		return []*check.Result{claimRisk(risk)}
	}

	if nodes, proof := s.findForced(); len(nodes) > 0 {
		says := phrase.Subject(nodes) + " was forced to form a new cluster, which removed the other members"
		cause := check.NewCause(causes.ForcedNewCluster, model.ObservedBasis, says+".", nodes, proof)
		cause.Steps = []model.AnswerStep{answer.CopyFirst()}
		results = append(results, check.NewClaim(check.Forced, says, model.Findings{Cause: cause}))
	}

	if nodes := s.filter(func(n *node) bool { return n.reversion != nil }); len(nodes) > 0 {
		says := say.Format("{} ran on another data directory before returning to the previous one. "+
			"Any writes from that time exist only in the other directory", subject(nodes...))
		var starts []model.Quote
		for _, n := range nodes {
			starts = append(starts, s.h.Quote(n.reversion, ""))
		}

		cause := check.NewCause("", model.ProvenBasis, says+".", listNames(nodes), starts)
		results = append(results, check.NewClaim(check.Reverted, says, model.Findings{Cause: cause}))
	}

	if nodes, says, proof := s.findDamage(); len(nodes) > 0 {
		headline := "The stored data of " + phrase.Nodes(nodes) + " is corrupt"
		symptom := check.NewSymptom(model.Impaired, model.ProvenBasis, headline+".", nodes, proof)
		cause := check.NewCause(causes.LogCorrupt, model.ProvenBasis, says, nodes, proof)
		cause.Steps = []model.AnswerStep{answer.CopyFirst()}
		results = append(results, check.NewClaim(check.Damage, headline, model.Findings{Symptom: symptom, Cause: cause,
			Limits: []string{"Files that a running server wrote to while they were read or copied can look corrupt."}}))
	}
	return results
}

func claimRisk(risk *dataRisk) *check.Result {
	symptom := check.NewSymptom(model.Impaired, model.ProvenBasis, risk.Headline+".", risk.Nodes, risk.Proof)
	symptom.Scope, symptom.Since, symptom.IsUnsafe = model.ClusterScope, risk.Since, risk.Violation != ""

	first := answer.CopyFirst()
	if risk.First != "" {
		first = model.AnswerStep{Says: risk.First, Run: []string{}}
	}
	if risk.Now != "" {
		first.Says += " " + risk.Now
	}

	cause := check.NewCause(risk.Cause, model.ProvenBasis, risk.Because, risk.Nodes, risk.Proof)
	cause.Certainty, cause.Steps = risk.Certainty, []model.AnswerStep{first}
	for _, says := range risk.Then {
		cause.Steps = append(cause.Steps, model.AnswerStep{Says: says, Run: []string{}})
	}

	r := check.NewClaim(check.DataRisk, risk.Headline, model.Findings{Symptom: symptom, Cause: cause})
	r.Claim.Data = risk.Data
	if symptom.IsUnsafe || risk.IsFault {
		r.Breaks = &model.Violation{Name: cmp.Or(risk.Violation, risk.Cause), Nodes: r.Causes[0].Nodes, Summary: r.Says,
			Evidence: slices.Clone(risk.Proof), Unsafe: symptom.IsUnsafe, Remedy: cmp.Or(risk.First, answer.CopyFirst().Says)}
	}
	return r
}
