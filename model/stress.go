package model

import "time"

// A StressRun is what the journal of raftdiag stress says; it calls nodes by their names in the Procfile.
type StressRun struct {
	Outcome StressOutcome `json:"outcome"`           // how the run ended; all but passed and unfinished are failures of a step
	Nodes   []string      `json:"nodes"`             // the names of the members in the Procfile
	Passed  []string      `json:"passed"`            // the steps that passed, in order
	Step    string        `json:"step,omitempty"`    // the step that failed or did not finish
	Staged  string        `json:"staged,omitempty"`  // what that step did, as a clause
	Stopped []string      `json:"stopped,omitzero"`  // the logs of the nodes that it had killed, paused or not started by its end
	CutOff  string        `json:"cut_off,omitempty"` // the log of the node that it had isolated at its end
	Others  []string      `json:"others,omitzero"`   // the processes of the Procfile that are no members

	// A step may only reveal what an earlier one has caused.

	AcknowledgedIn []string `json:"acknowledged_in,omitzero"` // the steps in which the lost writes were acknowledged
	BreachIn       string   `json:"breach_in,omitempty"`      // the step in which the first breach was logged

	Faults  []StressFault  `json:"faults,omitzero"`   // all that it staged, by their beginning
	Witness *StressWitness `json:"witness,omitempty"` // set if reads and writes were not linearizable
	Shrunk  *StressShrink  `json:"shrunk,omitempty"`  // set after --shrink; the run is that of the shortest list of steps

	Summary  string  `json:"summary,omitempty"` // how it failed, as a sentence
	Lacking  string  `json:"lacking,omitempty"` // the node that does not find the lost writes, while another does
	Evidence []Quote `json:"evidence,omitzero"` // the last line of a node that exited
	Output   string  `json:"output,omitempty"`  // the exit status and the output of clients whose command may be at fault, one on each line

	// MayNeedHost is set if the first step failed in the run's own network namespace, perhaps for lack of the host's network.
	MayNeedHost bool `json:"may_need_host,omitempty"`

	// Repeat is the command that runs all steps up to the failure again; repeat_from takes its place if it has a credential.
	Repeat     string `json:"repeat,omitempty"`
	RepeatFrom string `json:"repeat_from,omitempty"` // the same with --from, which takes the user's commands from the journal

	Untested []string       `json:"untested,omitzero"` // what a run that passed has not exercised, each as a noun phrase
	Data     *StressData    `json:"data,omitempty"`    // set if the nodes' data was kept after a failure
	Stacks   []StressStacks `json:"stacks,omitzero"`   // of the Go and Java nodes, after a wait that timed out

	PowerLoss []StressDisk  `json:"power_loss,omitzero"` // what the last power loss did to each node
	Crashes   []StressCrash `json:"crashes,omitzero"`    // after a pass, the distinct panics and exceptions that nodes have survived

	// Failing are the processes on which the step failed. It is empty if that was the whole cluster.
	Failing []string `json:"-"`

	// StoppedMajority are the processes that the run has last stopped as a majority.
	StoppedMajority []string `json:"-"`

	FirstLost      *StressLoss     `json:"first_lost,omitempty"` // the oldest write that is known to be lost
	Successes      []StressSuccess `json:"-"`                    // by their end
	LongestWait    time.Duration   `json:"-"`                    // in which clients kept writing, and no write succeeded
	SlowestFailure time.Duration   `json:"-"`                    // of a write through a running node, since the last success or action
	Frame          *Location       `json:"frame,omitempty"`      // if a node has crashed, the innermost frame in the program's own code

	// These times are in RFC 3339, and empty if there is none.

	Start       string `json:"start,omitempty"`        // the time of its first record
	LastAction  string `json:"last_action,omitempty"`  // when it last started, killed, paused or resumed a node, or changed a link
	LastSuccess string `json:"last_success,omitempty"` // when the newest write that succeeded began
	End         string `json:"end,omitempty"`          // the time of its last record

	Acknowledged int `json:"acknowledged"` // how many writes succeeded
	ReadBack     int `json:"read_back"`    // how many of those a read has found

	// Rate is how many reads and writes succeeded in a second, on average over a whole run that passed.
	Rate float64 `json:"rate,omitempty"`

	CheckedReads int `json:"checked_reads,omitempty"` // how many reads of --linearizable returned a value

	// EmptyReads is how many reads of --linearizable exited with 0 and showed no value, after a put of their key had succeeded.
	EmptyReads int `json:"empty_reads,omitempty"`
}

