package raftdiag

// A StressRun is what the journal of raftdiag stress says of a run. It calls nodes by their names in the Procfile.
type StressRun struct {
	Outcome StressOutcome `json:"outcome"`
	Nodes   []string      `json:"nodes"`
	Passed  []string      `json:"passed"`           // steps, in order
	Step    string        `json:"step,omitempty"`   // that failed or did not finish
	Staged  string        `json:"staged,omitempty"` // what that step did, as a clause
	Stopped []string      `json:"stopped,omitzero"` // the logs of the nodes that it had killed, paused or not started by its end
	Others  []string      `json:"others,omitzero"`  // the processes of the Procfile that are no members

	// A step may only reveal what an earlier one has caused.
	AcknowledgedIn []string `json:"acknowledged_in,omitzero"` // the steps in which the lost writes were acknowledged
	BreachIn       string   `json:"breach_in,omitempty"`      // the step in which the first breach was logged

	Summary  string  `json:"summary,omitempty"` // how it failed, as a sentence
	Lacking  string  `json:"lacking,omitempty"` // the node that does not find the lost writes, while another does
	Evidence []Quote `json:"evidence,omitzero"`
	Output   string  `json:"output,omitempty"` // of clients whose command may be at fault, one on each line

	// Both commands run all steps up to the failure again.
	Repeat     string `json:"repeat,omitempty"`      // has the user's commands
	RepeatFrom string `json:"repeat_from,omitempty"` // takes them from the journal

	Untested []string       `json:"untested,omitzero"` // what a run that passed has not exercised, each as a noun phrase
	Data     *StressData    `json:"data,omitempty"`
	Stacks   []StressStacks `json:"stacks,omitzero"`

	FirstLost *StressLoss `json:"first_lost,omitempty"`

	// These times are in RFC 3339, and empty if there is none.
	LastAction  string `json:"last_action,omitempty"`  // at which it last started, killed, paused or resumed a node
	LastSuccess string `json:"last_success,omitempty"` // at which the newest write that succeeded began
	End         string `json:"end,omitempty"`          // of its last record

	Acknowledged int `json:"acknowledged"` // writes
	ReadBack     int `json:"read_back"`    // those of them that a read has found
}

// A StressLoss is the oldest of the lost writes, where a read has shown that it took effect.
type StressLoss struct {
	Began        string   `json:"began"`
	Acknowledged string   `json:"acknowledged"`
	MissingIn    []string `json:"missing_in"` // the logs of the nodes that do not find it
}

// StressData is the folder that has the $DATA of each node after a failure.
type StressData struct {
	Path  string `json:"path"`
	Bytes int64  `json:"bytes"`
}

// StressStacks are the stacks that were taken from a node after a wait had timed out.
type StressStacks struct {
	Node    string `json:"node"`
	File    string `json:"file"`
	Blocked string `json:"blocked,omitempty"` // the call that they show to be blocked, as a clause
}

// A StressOutcome says how a run of raftdiag stress ended.
type StressOutcome string

// The outcomes. All but the first two are failures of a step.
const (
	StressPassed     StressOutcome = "passed"
	StressUnfinished StressOutcome = "unfinished" // it was interrupted, or a command was unusable
	StressNoWrites   StressOutcome = "no-writes"
	StressExited     StressOutcome = "exited"
	StressBehind     StressOutcome = "behind"
	StressNoMajority StressOutcome = "no-majority" // a write succeeded without one
	StressUnreadable StressOutcome = "unreadable"  // no node finds a recent write
	StressUnreliable StressOutcome = "unreliable"  // reads of some writes keep failing, in a way that proves no loss
	StressLost       StressOutcome = "lost"
	StressBreach     StressOutcome = "breach"
)

// Verdict returns the least severe verdict that a run with this outcome can have.
func (o StressOutcome) Verdict() RunVerdict {
	switch o {
	case StressPassed:
		return Healthy
	case StressUnfinished:
		return Undecided
	case StressLost:
		return Unsafe
	}
	return Fault
}
