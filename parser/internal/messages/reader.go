package messages

import (
	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A Reader reads lines with Raft messages. It is not safe for concurrent use. Its caches never change the result for a line.
type Reader struct {
	*item.Context
	envelopes *envelope.Reader
	events    *events.Reader

	target    []byte     // the last text between level and message
	before    []byte     // the last text between timestamp and message: blanks, level, target
	around    loopPrefix // from the last line without a known envelope
	groups    knownGroups
	stepRoots [64]stepRoots // cached field layouts, by event kind
	steps     int           // number of cached steps

	wordsAt []byte       // the message that seekLoopText found
	sought  bool         // the message was found by searching, so its header is still unparsed
	join    []byte       // scratch buffer
	words   []byte       // the fields of a JSON log line
	inner   [4][]byte    // its text, for each depth
	value   gjson.Result // the current member in a gjson walk; a local would escape to the heap
}

// NewReader returns a reader that shares a context.
func NewReader(c *item.Context, envelopes *envelope.Reader, events *events.Reader) *Reader {
	return &Reader{Context: c, envelopes: envelopes, events: events}
}

// ReadLine reads a line that has a Ready loop message or an event after any prefixes. If it has to strip envelopes, it
// leaves the result in rec.
func (p *Reader) ReadLine(s []byte, it *item.Item, rec *envelope.Record) (got item.Outcome) {
	p.sought = false
	if s[0] == '{' {
		got = p.readObject(s, it, 0)
	} else {
		got = p.readLoopLine(s, it, 0)
	}
	if got == item.Raft && p.sought {
		p.readPrefix(s, it, rec)
	}
	return got
}

// ReadWrapped is ReadLine for a record whose envelopes have been stripped.
func (p *Reader) ReadWrapped(rec *envelope.Record, it *item.Item) bool {
	if len(rec.Msg) < 8 {
		return false
	}
	if rec.Time != model.NoStamp {
		it.Event.Time = model.NoStamp // a failed attempt may have left the collector's
	}
	if p.readLoopLine(ascii.CloneWithSpareCapacity(rec.Msg), it, 1) != item.Raft {
		*it = item.Item{Line: it.Line, Row: -1}
		return false
	}
	it.CopyEnvelope(rec)
	return true
}
