package model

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

	Since, Until *string // RFC 3339; nil if unknown, and Until while it lasts
	Detail       string  // figures, in whole sentences; may be empty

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
}

// Findings are those that one judge makes about the end of a group's logs.
type Findings struct {
	Symptom *StateFinding // nil if the judge only offers a cause or a limit
	Cause   *CauseFinding // may be nil
	Others  []Finding     // further problems, which the cause does not explain
	Limits  []string      // what the logs do not show, in whole sentences
}

// ServerFindings are the findings of servers' logs, status outputs and stored data that have been weighed and verified.
type ServerFindings struct {
	Findings
	Withdrawn      []Claim      // those that the events did not support
	IsStartUnknown bool         // the logs do not show the state before the symptom
	Data           *Data        // may be nil
	Advice         []AnswerStep // the steps of the findings, with the system's remedies
}
