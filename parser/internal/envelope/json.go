package envelope

import (
	"bytes"
	"slices"
	"strings"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// A keyPart is the part of a record that a well-known JSON key holds.
type keyPart uint8

const (
	fieldPart keyPart = iota // an ordinary field
	messageText
	timePart
	levelPart
	loggerPart
	writerPart
	insidePart // an object whose keys count as the record's own
	ignoredPart
)

func keyPartOf(key string) keyPart {
	switch key {
	case "message", "msg", "log", "MESSAGE", "line", "@message", "@m", "short_message":
		return messageText
	case "timestamp", "time", "ts", "@timestamp", "asctime", "__REALTIME_TIMESTAMP", "_SOURCE_REALTIME_TIMESTAMP", "t",
		"@t", "instant", "timeMillis":
		return timePart
	case "level", "levelname", "severity", "@level", "@l", "lvl", "L", "PRIORITY":
		return levelPart
	case "logger", "@module", "target", "component", "module":
		return loggerPart
	case "pod_name", "podName", "container_name", "CONTAINER_NAME", "_HOSTNAME", "host", "hostname", "pod":
		return writerPart
	case "fields", "kubernetes", "span", "attributes", "context", "labels":
		return insidePart
	case "stream", "caller", "source", "spans", "stacktrace", "@caller":
		return ignoredPart
	}
	return fieldPart
}

// IsOwnKey reports whether a key holds a part of the envelope, such as the level or the host.
func IsOwnKey(key string) bool { return keyPartOf(key) != fieldPart }

// canComeFirst reports whether a logger may write the part first.
func (k keyPart) canComeFirst() bool { return k == messageText || k == timePart || k == levelPart }

// holdsLine reports whether a message's key is that of Docker, Fluent Bit, logcli or journald. Their labels, such as node and type,
// are not the fields of the line.
func holdsLine(key string) bool { return key == "log" || key == "line" || key == "MESSAGE" }

func isStatementText(text string) bool {
	return slices.ContainsFunc(stage.All, func(s *stage.Stage) bool { return s.Text == text })
}

// isBraced reports whether the non-empty text s may be a complete JSON object.
func isBraced(s []byte) bool { return s[0] == '{' && s[len(s)-1] == '}' }

// readJSONRecord reads one JSON object as loggers write it.
func readJSONRecord(p *Reader, r *Record) bool {
	s := r.Msg
	if s[0] != '{' || r.IsCut && s[len(s)-1] != '}' {
		return false
	}

	var message, logger []byte
	level, stamp, writer, rank := model.UnknownLevel, model.NoStamp, "", 0
	before := len(r.Fields)
	hasCaller := false // if so, a logger wrote the object, and "host" is an ordinary field rather than the writer
	isCollector := false
	var labels uint64 // the fields that are the collector's, if it is one; a bit for each
	var take func(k string, v *gjson.Result, depth int)

	take = func(k string, v *gjson.Result, depth int) {
		part := keyPartOf(k)
		if k == "caller" {
			hasCaller = true
			r.IsOfSystem = r.IsOfSystem || isEtcdCaller(textOf(v))
			r.IsOfRaft, r.Caller = isRaftCaller(textOf(v)), textOf(v)
		} else if hasCaller && k == "host" {
			part = fieldPart
		}

		switch {
		case part == messageText && message == nil && v.Type == gjson.String:
			message, isCollector = textOf(v), holdsLine(k)
		case part == messageText && isCollector && isStatementText(v.Str): // the earlier key, such as log, is a field of the program's
			message, isCollector = textOf(v), false
		case message == nil && k == "MESSAGE" && v.IsArray(): // journald's encoding of invalid UTF-8
			v.ForEach(func(_, b gjson.Result) bool {
				if b.Type == gjson.String { // the field was given several times
					message = append(append(message, b.String()...), '\n')
				} else {
					message = append(message, byte(b.Int()))
				}
				return true
			})
			r.IsWrapped, isCollector = true, true
		case part == timePart && stamp == model.NoStamp:
			stamp = p.JSONStamp(WithNumber(v))
		case k == "PRIORITY":
			r.Priority = jsonLevel(WithNumber(v))
		case part == levelPart && level == model.UnknownLevel:
			level = jsonLevel(WithNumber(v))
		case part == loggerPart && logger == nil && v.Type == gjson.String:
			logger = textOf(v)
		case part == writerPart && v.Type == gjson.String:
			if n := LabelRanks[k]; writer == "" || n > rank {
				writer, rank = p.names.String(textOf(v)), n
			}
		case part == writerPart && v.IsObject(): // "pod":{"name":"etcd-0"}
			if n, name := LabelRanks[k], v.Get("name").String(); name != "" && (writer == "" || n > rank) {
				writer, rank = p.names.String([]byte(name)), n
			}
		case part == insidePart && v.IsObject() && depth == 0:
			v.ForEach(func(key, v gjson.Result) bool { p.value = v; take(key.String(), &p.value, depth+1); return true })
		case part == ignoredPart:
		default:
			if value := textOf(v); len(value) < 1<<14 && len(r.Fields)-before < 64 {
				if depth > 0 || k == "attrs" || strings.HasPrefix(k, "_") {
					labels |= 1 << (len(r.Fields) - before)
				}
				r.Fields = append(r.Fields, Field{ascii.Bytes(k), value})
			}
		}
	}

	if members, ok := p.membersOf(s); ok {
		for i := range members {
			take(members[i].Key, &members[i].Value, 0)
		}
	} else {
		text := unsafe.String(unsafe.SliceData(s), len(s))
		if !gjson.Valid(text) {
			end := scan.ObjectLength(s)
			if end > 0 && ascii.HasPrefix(s[end:], "<br") { // an HTML line break
				r.Msg = s[:end]
				return readJSONRecord(p, r)
			}
			if end == 0 || ascii.At(s, end) != '{' || len(p.Waiting) >= maxFields {
				return false
			}
			p.Waiting = append(p.Waiting, Record{Msg: s[end:]}) // the newline between two objects was lost
			r.Msg = s[:end]
			return readJSONRecord(p, r)
		}
		gjson.Parse(text).ForEach(func(key, v gjson.Result) bool { p.value = v; take(key.String(), &p.value, 0); return true })
	}

	if message == nil {
		r.Fields, r.isCollected = r.Fields[:before], false
		return !r.IsCut && p.readGuessedJSON(string(s), r)
	}
	if bytes.IndexByte(message, 0x1b) >= 0 { // colours, escaped
		message = bytes.Clone(p.WithoutColour(message, true))
	}

	if isCollector {
		r.dropFields(before, labels)
	}

	r.Msg, r.isCollected = message, isCollector
	if logger != nil {
		r.Logger = logger
		r.Msg, _ = cutInnerLogger(message, gossipLoggers)
	}
	if level != model.UnknownLevel {
		r.Level = level
	}

	r.setTime(stamp)
	r.setWriter(writer)
	return true
}

// textOf returns a value without its quotes and escapes, never nil. The result may alias the line, so the caller must not
// modify or retain it.
func textOf(v *gjson.Result) []byte {
	text := v.Raw
	if v.Type == gjson.String {
		text = v.Str
	}
	if text == "" {
		return []byte{}
	}
	return ascii.Bytes(text)
}

// WithNumber returns v with Num set, which ParseMembers omits.
func WithNumber(v *gjson.Result) *gjson.Result {
	if v.Type == gjson.Number && v.Num == 0 {
		number := gjson.Parse(v.Raw)
		return &number
	}
	return v
}

// jsonLevel reads a level's name, or a number as bunyan and pino write it.
func jsonLevel(v *gjson.Result) model.Level {
	if v.Type == gjson.Number {
		switch n := v.Int(); {
		case n >= 60:
			return model.Fatal
		case n >= 50:
			return model.Error
		case n >= 40:
			return model.Warn
		case n >= 30:
			return model.Info
		case n >= 20:
			return model.Debug
		case n >= 10:
			return model.Trace
		}
		return model.UnknownLevel
	}

	name := v.String()
	if len(name) == 1 && name[0] >= '0' && name[0] <= '7' { // syslog's and journald's
		return severities[name[0]-'0']
	}
	if i := strings.IndexAny(name, "+- "); i > 0 { // slog's ERROR+4
		name = name[:i]
	}

	l, _ := model.LevelByName(name)
	return l
}

// JSONStamp reads a time in any spelling that JSON logs use, or returns NoStamp.
func (p *Reader) JSONStamp(v *gjson.Result) model.Stamp {
	switch v.Type {
	case gjson.Number:
		if n, ok := stamp.ParseUnixSeconds(v.Raw); ok {
			return n
		}
		if n, ok := ascii.ParseUint([]byte(v.Raw)); ok {
			return stamp.FromUnix(n)
		}
		return stamp.FromUnixFloat(v.Num)
	case gjson.JSON: // Log4j 2
		if t := stamp.FromUnix(v.Get("epochSecond").Uint()); t != model.NoStamp {
			return t + model.Stamp(v.Get("nanoOfSecond").Uint()%1e9)
		}
	case gjson.String:
		if t, n := p.clock.Read([]byte(v.Str)); n > 0 {
			return t
		}
		if n, w := ascii.ReadUint([]byte(v.Str)); w > 9 && w == len(v.Str) {
			return stamp.FromUnix(n)
		}
		if t, ok := stamp.ParseUnixSeconds(v.Str); ok { // 1715000000.123456789
			return t
		}

		if len(v.Str) < 48 { // 05/06/2024 10:11:12
			if f, ok := p.clock.Find([]byte(v.Str), 0); ok && f.Guess == stamp.Exact && f.From == 0 {
				return f.Time
			}
		}
	}
	return model.NoStamp
}
