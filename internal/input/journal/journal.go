// Package journal is the stored record of a run of raftdiag stress: what it staged, what its clients saw, and how it ended.
// The journal has one JSON object on each line, and lies in one folder with a log for each node.
package journal

import (
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

const (
	// FileName is the name of the journal in its folder.
	FileName = "journal.jsonl"

	schemaFamily = "raftdiag/stress/"
	schema       = schemaFamily + "v1"
)

// IsolationHint follows a start that has failed in the network namespace of a run.
const IsolationHint = "nodes and clients reach only each other: if they need more, download in --build, or pass --host-network"

// NodeName matches the names that a Procfile may give its nodes. Each is safe as the name of a file.
var NodeName = regexp.MustCompile(`^[\w-]+$`)

// LogOf returns the path of a node's log in the folder of a run.
func LogOf(dir, node string) string { return filepath.Join(dir, node+".log") }

// NodeOf returns the node to which a file of a run belongs.
func NodeOf(path string) string {
	node, _, _ := strings.Cut(filepath.Base(LogBeside(path)), ".")
	return node
}

// StacksOf returns the path of the stacks that were taken from a node.
func StacksOf(dir, node string) string { return filepath.Join(dir, node+".stacks") }

// A Kind is the type of a record. Readers skip kinds that they do not know.
type Kind string

// The kinds, with the fields that they set.
const (
	Began      Kind = "began"       // Schema, Nodes, Origin
	NoMembers  Kind = "no-members"  // Nodes
	StepBegan  Kind = "step"        // Step, Lines
	StepPassed Kind = "step-passed" // Step
	Started    Kind = "started"     // Nodes
	Killed     Kind = "killed"      // Nodes
	Paused     Kind = "paused"      // Nodes
	Resumed    Kind = "resumed"     // Nodes
	Cut        Kind = "cut"         // Links, Nodes, Peers
	Healed     Kind = "healed"      // it ends all cuts
	PowerLost  Kind = "power-lost"  // Disks, Lines; it follows the kill
	Wrote      Kind = "write"       // N, Key, Nodes, Since, OK, Exit, Ending or Reply, Step, Fault, and Output for the first of its kind
	ReadFrom   Kind = "read"        // the same; OK says that it found the write
	Put        Kind = "put"         // as Wrote, for a key of --linearizable
	Got        Kind = "get"         // the same; OK says that it showed the state of the key, and N is the value, if there was one
	Dumped     Kind = "stacks"      // Nodes, Summary; the runner sent SIGQUIT, so the dump is no crash
	Failed     Kind = "failed"      // as Ended, which repeats it once the stacks are taken and the nodes are stopped
	Ended      Kind = "ended"       // Outcome, ReadBack, Rate, Untested; if it failed, Summary and the other fields that follow Outcome
	Shrunk     Kind = "shrunk"      // Shrink; it follows the end

	// MajorityStopped says that its Nodes are confirmed to be stopped. No write may begin and succeed until one of them returns.
	MajorityStopped Kind = "majority-stopped"
)

// A Record is one line of a journal.
type Record struct {
	Schema string    `json:"schema,omitempty"`
	Time   time.Time `json:"time"`
	Kind   Kind      `json:"what"`
	Step   string    `json:"step,omitempty"`
	Nodes  []string  `json:"processes,omitempty"`

	Origin
	Lines map[string]int64 `json:"lines,omitempty"` // in the log of each node

	Links model.StressFaultKind `json:"links,omitempty"`
	Peers []string              `json:"peers,omitempty"`

	Disks []model.StressDisk `json:"disks,omitempty"`

	N     int       `json:"n,omitempty"`
	Key   string    `json:"key,omitempty"`
	Since time.Time `json:"since,omitzero"`
	OK    bool      `json:"ok,omitempty"`
	Exit  *int      `json:"exit,omitempty"`  // nil if the call was given up; see docs/STRESS.md for a request and --client
	Fault string    `json:"fault,omitempty"` // in force when it ended, such as "killed a, paused b"

	// Ending is the same for the calls of a run that have failed with the same exit code and error. It counts from 1.
	Ending int `json:"ending,omitempty"`

	// Reply is the same for the writes that have succeeded with the same [Reply]. It counts from 1, and is 0 if their success is certain.
	Reply int `json:"reply,omitempty"`

	IsCut bool `json:"cut,omitempty"` // the reply has broken off

	Outcome model.StressOutcome `json:"outcome,omitempty"`
	Summary string              `json:"summary,omitempty"`
	Output  string              `json:"output,omitempty"`
	Line    int64               `json:"line,omitempty"` // the last in the log of a node that has exited

	// OtherLines has Line for each further one of Nodes.
	OtherLines []int64 `json:"other_lines,omitempty"`

	Writes   []int             `json:"writes,omitempty"`  // the $N of those that failed the step
	Lacking  string            `json:"lacking,omitempty"` // the node that does not find them, while another does
	ReadBack int               `json:"read_back,omitempty"`
	Rate     float64           `json:"rate,omitempty"` // of the reads and writes that succeeded, for each second of a run that passed
	Untested []string          `json:"untested,omitempty"`
	Data     *model.StressData `json:"data,omitempty"`

	MayNeedHost bool `json:"may_need_host,omitempty"` // the start has failed in the run's own network namespace
	HasEscaped  bool `json:"escaped,omitempty"`       // a process has left its group, so the run is unfinished

	Witness *model.StressWitness `json:"witness,omitempty"`
	Shrink  *model.StressShrink  `json:"shrink,omitempty"`
}

// An Origin is what it takes to start a run again. The journals of 0.11 have only the arguments.
type Origin struct {
	Arguments []string `json:"arguments,omitempty"` // of raftdiag stress, without --steps and the outputs
	Folder    string   `json:"folder,omitempty"`    // the working folder
	Variables []string `json:"variables,omitempty"` // the names of those that the commands mention, and the environment had
	Owner     string   `json:"owner,omitempty"`     // a hash of the user and the machine

	// GuardsData says that the run would have refused a node whose command does not mention $DATA. Those up to 0.13 did not.
	GuardsData bool `json:"guards_data,omitempty"`
}
