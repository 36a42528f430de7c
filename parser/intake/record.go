package intake

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"github.com/tidwall/gjson"
)

// head begins each line that is made of a record's cells.
const head = `{"message":`

// writeRecord writes one record, unless it has neither a message nor a logger's fields. If the message has its own timestamp, only
// the node is added. whole is the record as a JSON object, if it is one.
func (s *logWriter) writeRecord(whole gjson.Result, cells []cell, roles columnRoles, pos int64) error {
	var message string
	payload := payloadOf(whole, cells, roles)
	switch {
	case payload != nil:
		message = payload.json()
	case roles.value(cells, messageRole) != "":
		message = strings.TrimRight(cells[roles[messageRole]].value, "\r\n")
	default:
		return nil
	}

	s.records++
	node := roles.value(cells, nodeRole)
	if t, ok := parseTimeCell(roles.value(cells, timeRole)); ok {
		s.order.outer.add(node, t)
	}
	if t, ok := findTimestamp(message); ok {
		s.order.inner.add(node, t)
	}

	var tail object
	if at := slices.IndexFunc(payload, func(f field) bool { return f.key == "message" }); at >= 0 {
		message = payload[at].value.Str // it needs no second object around it
		tail = slices.Delete(payload, at, at+1)
	} else if payload == nil {
		tail = fieldsBeside(message, cells, roles)
	}
	if node != "" {
		tail = slices.Insert(tail, 0, stringField("pod", node))
	}

	for i, line := range strings.Split(message, "\n") {
		line = strings.TrimSuffix(line, "\r")
		if len(tail) > 0 {
			line = append(object{stringField("message", line)}, tail...).json()
		}
		if err := s.writeLine([]byte(line), pos, i > 0); err != nil {
			return err
		}
	}
	return nil
}

// fieldsBeside returns the time, the level and the fields that a message lacks and its record has.
func fieldsBeside(message string, cells []cell, roles columnRoles) (fields object) {
	if _, isStamped := findTimestamp(message); isStamped && isWholeLine(message) {
		return nil
	}

	if at := roles.value(cells, timeRole); at != "" {
		fields = append(fields, stringField("time", normalTime(at)))
	}
	if level := roles.value(cells, levelRole); level != "" {
		fields = append(fields, stringField("level", level))
	}
	if isWholeLine(message) {
		return fields
	}
	return append(fields, extractedFields(cells, roles)...)
}

// extractedFields returns the fields that a collector has extracted from a message and put beside it.
func extractedFields(cells []cell, roles columnRoles) (fields object) {
	const longestValue = 1 << 12
	parent := cells[roles[messageRole]].parent
	for i, c := range withoutDatadogColumns(cells) {
		if c.parent == parent {
			key := strings.TrimPrefix(strings.TrimPrefix(c.name, parent), ".")
			if slices.Contains(roles[messageRole:], i) || c.isEmpty() || len(c.value) > longestValue {
				c.value = "" // its key may still identify the container
			}
			fields = append(fields, stringField(key, c.value))
		}
	}

	isOfContainer := containerKeys(fields)
	return slices.DeleteFunc(fields, func(f field) bool { return f.value.Str == "" || isOfContainer(f.key) || isTime(f) })
}

// writeEvent writes a raftdiag event line whose fields were exported as columns. The parser accepts
// numbers as strings.
func (s *logWriter) writeEvent(cells []cell, pos int64) error {
	s.records++
	line := []byte{'{'}
	for _, c := range cells {
		if c.parent != "" || c.name == "" || c.value == "" {
			continue // nested in another cell, or empty
		}
		if t, ok := parseTimeCell(c.value); ok && plainName(c.name) == "time" {
			s.order.outer.add("", t)
		}
		if len(line) > 1 {
			line = append(line, ',')
		}
		line = append(append(append(line, quoteJSON(strings.TrimSpace(c.name))...), ':'), quoteJSON(strings.TrimSpace(c.value))...)
	}
	return s.writeLine(append(line, '}'), pos, false)
}

// quoteJSON returns s as a JSON string, without escaping < and >.
func quoteJSON(s string) []byte {
	if !strings.ContainsFunc(s, func(c rune) bool { return c < ' ' || c > '~' || c == '"' || c == '\\' }) {
		return []byte(`"` + s + `"`)
	}

	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if e.Encode(s) != nil {
		return []byte(`""`)
	}
	return bytes.TrimSuffix(b.Bytes(), []byte{'\n'})
}

// Shown converts a line back to how a user sees it in the export: the message, and the fields extracted from it.
func Shown(line []byte) []byte {
	if !bytes.HasPrefix(line, []byte(head)) || !gjson.ValidBytes(line) {
		return line
	}

	var out []byte
	gjson.ParseBytes(line).ForEach(func(k, v gjson.Result) bool {
		switch k.Str {
		case "message":
			out = append(out, v.Str...)
		case "time", "pod", "level":
		default:
			out = append(append(append(append(out, ' '), k.Str...), '='), v.String()...)
		}
		return true
	})
	return out
}
