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
	"unicode/utf8"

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

	// Group by group, since there may be many.
	head := *r
	head.Groups, head.HealthyGroups = nil, slices.Clip(r.HealthyGroups)
	short := func(i int) bool { return len(r.Groups) > model.MostWhole && r.Groups[i].Short() }
	for i := range r.Groups {
		if short(i) {
			g := &r.Groups[i]
			head.HealthyGroups = append(head.HealthyGroups, model.HealthyGroup{Group: g.Group, Summary: g.Summary})
		}
	}

	whole, err := marshalCompact(new(bytes.Buffer), &head)
	if err != nil {
		return err
	}

	before, behind, _ := bytes.Cut(whole, []byte(`"groups":[]`))
	p := &indenter{w: bufio.NewWriterSize(w, 1<<16)}
	p.write(before)
	p.write([]byte(`"groups":`))
	next := byte('[')
	var room bytes.Buffer

	for i := range r.Groups {
		if short(i) {
			continue
		}
		g, err := marshalCompact(&room, &r.Groups[i])
		if err != nil {
			return err
		}
		p.write([]byte{next})
		p.write(g)
		next = ','
	}

	if next == '[' {
		p.write([]byte(`[]`))
	} else {
		p.write([]byte(`]`))
	}

	p.write(behind)
	p.w.WriteByte('\n')
	return p.w.Flush()
}

// marshalCompact encodes v as JSON without white space, with empty lists instead of null. The
// result is valid until b is reused.
func marshalCompact[T any](b *bytes.Buffer, v *T) ([]byte, error) {
	b.Reset()
	enc := json.NewEncoder(b)
	enc.SetEscapeHTML(false)
	filled, _ := withEmptySlices(reflect.ValueOf(v))
	if err := enc.Encode(filled.Interface()); err != nil {
		return nil, fmt.Errorf("encode the report: %w", err)
	}
	return bytes.TrimSuffix(b.Bytes(), []byte{'\n'}), nil
}

// An indenter indents compact JSON and escapes its strings for safe display. Its input may be split between any two tokens,
// but not within an empty list.
type indenter struct {
	w     *bufio.Writer // which keeps its first error
	depth int
	out   []byte
}

func (p *indenter) write(b []byte) {
	out := p.out[:0]
	for i := 0; i < len(b); {
		switch c := b[i]; c {
		case '"':
			end := i + 1
			for ordinary[b[end]] {
				end++
			}
			end++
			if b[end-1] == '"' {
				out = append(out, b[i:end]...)
			} else {
				end = stringEnd(b, i)
				out = appendEscapedString(out, b[i:end])
			}
			i = end
			continue
		case '{', '[':
			out = append(out, c)
			if i+1 < len(b) && b[i+1] == c+2 { // in ASCII, a closing bracket is its opening one plus 2
				i++
				out = append(out, c+2)
				break
			}
			p.depth++
			out = appendNewline(out, p.depth)
		case '}', ']':
			p.depth--
			out = append(appendNewline(out, p.depth), c)
			if len(out) >= p.w.Size() { // one group may have megabytes
				p.w.Write(out)
				out = out[:0]
			}
		case ',':
			out = appendNewline(append(out, c), p.depth)
		case ':':
			out = append(out, ": "...)
		default:
			out = append(out, c)
		}
		i++
	}

	p.w.Write(out)
	p.out = out
}

func appendNewline(out []byte, depth int) []byte {
	const indent = "\n                                "
	n := min(2*depth, len(indent)-1)
	out = append(out, indent[:1+n]...)
	for ; n < 2*depth; n++ {
		out = append(out, ' ')
	}
	return out
}

// ordinary are the bytes of a JSON string that neither end it nor need a second look.
var ordinary = func() (is [256]bool) {
	for c := range 0x7F {
		is[c] = c != '"' && c != '\\' && c != '#'
	}
	return is
}()

// stringEnd returns the offset after the JSON string that starts at i.
func stringEnd(b []byte, i int) int {
	for i++; b[i] != '"'; i++ {
		if b[i] == '\\' {
			i++
		}
	}
	return i + 1
}

// withEmptySlices returns v, or a copy in which every nil slice that would be encoded is empty.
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
	if !bytes.Contains(json, []byte("##")) && !bytes.ContainsFunc(json, func(r rune) bool { return r != '\n' && logtext.IsHidden(r) }) {
		return json
	}

	out := make([]byte, 0, len(json)+16)
	for i := 0; i < len(json); {
		if json[i] != '"' {
			out = append(out, json[i])
			i++
			continue
		}
		end := stringEnd(json, i)
		out = appendEscapedString(out, json[i:end])
		i = end
	}
	return out
}

// appendEscapedString appends a JSON string with hidden characters and the # pairs of
// runner commands escaped.
func appendEscapedString(out, b []byte) []byte {
	for i := 0; i < len(b); {
		start := i
		for i < len(b) && b[i] < 0x7F && b[i] != '#' {
			i++
		}

		out = append(out, b[start:i]...)
		if i == len(b) {
			break
		}

		if b[i] == '#' && i > 0 && b[i-1] == '#' {
			out = append(out, `\u0023`...)
			i++
			continue
		}

		if b[i] < utf8.RuneSelf && b[i] != 0x7F {
			out = append(out, b[i])
			i++
			continue
		}

		r, n := utf8.DecodeRune(b[i:])
		switch {
		case !logtext.IsHidden(r):
			out = append(out, b[i:i+n]...)
		case r > 0xFFFF:
			r -= 0x10000
			out = fmt.Appendf(out, `\u%04x\u%04x`, 0xD800+r>>10, 0xDC00+r&0x3FF)
		default:
			out = fmt.Appendf(out, `\u%04x`, r)
		}
		i += n
	}
	return out
}
