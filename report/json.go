package report

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/tidwall/pretty"

	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
)

// JSON writes the report as docs/report.schema.json describes it. Lists are never null. Anything that a terminal or a CI
// runner could interpret as a command is JSON-escaped, so it decodes unchanged. Credentials and payloads are masked, unless
// [ShowPayloads] was called.
func JSON(w io.Writer, r *model.Report) error {
	if !r.ShowsPayloads {
		r = redact.Mask(r)
	}

	head := *r
	head.Groups, head.HealthyGroups = nil, slices.Clip(r.HealthyGroups)
	var whole []*model.Group
	for i := range r.Groups {
		g := &r.Groups[i]
		if len(r.Groups) > model.MostWhole && g.Short() {
			head.HealthyGroups = append(head.HealthyGroups, model.HealthyGroup{Group: g.Group, Summary: g.Summary})
		} else {
			whole = append(whole, g)
		}
	}

	text, err := newJSONEncoder("").encode(&head)
	if err != nil {
		return err
	}

	// encoding/json holds all of its output in memory, so the groups are encoded one by one into their place.
	const groupsKey, groupIndent = "\n  \"groups\": [", "    "
	before, after, _ := bytes.Cut(text, []byte(groupsKey))
	out := bufio.NewWriterSize(w, 1<<16) // which keeps its first error
	out.Write(before)
	out.WriteString(groupsKey)

	enc := newJSONEncoder(groupIndent)
	for i, g := range whole {
		text, err := enc.encode(g)
		if err != nil {
			return err
		}

		out.WriteString("\n" + groupIndent)
		out.Write(text)
		if i < len(whole)-1 {
			out.WriteString(",")
		} else {
			out.WriteString("\n  ")
		}
	}

	out.Write(after)
	out.WriteString("\n")
	return out.Flush()
}

// A jsonEncoder encodes the parts of a report, and reuses its buffers.
type jsonEncoder struct {
	enc    *json.Encoder
	text   bytes.Buffer
	layout pretty.Options
}

// newJSONEncoder returns an encoder that begins each line but the first with prefix.
func newJSONEncoder(prefix string) *jsonEncoder {
	e := &jsonEncoder{layout: pretty.Options{Prefix: prefix, Indent: "  "}}
	e.enc = json.NewEncoder(&e.text)
	e.enc.SetEscapeHTML(false)
	return e
}

// encode returns v without a final newline.
func (e *jsonEncoder) encode(v any) ([]byte, error) {
	e.text.Reset()
	filled, _ := withEmptySlices(reflect.ValueOf(v))
	if err := e.enc.Encode(filled.Interface()); err != nil {
		return nil, fmt.Errorf("encode the report: %w", err)
	}

	// The indenting of encoding/json takes three times as long as its encoding.
	return Harmless(bytes.TrimSpace(pretty.PrettyOptions(e.text.Bytes(), &e.layout))), nil
}

// withEmptySlices returns v, or a copy in which every nil slice that would be encoded is empty. encoding/json writes a nil slice
// as null, and has no option against that.
func withEmptySlices(v reflect.Value) (filled reflect.Value, isCopy bool) {
	filled = v
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			break
		}
		if elem, isNew := withEmptySlices(v.Elem()); isNew {
			filled, isCopy = reflect.New(elem.Type()), true
			filled.Elem().Set(elem)
		}
	case reflect.Struct:
		for _, f := range fieldsWithSlices(v.Type()) {
			if f.omitsZero && v.Field(f.index).IsZero() {
				continue
			}

			field, isNew := withEmptySlices(v.Field(f.index))
			if isNew && !isCopy {
				filled, isCopy = reflect.New(v.Type()).Elem(), true
				filled.Set(v)
			}
			if isNew {
				filled.Field(f.index).Set(field)
			}
		}
	case reflect.Slice:
		if v.IsNil() {
			return reflect.MakeSlice(v.Type(), 0, 0), true
		}
		for i := 0; i < v.Len() && mayHaveSlice(v.Type().Elem()); i++ {
			elem, isNew := withEmptySlices(v.Index(i))
			if isNew && !isCopy {
				filled, isCopy = reflect.MakeSlice(v.Type(), v.Len(), v.Len()), true
				reflect.Copy(filled, v)
			}
			if isNew {
				filled.Index(i).Set(elem)
			}
		}
	}
	return filled, isCopy
}

func mayHaveSlice(t reflect.Type) bool {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t.Kind() == reflect.Slice || t.Kind() == reflect.Struct
}

// A sliceField is a field of a struct that may contain a slice.
type sliceField struct {
	index     int
	omitsZero bool
}

// sliceFields caches the results of fieldsWithSlices.
var sliceFields sync.Map

// fieldsWithSlices returns those fields of a struct that may contain a slice which is encoded as null.
func fieldsWithSlices(t reflect.Type) (fields []sliceField) {
	if known, ok := sliceFields.Load(t); ok {
		return known.([]sliceField)
	}

	for i := range t.NumField() {
		f := t.Field(i)
		tag := f.Tag.Get("json")
		isOmitted := tag == "-" || f.Type.Kind() == reflect.Slice && !mayHaveSlice(f.Type.Elem()) && strings.HasSuffix(tag, ",omitempty")
		if f.IsExported() && !isOmitted && mayHaveSlice(f.Type) {
			fields = append(fields, sliceField{i, strings.HasSuffix(tag, ",omitzero")})
		}
	}
	sliceFields.Store(t, fields)
	return fields
}

// Harmless escapes anything in the strings of json that a terminal or a CI runner could interpret as a command. json may
// hold several values, which decode unchanged.
func Harmless(json []byte) []byte {
	var out []byte
	copied := 0
	for i, c := range json {
		// Valid JSON has these bytes only within strings, and has escaped the control characters below them.
		if c < 0x7F && c != '#' {
			continue
		}

		r, size := utf8.DecodeRune(json[i:])
		isRunnerCommand := c == '#' && i > 0 && json[i-1] == '#'
		if !isRunnerCommand && !logtext.IsHidden(r) {
			continue
		}

		out = append(out, json[copied:i]...)
		for _, unit := range utf16.AppendRune(nil, r) {
			out = fmt.Appendf(out, `\u%04x`, unit)
		}
		copied = i + size
	}

	if copied == 0 {
		return json
	}
	return append(out, json[copied:]...)
}
