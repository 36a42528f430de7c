package check

import (
	"cmp"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/internal/answer"
)

// NewClaim returns the result that claims a about the end of the logs. It is proven and about single
// nodes unless a says otherwise.
func NewClaim(basis answer.Basis, a raftdiag.Answer) *Result {
	a.Scope, a.Certainty = cmp.Or(a.Scope, raftdiag.NodeScope), cmp.Or(a.Certainty, raftdiag.Proven)
	r := &Result{Claim: &answer.Claim{Answer: a, Basis: basis}, Says: strings.TrimSuffix(cmp.Or(a.Headline, a.Because), ".")}
	if a.State == raftdiag.Impaired {
		r.State = Impaired
	}
	if len(a.Proof) > 0 {
		r.From = Moment{Time: a.Since, Line: &raftdiag.Where{Source: a.Proof[0].Source, Line: a.Proof[0].Line}}
	}
	if a.Cause != nil {
		doc, _ := catalogue.Lookup(*a.Cause)
		r.SetCauses([]raftdiag.Cause{{Name: *a.Cause, Nodes: append([]string{}, a.CauseNodes...), Summary: doc.Title, Remedy: doc.Remedy,
			Evidence: append([]raftdiag.Quote{}, a.Proof...), Proven: a.Certainty == raftdiag.Proven, Suggested: a.Certainty == raftdiag.Possible}})
	}
	return r
}

// Endings holds, by group name, the results that make a claim about the end of the group's logs.
type Endings map[string][]*Result

// FindLogEnd returns the claim of the server logs about a group, or nil.
func (e Endings) FindLogEnd(group string) *Result {
	if list := e[group]; len(list) > 0 && list[0].Claim.Basis == answer.LogEnd {
		return list[0]
	}
	return nil
}
