package logtext

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
)

// nodeZero is model.NodeZero, the number of node 0 in a trace of calls.
const nodeZero = "18446744073709486080"

var laterKey = regexp.MustCompile(`,"\w+":`)

// describeCall summarises an event of kind call, whose tuples are unreadable: "node 1: ready #3 entries=4..6".
// It returns "" for any other line.
func describeCall(line string) string {
	var e struct {
		Kind string
		Node any
		Call map[string]any
	}
	if !strings.Contains(line, `"call"`) {
		return ""
	}
	if text := describeRecord(line); text != "" {
		return text
	}

	rest := ""
	if keys := laterKey.FindAllStringIndex(line, -1); keys != nil && strings.HasSuffix(line, "…") { // drop the truncated value
		last := keys[len(keys)-1][0]
		if header, _, ok := strings.Cut(line[last:], ",[["); ok && strings.HasPrefix(header, `,"message":`) { // only its entries
			line = line[:last] + header + "]}}"
		} else {
			line = line[:last] + "}}"
		}
		rest = " …"
	}
	decoder := json.NewDecoder(strings.NewReader(line))
	decoder.UseNumber()
	if decoder.Decode(&e) != nil || e.Kind != "call" || e.Node == nil {
		return ""
	}
	list := func(v any) []any { items, _ := v.([]any); return items }
	at := func(v any, i int) any {
		if items := list(v); 0 <= i && i < len(items) {
			return items[i]
		}
		return nil
	}
	c := e.Call
	method, _ := c["method"].(string)
	text := fmt.Sprintf("node %v: %s", e.Node, cmp.Or(method, fmt.Sprint(c["op"])))
	add := func(format string, args ...any) {
		if args[0] != nil {
			text += fmt.Sprintf(format, args...)
		}
	}
	add(" %v of", c["part"])
	add(" overdue for %v ms", c["waited_ms"])
	add(" #%v", c["number"])
	m := c["message"]
	add(" %v %v->%v term=%v index=%v", at(m, 0), at(m, 1), at(m, 2), at(m, 3), at(m, 5))
	if c["last"] != nil {
		add(" last=%v", c["last"])
		add(" term=%v vote=%v commit=%v", at(c["state"], 1), at(c["state"], 2), at(c["state"], 4)) // a truncated line lacks these
	}
	add(" applied=%v", c["applied"])
	add(" voters=%v", at(c["conf"], 0))
	add(" snapshot=%v", at(c["snapshot"], 0))
	for _, key := range []string{"entries", "committed_entries"} {
		add(" "+key+"=%v..%v", at(at(c[key], 0), 0), at(at(c[key], len(list(c[key]))-1), 0))
	}

	// The line does not name its library, and only raft-rs has a name for the messages that must wait for the storage.
	for _, m := range []struct{ key, when string }{{"messages", ""}, {"persisted_messages", ", once stored"}} {
		add(" messages=%[2]d (%[1]v%[3]s)", at(at(c[m.key], 0), 0), len(list(c[m.key])), m.when)
	}

	add(" term=%v vote=%v", at(c["hard_state"], 0), at(c["hard_state"], 1))
	for _, key := range []string{"role", "index", "size", "name", "address"} {
		add(" "+key+"=%v", c[key])
	}
	add("; Storage ends at %v", at(c["stored_log"], 1))
	add(": %v", c["error"])
	add(": panic: %v", c["panic"])
	return Safe(strings.ReplaceAll(text, nodeZero, "0")) + rest
}
