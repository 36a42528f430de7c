package simapp

import (
	"cmp"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

func convertIDs[ID ~int | ~uint64](ids []ID) (list []simlog.NodeID) {
	for _, id := range ids {
		list = append(list, simlog.NodeID(id))
	}
	return list
}

// A Line is a statement, or any other line of the program.
type Line struct {
	simlog.Statement

	// Placements need these facts, which the line does not print.
	queued    time.Duration // of a receipt: for how long the message may have been on the node already
	isNoOp    bool          // of an applied entry
	isTimeout bool          // of a failed proposal
}

// NewLine returns a statement at its usual level.
func NewLine(at time.Time, s *stage.Stage, f simlog.Fields) *Line {
	return &Line{Statement: simlog.Statement{Time: at, Level: levelOf(s), Stage: s, Fields: f}}
}

// levelOf returns the level of a statement. Any other line has no stage, and is a debug line unless it says otherwise.
func levelOf(s *stage.Stage) slog.Level {
	switch {
	case s == stage.SendFailed, s == stage.ProposalFailed:
		return slog.LevelWarn
	case s == nil, s.IsMessage(), s == stage.Progress:
		return slog.LevelDebug
	}
	return slog.LevelInfo
}

// A Log has the lines of one node, in their order.
type Log struct {
	Node  simlog.NodeID
	Lines []*Line
}

// Logs are those of all nodes, in the order of their IDs.
type Logs []Log

// Nodes lists the nodes that have a log.
func (logs Logs) Nodes() (nodes []simlog.NodeID) {
	for _, log := range logs {
		nodes = append(nodes, log.Node)
	}
	return nodes
}

// The values of stage.Role.
const (
	follower  = "follower"
	candidate = "candidate"
	leader    = "leader"
)

// Each aspect of a program has a random stream of its own, so that a new choice in one does not change the others.
const (
	placementStream = 100
	noiseStream     = 102 // 101 is that of the style
)

// derive returns another statement with the time and the group of l.
func (l *Line) derive(s *stage.Stage, f simlog.Fields) *Line {
	other := NewLine(l.Time, s, f)
	other.Group = l.Group
	return other
}

// with returns a copy of l with another value. A nil value removes the key.
func (l *Line) with(key stage.Key, value any) *Line {
	changed := *l
	changed.Fields = maps.Clone(l.Fields)
	changed.Fields[key] = value
	if value == nil {
		delete(changed.Fields, key)
	}
	return &changed
}

// sortLogs returns the lines of each node as Logs.
func sortLogs(lines map[simlog.NodeID][]*Line) (logs Logs) {
	for node, list := range lines {
		logs = append(logs, Log{node, list})
	}
	slices.SortFunc(logs, func(a, b Log) int { return cmp.Compare(a.Node, b.Node) })
	return logs
}

func pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

func oneIn(rng *rand.Rand, n int) bool { return rng.IntN(n) == 0 }
