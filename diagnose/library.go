package diagnose

import (
	"strings"

	"github.com/raftdiag/raftdiag"
)

// findLibraries returns, by source, the Raft library that wrote some of its lines. An input that also has
// event lines has no system, and only its list of formats shows the library.
func findLibraries(inputs []raftdiag.Input) map[string]raftdiag.System {
	found := map[string]raftdiag.System{}
	for _, in := range inputs {
		switch {
		case in.System.IsLibrary():
			found[in.Source] = in.System
		case strings.Contains(in.Format, "hashicorp/raft"):
			found[in.Source] = raftdiag.HashicorpRaft
		case strings.Contains(in.Format, "dragonboat"):
			found[in.Source] = raftdiag.Dragonboat
		}
	}
	return found
}
