package picture_test

import (
	"slices"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A follower with nothing to log is not drawn as dead, even though a partitioned node cannot reach it. A node that never
// names itself has one lane.
func TestQuietNodes(t *testing.T) {
	for _, dir := range []string{"hraft-leader-partitioned-reset", "hraft-two-killed-healed"} {
		lanes := build(t, "../fixtures/real/"+dir).Lanes()
		if len(lanes) != 3 {
			t.Fatalf("%s: %d lanes", dir, len(lanes))
		}
		for _, l := range lanes {
			if l.Lives[len(l.Lives)-1].End == "died" {
				t.Errorf("%s: %s died", dir, l.Node)
			}
		}
	}
}

// The lanes of the JSON report show leaders, crashes and unreachable peers, chronologically and with the report's names.
func TestLanes(t *testing.T) {
	lanes := build(t, "../fixtures/real/etcd-two-killed").Lanes()
	if len(lanes) != 3 {
		t.Fatalf("%d lanes", len(lanes))
	}
	died := 0
	for _, l := range lanes {
		last := time.Time{}
		for _, r := range l.Roles {
			from, err := time.Parse(time.RFC3339Nano, r.From)
			to, err2 := time.Parse(time.RFC3339Nano, r.To)
			if err != nil || err2 != nil || from.Before(last) || to.Before(from) {
				t.Errorf("%s: role %+v", l.Node, r)
			}
			last = to
		}
		if end := l.Lives[len(l.Lives)-1]; end.End == "died" {
			died++
			if end.To < "2026-11-25T16:00:44" {
				t.Errorf("%s died at %s, and was heard until 16:00:44", l.Node, end.To)
			}
		}
	}
	if died != 2 {
		t.Errorf("%d nodes died", died)
	}
	if !slices.ContainsFunc(lanes[1].Troubles, func(c model.Complaint) bool {
		return c.Kind == "link" && slices.Equal(c.Peers, []string{"m3"}) && c.Says == "has link errors with m3: connection closed"
	}) {
		t.Errorf("m2 misses m3: %+v", lanes[1].Troubles)
	}
}
