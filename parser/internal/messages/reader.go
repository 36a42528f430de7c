package messages

import (
	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/events"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A Reader reads lines with messages. It is for one goroutine, and what it remembers of one line
// never changes what the next one means.
type Reader struct {
	*item.Context
	envelopes *envelope.Reader
	events    *events.Reader

	target []byte      // what stood between level and message
	before []byte      // what stood between stamp and message: blanks, level, target
	around loopPrefix  // of the newest line in no known envelope
	groups knownGroups // their names
	ways   [64]ways    // by kind, how fields were spelled
	steps  int         // how many

	wordsAt []byte       // where seekLoopText found the words of the line
	sought  bool         // the words stood after a head that was only searched
	join    []byte       // a text being put together
	words   []byte       // the fields of a JSON log line
	inner   [4][]byte    // its text, for each depth
	value   gjson.Result // of a member that gjson reads: it would be allocated
}

// NewReader returns a reader that shares a context.
func NewReader(c *item.Context, envelopes *envelope.Reader, events *events.Reader) *Reader {
	return &Reader{Context: c, envelopes: envelopes, events: events}
}

// ReadLine reads a whole line that has, after any prefixes, the words of a Ready loop or an
// event. If it has to open the line's envelopes, it leaves them in rec.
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

// ReadWrapped is ReadLine for the message of a record whose envelopes are off.
func (p *Reader) ReadWrapped(rec *envelope.Record, it *item.Item) bool {
	if len(rec.Msg) < 8 {
		return false
	}
	if p.readLoopLine(ascii.CloneWithSpareCapacity(rec.Msg), it, 1) != item.Raft {
		*it = item.Item{Line: it.Line, Row: -1}
		return false
	}
	it.CopyEnvelope(rec)
	return true
}
