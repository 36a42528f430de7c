package raftdiag

// An Answer is what raftdiag says first: whether the cluster is down at the end of the
// logs, why, and what to do. Every output takes its head from it.
type Answer struct {
	State        AnswerState `json:"state"`
	Scope        Scope       `json:"scope"`
	Group        string      `json:"group"`         // empty where the system names none
	Nodes        []string    `json:"nodes"`         // the nodes that the state is about
	Cause        *string     `json:"cause"`         // a name of the catalogue
	CauseNodes   []string    `json:"cause_nodes"`   // the nodes to repair; if empty, those of Nodes
	Certainty    Certainty   `json:"certainty"`     // of the cause; without one, of the state
	FailurePoint *string     `json:"failure_point"` // the hypothesis that is confirmed, for the group or for the members named
	Unsafe       bool        `json:"unsafe"`        // the cause is a broken safety property

	// Episode is the index, among the group's episodes, of the one that the answer is about; nil if there is none.
	// Its first cause is the answer's.
	Episode *int `json:"episode,omitempty"`

	// Claim is what the headline states beyond the state, in a form that can be checked; nil if it states nothing more.
	Claim *Claim `json:"claim,omitempty"`
	// Withdrawn are the claims that the events did not support. The answer no longer makes them.
	Withdrawn []Claim `json:"withdrawn,omitzero"`

	// Each of these is one or more whole sentences.
	Headline string   `json:"headline"` // the state
	Because  string   `json:"because"`  // the cause; empty if there is none, or the headline has it
	Detail   string   `json:"detail"`   // figures, such as where commit stands; may be empty
	Rule     string   `json:"rule"`     // of the Raft paper or the library, for the author of a Raft; may be empty
	Also     []string `json:"also"`     // other trouble, which the cause does not explain
	Unknown  []string `json:"unknown"`  // what the logs do not show

	Since    *string      `json:"since"` // RFC 3339: the first line of the trouble
	Until    *string      `json:"until"` // RFC 3339: the line that shows its end
	Proof    []Quote      `json:"proof"` // the most telling line first
	Harmless []Harmless   `json:"harmless"`
	Steps    []AnswerStep `json:"steps"` // in order; the first only reads unless the cause is proven

	// Deviations are the rules that a hand-written Raft broke, best first. It is nil for other logs.
	Deviations []Deviation `json:"deviations,omitzero"`

	// IsStartUnknown says that the logs do not show the state before Since, so the incident may be older.
	IsStartUnknown bool `json:"start_unknown,omitempty"`

	// Data says whose data to keep. It is nil where no node is in trouble, or nothing tells of their data.
	Data *Data `json:"data,omitempty"`
	// These are set in the report's answer only.
	Members      Members    `json:"members,omitzero"` // those of its group
	Means        string     `json:"means,omitempty"`  // the pack's note on the first line of proof
	Bugs         []KnownBug `json:"bugs,omitzero"`
	UnknownError *ErrorLine `json:"unknown_error,omitempty"`
}

// An AnswerState is how a cluster or a node is at the end of the logs.
type AnswerState string

// The states, worst first.
const (
	Down      AnswerState = "down"      // writes do not pass, or the node is out and does not come back by itself
	Impaired  AnswerState = "impaired"  // it works, and trouble goes on
	Open      AnswerState = "open"      // the lines do not tell
	Recovered AnswerState = "recovered" // there was trouble, and a later line shows that it ended
	Fine      AnswerState = "fine"      // the lines were understood, and none shows a fault
)

// A Scope says of what the lines prove a state.
type Scope string

// The scopes.
const (
	NodeScope    Scope = "node" // of the answer's nodes only
	ClusterScope Scope = "cluster"
)

// A Certainty says how far the lines bear out a cause.
type Certainty string

// The certainties.
const (
	Proven   Certainty = "proven"   // a line states it, or several leave nothing else
	Likely   Certainty = "likely"   // it explains the lines best
	Possible Certainty = "possible" // it is one of several that fit
)

// An AnswerStep is one thing to do, or to look at.
type AnswerStep struct {
	Says     string   `json:"says"`     // a whole sentence
	Run      []string `json:"run"`      // commands as typed, without remarks
	On       *string  `json:"on"`       // where to run them: a node, or words such as "every member"
	When     *string  `json:"when"`     // the condition under which to take it; nil for always
	Destroys bool     `json:"destroys"` // it moves or deletes data, or is part of a repair that does

	// Heading is set on the step that introduces a procedure. Says has the same facts as sentences.
	Heading *Heading `json:"heading,omitempty"`
	// IsPart says that the step belongs to the procedure of the last heading before it.
	IsPart   bool `json:"in_procedure,omitempty"`
	ReadOnly bool `json:"read_only,omitempty"` // its commands are known to change nothing
	IsBackup bool `json:"backup,omitempty"`    // it copies the data of every member before any other step
}

// A Heading says what a procedure does, and what it risks.
type Heading struct {
	Title    string `json:"title"`              // an imperative sentence, without its condition
	Destroys string `json:"destroys,omitempty"` // what is lost if all goes well
	NotWhen  string `json:"not_when,omitempty"` // when not to do it
	Keep     string `json:"keep,omitempty"`     // whose data must stay
	Versions string `json:"versions,omitempty"` // of the system, where it matters
	Origin   string `json:"origin,omitempty"`   // whether it was tested, and on what
	Source   string `json:"source,omitempty"`   // address of the page that describes it
}

// A KnownBug is a documented defect of the version that a log prints, of which the log has a line.
type KnownBug struct {
	Product   string `json:"product"`
	Version   string `json:"version"`
	Fixed     string `json:"fixed"` // the first version of the same branch, or of a later one, without it
	Says      string `json:"says"`  // a whole sentence
	LosesData bool   `json:"loses_data"`
	Source    string `json:"source"` // the address of the makers' changelog entry, advisory or fix
	Shown     Quote  `json:"shown"`
}

// An ErrorLine is the last line of a server's log that is an error or worse, and that no rule explains.
type ErrorLine struct {
	Lines   int64  `json:"lines"` // how many such lines that log has
	Last    Quote  `json:"last"`
	Message string `json:"message"` // of that line, with its error
	Reason  string `json:"reason"`  // what an error of its class means; may be empty
}
