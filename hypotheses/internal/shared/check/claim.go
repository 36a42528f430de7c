package check

import (
	"cmp"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A Basis is the evidence on which a claim rests. Claims are weighed in this order.
type Basis uint8

// The bases.
const (
	Episodes       Basis = iota // the group's episodes and violations: Raft messages and status outputs
	LogEnd                      // the conditions that are open at the end of logs without messages
	LibraryLog                  // openraft's own log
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

// kindOf returns how a cause on this basis is known, where its judge does not say.
func (b Basis) kindOf(cause string, certainty model.Certainty) model.CauseKind {
	isMeasured := b == SlowMetrics || b == DataRisk || b == Damage || b == Responding

	switch {
	case certainty == model.Possible:
		return model.InferredCause
	case isMeasured:
		return model.ProvenCause
	case b == LibraryLog && !causes.Has(cause, causes.IsInferred): // the library logs the error of each call
		return model.StatedCause
	case certainty == model.Likely && causes.Has(cause, causes.FromSymptoms):
		return model.InferredCause
	}
	return model.StatedCause
}

// A Claim is what one judge states about the end of a group's logs. A claim without a state offers only a cause.
type Claim struct {
	model.Answer
	Basis     Basis
	IsExit    bool // its error has ended a program, and so concerns an author too
	IsAtStart bool // its lines are those of a node that is starting
}

// NewClaim returns the result that claims a about the end of the logs. It is proven and about single
// nodes unless a says otherwise.
func NewClaim(basis Basis, a model.Answer) *Result {
	a.Scope, a.Certainty = cmp.Or(a.Scope, model.NodeScope), cmp.Or(a.Certainty, model.Proven)
	if a.Cause != nil && a.CauseKind == "" {
		a.CauseKind = basis.kindOf(*a.Cause, a.Certainty)
	}

	r := &Result{Claim: &Claim{Answer: a, Basis: basis}, Says: strings.TrimSuffix(cmp.Or(a.Headline, a.Because), ".")}
	if a.State == model.Impaired {
		r.State = Impaired
	}
	if len(a.Proof) > 0 {
		r.From = Moment{Time: a.Since, Line: &model.Where{Source: a.Proof[0].Source, Line: a.Proof[0].Line}}
	}

	if a.Cause != nil {
		doc, _ := catalogue.Lookup(*a.Cause)
		r.SetCauses([]model.Cause{{Name: *a.Cause, Nodes: append([]string{}, a.CauseNodes...), Summary: doc.Title, Remedy: doc.Remedy,
			Evidence: append([]model.Quote{}, a.Proof...), Proven: a.Certainty == model.Proven, Suggested: a.Certainty == model.Possible,
			Kind: a.CauseKind}})
	}
	return r
}

// Endings holds, by group name, the results that make a claim about the end of the group's logs.
type Endings map[string][]*Result

// FindLogEnd returns the claim of the server logs about a group, or nil.
func (e Endings) FindLogEnd(group string) *Result {
	if list := e[group]; len(list) > 0 && list[0].Claim.Basis == LogEnd {
		return list[0]
	}
	return nil
}
