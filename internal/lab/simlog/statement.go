package simlog

import (
	"log/slog"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// A NodeID is a node's ID in its simulator. A [Naming] decides how it is printed.
type NodeID uint64

// Fields are the values of a statement, without its node and group. A value is an int64, a bool, a string, a NodeID or a
// list of nodes. A message of etcd's raft is a raftpb.Message under stage.Raft, beside the fields of its type if it has one.
type Fields map[stage.Key]any

// A Statement is one of the documented statements, or any other line of a program that logs them.
type Statement struct {
	Time  time.Time // by its node's clock
	Level slog.Level
	Group string // empty if the program has only one

	Stage  *stage.Stage // nil for any other line
	Fields Fields

	// These describe any other line. A NodeID among Args or Attrs is printed by its name.
	Format string
	Args   []any
	Attrs  []slog.Attr
	IsBare bool // the runtime prints Format as it is, without the logger
}
