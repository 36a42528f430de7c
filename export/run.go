// Package export writes an analysis for other programs: trace viewers, diagrams in Markdown, ShiViz and spreadsheets. All
// formats except CSV are built from the model that the HTML report draws, so that they agree with it.
package export

import (
	"fmt"
	"iter"
	"path"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
)

// A Run is one analysis.
type Run struct {
	Report *model.Report
	Model  *picture.Model // of the worst group
	// Traffic yields the messages of each group; nil if they were not kept.
	Traffic iter.Seq[Traffic]
}

// nodeName returns a node's name for use in a sentence.
func (r *Run) nodeName(node int) string {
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

// formatPosition identifies a line of a node's log, with its file if that is known.
func formatPosition(file string, line int64) string {
	switch {
	case line == 0:
		return ""
	case file == "":
		return fmt.Sprintf("line %d", line)
	}
	return fmt.Sprintf("%s:%d", file, line)
}

// fateWords describe the messages that are not known to have arrived.
var fateWords = map[model.Fate]string{
	model.LostOnWay:  "lost",
	model.NotSent:    "never sent",
	model.CannotTell: "arrival unknown",
	model.InFlight:   "in flight when the logs end",
	model.Superseded: "superseded",
	model.Unsent:     "send not logged",
}

// failed reports whether a message is known not to have arrived.
func failed(m *picture.Message) bool {
	return m.Fate == model.LostOnWay || m.Fate == model.NotSent
}

// routine reports whether a message is a heartbeat that arrived.
func routine(m *picture.Message) bool {
	return !failed(m) && (m.Type == "heartbeat" || m.Type == "heartbeat answer")
}

// messages returns at most limit messages, and the number omitted. It drops delivered heartbeats first, then the messages
// furthest from the incident.
func (r *Run) messages(limit int) (kept []picture.Message, left int64) {
	left = r.Model.Messages.Left
	all := len(r.Model.Messages.Sent)
	for m := range r.Model.All() {
		if all > limit && routine(&m) {
			continue
		}
		kept = append(kept, m)
	}

	if len(kept) > limit {
		from := len(kept) - limit
		if e := r.incident(); e != nil {
			begin := slices.IndexFunc(kept, func(m picture.Message) bool { return m.Sent >= e.From })
			if begin >= 0 {
				from = min(from, max(0, begin-limit/4))
			}
		}
		kept = kept[from : from+limit]
	}
	return kept, left + int64(all-len(kept))
}

// incident returns the first episode that cost a write, else the first, or nil.
func (r *Run) incident() *picture.Episode {
	list := r.Model.Episodes
	for i := range list {
		if list[i].Impact != string(model.NoImpact) {
			return &list[i]
		}
	}
	if len(list) > 0 {
		return &list[0]
	}
	return nil
}
