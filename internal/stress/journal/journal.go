// Package journal is the stored record of a run of raftdiag stress: what it staged, what its clients saw, and how it ended.
// The journal has one JSON object on each line, and lies in one folder with a log for each node.
package journal

import (
	"cmp"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag"
)

const (
	// FileName is the name of the journal in its folder.
	FileName = "journal.jsonl"

	schemaFamily = "raftdiag/stress/"
	schema       = schemaFamily + "v1"
)

// NodeName matches the names that a Procfile may give its nodes. Each is safe as the name of a file.
var NodeName = regexp.MustCompile(`^[\w-]+$`)

// LogOf returns the path of a node's log in the folder of a run.
func LogOf(dir, node string) string { return filepath.Join(dir, node+".log") }

// A Kind is the type of a record. Readers skip kinds that they do not know.
type Kind string

// The kinds, with the fields that they set.
const (
	Began      Kind = "began"       // Schema, Nodes, Arguments
	StepBegan  Kind = "step"        // Step
	StepPassed Kind = "step-passed" // Step
	Started    Kind = "started"     // Nodes
	Killed     Kind = "killed"      // Nodes
	Paused     Kind = "paused"      // Nodes
	Resumed    Kind = "resumed"     // Nodes
	Wrote      Kind = "write"       // N, Nodes, Since, OK
	Ended      Kind = "ended"       // Outcome, ReadBack, and for a failure Summary, Output, Nodes, Line and Writes
)

// A Record is one line of a journal.
type Record struct {
	Schema string    `json:"schema,omitempty"`
	Time   time.Time `json:"time"`
	Kind   Kind      `json:"what"`
	Step   string    `json:"step,omitempty"`
	Nodes  []string  `json:"processes,omitempty"`

	Arguments []string `json:"arguments,omitempty"` // of raftdiag stress, without --steps and the outputs

	N     int       `json:"n,omitempty"`
	Since time.Time `json:"since,omitzero"`
	OK    bool      `json:"ok,omitempty"`

	Outcome  raftdiag.StressOutcome `json:"outcome,omitempty"`
	Summary  string                 `json:"summary,omitempty"`
	Output   string                 `json:"output,omitempty"`
	Line     int64                  `json:"line,omitempty"`   // the last in the log of a node that has exited
	Writes   []int                  `json:"writes,omitempty"` // the $N of those that failed the step
	ReadBack int                    `json:"read_back,omitempty"`
}

// A Writer appends to a journal. It is safe for concurrent use.
type Writer struct {
	mu   sync.Mutex
	file *os.File
	err  error
}

// Create begins the journal in dir, which must have none. Only its owner may read it, since the arguments may have passwords.
func Create(dir string, nodes, arguments []string) (*Writer, error) {
	file, err := os.OpenFile(filepath.Join(dir, FileName), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, err
	}

	w := &Writer{file: file}
	w.Add(Record{Schema: schema, Kind: Began, Nodes: nodes, Arguments: arguments})
	return w, nil
}

// Add writes r with the present time. Close returns the first error.
func (w *Writer) Add(r Record) {
	w.mu.Lock()
	defer w.mu.Unlock()

	r.Time = time.Now().UTC()
	encoder := json.NewEncoder(w.file)
	encoder.SetEscapeHTML(false)
	w.err = cmp.Or(w.err, encoder.Encode(r))
}

// Close closes the journal's file.
func (w *Writer) Close() error { return errors.Join(w.err, w.file.Close()) }
