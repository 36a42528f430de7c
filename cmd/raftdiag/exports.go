package main

import (
	"io"
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag/export"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// exports are the output formats for other tools. They need the messages between the nodes, which a report does not contain,
// so only analyze supports them.
var exports = []struct {
	name  string
	write func(w io.Writer, r *export.Run) error
}{
	{"perfetto", export.Perfetto},
	{"mermaid", export.Mermaid},
	{"shiviz", export.ShiViz},
	{"csv", export.CSV},
}

func exportNames() []string {
	var names []string
	for _, e := range exports {
		names = append(names, e.name)
	}
	return names
}

// needsPicture reports whether an output is drawn from the model of the HTML report.
func (o output) needsPicture() bool {
	return o.format == "html" || o.format != "csv" && slices.Contains(exportNames(), o.format)
}

// writeExport writes an analysis in the named format. ok is false if the format is not an export.
func writeExport(name string, w io.Writer, r *export.Run) (ok bool, err error) {
	for _, e := range exports {
		if e.name == name {
			return true, e.write(w, r)
		}
	}
	return false, nil
}

// listTraffic yields the messages of the wanted groups, or of all, between two times.
func listTraffic(r *analysis.Logs, wanted []string, since, until model.Stamp) iter.Seq[export.Traffic] {
	f := timeline.Filter{Since: since, Until: until}
	return func(yield func(export.Traffic) bool) {
		for _, g := range r.Timelines.Groups() {
			if len(wanted) > 0 && !slices.Contains(wanted, g) {
				continue
			}
			for _, life := range r.Timelines.Build(g) {
				if !yield(export.Traffic{Group: g, Messages: life.Passages(f), Proposals: life.Proposals(f), Names: r.Timelines.Names}) {
					return
				}
			}
		}
	}
}
