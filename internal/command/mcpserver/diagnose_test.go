package mcpserver

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func TestProcedure(t *testing.T) {
	c := connect(t, Options{Folders: []string{fixtures + "real/etcd-two-killed"}})
	c.want("diagnose", arguments{"procedure": 1}, `^1\. `, `^2\. `, `^    .*etcd`, "!^Logs:")
}

func TestFindingsHaveTheirBasisAndLines(t *testing.T) {
	got := listFindings(&model.Answer{Findings: []model.Finding{
		{Role: model.SymptomRole, Basis: model.ProvenBasis, Rule: "two-leaders", Nodes: []string{"1", "2"}, Summary: "Both lead.",
			Lines: []model.Quote{{Source: "a.log", Line: 3}, {Source: "b.log", Line: 5}}},
		{Role: model.OtherRole, Basis: model.InferredBasis, Summary: "Node 3 may hang."},
	}})

	want := []string{"role=symptom basis=proven rule=two-leaders nodes=1,2 lines=a.log:3,b.log:5",
		"role=other basis=inferred: Node 3 may hang."}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestMissingProcedure(t *testing.T) {
	one := &screen.Screen{Procedures: make([]screen.Procedure, 1)}
	for number, layout := range map[int]*screen.Screen{-1: one, 1: nil, 2: one} {
		if text, err := describeProcedure(layout, number); err == nil {
			t.Errorf("procedure %d: got %q", number, text)
		}
	}
}
