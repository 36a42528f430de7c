package parser

import (
	"bytes"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/template"
	"github.com/raftdiag/raftdiag/systems"
)

// A Reading is the result of parsing one line in isolation.
type Reading struct {
	Event model.Event
	// Pack and Rule identify the matching rule. Rule is nil if Go code parsed the line.
	Pack    model.System
	Dialect string // of the rule, or the format that the code reads
	Rule    *systems.Rule
}

// ReadLine parses one line in isolation. It reports false if the line is unrecognised or only parsed heuristically.
func (f *Described) ReadLine(line string) (Reading, bool) {
	p, it := f.reader(), item.Item{}
	if p.readLine([]byte(line), &it) != item.Raft || !isExact(it.Dialect) {
		return Reading{}, false
	}
	if p.hit != nil && p.hit.Family() == it.Dialect {
		return Reading{it.Event, p.hit.Pack(), p.hit.Dialect().Name, p.hit.Rule}, true
	}
	return Reading{Event: it.Event, Dialect: dialect.Names[it.Dialect]}, it.Dialect != dialect.OtherRaft
}

// ReadMessage returns a line's message without its envelopes, followed by its error field, if any.
func (f *Described) ReadMessage(line string) string {
	if cut, isCut := strings.CutSuffix(line, "…"); isCut && strings.Contains(cut, `{"`) { // a quoted line, truncated inside its JSON
		for _, end := range []string{`…"}`, `":""}`, `""}`, `}`} {
			if whole := strings.TrimRight(cut, `\,`) + end; gjson.Valid(whole[strings.Index(whole, `{"`):]) {
				line = whole
				break
			}
		}
	}

	rec := f.reader().openRecord([]byte(line))
	message := string(rec.Msg)
	for _, key := range []string{"error", "err"} {
		if value := rec.Get(key); len(value) > 0 && !bytes.Contains(rec.Msg, value) {
			message += ": " + string(value)
		}
	}
	return message
}

// DescribeTemplate returns the text of a rule with "..." for each hole.
func DescribeTemplate(text string) string {
	if text == "" {
		return ""
	}

	var b strings.Builder
	for _, part := range template.MustParse(text).Parts {
		if part.Hole == "" {
			b.WriteString(part.Text)
		} else if !strings.HasSuffix(b.String(), "...") {
			b.WriteString("...")
		}
	}
	return b.String()
}

// Families lists the formats under which the lines of a pack are counted.
func (f *Described) Families(pack model.System) (families []string) {
	for _, e := range f.packsInForce().Entries {
		for i := range e.Dialects {
			if family := e.Dialects[i].Family; e.Name == pack && !slices.Contains(families, family) {
				families = append(families, family)
			}
		}
	}
	return families
}
