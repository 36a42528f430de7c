package item

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/intern"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Context is the state that the readers of one goroutine share.
type Context struct {
	Names   *intern.Table
	Clock   stamp.Clock
	IsCut   bool   // the end of the current line is missing
	Extra   []Item // what the line gave beside its first item
	OddNode []byte // the last word for a node that had no number, for tests of formats
}

// NewContext returns a context with an empty table of names.
func NewContext() *Context { return &Context{Names: intern.NewTable()} }

// SetText gives an event its text, unless it has one.
func (c *Context) SetText(e *raftdiag.Event, value []byte) {
	if !e.Has(raftdiag.HasText) && len(value) > 0 {
		if value = value[:min(len(value), 512)]; !ascii.Valid(value) {
			value = bytes.ToValidUTF8(value, []byte("?"))
		}
		e.Text = c.Names.String(value)
		e.Set |= raftdiag.HasText
	}
}

// Node reads a word for a node: its number, or a name that is a word and a
// number, such as node2. It notes a word that is neither.
func (c *Context) Node(v []byte, hex bool) (raftdiag.NodeID, bool) {
	v = scan.CleanWord(v)
	if hex {
		if n, w := ascii.ReadHex(bytes.ToLower(v)); w > 0 && w == len(v) {
			return raftdiag.NodeID(n), true
		}
	}
	if n, ok := ascii.ParseUint(v); ok {
		return raftdiag.NodeID(n), true
	}
	letters := 0
	for letters < len(v) && (v[letters]|0x20 >= 'a' && v[letters]|0x20 <= 'z' || v[letters] == '-' || v[letters] == '_') {
		letters++
	}
	if n, ok := ascii.ParseUint(v[letters:]); ok && letters > 0 {
		return freeform.NodeID(n), true // node0 is a node, while a bare 0 is nobody
	}
	c.OddNode = append(c.OddNode[:0], v...)
	return 0, false
}

// SetGroup gives an event the group that a record names beside its message.
func (c *Context) SetGroup(e *raftdiag.Event, rec *envelope.Record) {
	if len(rec.Group) > 0 {
		e.Group = c.Names.String(rec.Group)
		return
	}
	for i := range rec.Fields {
		switch f := &rec.Fields[i]; string(f.Key) {
		case "group", "group_id", "groupID", "group-id", "raft_group", "raftGroup", "shard", "shard_id", "shard-id",
			"region", "region_id", "region-id", "range_id", "rangeID", "channel", "partition":
			if len(f.Value) > 0 && len(f.Value) < 256 {
				e.Group = c.Names.String(f.Value)
				return
			}
		}
	}
}
