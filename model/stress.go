package model

import "time"

// A StressRun is what the journal of raftdiag stress says of a run. It calls nodes by their names in the Procfile.
type StressRun struct {
	Outcome StressOutcome `json:"outcome"`
	Nodes   []string      `json:"nodes"`
	Passed  []string      `json:"passed"`            // steps, in order
	Step    string        `json:"step,omitempty"`    // that failed or did not finish
	Staged  string        `json:"staged,omitempty"`  // what that step did, as a clause
	Stopped []string      `json:"stopped,omitzero"`  // the logs of the nodes that it had killed, paused or not started by its end
	CutOff  string        `json:"cut_off,omitempty"` // the log of the node that it had isolated at its end
	Others  []string      `json:"others,omitzero"`   // the processes of the Procfile that are no members

	// A step may only reveal what an earlier one has caused.
	AcknowledgedIn []string `json:"acknowledged_in,omitzero"` // the steps in which the lost writes were acknowledged
	BreachIn       string   `json:"breach_in,omitempty"`      // the step in which the first breach was logged

	Faults  []StressFault  `json:"faults,omitzero"`   // all that it staged, by their beginning
	Witness *StressWitness `json:"witness,omitempty"` // set if reads and writes were not linearizable
	Shrunk  *StressShrink  `json:"shrunk,omitempty"`

	Summary  string  `json:"summary,omitempty"` // how it failed, as a sentence
	Lacking  string  `json:"lacking,omitempty"` // the node that does not find the lost writes, while another does
	Evidence []Quote `json:"evidence,omitzero"`
	Output   string  `json:"output,omitempty"` // of clients whose command may be at fault, one on each line

	// MayNeedHost says that the first step has failed in the run's own network namespace, in a way that a lack of the host's can cause.
	MayNeedHost bool `json:"may_need_host,omitempty"`

	// Both commands run all steps up to the failure again.
	Repeat     string `json:"repeat,omitempty"`      // has the user's commands
	RepeatFrom string `json:"repeat_from,omitempty"` // takes them from the journal

	Untested []string       `json:"untested,omitzero"` // what a run that passed has not exercised, each as a noun phrase
	Data     *StressData    `json:"data,omitempty"`
	Stacks   []StressStacks `json:"stacks,omitzero"`

	FirstLost      *StressLoss     `json:"first_lost,omitempty"`
	Successes      []StressSuccess `json:"-"`               // by their end
	SlowestFailure time.Duration   `json:"-"`               // of a write through a running node, since the last success or action
	Frame          *Location       `json:"frame,omitempty"` // the innermost in the program's own code, if a node has crashed

	// These times are in RFC 3339, and empty if there is none.
	Start       string `json:"start,omitempty"`
	LastAction  string `json:"last_action,omitempty"`  // at which it last started, killed, paused or resumed a node, or changed a link
	LastSuccess string `json:"last_success,omitempty"` // at which the newest write that succeeded began
	End         string `json:"end,omitempty"`          // of its last record

	Acknowledged int `json:"acknowledged"` // writes
	ReadBack     int `json:"read_back"`    // those of them that a read has found

	CheckedReads int `json:"checked_reads,omitempty"` // that returned a value of one of the keys of --linearizable
	EmptyReads   int `json:"empty_reads,omitempty"`   // of such a key after a put had succeeded, that exited with 0 and showed no value
}

// A StressFault is a period in which a run has stopped nodes, or impaired links.
type StressFault struct {
	Kind  StressFaultKind `json:"kind"`
	Nodes []string        `json:"nodes"`
	Peers []string        `json:"peers,omitzero"` // at the other end of the links
	From  string          `json:"from"`
	Until string          `json:"until,omitempty"` // empty if it lasted to the end
}

// A StressFaultKind says what a fault does to its nodes.
type StressFaultKind string

