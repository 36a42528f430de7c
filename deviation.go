package raftdiag

// A Replay is the result of checking the trace of a hand-written Raft against the rules of the Raft paper.
type Replay struct {
	Deviations []Deviation `json:"deviations"`      // best first
	Scene      *Scene      `json:"scene,omitempty"` // of the first deviation, unless that is only a hint

	// Untraced lists the fields whose trace failed its self-check, such as commit. The rules that need them were skipped.
	Untraced []string `json:"untraced,omitzero"`
	// IsIncomplete says that lines are missing from the trace. A deviation that rests on an absent line may be wrong.
	IsIncomplete bool `json:"incomplete,omitempty"`
}

// IsExplained reports whether the first deviation leads to the failure at the end of the trace. r may be nil.
func (r *Replay) IsExplained() bool {
	return r != nil && len(r.Deviations) > 0 && r.Deviations[0].Explains
}

// A Deviation is one rule that nodes broke at one place in the code. Node, Summary and Proof describe the
// occurrence that explains the failure best.
type Deviation struct {
	Rule string `json:"rule"` // a name that raftdiag explain knows
	// Parts has the part of Raft that the rule belongs to. A second part is the handler that was running,
	// or one that the trace cannot distinguish from the first.
	Parts    []string  `json:"parts"`
	Node     string    `json:"node"` // empty for a panic
	Must     bool      `json:"must"` // the rule protects safety; any other is needed for progress
	Count    int       `json:"count"`
	Location *Location `json:"location"` // nil if the trace has none
	Proof    []Quote   `json:"proof"`    // in the order of the trace

	Nodes    []string `json:"nodes"`    // all that broke the rule there
	Unsafe   bool     `json:"unsafe"`   // the trace proves a safety violation
	Explains bool     `json:"explains"` // it leads to the failure at the end of the trace
	Cause    *string  `json:"cause"`    // the name of the catalogue that fits it

	// Each of these is one or more whole sentences.
	Summary  string `json:"summary"`
	Earlier  string `json:"earlier,omitempty"` // the first occurrence, if that reads differently
	NextStep string `json:"next_step"`         // cites the Raft paper
}

// A Scene is the cluster at the moment of a deviation.
type Scene struct {
	Nodes []SceneNode `json:"nodes"`
	Steps []SceneStep `json:"steps"` // about twenty messages and the offending step, in order
}

// A SceneNode is the state of a node right after the offending step.
type SceneNode struct {
	Node         string       `json:"node"`
	Role         string       `json:"role"` // leader, candidate, follower or stopped
	Term         uint64       `json:"term"`
	Log          []EntryRange `json:"log,omitzero"` // nil if the trace does not show it
	Commit       uint64       `json:"commit"`
	CommitBefore uint64       `json:"commit_before"`      // before the step
	Injected     string       `json:"injected,omitempty"` // what the test did to it: disconnected or crashed
}

// A EntryRange is a range of log entries of one term.
type EntryRange struct {
	First uint64  `json:"first"`
	Last  uint64  `json:"last"`
	Term  *uint64 `json:"term"` // nil if the trace does not show it
}

// A SceneStep is a message, or an action of one node.
type SceneStep struct {
	From        string `json:"from"`
	To          string `json:"to,omitempty"` // empty for an action
	Label       string `json:"label"`        // such as "AppendEntries term=2 prev=4/1 entries=2 commit=3"
	At          Where  `json:"at"`
	IsRejection bool   `json:"rejection,omitempty"`
	IsLost      bool   `json:"lost,omitempty"` // no line shows that it arrived
	IsOffending bool   `json:"offending,omitempty"`
}
