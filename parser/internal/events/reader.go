package events

import (
	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A Reader reads events. It is not safe for concurrent use.
type Reader struct {
	*item.Context
	envelopes *envelope.Reader

	jsonClock stamp.JSONClock
	sites     siteCache
	calls     callReader
	lastGroup string
	firstKey  keyStep // root of the key trie
	keySteps  int     // size of the trie
	text      []byte  // a string without its escapes
	join      []byte  // key=value pairs as JSON
}

// NewReader returns a reader that shares a context.
func NewReader(c *item.Context, envelopes *envelope.Reader) *Reader {
	return &Reader{Context: c, envelopes: envelopes}
}

// ReadObject reads a JSON object that is an event. It keeps the time and the writer that the
// item has from a prefix, unless the event has its own.
func (p *Reader) ReadObject(s []byte, it *item.Item) item.Outcome {
	return p.readWith(s, it, (*Reader).decodeEvent)
}

// ReadRespelled reads an event that ReadObject rejected because its kind, or the key "kind", is spelled differently.
func (p *Reader) ReadRespelled(s []byte, it *item.Item) item.Outcome {
	if s[0] != '{' || !mayBeRespelled(s) {
		return item.NotRaft
	}
	return p.readWith(s, it, (*Reader).decodeRespelled)
}

func (p *Reader) readWith(s []byte, it *item.Item, decode func(*Reader, []byte, *model.Event) (bool, error)) item.Outcome {
	writer, stamp := it.Event.Writer, it.Event.Time
	ok, err := decode(p, s, &it.Event)
	if err != nil && (p.readSimulated(s, &it.Event) || p.readRespelledEvent(s, &it.Event)) {
		ok, err = true, nil
	}

	switch {
	case err != nil:
		it.Event = model.Event{Time: stamp, Writer: writer, Node: findNode(s)}
		it.Dialect, it.Flaw = dialect.Events, findInvalidField(s)
		return item.Unreadable
	case ok:
		it.Dialect, it.Envelope = dialect.Events, envelope.Bare
		if it.Event.Writer == "" {
			it.Event.Writer = writer
		}
		if it.Event.Time == model.NoStamp {
			it.Event.Time = p.loggerTime(s)
		}
		if it.Event.Time == model.NoStamp {
			it.Event.Time = stamp
		}
		it.Flaw = findMissingField(&it.Event)
		return item.Raft
	}

	it.Event = model.Event{Time: stamp, Writer: writer}
	if lacksKnownKind(s) && !p.readRespelledEvent(s, new(model.Event)) {
		it.Dialect, it.Flaw = dialect.Events, UnknownKind
		return item.Unreadable
	}
	return item.NotRaft
}

// loggerTime is the time of an event under the key that its logger uses: zap writes ts,
// hclog @timestamp.
func (p *Reader) loggerTime(s []byte) model.Stamp {
	for _, key := range [...]string{"ts", `\@timestamp`, "timestamp"} {
		if v := gjson.GetBytes(s, key); v.Exists() {
			return p.envelopes.JSONStamp(&v)
		}
	}
	return model.NoStamp
}

// ReadPlain reads an event as the reference cluster writes it, with the time first.
func (p *Reader) ReadPlain(s []byte, it *item.Item) bool {
	if !ascii.HasPrefix(s, `{"time":`) {
		return false
	}
	if p.decodePlain(s, &it.Event) == plainEvent && it.Event.Time != model.NoStamp {
		it.Dialect, it.Flaw = dialect.Events, findMissingField(&it.Event)
		return true
	}
	it.Event = model.Event{}
	return false
}
