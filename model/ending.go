package model

// An Ending is how far a traced cluster had got when its run ended.
type Ending struct {
	Time      string  `json:"time"`       // of the failure: the start of the shutdown, or else the last line
	LastWrite *string `json:"last_write"` // when a proposed entry was last committed; null if the trace shows none

	IsHalted bool `json:"halted"` // the trace shows that the cluster could not have committed another write

	// SendError is an error of its transport that the program kept printing up to the failure.
	SendError *Quote `json:"send_error,omitempty"`

	Pending []Obligation `json:"pending"` // the open obligations, the oldest first
}

// An Obligation is work that was open at the end of a trace; it may just have been in flight.
type Obligation struct {
	Kind    ObligationKind `json:"kind"`    // the step that it waits for: election, proposal, ready, response, commit or apply
	Nodes   []string       `json:"nodes"`   // that owe the work, or wait for it
	Age     float64        `json:"age"`     // seconds for which it had been open
	Summary string         `json:"summary"` // a sentence that includes the age
	Proof   []Quote        `json:"proof"`   // the line that opened it

	Basis Basis `json:"-"` // from the proof that no line has met it
}

// An ObligationKind is the step that an obligation waits for.
type ObligationKind string

// The kinds, in the order of a write.
const (
	PendingElection ObligationKind = "election" // no running node is the leader
	PendingProposal ObligationKind = "proposal" // a forwarded proposal has no entry
	PendingReady    ObligationKind = "ready"    // a Ready is not taken, not advanced or not persisted
	PendingResponse ObligationKind = "response" // a request or a read has no response
	PendingCommit   ObligationKind = "commit"   // an entry is not committed
	PendingApply    ObligationKind = "apply"    // a committed entry is not applied
)
