package model

// A LastError is the last fatal or storage error of a node, or the last error of an input in which nothing was recognised.
type LastError struct {
	Line Quote `json:"line"` // the line that reports it

	// Message is the whole message with its reason, which may be on a later line; for inputs, and for the group of the report's answer.
	Message string `json:"message,omitempty"`

	IsCrash bool `json:"crash,omitempty"` // it is a panic or a crash that a runtime has printed

	Means string   `json:"means,omitempty"` // what raftdiag explain knows about it, in whole sentences; for inputs only
	Step  string   `json:"step,omitempty"`  // what to do about it first, in whole sentences; for inputs only
	Run   []string `json:"run,omitzero"`    // the read-only commands of that step
}

// A LoggedRole is the last role that a member's log states.
type LoggedRole struct {
	// Role is leader, follower, candidate or pre-candidate; or leaderless, started, stopped or failed: it has logged no role since it lost
	// its leader, started, shut down or logged a fatal error.
	Role       string   `json:"role"`
	Term       uint64   `json:"term,omitempty"`     // the term of that role; absent if no line prints it
	IsReplaced bool     `json:"replaced,omitempty"` // it is a leader, and another member was elected in a later term
	Since      LineTime `json:"since"`              // the first line that shows it
}
