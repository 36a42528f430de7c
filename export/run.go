// Package export writes an analysis for other programs: trace viewers, diagrams in
// Markdown, ShiViz and spreadsheets. All but the table are made of the model that
// the HTML report draws, so that they show the same.
package export

import (
	"fmt"
	"iter"
	"path"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
)

// A Run is one analysis.
type Run struct {
	Report *raftdiag.Report
	Model  *picture.Model // of the group that is worst off
	// Traffic yields the messages of each group; nil if they were not kept.
	Traffic iter.Seq[Traffic]
}

// call is a node's name in a sentence.
func (r *Run) call(node int) string {
	if node < 0 {
		return "an unknown node"
	}
	name := r.Model.Nodes[node].Name
	if _, err := strconv.ParseUint(name, 10, 64); err == nil {
		return "node " + name
	}
	return report.Safe(name)
}

// files returns the input of each node that wrote exactly one.
func (r *Run) files() []string {
	out := make([]string, len(r.Model.Nodes))
	for i, n := range r.Model.Nodes {
		times := 0
		for _, in := range r.Report.Inputs {
			if in.Events > 0 && in.Node != nil && *in.Node == n.Name {
				out[i], times = report.Safe(path.Base(in.Source)), times+1
			}
		}
		if times != 1 {
			out[i] = ""
		}
	}
	return out
}

// place names a line of a node's log, as far as it is known in which file it is.
func place(file string, line int64) string {
	switch {
	case line == 0:
		return ""
	case file == "":
		return fmt.Sprintf("line %d", line)
	}
	return fmt.Sprintf("%s:%d", file, line)
}

// fateWords say what became of a message that is not known to have arrived.
var fateWords = map[raftdiag.Fate]string{
	raftdiag.LostOnWay:  "lost",
	raftdiag.NotSent:    "never sent",
	raftdiag.CannotTell: "arrival unknown",
	raftdiag.InFlight:   "in flight when the logs end",
	raftdiag.Superseded: "superseded",
	raftdiag.Unsent:     "send not logged",
}

// failed reports whether a message is known not to have arrived.
func failed(m *picture.Message) bool {
	return m.Fate == raftdiag.LostOnWay || m.Fate == raftdiag.NotSent
}

// routine reports whether a message is a heartbeat that arrived.
func routine(m *picture.Message) bool {
	return !failed(m) && (m.Type == "heartbeat" || m.Type == "heartbeat answer")
}

// messages returns up to most messages, and how many were left out: heartbeats that
// arrived first, then those that are far from the incident.
func (r *Run) messages(most int) (kept []picture.Message, left int64) {
	left = r.Model.Messages.Left
	all := len(r.Model.Messages.Sent)
	for m := range r.Model.All() {
		if all > most && routine(&m) {
			continue
		}
		kept = append(kept, m)
	}
	if len(kept) > most {
		from := len(kept) - most
		if e := r.incident(); e != nil {
			begin := slices.IndexFunc(kept, func(m picture.Message) bool { return m.Sent >= e.From })
			if begin >= 0 {
				from = min(from, max(0, begin-most/4))
			}
		}
		kept = kept[from : from+most]
	}
	return kept, left + int64(all-len(kept))
}

// incident returns the first episode that cost a write, else the first, or nil.
func (r *Run) incident() *picture.Episode {
	list := r.Model.Episodes
	for i := range list {
		if list[i].Impact != string(raftdiag.NoImpact) {
			return &list[i]
		}
	}
	if len(list) > 0 {
		return &list[0]
	}
	return nil
}
