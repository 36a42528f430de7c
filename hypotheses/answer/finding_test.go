package answer

import (
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// A commit index that is logged only at the start does not show that a node stays behind.
func TestNodesBehind(t *testing.T) {
	e := &model.Episode{Index: new(uint64(5)), End: new("2026-01-01T10:00:00Z")}
	node := func(name string, commit, last uint64) model.NodeState {
		return model.NodeState{Node: name, Logged: true, Commit: &commit, Last: &last}
	}
	g := &model.Group{Voters: []string{"1", "2", "3"}, Nodes: []model.NodeState{node("1", 0, 5), node("2", 0, 4), node("3", 4, 5)}}

	if got := nodesBehind(g, e); !slices.Equal(got, []string{"2", "3"}) {
		t.Errorf("got %v, want nodes 2 and 3", got)
	}
}

// If the commit index is stuck from the first line on, the stall may be older than the logs.
func TestStallOfUnknownStartIsALowerBound(t *testing.T) {
	start, end := "2026-01-01T10:00:00Z", "2026-01-01T10:00:07Z"
	e := &model.Episode{Impact: model.Blocked, FailurePoint: new("no-delivery"), Leader: new("1"), Index: new(uint64(5)), Start: &start,
		Followers: []model.Place{{Node: "2"}}}
	g := &model.Group{Nodes: []model.NodeState{{Node: "1", Commit: new(uint64(4)), Last: new(uint64(6))}}}
	s := NewSource(&model.Report{Inputs: []model.Input{{Events: 1, First: &start, Last: &end}}})

	for _, g.IsCommitStatic = range []bool{false, true} {
		if got := s.detailOf(g, e); strings.Contains(got, "for at least 7 s") != g.IsCommitStatic {
			t.Errorf("with a static commit index %v: %s", g.IsCommitStatic, got)
		}
	}
}
