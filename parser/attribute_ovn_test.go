package parser

import (
	"context"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// The two databases of OVN are two clusters, whose files or containers are named after
// them.
func TestDatabasesOfOVN(t *testing.T) {
	const line = "2024-05-06T10:11:12.123Z|00013|raft|INFO|term 3: elected leader by 2+ of 3 servers\n"
	for name, want := range map[string]string{"ovsdb-server-nb.log": "OVN_Northbound", "sbdb.log": "OVN_Southbound", "ovsdb.log": ""} {
		var groups []string
		_, err := Read(context.Background(), []string{write(t, name, []byte(line))}, Options{Open: func(string, int) func(*model.Event) {
			return func(e *model.Event) { groups = append(groups, e.Group) }
		}})
		if err != nil || !slices.Equal(groups, []string{want}) {
			t.Errorf("%s: %q, %v", name, groups, err)
		}
	}
}
