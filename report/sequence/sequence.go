// Package sequence models the sequence diagram of a stuck write, beside the last write that committed. The terminal, the
// post-mortem and the HTML page draw the same [Diagram], and add no words of their own.
//
// Two sources meet here. The ledger's exchanges supply the lines, indexes and latencies of the arrows (arrow.go, latency.go). The
// judged episode supplies how far each one got, so that the picture cannot contradict the answer (stuck.go, finding.go). A missing
// line alone never becomes a lost message.
package sequence

import "github.com/raftdiag/raftdiag/model"

// A Diagram has one or two writes, of which a committed one comes first.
type Diagram struct {
	Writes  []Write  `json:"writes"`
	Finding string   `json:"finding"` // where the last write stops, as a sentence; empty if it is healthy
	IsOpen  bool     `json:"open"`    // the logs do not decide that
	Notes   []string `json:"notes"`   // explain the labels
}

// A Write is the replication of one entry.
//
// Its steps are a request to each follower, a response from each, and then those of single nodes. Two writes to the same number
// of nodes can therefore be drawn row by row.
type Write struct {
	Title   string   `json:"title"`
	Index   uint64   `json:"index"` // 0 if unknown
	IsStuck bool     `json:"stuck"`
	Nodes   []string `json:"nodes"` // the leader comes first
	Steps   []Step   `json:"steps"`

	Times *Times `json:"times,omitempty"` // nil unless it committed, and the logs time that
}

// A Step is a message with its repeats, or an action of one node.
type Step struct {
	From int `json:"from"` // an index into Write.Nodes
	To   int `json:"to"`   // equal to From for an action

	Name   string `json:"name"`   // the program's own for a message
	Detail string `json:"detail"` // the index, the count, and the latency or what went wrong
	State  State  `json:"state"`

	// Lines show the step, or why it is missing. Each says its stage. Those of messages have no text until [Diagram.Quote].
	Lines []model.Quote `json:"lines"`
}

// IsMessage reports whether the step is drawn as an arrow.
func (s *Step) IsMessage() bool { return s.From != s.To }

// Label returns the name and the detail.
func (s *Step) Label() string { return join(s.Name, s.Detail) }

// A State is how far a step got.
type State string

// The states.
const (
	Done      State = "done"
	NotLogged State = "not_logged" // no line shows it, which does not mean that it failed
	Expected  State = "expected"   // the write does not get this far; drawn for want of a committed write
	Omitted   State = "omitted"    // the same beside a committed write, where only its row is kept

	Blocked     State = "blocked"     // the sender does not send it, or the node does not act
	Lost        State = "lost"        // it is sent, and does not arrive
	Unavailable State = "unavailable" // the receiver is down or silent
	Rejected    State = "rejected"    // a response that arrives, and refuses the append
	Late        State = "late"        // it passed after the write had waited for it
)

// IsFault reports whether the step holds the write up.
func (s State) IsFault() bool {
	return s == Blocked || s == Lost || s == Unavailable || s == Rejected || s == Late
}

// Quote replaces each line with the result of complete, which supplies its text.
func (d *Diagram) Quote(complete func(model.Quote) model.Quote) {
	for _, w := range d.Writes {
		for _, s := range w.Steps {
			for i := range s.Lines {
				s.Lines[i] = complete(s.Lines[i])
			}
		}
	}
}
