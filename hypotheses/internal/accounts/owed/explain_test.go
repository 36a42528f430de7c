package owed

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/rule"
)

func TestToClause(t *testing.T) {
	facts := rule.Facts{Nodes: []string{"1"}, Values: rule.Values{"Leader": "Leader 1", "leader": "2"}}
	for template, want := range map[string]string{
		"{Node} ignores leader {leader}": "node 1 ignores leader 2",
		"{Leader} sends nothing":         "leader 1 sends nothing",
		"The process panicked":           "the process panicked",
		"AppendEntries is late":          "AppendEntries is late",
	} {
		if got := toClause(template, facts); got != want {
			t.Errorf("%s: got %q, want %q", template, got, want)
		}
	}
}
