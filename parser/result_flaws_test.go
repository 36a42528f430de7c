package parser

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFlawedEventsNameFieldAndLine(t *testing.T) {
	const good = `{"time":"2025-01-02T03:04:05Z","node":"1","kind":"sent","type":"MsgApp","from":"1","to":"2","term":3,"index":7,"entries":1}`
	for _, c := range []struct{ old, new, want string }{
		{`"term":3`, `"term":"x"`, `a.log:2: field "term" is not a non-negative integer`},
		{`"MsgApp"`, `"Append"`, `a.log:2: field "type" is not a message type`},
		{`"sent"`, `"send"`, `a.log:2: field "kind" is not a known kind`},
		{`"to":"2"`, `"to":"b"`, `a.log:2: field "to" is not a numeric node ID`},
		{`2025-01-02T03:04:05Z`, `noon`, `a.log:2: field "time" is not an RFC 3339 timestamp`},
		{`"to":"2",`, ``, `a.log:2: field "to" is missing`},
		{`"node":"1",`, ``, `a.log:2: field "node" is missing`},
		{`,"entries":1`, ``, `a.log:2: field "entries" is missing`},
		{`,"entries":1`, `,"source":"other.log","line":9`, ``}, // exported from a log that does not print it
		{`,"entries":1}`, `,"ent`, ``},                         // cut off
	} {
		path := filepath.Join(t.TempDir(), "a.log")
		if err := os.WriteFile(path, []byte(good+"\n"+strings.Replace(good, c.old, c.new, 1)+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		res, _ := collect(t, []string{path}, Options{})
		if notes := strings.Join(res.Notes, "\n"); !strings.Contains(notes, c.want) || c.want == "" && strings.Contains(notes, "field") {
			t.Errorf("%s as %s: notes %q, want %q", c.old, c.new, notes, c.want)
		}
	}
}
