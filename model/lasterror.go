package model

// A LastError is the error that someone would find at the end of a log: the last fatal or storage error of a node, or the
// last error of an input in which nothing was recognised.
type LastError struct {
	Line    Quote  `json:"line"`
	Message string `json:"message,omitempty"` // the whole message with its reason, which may be on a later line
	IsCrash bool   `json:"crash,omitempty"`   // it is a panic or a crash that a runtime has printed

	// These say in whole sentences what raftdiag explain knows about the error. They are set for an input only.
	Means string   `json:"means,omitempty"`
	Step  string   `json:"step,omitempty"`
	Run   []string `json:"run,omitzero"` // the read-only commands of Step
}

// A LoggedRole is the last line in which a member states its role.
type LoggedRole struct {
	// Role is leader, follower, candidate or pre-candidate. If the member has logged none since it lost its leader, started,
	// shut down or logged a fatal error, it is leaderless, started, stopped or failed.
	Role       string   `json:"role"`
	Term       uint64   `json:"term,omitempty"`     // 0 if no line prints it
	IsReplaced bool     `json:"replaced,omitempty"` // it is a leader, and another member was elected in a later term
	Since      LineTime `json:"since"`              // the first line that shows it
}