// The kinds.
const (
	StressKilled   StressFaultKind = "killed"
	StressPaused   StressFaultKind = "paused"
	StressIsolated StressFaultKind = "isolated" // the node exchanges nothing with any other
	StressOneWay   StressFaultKind = "one-way"  // what they send does not reach the peers
	StressSplit    StressFaultKind = "split"    // they exchange nothing with the peers, while some node reaches both sides
	StressDelayed  StressFaultKind = "delayed"  // what they exchange with the peers is late
)

// A StressWitness shows that the reads and writes of a key were not linearizable.
type StressWitness struct {
	Key string `json:"key"`

	// Operations are those on the key at about that time, by their beginning. No order explains the two to four that are marked.
	Operations []StressOperation `json:"operations"`

	// Leaders led by their own logs when the wrong read began, the oldest term first. That needs exactly read logs.
	Leaders []StressLeader `json:"leaders,omitzero"`
}

// WrongRead returns the operation that has returned the wrong value.
func (w *StressWitness) WrongRead() StressOperation {
	for _, o := range w.Operations {
		if o.IsWrong {
			return o
		}
	}
	return StressOperation{}
}

// A StressOperation is a run of --put, or one of --get that has shown the state of its key.
type StressOperation struct {
	Node  string `json:"node"`
	IsPut bool   `json:"put"`
	Value int    `json:"value"` // the $N of its put; 0 if a get has found none
	Began string `json:"began"`
	Ended string `json:"ended,omitempty"` // empty for a put that was not acknowledged, and so may take effect at any later time

	IsWitness bool `json:"witness,omitempty"`
	IsWrong   bool `json:"wrong,omitempty"`
}

// A StressLeader is a node that leads a term.
type StressLeader struct {
	Node string `json:"node"`
	Term uint64 `json:"term"`
}

// StressShrink is the result of --shrink. The run is that of the shortest list of steps.
type StressShrink struct {
	From int `json:"from"` // the steps up to the first failure
	To   int `json:"to"`

	// The shortest list was then run again.
	Runs     int `json:"runs"`
	Failures int `json:"failures"` // in the same way

	IsCutShort bool `json:"cut_short,omitempty"` // the search has not tried all its lists
}

// A StressLoss is the oldest of the lost writes.
type StressLoss struct {
	Began        string   `json:"began"`
	Acknowledged string   `json:"acknowledged"`
	SentTo       string   `json:"sent_to"`    // the log of that node
	MissingIn    []string `json:"missing_in"` // the logs of the nodes that do not find it
	WasFound     bool     `json:"was_found"`  // a read has shown that it took effect
}

// A StressSuccess is a write that has succeeded.
type StressSuccess struct {
	Began, Ended Stamp
	Log          string // of the node that it was sent to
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
	StressUnfinished StressOutcome = "unfinished" // it was interrupted, or a command was unusable, before any failure
	StressNoWrites   StressOutcome = "no-writes"
	StressExited     StressOutcome = "exited"
	StressBehind     StressOutcome = "behind"
	StressNoMajority StressOutcome = "no-majority" // a write succeeded without one
	StressUnreadable StressOutcome = "unreadable"  // no node finds a recent write
	StressUnreliable StressOutcome = "unreliable"  // reads of some writes keep failing, in a way that proves no loss
	StressLost       StressOutcome = "lost"
	StressBreach     StressOutcome = "breach"

	StressNonlinearizable StressOutcome = "nonlinearizable" // as by a stale read
)

// IsFailure reports whether the cluster has failed a step.
func (o StressOutcome) IsFailure() bool { return o != StressPassed && o != StressUnfinished }

// Verdict returns the least severe verdict that a run with this outcome can have.
func (o StressOutcome) Verdict() RunVerdict {
	switch o {
	case StressPassed:
		return Healthy
	case StressUnfinished:
		return Undecided
	case StressLost, StressNonlinearizable:
		return Unsafe
	}
	return Fault
}