// A StressFault is a period in which a run has stopped nodes, or impaired links.
type StressFault struct {
	// Kind is what it does: one-way blocks what the nodes send to the peers; split leaves a node that reaches both sides.
	Kind StressFaultKind `json:"kind"`

	Nodes []string `json:"nodes"`           // those that are stopped, or at one end of the links
	Peers []string `json:"peers,omitzero"`  // those at the other end
	From  string   `json:"from"`            // when it began
	Until string   `json:"until,omitempty"` // when it ended; absent if it lasted to the end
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
	Key string `json:"key"` // its $K

	// Operations are those on the key at about that time, by their beginning; no order explains the two to four that are marked.
	Operations []StressOperation `json:"operations"`

	// Leaders are the nodes that led by their own logs when the wrong read began, the oldest term first; that needs exactly read logs.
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
	Node  string `json:"node"`  // the one that $I named
	IsPut bool   `json:"put"`   // false for a get
	Value int    `json:"value"` // the $N of its put; 0 if a get has found none
	Began string `json:"began"` // before the command started

	// Ended is the time after it exited; absent for a put that was not acknowledged, and so may take effect at any later time.
	Ended string `json:"ended,omitempty"`

	IsWitness bool `json:"witness,omitempty"` // it is one of the at most four that no order explains
	IsWrong   bool `json:"wrong,omitempty"`   // it is the get that returned the wrong value
}

// A StressLeader is a node that leads a term.
type StressLeader struct {
	Node string `json:"node"` // its name in the Procfile
	Term uint64 `json:"term"` // the term that it leads
}

// StressShrink is the result of --shrink.
type StressShrink struct {
	From int `json:"from"` // the steps up to the first failure
	To   int `json:"to"`   // the steps of the shortest list that failed in the same way

	Runs     int `json:"runs"`     // how often that list was then run again
	Failures int `json:"failures"` // how many of those runs failed in the same way

	IsCutShort bool `json:"cut_short,omitempty"` // the search has not tried all its lists
}

// A StressLoss is an acknowledged write that is lost.
type StressLoss struct {
	Began        string   `json:"began"`        // when its client started
	Acknowledged string   `json:"acknowledged"` // when that client reported success
	SentTo       string   `json:"sent_to"`      // the log of the node that it was sent to
	MissingIn    []string `json:"missing_in"`   // the logs of the nodes that do not find it
	WasFound     bool     `json:"was_found"`    // a read has found it, earlier or through another node
}

// A StressSuccess is a write that has succeeded.
type StressSuccess struct {
	Began, Ended Stamp
	Log          string // of the node that it was sent to
}

// A StressDisk is the $DATA of a node after a power loss.
type StressDisk struct {
	Node       string       `json:"node"`                  // its name in the Procfile
	HasSynced  bool         `json:"synced"`                // it has synced any file or folder since the step restarted it
	Files      []StressFile `json:"files,omitzero"`        // those that lost writes, the most first
	OtherFiles int          `json:"other_files,omitempty"` // how many more did

	// SeesSyncs is set if the run has seen this node's calls of sync and syncfs, which journals of 0.13 never say.
	SeesSyncs bool `json:"sees_syncs,omitempty"`
}

// MayHaveLostSynced reports whether the power loss may have undone writes that sync or syncfs had made durable.
func (d StressDisk) MayHaveLostSynced() bool { return !d.SeesSyncs && len(d.Files) > 0 }

// A StressFile is a file whose unsynced writes were undone.
type StressFile struct {
	Path      string `json:"path"`   // within $DATA
	Writes    int    `json:"writes"` // how many writes and truncations were undone
	WasSynced bool   `json:"synced"` // at any time since the step restarted its node
}

// A StressCrash is a panic or an exception of a handler or a thread, with its repeats. Those of broken connections are left out.
type StressCrash struct {
	Message string    `json:"message"`         // of one of them
	Source  string    `json:"source"`          // the log that has that one
	Line    int64     `json:"line"`            // its line
	Frame   *Location `json:"frame,omitempty"` // the innermost in the program's own code
	Times   int       `json:"times"`           // in all logs
}

// StressData is the folder that has the $DATA of each node.
type StressData struct {
	Path  string `json:"path"`  // on the machine of the run
	Bytes int64  `json:"bytes"` // the size of its files, without their holes
}

// StressStacks are the stacks of one node.
type StressStacks struct {
	Node    string `json:"node"`              // its name in the Procfile
	File    string `json:"file"`              // has the dump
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

	// StressUnproven is a loss, a stale read or a breach that a power loss may have caused by undoing durable writes.
	StressUnproven StressOutcome = "unproven"
)

// IsFailure reports whether the cluster has failed a step.
func (o StressOutcome) IsFailure() bool { return o != StressPassed && o != StressUnfinished }

// Verdict returns the least severe verdict that a run with this outcome can have.
func (o StressOutcome) Verdict() RunVerdict {
	switch o {
	case StressPassed:
		return Healthy
	case StressUnfinished, StressUnproven:
		return Undecided
	case StressLost, StressNonlinearizable:
		return Unsafe
	}
	return Fault
}
