package model

// A Scene is a timeline: the nodes, and their steps in order. It shows a deviation, a finding, a write, an election or a line.
type Scene struct {
	Nodes []SceneNode `json:"nodes"` // their states right after the offending step
	Steps []SceneStep `json:"steps"` // about twenty messages and the offending step, in order

	// These are set for a scene that is drawn from logs.

	Title  string      `json:"title,omitempty"`  // what a scene from logs is about, in whole sentences
	Moment string      `json:"moment,omitempty"` // when the nodes have their states, such as "after the marked line"
	Before []SceneNode `json:"before,omitzero"`  // the earlier states of the nodes that have lost entries by then
	Notes  []string    `json:"notes,omitzero"`   // sentences on the notation, and on what is left out

	// IsSecondary is set if it is about another finding than the headline's.
	IsSecondary bool `json:"secondary,omitempty"`
}

// A SceneNode is the state of one node, right after the offending step.
type SceneNode struct {
	Node string `json:"node"` // its name

	// Role is leader, candidate, follower or stopped; in logs also pre-candidate, or empty if unknown.
	Role string `json:"role"`

	Term         uint64       `json:"term"`               // its current term
	Log          []EntryRange `json:"log,omitzero"`       // the terms of its entries; absent if the trace does not show them
	Commit       uint64       `json:"commit"`             // its commit index
	CommitBefore uint64       `json:"commit_before"`      // its commit index before the step
	Injected     string       `json:"injected,omitempty"` // what the test did to it: disconnected or crashed

	// These are set for logs, which show less than a trace.

	IsTermUnknown   bool    `json:"term_unknown,omitempty"`   // no line shows its term
	IsCommitUnknown bool    `json:"commit_unknown,omitempty"` // no line shows its commit index, or that is -1
	IsEndUnknown    bool    `json:"end_unknown,omitempty"`    // it may have further entries
	Applied         *uint64 `json:"applied,omitempty"`        // its applied index, if a line shows it
	AsOf            *Where  `json:"as_of,omitempty"`          // its newest line up to that moment
	Time            string  `json:"time,omitempty"`           // the time of day of that line
}

// An EntryRange is a range of log entries of one term.
type EntryRange struct {
	First uint64  `json:"first"` // the first index
	Last  uint64  `json:"last"`  // the last index
	Term  *uint64 `json:"term"`  // null if the trace does not show it
}

// A SceneStep is a message, or an action of one node.
type SceneStep struct {
	From        string `json:"from"`                // the node that sends or acts; empty for a line of an unknown node
	To          string `json:"to,omitempty"`        // the receiver; absent for an action
	Label       string `json:"label"`               // its type, term and index, such as "AppendEntries term=2 prev=4/1 entries=2 commit=3"
	At          Where  `json:"at"`                  // its line
	IsRejection bool   `json:"rejection,omitempty"` // it is a response that refuses
	IsLost      bool   `json:"lost,omitempty"`      // no line shows that it arrived, although the receiver's log would
	IsOffending bool   `json:"offending,omitempty"` // it is the deviation, or the step that obliged the node to act

	// These are set for logs.

	Time          string `json:"time,omitempty"`        // the time of day of its line, as it is shown
	Text          string `json:"text,omitempty"`        // the names and the error that follow the label
	Caption       string `json:"caption,omitempty"`     // what the line proves
	Wrong         string `json:"wrong,omitempty"`       // the word of the label that has the wrong value
	Count         int    `json:"count,omitempty"`       // how many equal steps it stands for, if several
	IsEvidence    bool   `json:"evidence,omitempty"`    // the finding quotes its line
	IsUnconfirmed bool   `json:"unconfirmed,omitempty"` // the logs do not show whether it arrived
	IsOfProcess   bool   `json:"process,omitempty"`     // it is a start, an exit or a staged fault
	FollowsGap    bool   `json:"gap,omitempty"`         // steps are left out before it
	IsOfClient    bool   `json:"client,omitempty"`      // it is an operation of a client of raftdiag stress

	// Lines are the lines that show the step, or why it is missing; each has its text if an output quotes it.
	Lines []Quote `json:"lines,omitzero"`

	// State is how far the step got; only in the diagram of a write.
	State StepState `json:"state,omitempty"`
}

// A StepState is how far a step of a write got.
type StepState string

// The states.
const (
	StepDone      StepState = "done"
	StepNotLogged StepState = "not_logged" // no line shows it, which does not mean that it failed
	StepExpected  StepState = "expected"   // the write does not get this far; drawn for want of a committed write
	StepOmitted   StepState = "omitted"    // the same beside a committed write, where only its row is kept

	StepBlocked     StepState = "blocked"     // the sender does not send it, or the node does not act
	StepLost        StepState = "lost"        // it is sent, and does not arrive
	StepUnavailable StepState = "unavailable" // the receiver is down or silent
	StepRejected    StepState = "rejected"    // a response that arrives, and refuses the append
	StepLate        StepState = "late"        // it passed after the write had waited for it
)

// IsFault reports whether the step holds the write up.
func (s StepState) IsFault() bool {
	return s == StepBlocked || s == StepLost || s == StepUnavailable || s == StepRejected || s == StepLate
}

// An Election is what the logs show of one term.
type Election struct {
	Term       uint64      `json:"term"`
	Candidates []Candidacy `json:"candidates"`
	Winners    []Winner    `json:"winners"` // the nodes that act as its leader; several break a rule of Raft
}

// A Candidacy is one node's request for votes, with the responses of the others.
type Candidacy struct {
	Node      string  `json:"node"`
	IsPreVote bool    `json:"pre_vote,omitempty"`
	LastIndex *uint64 `json:"last_index"` // as in its requests; nil if they do not show it, or have -1
	LastTerm  *uint64 `json:"last_term"`

	Granted    []string `json:"granted,omitzero"`
	Refused    []string `json:"refused,omitzero"`
	Unanswered []string `json:"unanswered,omitzero"` // they were asked, and no line shows their decision
}

// A Winner is a leader of a term.
type Winner struct {
	Node string `json:"node"`

	// These are its commit index before it led and at the end of its term. Each is nil if its log does not show it, or has -1.
	CommitBefore *uint64 `json:"commit_before"`
	Commit       *uint64 `json:"commit"`
}
