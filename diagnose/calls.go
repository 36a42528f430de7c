package diagnose

import (
	"errors"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/calltrace"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

type opener = func(source string, order int) func(*raftdiag.Event)

// divertCalls holds back the calls into a library, whose groups are known only when all sources are read.
func divertCalls(calls *calltrace.Trace, open opener) opener {
	return func(source string, order int) func(*raftdiag.Event) { return calls.Tap(open(source, order)) }
}

// emitCalls passes on the events that the calls imply, and returns notes for the report.
func emitCalls(calls *calltrace.Trace) (notes []string) {
	calls.Join(calltrace.TestOfThread)
	calls.Emit()
	if slices.ContainsFunc(calls.Clusters, func(c *calltrace.Cluster) bool { return c.Calls > calltrace.MostEmitted }) {
		notes = append(notes, "the Ready contract was checked on all calls; H1 to H5 and the timeline cover the last "+
			phrase.Count(calltrace.MostEmitted)+" of a cluster")
	}
	if slices.ContainsFunc(calls.Clusters, func(c *calltrace.Cluster) bool { return c.IsGuessed }) {
		notes = append(notes, "several clusters use the same node IDs, and some nodes were assigned by their order of creation")
	}
	return notes
}

// Close releases the inputs and removes temporary files.
func (l Logs) Close() error { return errors.Join(l.Result.Close(), l.calls.Close()) }
