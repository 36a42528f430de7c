package chart

import "github.com/raftdiag/raftdiag/model"

// A Diagram has one or two writes, of which a committed one comes first.
type Diagram struct {
	Writes  []Write  `json:"writes"`
	Finding string   `json:"finding"` // where the last write stops, as a sentence; empty if it is healthy
	IsOpen  bool     `json:"open"`    // the logs do not decide that
	Notes   []string `json:"notes"`   // explain the labels
}

// A Write is the replication of one entry. The first of its nodes is the leader.
//
// Its steps are a request to each follower, a response from each, and then those of single nodes. Two writes to the same number
// of nodes can therefore be drawn row by row. The lines of messages have no text until [Diagram.Quote].
type Write struct {
	model.Scene
	Index   uint64 `json:"index"` // 0 if unknown
	IsStuck bool   `json:"stuck"`
	Times   *Times `json:"times,omitempty"` // nil unless it committed, and the logs time that
}

// Leader returns the name of the node that replicates the entry.
func (w *Write) Leader() string { return w.Nodes[0].Node }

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
