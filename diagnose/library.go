package diagnose

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// findLibraries returns, by source, the Raft library that wrote some of its lines. An input that also has
// event lines has no system, and only its list of formats shows the library.
func (l *Logs) findLibraries() map[string]model.System {
	found := map[string]model.System{}
	for _, in := range l.Inputs {
		switch {
		case in.System.IsLibrary():
			found[in.Source] = in.System
		case l.isDeclared(in.Source) && !strings.Contains(in.Format, "events"): // the parser has weighed its other lines
		case strings.Contains(in.Format, "hashicorp/raft"):
			found[in.Source] = model.HashicorpRaft
		case strings.Contains(in.Format, "dragonboat"):
			found[in.Source] = model.Dragonboat
		}
	}
	return found
}

// isDeclared reports whether the reading of a source rests on the statements or on a mapping.
func (l *Logs) isDeclared(source string) bool {
	return l.Records(source).IsStated || l.Verification(source).IsMapped
}
