package report

import (
	"bufio"
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"fmt"
	"io"
	"slices"
	"unicode/utf16"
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

	// The text of many groups is large, and Harmless needs whole strings, so the groups are encoded one by one.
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

// A jsonEncoder encodes the parts of a report, and reuses its buffer.
type jsonEncoder struct {
	text    bytes.Buffer
	options jsonv2.Options
}

// newJSONEncoder returns an encoder that begins each line but the first with prefix.
func newJSONEncoder(prefix string) *jsonEncoder {
	return &jsonEncoder{options: jsonv2.JoinOptions(json.DefaultOptionsV1(), jsonv2.FormatNilSliceAsNull(false),
		jsontext.EscapeForHTML(false), jsontext.WithIndentPrefix(prefix), jsontext.WithIndent("  "))}
}

// encode returns v without a final newline. The result is valid until the next call.
func (e *jsonEncoder) encode(v any) ([]byte, error) {
	e.text.Reset()
	if err := jsonv2.MarshalWrite(&e.text, v, e.options); err != nil {
		return nil, fmt.Errorf("encode the report: %w", err)
	}
	return Harmless(e.text.Bytes()), nil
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
