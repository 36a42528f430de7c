package testrun

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/analysis"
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
