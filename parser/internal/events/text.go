package events

import (
	"bytes"
	"strconv"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// ReadText reads an event of our own that a logger wrote as key=value, as
// slog.TextHandler does:
//
//	level=INFO msg=raft node=1 group=db kind=sent type=MsgApp from=1 to=2
func (p *Reader) ReadText(s []byte, it *item.Item) item.Outcome {
	j := append(p.join[:0], '{')
	var config []byte
	for {
		key, val, rest := scan.CutPair(s)
		if key == nil {
			break
		}

		s = rest
		switch string(key) {
		case "config": // "{Voters:[1 2 3] VotersOutgoing:[] ...}"
			config = val
			continue
		case "level", "msg", "time", "source", "line":
			continue
		}

		if len(j) > 1 {
			j = append(j, ',')
		}

		j = append(append(append(j, '"'), key...), '"', ':')
		_, isNumber := ascii.ParseUint(val)
		switch {
		case isNumber && string(key) != "hash", string(val) == "true", string(val) == "false",
			len(val) > 1 && val[0] == '"' && val[len(val)-1] == '"':
			j = append(j, val...)
		default:
			j = strconv.AppendQuote(j, string(val))
		}
	}

	j = append(j, '}')
	p.join = j
	stamp, writer := it.Event.Time, it.Event.Writer
	ok, err := p.decodeEvent(j, &it.Event)
	if !ok || err != nil {
		it.Event = model.Event{Time: stamp, Writer: writer}
		if err != nil {
			it.Dialect = dialect.Events
			return item.Unreadable
		}
		return item.NotRaft
	}

	if c := configText(config); c != nil && scan.KindFields[it.Event.Kind&63].Has(model.HasConfig) {
		it.Event.Config = c
		it.Event.Set |= model.HasConfig
	}

	it.Dialect, it.Envelope = dialect.Events, envelope.Bare
	if it.Event.Time == model.NoStamp {
		it.Event.Time = stamp
	}
	if it.Event.Writer == "" {
		it.Event.Writer = writer
	}
	return item.Raft
}

// configText reads a configuration as Go prints a struct, {Voters:[1 2 3] ...}, or a
// map, map[voters:[1 2 3] ...]. It returns nil if no voters are named.
func configText(s []byte) *model.Config {
	names := [...]string{"Voters:", "VotersOutgoing:", "Learners:", "LearnersNext:", "AutoLeave:true"}
	if ascii.HasPrefix(bytes.TrimLeft(s, `"`), "map[") {
		names = [...]string{"voters:", "voters_outgoing:", "learners:", "learners_next:", "auto_leave:true"}
	}
	if !bytes.Contains(s, []byte(names[0])) {
		return nil
	}

	return &model.Config{
		Voters: scan.IDsAfter(s, names[0]), VotersOutgoing: scan.IDsAfter(s, names[1]),
		Learners: scan.IDsAfter(s, names[2]), LearnersNext: scan.IDsAfter(s, names[3]), AutoLeave: bytes.Contains(s, []byte(names[4])),
	}
}

// MayBeText reports whether a line may be such an event.
func MayBeText(s []byte) bool {
	return bytes.Contains(s, []byte("kind=")) && bytes.Contains(s, []byte(" kind=")) // a search that starts with a space is slow
}
