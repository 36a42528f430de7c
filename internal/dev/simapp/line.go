package simapp

import (
	"cmp"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// A NodeID is a node's ID in its simulator. A [Naming] decides how it is printed.
type NodeID uint64

func convertIDs[ID ~int | ~uint64](ids []ID) (list []NodeID) {
	for _, id := range ids {
		list = append(list, NodeID(id))
	}
	return list
}

// Fields are the values of a statement, without its node and group. A value is an int64, a bool, a string, a NodeID or a
// list of nodes. A message of etcd's raft is a raftpb.Message under stage.Raft, beside the fields of its type if it has one.
type Fields map[stage.Key]any

// A Line is a statement, or any other line of the program.
type Line struct {
	Time  time.Time // by its node's clock
	Group string    // empty if the program has only one

	Stage  *stage.Stage // nil for any other line
	Fields Fields

	// These describe any other line. A NodeID among Args or Pairs is printed by its name.
	Format  string
	Args    []any
	Pairs   []Pair
	IsError bool
	isBare  bool // the runtime prints Format as it is, without the logger

	// Placements need these facts, which the line does not print.
	queued    time.Duration // of a receipt: for how long the message may have been on the node already
	isNoOp    bool          // of an applied entry
	isTimeout bool          // of a failed proposal
}

// A Pair is a key with its value.
type Pair struct {
	Key   string
	Value any
}

// A Log has the lines of one node, in their order.
type Log struct {
	Node  NodeID
	Lines []*Line
}

// Logs are those of all nodes, in the order of their IDs.
type Logs []Log

// The values of stage.Role.
const (
	follower  = "follower"
	candidate = "candidate"
	leader    = "leader"
)

// Each aspect of a program has a random stream of its own, so that a new choice in one does not change the others.
const (
	placementStream = iota + 100
	styleStream
	noiseStream
)

// derive returns another statement with the time and the group of l.
func (l *Line) derive(s *stage.Stage, f Fields) *Line {
	return &Line{Time: l.Time, Group: l.Group, Stage: s, Fields: f}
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

func (l *Line) level() slog.Level {
	switch {
	case l.IsError:
		return slog.LevelError
	case l.Stage == stage.SendFailed, l.Stage == stage.ProposalFailed:
		return slog.LevelWarn
	case l.Stage == nil, l.Stage.IsMessage(), l.Stage == stage.Progress:
		return slog.LevelDebug
	}
	return slog.LevelInfo
}

// sortLogs returns the lines of each node as Logs.
func sortLogs(lines map[NodeID][]*Line) (logs Logs) {
	for node, list := range lines {
		logs = append(logs, Log{node, list})
	}
	slices.SortFunc(logs, func(a, b Log) int { return cmp.Compare(a.Node, b.Node) })
	return logs
}

func pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

func oneIn(rng *rand.Rand, n int) bool { return rng.IntN(n) == 0 }
