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
	"unicode/utf8"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/logtext"
)

// JSON writes the report as docs/report.schema.json describes it. Lists are never null. Anything that a terminal or a CI
// runner could interpret as a command is JSON-escaped, so it decodes unchanged.
func JSON(w io.Writer, r *raftdiag.Report) error {
	// Group by group, since there may be many.
	head := *r
	head.Groups, head.HealthyGroups = nil, slices.Clip(r.HealthyGroups)
	short := func(i int) bool { return len(r.Groups) > raftdiag.MostWhole && r.Groups[i].Short() }
	for i := range r.Groups {
		if short(i) {
			g := &r.Groups[i]
			head.HealthyGroups = append(head.HealthyGroups, raftdiag.HealthyGroup{Group: g.Group, Summary: g.Summary})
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
	if err := enc.Encode(withEmptySlices(reflect.ValueOf(v)).Interface()); err != nil {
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
func withEmptySlices(v reflect.Value) reflect.Value {
	if !hasNilSlice(v) {
		return v
	}

	switch v.Kind() {
	case reflect.Pointer:
		p := reflect.New(v.Type().Elem())
		p.Elem().Set(withEmptySlices(v.Elem()))
		return p
	case reflect.Struct:
		s := reflect.New(v.Type()).Elem()
		s.Set(v)
		for i := range v.NumField() {
			field := v.Field(i)
			if hasNilSlice(field) && (!field.IsZero() || !strings.HasSuffix(v.Type().Field(i).Tag.Get("json"), ",omitzero")) {
				s.Field(i).Set(withEmptySlices(field))
			}
		}
		return s
	case reflect.Slice:
		s := reflect.MakeSlice(v.Type(), v.Len(), v.Len())
		for i := range v.Len() {
			s.Index(i).Set(withEmptySlices(v.Index(i)))
		}
		return s
	}
	return v
}

// hasNilSlice reports whether v contains a nil slice.
func hasNilSlice(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Pointer:
		return !v.IsNil() && hasNilSlice(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if hasNilSlice(v.Field(i)) {
				return true
			}
		}
	case reflect.Slice:
		if v.IsNil() {
			return true
		}
		switch v.Type().Elem().Kind() {
		case reflect.Struct, reflect.Slice, reflect.Pointer:
			for i := range v.Len() {
				if hasNilSlice(v.Index(i)) {
					return true
				}
			}
		}
	}
	return false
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
