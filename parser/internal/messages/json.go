package messages

import (
	"bytes"
	"strings"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// readObject reads a JSON line: an event, or a log record whose message is that of a Ready loop.
func (p *Reader) readObject(s []byte, it *item.Item, depth int) item.Outcome {
	if got := p.events.ReadObject(s, it); got != item.NotRaft || depth > 2 || p.IsCut {
		return got
	}
	return p.readJSONLine(s, it, depth)
}

// readJSONLine flattens a JSON log record to its message followed by key=value fields, and parses that.
func (p *Reader) readJSONLine(s []byte, it *item.Item, depth int) item.Outcome {
	p.words = p.words[:0]
	var message string
	var stamp model.Stamp
	var writer string
	rank, hasCaller := 0, false
	var walk func(k string, v *gjson.Result, level int)

	walk = func(k string, v *gjson.Result, level int) {
		switch k {
		case "caller":
			hasCaller = true
		case "message", "msg", "log", "MESSAGE", "line", "@message":
			if v.Type == gjson.String && message == "" {
				message = v.Str
			}
		case "timestamp", "time", "ts", "@timestamp", "__REALTIME_TIMESTAMP":
			if stamp == model.NoStamp {
				stamp = p.envelopes.JSONStamp(envelope.WithNumber(v))
			}
		case "pod_name", "podName", "pod", "container_name", "CONTAINER_NAME", "_HOSTNAME", "host", "hostname":
			if hasCaller && k == "host" { // a logger's own field, see readJSONRecord
				return
			}
			name := v.Str
			if v.IsObject() { // "pod":{"name":"etcd-0"}
				name = v.Get("name").Str
			}
			if n := envelope.LabelRanks[k]; name != "" && (writer == "" || n > rank) {
				writer, rank = name, n
			}
		case "threadId":
			if at := len("ThreadId("); len(v.Str) > at {
				n, _ := ascii.ReadUint([]byte(v.Str[at:]))
				it.Thread = uint32(n)
			}
		case "fields", "span", "kubernetes", "attributes", "labels":
			if v.IsObject() && level == 0 {
				v.ForEach(func(key, v gjson.Result) bool { p.value = v; walk(key.Str, &p.value, level+1); return true })
			}
		case "level", "target", "severity", "logger", "stream", "name":
		default:
			if v.Type != gjson.JSON && len(k) < 64 && len(v.Raw) < 4096 {
				p.words = append(append(p.words, ' '), k...)
				p.words = append(p.words, '=')
				if v.Type == gjson.String {
					p.words = append(append(append(p.words, '"'), v.Str...), '"')
				} else {
					p.words = append(p.words, v.Raw...)
				}
			}
		}
	}

	members, ok := p.envelopes.ParseMembers(s)
	if ok {
		for i := range members {
			walk(members[i].Key, &members[i].Value, 0)
		}
		if depth == 0 {
			p.envelopes.Walked = s
		}
	} else {
		gjson.Parse(unsafe.String(unsafe.SliceData(s), len(s))).ForEach(func(key, v gjson.Result) bool {
			p.value = v
			walk(key.Str, &p.value, 0)
			return true
		})
	}

	if message == "" {
		return item.NotRaft
	}
	if stamp != model.NoStamp { // the innermost timestamp wins
		it.Event.Time = stamp
	}
	if writer != "" && it.Event.Writer == "" {
		it.Event.Writer = p.Names.String([]byte(writer))
	}
	if message[0] == '{' { // a whole record
		p.words = p.words[:0]
	}

	if strings.IndexByte(message, '=') >= 0 {
		// The message has its own key=value pairs, so keep only the node_id field.
		at := bytes.Index(p.words, []byte(" node_id="))
		if at < 0 {
			p.words = p.words[:0]
		} else {
			words := p.words[at:]
			if end := bytes.IndexByte(words[1:], ' '); end >= 0 {
				words = words[:1+end]
			}
			p.words = append(p.words[:0], words...)
		}
	}

	text := ascii.WithSpareCapacity(append(append(p.inner[depth][:0], message...), p.words...))
	p.inner[depth] = text
	for len(text) > len(p.words) && text[len(text)-len(p.words)-1] == '\n' { // docker keeps the newline
		at := len(text) - len(p.words) - 1
		text = append(text[:at], text[at+1:]...)
	}

	if i := bytes.IndexByte(text, '\n'); i >= 0 {
		text = text[:i]
	}

	got := p.readLoopLine(text, it, depth+1)
	if got == item.Unreadable && len(p.words) > 0 && p.ReadLoopText([]byte(message), new(item.Item)) == item.NotRaft {
		return item.NotRaft // only the appended fields made it resemble a Ready loop's line, as with "Applied entry"
	}
	if got == item.Raft {
		it.Envelope = envelope.JSON
	}
	return got
}
