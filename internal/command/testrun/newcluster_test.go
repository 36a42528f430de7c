package testrun

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
)

// Each word is a node that boots with an empty log, or with an existing log if it ends in a plus.
func TestNewestCluster(t *testing.T) {
	for starts, want := range map[string]int64{
		"":                  1,
		"1 2 3":             1,
		"1 2 3 1 2 3":       4,
		"1 2 3 1 2 3 2 1":   7,
		"1 2 3 2":           1, // it lost its disk
		"1 2 3 2 2":         1,
		"1 2 3 1+ 2+ 3+":    1, // the cluster was restarted
		"1 1 1":             1,
		"1 2 3 2 1+ 3+ 4 5": 4,
	} {
		var b strings.Builder
		for _, s := range strings.Fields(starts) {
			node, kept := strings.CutSuffix(s, "+")
			last := 0
			if kept {
				last = 7
			}
			fmt.Fprintf(&b, "raft2026/12/18 17:13:02.853575 INFO: newRaft %s [peers: [], term: %d, commit: %[2]d, applied: 0, lastindex: %[2]d, lastterm: %[2]d]\n", node, last)
		}
		log := excerpt{Output: analysis.Output{Name: "output", Text: io.NewSectionReader(strings.NewReader(b.String()), 0, int64(b.Len()))}}
		if got, err := findClusters(t.Context(), log.held(), nil); err != nil || got.newestStart() != want {
			t.Errorf("%q: line %d, %v, want %d", starts, got.newestStart(), err, want)
		}
	}
}

// C starts a cluster, and B one that grows from a single voter. v and a are a vote request and an append that arrive, and s is a stop.
func TestClustersInParallel(t *testing.T) {
	for steps, want := range map[string]bool{
		"CvaCva": false, "CCva": true, "CsCva": false, "CC": false,
		"CvaCaav": false, "CvaCaaav": true, "Caaav": true, "CaCaaa": false, "CvaBaaav": false,
	} {
		var c clusterStarts
		for i, step := range steps {
			e := model.Event{Kind: model.Received, Node: 1, Set: model.HasTerm, Pos: model.Position{Line: int64(i + 1)}}
			switch step {
			case 'C', 'B':
				e.Kind = model.Booted
				if step == 'C' {
					e.Config = &model.Config{Voters: []model.NodeID{1, 2}}
				}
				c.observe(&e)
				e.Node = 2
			case 's':
				e.Kind = model.Stopped
			case 'v':
				e.Type = model.MsgVote
			case 'a':
				e.Type = model.MsgApp
			}
			c.observe(&e)
		}

		if got := c.all.endInParallel(); got != want {
			t.Errorf("%s: got %t", steps, got)
		}
	}
}
