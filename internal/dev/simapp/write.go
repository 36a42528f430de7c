package simapp

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// Write prints the logs. Where the nodes share a file, their lines are in the order of the times.
func (logs Logs) Write(style simlog.StatementStyle) []simlog.File {
	return style.Write(logs.Nodes(), logs.interleave)
}

// interleave yields all lines by time, and those of each node in their order.
func (logs Logs) interleave(yield func(simlog.NodeID, *simlog.Statement) bool) {
	rest := slices.Clone(logs)
	for i := rest.findEarliest(); i >= 0; i = rest.findEarliest() {
		if !yield(rest[i].Node, &rest[i].Lines[0].Statement) {
			return
		}
		rest[i].Lines = rest[i].Lines[1:]
	}
}

// findEarliest returns the index of the log whose first line is the earliest, or -1 if all are empty.
func (logs Logs) findEarliest() int {
	first := -1
	for i, log := range logs {
		if len(log.Lines) > 0 && (first < 0 || log.Lines[0].Time.Before(logs[first].Lines[0].Time)) {
			first = i
		}
	}
	return first
}

// DrawStyle returns a random style that suits the logs.
func DrawStyle(seed uint64, logs Logs) simlog.StatementStyle {
	isOfEtcd := slices.ContainsFunc(logs, func(log Log) bool {
		return slices.ContainsFunc(log.Lines, func(l *Line) bool { return l.Fields[stage.Raft] != nil })
	})
	return simlog.DrawStatementStyle(seed, isOfEtcd)
}
