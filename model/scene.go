package model

// A Scene is the cluster around a deviation, a finding, an election or a line.
type Scene struct {
	Nodes []SceneNode `json:"nodes"`
	Steps []SceneStep `json:"steps"` // about twenty messages and the offending step, in order

	// These are set for a scene that is drawn from logs.
	Title  string      `json:"title,omitempty"`  // whole sentences
	Moment string      `json:"moment,omitempty"` // when Nodes have their states, such as "after the marked line"
	Before []SceneNode `json:"before,omitzero"`  // the earlier states of the nodes that have lost entries by then
	Notes  []string    `json:"notes,omitzero"`   // sentences on the notation, and on what is left out

	// IsSecondary is set if the scene is about another finding than the headline's.
	IsSecondary bool `json:"secondary,omitempty"`
}

// A SceneNode is the state of a node right after the offending step.
type SceneNode struct {
	Node         string       `json:"node"`
	Role         string       `json:"role"` // leader, candidate, follower or stopped; in logs also pre-candidate, or empty if unknown
	Term         uint64       `json:"term"`
	Log          []EntryRange `json:"log,omitzero"` // nil if the trace does not show it
	Commit       uint64       `json:"commit"`
	CommitBefore uint64       `json:"commit_before"`      // before the step
	Injected     string       `json:"injected,omitempty"` // what the test did to it: disconnected or crashed

	// These are set for logs, which show less than a trace.
	IsTermUnknown   bool    `json:"term_unknown,omitempty"`
	IsCommitUnknown bool    `json:"commit_unknown,omitempty"`
	IsEndUnknown    bool    `json:"end_unknown,omitempty"` // it may have entries beyond Log
	Applied         *uint64 `json:"applied,omitempty"`
	AsOf            *Where  `json:"as_of,omitempty"` // its newest line up to that moment
	Time            string  `json:"time,omitempty"`  // of that line, as in SceneStep
}

// An EntryRange is a range of log entries of one term.
type EntryRange struct {
	First uint64  `json:"first"`
	Last  uint64  `json:"last"`
	Term  *uint64 `json:"term"` // nil if the trace does not show it
}

// A SceneStep is a message, or an action of one node.
type SceneStep struct {
	From        string `json:"from"`         // empty for a line of an unknown node
	To          string `json:"to,omitempty"` // empty for an action
	Label       string `json:"label"`        // such as "AppendEntries term=2 prev=4/1 entries=2 commit=3"
	At          Where  `json:"at"`
	IsRejection bool   `json:"rejection,omitempty"`
	IsLost      bool   `json:"lost,omitempty"` // no line shows that it arrived, although the receiver's log would
	IsOffending bool   `json:"offending,omitempty"`

	// These are set for logs.
	Time          string `json:"time,omitempty"`    // the time of day of At, as it is shown
	Text          string `json:"text,omitempty"`    // follows Label, and may have names and errors from the line
	Caption       string `json:"caption,omitempty"` // what the line proves
	Wrong         string `json:"wrong,omitempty"`   // the word of Label that has the wrong value
	Count         int    `json:"count,omitempty"`   // how many equal steps it stands for, if several
	IsEvidence    bool   `json:"evidence,omitempty"`
	IsUnconfirmed bool   `json:"unconfirmed,omitempty"` // the logs do not show whether it arrived
	IsOfProcess   bool   `json:"process,omitempty"`     // a start, an exit, or a staged fault
	FollowsGap    bool   `json:"gap,omitempty"`         // steps are left out before it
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
	LastIndex *uint64 `json:"last_index"` // as in its requests; nil if they do not show it
	LastTerm  *uint64 `json:"last_term"`

	Granted    []string `json:"granted,omitzero"`
	Refused    []string `json:"refused,omitzero"`
	Unanswered []string `json:"unanswered,omitzero"` // they were asked, and no line shows their decision
}

// A Winner is a leader of a term.
type Winner struct {
	Node string `json:"node"`

	// These are its commit index before it led and at the end of its term. Each is nil if its log does not show it.
	CommitBefore *uint64 `json:"commit_before"`
	Commit       *uint64 `json:"commit"`
}
