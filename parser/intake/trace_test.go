package intake

import (
	"bytes"
	"encoding/json"
	"io"
	"strings"
	"testing"
)

func TestReformattedTrace(t *testing.T) {
	records := []string{
		`{"time":"2026-01-02T03:04:05Z","node":"1","kind":"call","seq":1,"call":{"pid":7,"instance":1,"op":"tick"}}`,
		`{"time":"2026-01-02T03:04:06Z","kind":"call","seq":2,"call":{"pid":7,"op":"alive"}}`,
		`{"raftdiag_test":{"outcome":"failed","failure":{"message":"no leader"}},"folder":"."}`,
	}
	want := strings.Join(records, "\n") + "\n"

	indent := func(text string) string {
		var b bytes.Buffer
		if err := json.Indent(&b, []byte(text), "", "  "); err != nil {
			t.Fatal(err)
		}
		return b.String() + "\n"
	}
	array := "[" + strings.Join(records, ",") + "]"
	sorted := `{"folder":".","raftdiag_test":{"outcome":"failed","failure":{"message":"no leader"}}}`

	for name, text := range map[string]string{
		"an array on one line": array,
		"an indented array":    indent(array),
		"indented records":     indent(records[0]) + indent(records[1]) + indent(records[2]),
		"a wrapped array":      `{"events":` + array + "}",
		"sorted keys":          "[" + records[0] + "," + records[1] + "," + sorted + "]",
	} {
		found := look(t, "trace.json", []byte(text))
		if found == nil || len(found.Logs) != 1 {
			t.Errorf("%s: got %+v, want one log", name, found)
			continue
		}

		got, err := io.ReadAll(found.Logs[0].Open())
		if err != nil || string(got) != want {
			t.Errorf("%s: got %v and\n%s", name, err, got)
		}
	}
}
