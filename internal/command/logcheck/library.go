package logcheck

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/snippet"
	"github.com/raftdiag/raftdiag/model"
)

// findLibrary returns how a program on a library logs, or the zero value if the logs identify none.
func (in *logs) findLibrary() snippet.Library {
	if in.hasHashicorpAdapter() {
		return snippet.ForLibrary(model.HashicorpRaft, true)
	}

	hasHelper := slices.ContainsFunc(in.feeds, func(f *feed) bool { return f.hasReadies })
	for _, g := range in.report.Groups {
		if g.Library != model.UnknownSystem {
			return snippet.ForLibrary(g.Library, hasHelper)
		}
	}
	return snippet.ForLibrary(in.read.System(), hasHelper)
}

func (in *logs) hasHashicorpAdapter() bool {
	return slices.ContainsFunc(in.feeds, func(f *feed) bool { return f.tracer == "hashicorptrace" })
}
