package intake

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/tidwall/gjson"
)

// head begins each line that is made of a record's cells.
const head = `{"message":`

// writeRecord writes one record and reports whether it has a message. If the message has its own
// timestamp, only the node is added.
func (s *logWriter) writeRecord(cells []cell, roles columnRoles, pos int64) (bool, error) {
	at := roles[messageRole]
	if at < 0 || at >= len(cells) {
		return false, nil
	}

	value := func(r columnRole) string {
		if i := roles[r]; i >= 0 && i < len(cells) {
			return strings.TrimSpace(cells[i].value)
		}
		return ""
	}

	message := strings.TrimRight(cells[at].value, "\r\n")
	if strings.TrimSpace(message) == "" {
		return false, nil
	}

	s.records++
	node, level := value(nodeRole), value(levelRole)
	t, timed := parseTimeCell(value(timeRole))
	inner, stamped := findTimestamp(message)
	if timed {
		s.order.add(node, t)
	} else if stamped {
		s.order.add(node, inner)
	}

	stamped = stamped && inner.Year() != noYear
	var tail bytes.Buffer
	add := func(key, value string) {
		tail.WriteByte(',')
		tail.Write(quoteJSON(key))
		tail.WriteByte(':')
		tail.Write(quoteJSON(value))
	}

	switch {
	case !timed || stamped:
	case hasSlashDate(value(timeRole)): // the parser infers the day/month order from the whole log
		add("time", value(timeRole))
	default:
		add("time", t.UTC().Format(time.RFC3339Nano))
	}

	if node != "" {
		add("pod", node)
	}
	if level != "" && !stamped {
		add("level", level)
	}

	if !stamped && !strings.HasPrefix(message, "{") {
		// Keep the fields that a collector extracted from the message.
		for i, c := range cells {
			hasRole := slices.Contains(roles[messageRole:], i)
			hasUsefulValue := c.value != "" && len(c.value) <= 1<<12
			if hasRole || c.parent != cells[at].parent || !hasUsefulValue {
				continue
			}
			key := strings.TrimPrefix(strings.TrimPrefix(c.name, c.parent), ".")
			isReserved := c.parent == "" && (strings.HasPrefix(key, "_") || strings.HasPrefix(key, "@"))
			if isReserved || metadataKeys[plainName(key)] {
				continue
			}
			add(key, c.value)
		}
	}

	for i, line := range strings.Split(message, "\n") {
		line = strings.TrimSuffix(line, "\r")
		text := []byte(line)
		if tail.Len() > 0 {
			text = append(append(append([]byte(head), quoteJSON(line)...), tail.Bytes()...), '}')
		}
		if err := s.writeLine(text, pos, i > 0); err != nil {
			return true, err
		}
	}
	return true, nil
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
			s.order.add("", t)
		}
		if len(line) > 1 {
			line = append(line, ',')
		}
		line = append(append(append(line, quoteJSON(strings.TrimSpace(c.name))...), ':'), quoteJSON(strings.TrimSpace(c.value))...)
	}
	return s.writeLine(append(line, '}'), pos, false)
}

// metadataKeys are the bookkeeping fields that log services add to a record.
var metadataKeys = map[string]bool{"id": true, "index": true, "score": true, "type": true, "insertid": true,
	"eventid": true, "offset": true, "stream": true,
	"ingestiontime": true, "caller": true, "source": true, "sourcetype": true, "linecount": true, "tags": true, "service": true, "namespace": true, "version": true}

// quoteJSON returns s as a JSON string, without escaping < and >.
func quoteJSON(s string) []byte {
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
			out = append(append(append(append(out, ' '), k.Str...), '='), v.Str...)
		}
		return true
	})
	return out
}
