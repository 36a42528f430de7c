package simlog

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// Each layout applies to both kinds of style, which name their processes differently.
func TestLayouts(t *testing.T) {
	for layout, want := range map[Layout]struct{ ofEvents, ofStatements string }{
		FilePerNode:      {"", ""},
		Merged:           {"", ""},
		Compose:          {"raft-node1   | ", "raft-1  | "},
		Kubectl:          {"[pod/raft-1/app] ", "[pod/raft-0/server] "},
		KubectlWithTimes: {"[pod/raft-1/app] 2025-03-04T12:00:00.250000000Z ", "[pod/raft-0/server] 2025-03-04T12:00:00.250000000Z "},
		Grep:             {"logs/node1.log:", "logs/node1.log:"},
	} {
		events := Style{Layout: layout, File: "node%d.log"}
		files := events.Lay([]Line{{Node: 1, Time: model.Stamp(noon.UnixNano()), Text: "proposing"}})
		if got := files[0].Lines[0].Text; got != want.ofEvents+"proposing" {
			t.Errorf("%s of events: got %q", layout, got)
		}

		statements := StatementStyle{Layout: layout, Format: Format{Pattern: "%m"}}
		if got := write(statements, &Statement{Time: noon, Stage: stage.Proposing}); got != want.ofStatements+"proposing\n" {
			t.Errorf("%s of statements: got %q", layout, got)
		}
	}
}
