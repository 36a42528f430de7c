package envelope

import (
	"bytes"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// Log services export one JSON object per record, each with its own key names. If an object has none of the usual keys, its
// parts are identified by value: the time parses as one, the level is a level name, and the message contains the text of a
// rule, or else is the longest string.

// A guessedRecord holds the parts found in an object with unknown keys.
type guessedRecord struct {
	time    model.Stamp
	level   model.Level
	logger  []byte
	writer  []byte
	message []byte
	known   bool // the message contains the text of a rule
}

// Lower-case substrings of key names.
var timeHints, writerHints, loggerHints = []string{"time", "date", "when", "ts"},
	[]string{"host", "pod", "node", "instance", "machine", "container", "server", "computer", "stream"},
	[]string{"class", "logger", "module", "component", "category"}

func containsHint(key string, hints []string) bool {
	return slices.ContainsFunc(hints, func(h string) bool { return strings.Contains(key, h) })
}

// readGuessedJSON reads an object that has no known message key.
func (p *Reader) readGuessedJSON(text string, r *Record) bool {
	x := guessedRecord{}
	var walk func(key string, v gjson.Result, depth int)
	walk = func(key string, v gjson.Result, depth int) {
		switch {
		case v.IsObject() && depth < 4:
			v.ForEach(func(k, v gjson.Result) bool { walk(strings.ToLower(k.String()), v, depth+1); return true })
		case v.Type == gjson.Number && x.time == model.NoStamp && containsHint(key, timeHints):
			if t := p.JSONStamp(&v); t != model.NoStamp && t.Time().Year() > 2005 && t.Time().Year() < 2100 {
				x.time = t
			}
		case v.Type == gjson.String:
			p.guessJSONPart(&x, key, []byte(v.String()))
		}
		if !v.IsObject() && !v.IsArray() && len(r.Fields) < maxFields && len(v.Raw) < 1<<12 {
			r.Fields = append(r.Fields, Field{[]byte(strings.TrimLeft(key, "_")), bytes.Clone(textOf(&v))})
		}
	}

	before := len(r.Fields)
	gjson.Parse(text).ForEach(func(k, v gjson.Result) bool { walk(strings.ToLower(k.String()), v, 0); return true })
	if x.message == nil {
		r.Fields = r.Fields[:before]
		return false
	}

	r.Msg = x.message
	r.setTime(x.time)
	if x.level != model.UnknownLevel {
		r.Level = x.level
	}
	if x.logger != nil {
		r.Logger = x.logger
	}
	if x.writer != nil {
		r.setWriter(p.names.String(x.writer))
	}

	r.IsWrapped = true
	return true
}

// guessJSONPart stores the string v in the part of x that it most likely is.
func (p *Reader) guessJSONPart(x *guessedRecord, key string, v []byte) {
	if len(v) == 0 {
		return
	}

	if x.time == model.NoStamp && len(v) < 48 && containsHint(key, timeHints) {
		if f, ok := p.clock.Find(v, 0); ok && f.From < 5 {
			x.time = f.Time
			return
		}
	}

	if bytes.IndexByte(v, ' ') < 0 && v[0] != '{' {
		l, ok := model.LevelByName(string(v))
		switch {
		case ok && len(v) > 2 && x.level == model.UnknownLevel:
			x.level = l
		case containsHint(key, loggerHints) && x.logger == nil:
			x.logger = v
		case containsHint(key, writerHints) && len(v) < 100:
			if x.writer == nil || strings.Contains(key, "pod") {
				x.writer = v
			}
		}
		return
	}

	known := p.hasRuleText(v)
	if known == x.known && len(v) > len(x.message) || known && !x.known {
		x.message, x.known = v, known
	}
}
