package check

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// A ClaimSource is the evidence on which a claim rests. Claims are weighed in this order.
type ClaimSource uint8

// The sources.
const (
	Episodes       ClaimSource = iota // the group's episodes and violations: Raft messages and status outputs
	LogEnd                            // the conditions that are open at the end of logs without messages
	LibraryLog                        // openraft's own log
	Directories                       // data directories without logs
	UnknownError                      // an error that no rule recognises, after the last sign of health
	FatalLine                         // a log in an unknown format ends with a fatal error
	Sealed                            // status outputs: members are sealed
	NoLeaderStatus                    // status outputs: members have no leader
	NeverJoined                       // status outputs: a voter has never started
	AllLed                            // status outputs: every voter has a leader after the incident
	Responding                        // status outputs: members respond during the incident
	SlowMetrics                       // metrics: a disk or a link is slow
	NormalMetrics                     // metrics: what they measure is not slow
	DataRisk                          // data is lost, diverged or overwritten
	Forced                            // a member was forced to form a new cluster
	Reverted                          // members are back on their data directory after a reset
	Damage                            // a data directory is damaged
	Unread                            // much of a log was not understood
	CutLines                          // the lines of a log are truncated
)

// A Claim is what one judge states about the end of a group's logs. A claim without a symptom offers only a cause or a limit.
//
// A cause without a rule has a sentence, but no name in the catalogue.
type Claim struct {
	model.Findings
	Source    ClaimSource
	Data      *model.Data // whose data to keep, if the claim is about a risk to it
	IsExit    bool        // its error has ended a program, and so concerns an author too
	IsAtStart bool        // its lines are those of a node that is starting
}

// NewSymptom returns a proven symptom of single nodes.
func NewSymptom(state model.AnswerState, basis model.Basis, summary string, nodes []string, lines []model.Quote) *model.StateFinding {
	return &model.StateFinding{Finding: model.Finding{Basis: basis, Nodes: nodes, Summary: summary, Lines: lines},
		State: state, Scope: model.NodeScope, Certainty: model.Proven}
}

// NewCause returns a proven cause. summary is empty if the symptom states it.
func NewCause(name string, basis model.Basis, summary string, nodes []string, lines []model.Quote) *model.CauseFinding {
	return &model.CauseFinding{Finding: model.Finding{Rule: name, Basis: basis, Nodes: nodes, Summary: summary, Lines: lines},
		Certainty: model.Proven}
}

// DescribeCause returns a cause of the catalogue as an episode lists it.
func DescribeCause(name string, basis model.Basis, certainty model.Certainty, nodes []string, lines []model.Quote) model.Cause {
	doc, _ := catalogue.Lookup(name)
	return model.Cause{Name: name, Nodes: append([]string{}, nodes...), Summary: doc.Title, Remedy: doc.Remedy, Evidence: lines,
		Proven: certainty == model.Proven, Suggested: certainty == model.Possible, Kind: basis.Kind()}
}

// NewClaim returns the result that claims f about the end of the logs.
func NewClaim(source ClaimSource, f model.Findings) *Result {
	symptom, cause := generic.Deref(f.Symptom), generic.Deref(f.Cause)
	r := &Result{Claim: &Claim{Findings: f, Source: source}, Says: cmp.Or(symptom.Summary, cause.Summary)}
	if symptom.State == model.Impaired {
		r.State = Impaired
	}

	lines := r.Claim.Lines()
	if len(lines) > 0 {
		r.From = Moment{Time: symptom.Since, Line: &model.Where{Source: lines[0].Source, Line: lines[0].Line}}
	}
	if cause.Rule != "" {
		r.SetCauses([]model.Cause{DescribeCause(cause.Rule, cause.Basis, cause.Certainty, cause.Nodes, lines)})
	}
	return r
}

// Endings holds, by group name, the results that make a claim about the end of the group's logs.
type Endings map[string][]*Result

// FindLogEnd returns the claim of the server logs about a group, or nil.
func (e Endings) FindLogEnd(group string) *Result {
	if list := e[group]; len(list) > 0 && list[0].Claim.Source == LogEnd {
		return list[0]
	}
	return nil
}
