package history

import (
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// The databases of OVN are clusters of their own; regions of one store are not.
func TestClusters(t *testing.T) {
	speaks := func(source, group string) *timeline.Speaker {
		return &timeline.Speaker{Source: source, Seen: []timeline.Sighting{{Event: raftdiag.Event{Group: group}}}}
	}
	if got := SplitClusters([]*timeline.Speaker{speaks("a", "OVN_Northbound"), speaks("b", "OVN_Southbound"), speaks("c", "OVN_Northbound")}, check.Options{}); len(got) != 2 || len(got[0].Logs) != 2 {
		t.Errorf("%d clusters of OVN", len(got))
	}
	if got := SplitClusters([]*timeline.Speaker{speaks("a", "12"), speaks("b", "13"), speaks("c", "")}, check.Options{}); len(got) != 1 {
		t.Errorf("%d clusters of groups that share their nodes", len(got))
	}
}
