package flat

import (
	"strings"
	"testing"
)

func TestLine(t *testing.T) {
	for _, c := range []struct{ name, line, want string }{
		{"spaces", " a \t b\n  c ", "a b c"},
		{"colours", "\x1b[1;32mINFO\x1b[0m up", "INFO up"},
		{"colours in a string", `{"m":"\u001b[32mup"}`, "m=up"},
		{"nested keys", `send {"to": "n2", "rpc": {"term": 3, "why": "a retry"}} now`, `send to=n2 rpc.term=3 rpc.why="a retry" now`},
		{"a list of objects", `{"e":[{"d":"a,b"},{"d":[1,2]}],"f":[]}`, "e.len=2 f.len=0"},
		{"a plain list", `{"voters": ["a", "b"]}`, "voters.len=2 voters=[a,b]"},
		{"JSON in a string", `{"m":"got {\"t\":1}"}`, `m="got t=1 "`},
		{"escapes", `{"m":"\u003c\ud83d\ude00\q"}`, `m=<😀\q`},
		{"empty values", `{"a":"","b":{},"c":null}`, `a="" b={} c=null`},
		{"an object that is cut", `x {"a":1,"b":"y`, `x {"a":1,"b":"y`},
		{"an object after one that is none", `{"a" b} {"c":1}`, `{"a" b} c=1`},
	} {
		if got := string(new(Writer).Line([]byte(c.line))); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// Without the limits, these lines would overflow the stack, take quadratic time, or grow quadratically.
func TestHostileLinesStaySmall(t *testing.T) {
	const n = 1 << 16
	for _, line := range []string{
		strings.Repeat(`{"a":`, n),
		strings.Repeat(`{"a":[`, n),
		`{"` + strings.Repeat("k", n) + `":{` + strings.Repeat(`"a":1,`, n) + `"a":1}}`,
	} {
		if got := new(Writer).Line([]byte(line)); len(got) > 2*len(line) {
			t.Errorf("%.20s: %d bytes became %d", line, len(line), len(got))
		}
	}
}

func TestContinues(t *testing.T) {
	for line, want := range map[string]bool{
		"    term: 4,": true, "\tat Raft.run": true, "}": true, "])": true,
		"": false, "next": false, " one space": false, "   \n": false,
		"   545 a time": false, "  INFO a level": false, "    raft_test.go:45: a test": false,
	} {
		if got := Continues([]byte(line)); got != want {
			t.Errorf("%q: got %t", line, got)
		}
	}
}

func TestRecordsEndAtTheLimit(t *testing.T) {
	const data = "a\nb {\n  c\n}\n"
	if length, lines := Continuation([]byte("  c\n}\nd\n"), 100); length != 6 || lines != 2 {
		t.Errorf("got %d bytes in %d lines, want 6 in 2", length, lines)
	}
	if _, lines := Continuation([]byte("  c\n}\nd\n"), 3); lines != 1 {
		t.Errorf("got %d lines within the limit, want 1", lines)
	}
	if at, beyond := LastRecord([]byte(data), 100), LastRecord([]byte(data), 3); at != 2 || beyond != len(data) {
		t.Errorf("the last record is at %d, and beyond the limit at %d", at, beyond)
	}
}
