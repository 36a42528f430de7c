package envelope

import (
	"bytes"
	"slices"
	"strconv"
	"time"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/systems"
)

// A Custom is a user-defined envelope: a line template, or the JSON or logfmt keys of its parts.
type Custom struct {
	*systems.Envelope
	t     *template.Template // of Line
	parts map[string]string  // JSON or logfmt key -> part: msg, time and so on
}

// NewCustom compiles an envelope that has passed checkEnvelope.
func NewCustom(spec *systems.Envelope) *Custom {
	e := &Custom{Envelope: spec, parts: map[string]string{}}
	if spec.Line != "" {
		e.t = template.MustParse(spec.Line)
		e.t.Accepts = e.accepts
	}
	for _, k := range slices.Concat(spec.JSON, spec.Logfmt) {
		e.parts[k.Value] = k.Key
	}
	return e
}

// Parts are the parts that a custom envelope can define.
var Parts = []string{"time", "level", "logger", "writer", "self", "group", "msg", "fields"}

// Read strips the envelope from r, and reports whether it matched.
func (e *Custom) Read(p *Reader, r *Record) bool {
	switch {
	case e.t != nil:
		return e.readText(p, r)
	case e.JSON != nil:
		return e.readObject(p, r)
	}
	return e.readPairs(p, r)
}

func (e *Custom) readText(p *Reader, r *Record) bool {
	captures, ok := e.t.Fit(r.Msg, nil)
	if !ok {
		return false
	}

	var rest []byte
	found := false
	for _, c := range captures {
		if c.Name == "msg" {
			rest, found = c.Value, true
		}
	}

	if !found {
		return false
	}

	for _, c := range captures {
		if c.Name == "fields" {
			for s := c.Value; ; {
				key, val, more := scan.CutPair(s)
				if key == nil {
					break
				}
				r.Fields = append(r.Fields, Field{key, scan.BareValue(val)})
				s = more
			}
			continue
		}
		e.setPart(p, r, c.Name, c.Value)
	}

	r.Msg = rest
	return true
}

// setPart stores one part of the line in the record.
func (e *Custom) setPart(p *Reader, r *Record, part string, v []byte) {
	switch part {
	case "time":
		t, _ := e.parseTime(p.clock, v)
		r.setTime(t)
	case "level":
		if l, ok := model.LevelByName(string(bytes.TrimSpace(v))); ok {
			r.Level = l
		}
	case "logger":
		r.Logger = v
	case "writer":
		r.setWriter(p.names.String(v))
	case "self":
		r.Self = v
	case "group":
		r.Group = v
	}
}

// parseTime uses the configured layout if there is one. Otherwise it accepts a date with time, or a Unix time in any unit.
func (e *Custom) parseTime(c *stamp.Clock, v []byte) (model.Stamp, bool) {
	v = bytes.TrimSpace(v)
	if e.Time != "" {
		t, err := time.Parse(e.Time, string(v))
		if err != nil {
			return model.NoStamp, false
		}
		if t.Year() == 0 {
			t = t.AddDate(2000, 0, 0)
		}
		return model.Stamp(t.UnixNano()), true
	}

	if t, n := c.Read(v); n > 0 && n == len(v) {
		return t, true
	}

	if n, err := strconv.ParseFloat(string(v), 64); err == nil && n > 1e8 {
		if t, ok := stamp.ParseUnixSeconds(string(v)); ok {
			return t, true
		}
		return stamp.FromUnixFloat(n), true
	}
	return model.NoStamp, false
}

// accepts validates the captures of the line template.
func (e *Custom) accepts(hole string, v []byte) bool {
	switch hole {
	case "time":
		_, ok := e.parseTime(&stamp.Clock{}, v)
		return ok
	case "level":
		_, ok := model.LevelByName(string(bytes.TrimSpace(v)))
		return ok
	}
	return true
}

func (e *Custom) readObject(p *Reader, r *Record) bool {
	s := r.Msg
	if s[0] != '{' {
		return false
	}

	text := unsafe.String(unsafe.SliceData(s), len(s))
	if !gjson.Valid(text) {
		return false
	}

	var fields []Field
	found := map[string][]byte{}
	var walk func(prefix string, v gjson.Result, depth int)
	walk = func(prefix string, v gjson.Result, depth int) {
		v.ForEach(func(k, v gjson.Result) bool {
			key := prefix + k.String()
			if v.IsObject() && depth < 4 && e.parts[key] == "" {
				walk(key+".", v, depth+1)
				return true
			}

			value := []byte(v.Raw)
			if v.Type == gjson.String {
				value = []byte(v.String())
			}

			if part := e.parts[key]; part != "" {
				if found[part] == nil {
					found[part] = value
				}
			} else if len(value) < 1<<14 && len(fields) < 64 {
				fields = append(fields, Field{[]byte(key), value})
			}
			return true
		})
	}

	walk("", gjson.Parse(text), 0)
	return e.setParts(p, r, found, fields)
}

func (e *Custom) readPairs(p *Reader, r *Record) bool {
	var fields []Field
	found := map[string][]byte{}
	for s := r.Msg; len(fields) < 64; {
		key, val, rest := scan.CutPair(s)
		if key == nil {
			break
		}

		value := val
		if len(val) > 1 && val[0] == '"' {
			if text, err := strconv.Unquote(string(val)); err == nil {
				value = []byte(text)
			}
		}

		if part := e.parts[string(key)]; part != "" {
			if found[part] == nil {
				found[part] = value
			}
		} else {
			fields = append(fields, Field{key, scan.BareValue(value)})
		}
		s = rest
	}
	return e.setParts(p, r, found, fields)
}

// setParts stores the parts of a structured line. It reports false if the message is missing or the time is invalid.
func (e *Custom) setParts(p *Reader, r *Record, found map[string][]byte, fields []Field) bool {
	if len(found["msg"]) == 0 {
		return false
	}

	if v := found["time"]; v != nil {
		if _, ok := e.parseTime(p.clock, v); !ok {
			return false
		}
	}

	for _, part := range Parts {
		if v := found[part]; v != nil {
			e.setPart(p, r, part, v)
		}
	}

	r.Msg = found["msg"]
	r.Fields = append(r.Fields, fields...)
	return true
}
