package item

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/intern"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Context is the state that the readers of one goroutine share.
type Context struct {
	Names   *intern.Table
	Clock   stamp.Clock
	IsCut   bool   // the end of the current line is missing
	Extra   []Item // the current line's items after the first
	OddNode []byte // the last node name without a number, reported when formats are tested
}

// NewContext returns a context with an empty table of names.
func NewContext() *Context { return &Context{Names: intern.NewTable()} }

// SetText gives an event its text, unless it has one.
func (c *Context) SetText(e *model.Event, value []byte) {
	if !e.Has(model.HasText) && len(value) > 0 {
		value = value[:min(len(value), 512)]
		if !ascii.Valid(value) {
			value = bytes.ToValidUTF8(value, []byte("?"))
		}
		e.Text = c.Names.String(value)
		e.Set |= model.HasText
	}
}

// Node parses a node ID: a number, or a name that ends in one, such as node2. Anything else is recorded in OddNode.
func (c *Context) Node(v []byte, hex bool) (model.NodeID, bool) {
	v = scan.CleanWord(v)
	if hex {
		if n, w := ascii.ReadHex(bytes.ToLower(v)); w > 0 && w == len(v) {
			return model.NodeID(n), true
		}
	}

	if n, ok := ascii.ParseUint(v); ok {
		return model.NodeID(n), true
	}

	letters := inNodePrefix.Span(v, len(v))
	if n, ok := ascii.ParseUint(v[letters:]); ok && letters > 0 {
		return vocabulary.NodeID(n), true // node0 is a node, while a bare 0 means none
	}

	c.OddNode = append(c.OddNode[:0], v...)
	return 0, false
}

var inNodePrefix = ascii.NewSet(ascii.UpperLetters + ascii.LowerLetters + "-_")

// SetGroup sets the event's group from the envelope or the fields of rec.
func (c *Context) SetGroup(e *model.Event, rec *envelope.Record) {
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
