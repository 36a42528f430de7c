package status

import (
	"bytes"
	"encoding/json"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// jsonOutput covers all JSON outputs. Their keys identify the command.
var jsonOutput = format{
	name:  "JSON",
	heads: []string{"{", "["},
	opens: mayBeAnswer,
	read:  readJSON,
}

// A document is an output in JSON.
type document struct {
	name string
	keys []string // possible first keys; empty if the first key is a user-chosen name
	is   func(v value) bool
	read func(p *page, v value) []*answer
}

var documents = []*document{&debugVars, &endpointJSON, &healthJSON, &healthPage, &memberJSON, &raftz, &jsz,
	&vaultJSON, &replicasJSON, &rqliteStatus, &cockroachRange, &tikvRegion, &pdRegion, &pdStores,
	&weaviateStatistics, &fabricChannel, &hashicorpMetrics}

var firstKeys = func() map[string]bool {
	m := map[string]bool{}
	for _, d := range documents {
		for _, k := range d.keys {
			m[k] = true
		}
	}
	return m
}()

// mayBeAnswer reports whether a line can start a JSON output. JSON logs are ruled out by their first key.
func mayBeAnswer(line []byte) bool {
	if isLogLine(line) {
		return false
	}
	rest := bytes.TrimLeft(line[1:], " \r{[")
	if len(rest) == 0 {
		return true // the first key is on a later line
	}
	key, after := keyAt(rest)
	return key != "" && (firstKeys[key] || isAccountMap(after))
}

// keyAt returns the JSON key at the start of s, and the text after its colon.
func keyAt(s []byte) (key string, after []byte) {
	if len(s) == 0 || s[0] != '"' {
		return "", nil
	}

	end := bytes.IndexByte(s[1:min(len(s), 80)], '"')
	if end < 0 {
		return "", nil
	}

	after = bytes.TrimLeft(s[end+2:], " ")
	if len(after) == 0 || after[0] != ':' {
		return "", nil
	}
	return string(s[1 : end+1]), bytes.TrimLeft(after[1:], " ")
}

// isAccountMap reports whether a key's value is an object of objects, as the groups of
// an account of NATS are.
func isAccountMap(after []byte) bool {
	if len(after) == 0 || after[0] != '{' {
		return false
	}
	inner := bytes.TrimLeft(after[1:], " ")
	if len(inner) == 0 {
		return true
	}
	key, deeper := keyAt(inner)
	return key != "" && len(deeper) > 0 && deeper[0] == '{'
}

func readJSON(p *page) []*answer {
	// Check the first key, which may be on a later line.
	head := bytes.TrimLeft(p.text[p.quote:min(len(p.text), p.quote+400)], " \t\r\n>[{")
	key, after := keyAt(head)
	hasObjectValue := bytes.HasPrefix(after, []byte("{")) || isAccountMap(bytes.TrimLeft(after, " \r\n"))
	if key == "" || !firstKeys[key] && !hasObjectValue {
		return nil
	}

	v, ok := p.takeJSON()
	if !ok {
		return nil
	}

	for _, d := range documents {
		if !d.is(v) {
			continue
		}
		list := d.read(p, v)
		for _, a := range list {
			if a.Format == p.format.name {
				a.Format = d.name
			}
		}
		return list
	}
	return nil
}

// takeJSON consumes a JSON value, through the end of its last line.
func (p *page) takeJSON() (value, bool) {
	text := p.text[p.at:min(len(p.text), p.at+maxOutputBytes)]
	if bytes.IndexByte(text[:min(p.quote, len(text))], '>') >= 0 {
		return p.takeQuotedJSON()
	}

	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var v any
	if d.Decode(&v) != nil {
		return value{}, false
	}

	end := int(d.InputOffset())
	if nl := bytes.IndexByte(text[end:], '\n'); nl >= 0 {
		end += nl + 1
	} else {
		end = len(text)
	}

	p.lines += bytes.Count(text[:end], []byte{'\n'})
	if text[end-1] != '\n' {
		p.lines++
	}

	p.at += end
	return value{v}, true
}

// takeQuotedJSON is takeJSON for lines that start with quote marks.
func (p *page) takeQuotedJSON() (value, bool) {
	at, lines := p.at, p.lines
	var all strings.Builder
	for {
		line, ok := p.next()
		if !ok || all.Len() > maxOutputBytes {
			p.at, p.lines = at, lines
			return value{}, false
		}

		all.WriteString(line)
		if end := strings.TrimRight(line, " "); !strings.HasSuffix(end, "}") && !strings.HasSuffix(end, "]") {
			continue
		}

		d := json.NewDecoder(strings.NewReader(all.String()))
		d.UseNumber()
		var v any
		if d.Decode(&v) == nil {
			return value{v}, true
		}
	}
}

// lineWith searches for each text after the previous one, and returns the 1-based line of the last that it finds. Reports
// use it to quote the relevant line of a multi-line output.
func (p *page) lineWith(texts ...string) int {
	at := 0
	for _, t := range texts {
		i := bytes.Index(p.text[at:p.at], []byte(t))
		if i < 0 {
			return 1 + bytes.Count(p.text[:at], []byte{'\n'})
		}
		at += i
	}
	return 1 + bytes.Count(p.text[:at], []byte{'\n'})
}

// A value is a decoded JSON value.
type value struct{ v any }

// field follows a path of keys. A key may list alternative spellings, separated by "|".
func (v value) field(keys ...string) value {
	for _, names := range keys {
		m, _ := v.v.(map[string]any)
		v.v = nil
		for name := range strings.SplitSeq(names, "|") {
			if x, ok := m[name]; ok {
				v.v = x
				break
			}
		}
	}
	return v
}

func (v value) exists() bool { return v.v != nil }

// has reports whether an object has all the keys.
func (v value) has(keys ...string) bool {
	return !slices.ContainsFunc(keys, func(key string) bool { return !v.field(key).exists() })
}

func (v value) list() []value {
	l, _ := v.v.([]any)
	out := make([]value, len(l))
	for i := range l {
		out[i].v = l[i]
	}
	return out
}

func (v value) object() map[string]any { m, _ := v.v.(map[string]any); return m }

// text returns a string or number as text, and "" for other values.
func (v value) text() string {
	switch x := v.v.(type) {
	case string:
		return x
	case json.Number:
		return x.String()
	}
	return ""
}

func (v value) isTrue() bool { b, _ := v.v.(bool); return b }

// number returns an unsigned integer, which may be quoted.
func (v value) number() (uint64, bool) {
	n, err := strconv.ParseUint(v.text(), 10, 64)
	return n, err == nil
}

// ifNumber calls set if v is an unsigned integer.
func (v value) ifNumber(set func(uint64)) {
	if n, ok := v.number(); ok {
		set(n)
	}
}

// ifNumber calls set if s is an unsigned integer.
func ifNumber(s string, set func(uint64)) { value{strings.TrimSpace(s)}.ifNumber(set) }

// float returns a number, or NaN for other values.
func (v value) float() float64 {
	if f, err := strconv.ParseFloat(v.text(), 64); err == nil {
		return f
	}
	return math.NaN()
}

// index returns a log index, or nil for other values.
func (v value) index() *model.Index { return indexOf(v.text()) }

func indexOf(s string) *model.Index {
	n, err := strconv.ParseUint(strings.TrimSpace(s), 10, 64)
	if err != nil {
		return nil
	}
	return new(model.Index(n))
}

// parseContact parses the time since the last contact: a Go duration or "never".
func parseContact(s string) *model.Contact {
	s = strings.TrimSpace(s)
	if s == "never" {
		return &model.Contact{Never: true}
	}
	if s == "0" {
		return &model.Contact{}
	}

	d, err := time.ParseDuration(strings.ReplaceAll(s, "μ", "µ"))
	if err != nil || d < 0 {
		return nil
	}
	return &model.Contact{Ago: d}
}

// isUnfinishedJSON reports whether a text is the beginning of an answer in JSON.
func isUnfinishedJSON(text []byte) bool {
	text = text[quotePrefixLen(text):]
	startsWithBracket := len(text) > 0 && (text[0] == '{' || text[0] == '[')
	if !startsWithBracket || len(text) > maxOutputBytes {
		return false
	}
	key, after := keyAt(bytes.TrimLeft(text[:min(len(text), 400)], " \t\r\n>[{"))
	return (firstKeys[key] || isAccountMap(after)) && !json.Valid(text)
}
