package status

import (
	"bytes"
	"encoding/json"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// jsonOutput are outputs in JSON, whatever command prints them: the keys tell.
var jsonOutput = format{
	name:  "JSON",
	heads: []string{"{", "["},
	opens: mayBeAnswer,
	read:  readJSON,
}

// A document is an output in JSON.
type document struct {
	name    string
	keys    []string // its first key is one of these; none if it is a name that people give
	is      func(v value) bool
	read    func(p *page, v value) []*answer
	samples []sample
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

// mayBeAnswer reports whether a line of JSON can begin an answer. Logs in JSON are
// told by their first key.
func mayBeAnswer(line []byte) bool {
	if isLogLine(line) {
		return false
	}
	rest := line[1:]
	for len(rest) > 0 && (rest[0] == ' ' || rest[0] == '\r' || rest[0] == '{' || rest[0] == '[') {
		rest = rest[1:]
	}
	if len(rest) == 0 {
		return true // it goes on below
	}
	key, after := keyAt(rest)
	return key != "" && (firstKeys[key] || isAccountMap(after))
}

// keyAt is the key with which a text begins, and what stands behind it.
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
	// Of JSON over several lines, the first key tells.
	head := bytes.TrimLeft(p.text[p.quote:min(len(p.text), p.quote+400)], " \t\r\n>[{")
	if key, after := keyAt(head); key == "" || !firstKeys[key] && !isAccountMap(bytes.TrimLeft(after, " \r\n")) && !(len(after) > 0 && after[0] == '{') {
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

// takeJSON takes a value of JSON off the page, with the lines that it stands on.
func (p *page) takeJSON() (value, bool) {
	text := p.text[p.at:min(len(p.text), p.at+mostAnswer)]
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

// takeQuotedJSON is value for lines with marks of quoting.
func (p *page) takeQuotedJSON() (value, bool) {
	at, lines := p.at, p.lines
	var all strings.Builder
	for {
		line, ok := p.next()
		if !ok || all.Len() > mostAnswer {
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

// lineWith is the line, counted from 1, on which a text stands behind others: an
// answer over several lines is quoted by the one that tells.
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

// A value is a value of JSON.
type value struct{ v any }

// field is the value under keys, one within the other; a key may have several
// spellings, parted by a bar.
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

func (v value) list() []value {
	l, _ := v.v.([]any)
	out := make([]value, len(l))
	for i := range l {
		out[i].v = l[i]
	}
	return out
}

func (v value) object() map[string]any { m, _ := v.v.(map[string]any); return m }

// text is a string, or a number in decimal.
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

// number is a number, also one that is written as a string.
func (v value) number() (uint64, bool) {
	n, err := strconv.ParseUint(v.text(), 10, 64)
	return n, err == nil
}

// float is a number with a fraction; NaN if there is none.
func (v value) float() float64 {
	if f, err := strconv.ParseFloat(v.text(), 64); err == nil {
		return f
	}
	return math.NaN()
}

// index is a number as an index of the log; nil if there is none.
func (v value) index() *raftdiag.Index { return indexOf(v.text()) }

func indexOf(s string) *raftdiag.Index {
	n, err := strconv.ParseUint(strings.TrimSpace(s), 10, 64)
	if err != nil {
		return nil
	}
	i := raftdiag.Index(n)
	return &i
}

// parseContact reads how long ago a node was heard, as Go prints durations.
func parseContact(s string) *raftdiag.Contact {
	s = strings.TrimSpace(s)
	if s == "never" {
		return &raftdiag.Contact{Never: true}
	}
	if s == "0" {
		return &raftdiag.Contact{}
	}
	d, err := time.ParseDuration(strings.ReplaceAll(s, "μ", "µ"))
	if err != nil || d < 0 {
		return nil
	}
	return &raftdiag.Contact{Ago: d}
}

// isUnfinishedJSON reports whether a text is the beginning of an answer in JSON.
func isUnfinishedJSON(text []byte) bool {
	text = text[quotePrefixLen(text):]
	if len(text) == 0 || text[0] != '{' && text[0] != '[' || len(text) > mostAnswer {
		return false
	}
	key, after := keyAt(bytes.TrimLeft(text[:min(len(text), 400)], " \t\r\n>[{"))
	return (firstKeys[key] || isAccountMap(after)) && !json.Valid(text)
}
