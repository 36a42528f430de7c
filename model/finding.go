package model

import (
	"cmp"
	"slices"
)

// A Basis says how the lines of a finding support it.
type Basis string

// The bases. All but the last are facts.
const (
	ObservedBasis Basis = "observed" // a line states it: a result in a journal or of a test, a crash, an error or a stack
	ProvenBasis   Basis = "proven"   // logged values show it
	AbsentBasis   Basis = "absent"   // a line was due and is missing, from a log that would have shown it
	InferredBasis Basis = "inferred" // the lines fit it, and may fit something else
)

// Kind returns how a cause with this basis is known.
func (b Basis) Kind() CauseKind {
	switch b {
	case ObservedBasis:
		return StatedCause
	case ProvenBasis, AbsentBasis:
		return ProvenCause
	case InferredBasis:
		return InferredCause
	}
	return ""
}

// Basis returns the basis of a cause of this kind that rests on lines which are present.
func (k CauseKind) Basis() Basis {
	switch k {
	case StatedCause:
		return ObservedBasis
	case ProvenCause:
		return ProvenBasis
	case InferredCause:
		return InferredBasis
	}
	return ""
}

// A Finding is one statement about a group, with the lines that show it.
//
// Invariant: nothing changes a finding once its judge has returned it.
type Finding struct {
	// Role is its part in the answer that lists it. symptom: the headline; cause: it explains the symptom; other: it is not known to be
	// related.
	//
	// A judge leaves it empty.
	Role FindingRole `json:"role"`

	Rule string `json:"rule,omitempty"` // the rule, cause or hypothesis, by a name that raftdiag explain knows; absent if it has none

	// Basis is how its lines support it. observed: a line states it; proven: logged values show it; absent: a line was due, and is missing
	// from a log that would have shown it; inferred: the lines only fit it.
	Basis Basis `json:"basis"`

	Nodes   []string `json:"nodes"`   // the nodes that it is about
	Summary string   `json:"summary"` // the statement, in whole sentences; empty for a cause that the symptom states
	Lines   []Quote  `json:"lines"`   // the lines that show it, strongest first
}

// A FindingRole is the part that a finding has in an answer.
type FindingRole string

// The roles.
const (
	SymptomRole FindingRole = "symptom"
	CauseRole   FindingRole = "cause"
	OtherRole   FindingRole = "other"
)

// A StateFinding is a symptom: a finding that shows the state of a group, or why that is not known.
type StateFinding struct {
	Finding
	State     AnswerState
	Scope     Scope
	Certainty Certainty // of the state
	IsUnsafe  bool

	Point   string // the hypothesis that holds; may be empty
	Episode *int   // its index among the episodes of the group; nil if it is none of them
	Claim   *Claim // what Summary states beyond the state; may be nil

	Clause      string // if Summary begins with the name of its hypothesis, the text after that name
	Requirement string // the rule of Raft that its hypothesis breaks, if no cause has a more exact one

	Since, Until *string // RFC 3339; nil if unknown, and Until while it lasts
	Detail       string  // figures, in whole sentences; may be empty
	History      string  // what happened before it, for a reader who is given no cause; may be empty

	Steps        []AnswerStep // what to do, whatever the cause
	Harmless     []Harmless   // lines that look alarming, and do not contradict it
	UnknownError *ErrorLine   // the unrecognised error that it is about; may be nil
}

// A CauseFinding is a finding that explains a symptom. Its lines and its steps leave an answer with it.
type CauseFinding struct {
	Finding
	Certainty   Certainty // that it is why the symptom occurs
	Possible    []string  // if it is only an observation, the causes that fit, each a clause
	Requirement string    // the rule of the Raft paper or of the library that is broken; may be empty
	Steps       []AnswerStep

	// Deviation is set if the cause is a rule that a program broke. Rule is then the cause of the catalogue that fits, and may be empty.
	Deviation *Deviation
}

// Findings are those that one judge makes about the end of a group's logs.
type Findings struct {
	Symptom *StateFinding // nil if the judge only offers a cause or a limit
	Cause   *CauseFinding // may be nil
	Others  []Finding     // further problems, which the cause does not explain
	Limits  []string      // what the logs do not show, in whole sentences

	Deviations []Deviation  // all the rules that a program broke, best first
	Pending    []Obligation // the work that was open when a traced test failed, if nothing explains that

	Support Support
}

// IsFailing reports whether the state is down or impaired.
func (f *Findings) IsFailing() bool { return f.State() == Down || f.State() == Impaired }

// IsAllClear reports whether the state is fine or recovered.
func (f *Findings) IsAllClear() bool { return f.State() == Fine || f.State() == Recovered }

// CauseName returns the name of the cause in the catalogue, or the empty string.
func (f *Findings) CauseName() string {
	if f.Cause == nil {
		return ""
	}
	return f.Cause.Rule
}

// Certainty returns that of the cause, or else that of the state.
func (f *Findings) Certainty() Certainty {
	switch {
	case f.Cause != nil:
		return f.Cause.Certainty.UpTo(f.Support.AtMost)
	case f.Symptom != nil:
		return f.Symptom.Certainty.UpTo(f.Support.AtMost)
	}
	return ""
}

// IsProven reports whether a cause of the catalogue is proven.
func (f *Findings) IsProven() bool { return f.CauseName() != "" && f.Certainty() == Proven }

// Suspects returns the nodes that a remedy is for: those of the cause, or else those of the symptom.
func (f *Findings) Suspects() []string {
	switch {
	case f.Cause != nil && len(f.Cause.Nodes) > 0:
		return f.Cause.Nodes
	case f.Symptom != nil:
		return f.Nodes()
	}
	return nil
}

// Lines returns the evidence of the cause and the symptom, strongest first.
func (f *Findings) Lines() []Quote {
	var ofCause, ofSymptom []Quote
	cause := cmp.Or(f.Cause, f.Support.LeftOut)
	if cause != nil {
		ofCause = cause.Lines
	}
	if f.Symptom != nil {
		ofSymptom = f.Symptom.Lines
	}

	switch {
	case len(ofCause) > 0 && cause.Deviation != nil: // a broken rule has the lines that explain it; the symptom's only show its effect
		return ofCause
	case len(withoutQuoted(ofCause, ofSymptom)) == 0: // the symptom's judge has put them in order
		return ofSymptom
	}
	return slices.Concat(ofCause, withoutQuoted(ofSymptom, ofCause))
}

func withoutQuoted(lines, quoted []Quote) []Quote {
	return slices.DeleteFunc(slices.Clone(lines), func(q Quote) bool {
		return slices.ContainsFunc(quoted, func(o Quote) bool { return o.Position() == q.Position() })
	})
}

// Steps returns those of the cause, and then those of the symptom.
func (f *Findings) Steps() []AnswerStep {
	if f.Cause == nil && len(f.Support.Checks) > 0 {
		return f.Support.Checks
	}

	var steps []AnswerStep
	if c := f.Cause; c != nil {
		steps = slices.Clone(c.Steps)

		// That step separates the possible causes, and any other would be for only one of them.
		if len(c.Possible) > 0 && len(steps) > 0 {
			return steps
		}
	}
	if f.Symptom != nil {
		steps = append(steps, f.Symptom.Steps...)
	}
	return steps
}

// ServerFindings are the findings of servers' logs, status outputs and stored data that have been weighed and verified.
type ServerFindings struct {
	Findings
	Withdrawn      []Claim      // those that the events did not support
	IsStartUnknown bool         // the logs do not show the state before the symptom
	Data           *Data        // may be nil
	Advice         []AnswerStep // the steps of the findings, with the system's remedies
}
