package raftdiag

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strconv"
)

// An EventTrace is what a tracer inside the program adds to an event. Zero values are absent.
// Events share their Site, Tracer and Names, so copy these before changing them.
type EventTrace struct {
	Seq     uint64    // counts the events of one incarnation of a node, from 1 at its boot
	Request uint64    // the same on a request and its response, at both ends; unique per requester
	Hash    uint64    // of the command that is proposed or applied
	Site    *Location // the code that acted
	Tracer  *Tracer   // of Booted
	Names   *[]string // the nodes whose IDs in this event are hashes; see [HashName]
}

// A Tracer describes what wrote the trace of a node.
type Tracer struct {
	Name string // rafttrace, overlay, etcdtrace or hashicorptrace
	// Covers lists what is traced completely: term, vote, log, commit, apply, persist, propose, role, messages
	// and faults. It is nil if the tracer does not say.
	Covers []string
	// Sites has the handler or loop that implements each part of Raft, such as vote or commit.
	Sites map[string]*Location
}

// A Location is a line in the source of the traced program.
type Location struct {
	File     string   `json:"file"` // with slashes; relative to the module root, if that is known
	Line     int      `json:"line"`
	Function string   `json:"function"`
	Guards   []string `json:"guards,omitzero"`  // the functions that the guarding condition calls
	Source   string   `json:"source,omitempty"` // the text of the line; never taken from a trace
}

// String returns FILE:LINE.
func (l *Location) String() string { return l.File + ":" + strconv.Itoa(l.Line) }

// appendJSON appends the fields that are present, each after a comma.
func (t *EventTrace) appendJSON(b []byte) []byte {
	if t.Seq != 0 {
		b = strconv.AppendUint(append(b, `,"seq":`...), t.Seq, 10)
	}
	if t.Request != 0 {
		b = strconv.AppendUint(append(b, `,"request":`...), t.Request, 10)
	}
	if t.Hash != 0 {
		b = append(strconv.AppendUint(append(b, `,"hash":"`...), t.Hash, 16), '"')
	}
	if t.Site != nil {
		b = appendSite(append(b, ','), t.Site)
	}
	if t.Names != nil {
		b = appendStrings(append(b, `,"names":`...), *t.Names)
	}
	if t.Tracer != nil {
		b = appendTracer(b, t.Tracer)
	}
	return b
}

func appendSite(b []byte, l *Location) []byte {
	b = appendString(append(b, `"at":`...), l.String())
	if l.Function != "" {
		b = appendString(append(b, `,"func":`...), l.Function)
	}
	if len(l.Guards) > 0 {
		b = appendStrings(append(b, `,"guards":`...), l.Guards)
	}
	return b
}

func appendTracer(b []byte, t *Tracer) []byte {
	b = appendString(append(b, `,"tracer":`...), t.Name)
	if t.Covers != nil {
		b = appendStrings(append(b, `,"covers":`...), t.Covers)
	}
	if len(t.Sites) == 0 {
		return b
	}
	b = append(b, `,"sites":{`...)
	for i, part := range slices.Sorted(maps.Keys(t.Sites)) {
		if i > 0 {
			b = append(b, ',')
		}
		b = append(appendString(b, part), ":{"...)
		if site := t.Sites[part]; site != nil {
			b = appendSite(b, site)
		}
		b = append(b, '}')
	}
	return append(b, '}')
}

func appendStrings(b []byte, list []string) []byte {
	b = append(b, '[')
	for i, s := range list {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendString(b, s)
	}
	return append(b, ']')
}

type jsonObject = map[string]json.RawMessage

// valueOrZero decodes raw, and returns the zero value if it is absent or of another type.
func valueOrZero[T any](raw json.RawMessage) T {
	var value, zero T
	if raw == nil || json.Unmarshal(raw, &value) != nil {
		return zero
	}
	return value
}

// readTrace ignores a value of another form, because loggers add keys of their own such as request, at and func.
func readTrace(kind Kind, m jsonObject) EventTrace {
	t := EventTrace{Seq: valueOrZero[uint64](m["seq"]), Request: valueOrZero[uint64](m["request"]), Site: readSite(m)}
	if hex := valueOrZero[string](m["hash"]); hex != "" {
		if hash, err := strconv.ParseUint(hex, 16, 64); err == nil {
			t.Hash = hash
		}
	}
	if names := valueOrZero[[]string](m["names"]); len(names) > 0 {
		t.Names = &names
	}
	if kind == Booted {
		t.Tracer = readTracer(m)
	}
	return t
}

// fileAndLine requires an extension, which tells a location from a time of day or an IP address.
var fileAndLine = regexp.MustCompile(`^(.+\.[A-Za-z]\w*):([1-9]\d{0,8})$`)

func readSite(m jsonObject) *Location {
	at := fileAndLine.FindStringSubmatch(valueOrZero[string](m["at"]))
	if at == nil {
		return nil
	}
	line, _ := strconv.Atoi(at[2]) // nine digits fit
	l := &Location{File: at[1], Line: line, Function: valueOrZero[string](m["func"])}
	l.Guards = append(l.Guards, valueOrZero[[]string](m["guards"])...)
	return l
}

func readTracer(m jsonObject) *Tracer {
	t := &Tracer{Name: valueOrZero[string](m["tracer"]), Covers: valueOrZero[[]string](m["covers"])}
	for part, fields := range valueOrZero[map[string]jsonObject](m["sites"]) {
		if site := readSite(fields); site != nil {
			if t.Sites == nil {
				t.Sites = map[string]*Location{}
			}
			t.Sites[part] = site
		}
	}
	if t.Name == "" && t.Covers == nil && t.Sites == nil {
		return nil
	}
	return t
}
