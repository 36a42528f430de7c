package parser

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/model"
)

// beats returns a message of each node, at a second of the log.
func beats(second int, nodes ...int) (lines string) {
	for _, n := range nodes {
		lines += fmt.Sprintf("2026-04-01T10:00:%02d.100Z INFO received message node=%d peer=9 type=AppendEntries term=1 entries=0\n", second, n)
	}
	return lines
}

func startOf(second, node int) string {
	return fmt.Sprintf("2026-04-01T10:00:%02d.000Z INFO starting node node=%d term=1 last_index=0 voters=[1,2,3]\n", second, node)
}

func behind(prefix, text string) (lines string) {
	for line := range strings.Lines(text) {
		lines += prefix + line
	}
	return lines
}

// expectCrashes reads logs, each a name and a text, in blocks of several sizes.
func expectCrashes(t *testing.T, want []string, logs ...string) {
	t.Helper()
	var paths []string
	dir := t.TempDir()
	for log := range slices.Chunk(logs, 2) {
		path := filepath.Join(dir, log[0])
		if err := os.WriteFile(path, []byte(log[1]), 0o600); err != nil {
			t.Fatal(err)
		}
		paths = append(paths, path)
	}

	for _, block := range []int{0, 64} {
		_, events := collect(t, paths, Options{block: block})
		var got []string
		for _, e := range events {
			text := e.Text
			if e.Trace.Site != nil {
				text += " @" + e.Trace.Site.String()
			}
			if e.Kind == model.Panicked {
				got = append(got, fmt.Sprintf("%s died: %s", e.Node, text))
			} else if e.Symptom != nil && e.Symptom.What == crash.Survived {
				got = append(got, fmt.Sprintf("%s survived: %s", e.Node, text))
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("blocks of %d: got %q, want %q in\n%s", block, got, want, logs[len(logs)-1])
		}
	}
}

const (
	goCrash = "panic: no entry\n\ngoroutine 5 [running]:\nlog.Panicf({0x1})\n\t/go/src/log/log.go:439 +0x65\n" +
		"main.(*wal).get(0x0)\n\t/src/wal.go:31 +0x2a\n"
	pythonTrace = "Traceback (most recent call last):\n  File \"/src/wal.py\", line 31, in get\n    return terms[i]\nKeyError: 4\n"
	pythonCrash = "Traceback (most recent call last):\n  File \"/src/main.py\", line 3, in <module>\n    run()\n" +
		"  File \"/src/wal.py\", line 31, in get\n    json.load(f)\n  File \"/usr/lib/python3.12/json/a.py\", line 9, in load\nValueError: empty\n"
)

func TestCrashOfEachRuntime(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"go":     {goCrash, "no entry @wal.go:31"},
		"rust":   {"thread 'main' panicked at src/wal.rs:31:9:\nno entry\n", "thread 'main' panicked at src/wal.rs:31:9: no entry @src/wal.rs:31"},
		"python": {pythonCrash, "ValueError: empty @wal.py:31"},
		"python chain": {pythonTrace + "\nDuring handling of the above exception, another exception occurred:\n\n" + pythonCrash,
			"ValueError: empty @wal.py:31"},
		"java": {"Exception in thread \"main\" java.lang.IllegalStateException: no entry\n\tat java.base/java.util.List.get(List.java:4)\n" +
			"\tat kv.Wal.get(Wal.java:31)\n", "java.lang.IllegalStateException: no entry @Wal.java:31"},
		"node": {"/src/wal.js:31\n  e.term\n    ^\n\nTypeError: no entry\n    at Wal.get (/src/wal.js:31:5)\n    at run (/src/a.js:2:1)\n\nNode.js v22.1.0\n",
			"TypeError: no entry @wal.js:31"},
		"c++":      {"terminate called after throwing an instance of 'std::out_of_range'\n  what():  no entry\n", "std::out_of_range: no entry"},
		"assert":   {"kv: wal.cc:31: int get(int): Assertion `i > 0' failed.\nAborted (core dumped)\n", "Assertion `i > 0' failed @wal.cc:31"},
		"segfault": {"Segmentation fault (core dumped)\n", "Segmentation fault (core dumped)"},
	} {
		t.Run(name, func(t *testing.T) {
			want := []string{"2 died: " + c.want}
			expectCrashes(t, want, "last.log", beats(1, 2)+c.text)
			expectCrashes(t, want, "first.log", c.text+startOf(5, 2)+beats(5, 2))
			expectCrashes(t, want, "node1.log", beats(1, 1), "node2.log", c.text)
			expectCrashes(t, want, "merged.log", beats(1, 1, 2, 3)+c.text+beats(2, 1, 3))
			expectCrashes(t, want, "merged.log", beats(1, 1, 2, 3)+c.text+beats(2, 1, 3)+startOf(5, 2))
			expectCrashes(t, want, "compose.log", behind("kv-1  | ", beats(1, 1))+behind("kv-2  | ", c.text)+behind("kv-1  | ", beats(2, 1)))
			expectCrashes(t, want, "cri.log", behind("2026-04-01T10:00:01.200000000Z stderr F ", beats(1, 2)+c.text))
			expectCrashes(t, want, "journal.log", behind("Apr 01 10:00:01 host kv[7]: ", beats(1, 2)+c.text))
			expectCrashes(t, []string{"1 died: " + c.want, "2 died: " + c.want}, "process.log", beats(1, 1, 2)+c.text)
		})
	}
}

func TestSurvivedCrashes(t *testing.T) {
	survived := []string{"2 survived: KeyError: 4 @wal.py:31"}
	expectCrashes(t, survived, "a.log", beats(1, 2)+pythonTrace+beats(2, 2))
	expectCrashes(t, survived, "a.log", beats(1, 2)+"2026-04-01T10:00:01.200Z ERROR cannot serve\n"+pythonTrace)
	expectCrashes(t, survived, "a.log", beats(1, 2)+"Task exception was never retrieved\nfuture: <Task>\n"+pythonTrace)
	expectCrashes(t, []string{"2 survived: thread 'rpc' raised KeyError: 4 @wal.py:31"},
		"a.log", beats(1, 2)+"Exception in thread rpc:\n"+pythonTrace+beats(2, 2))
	expectCrashes(t, []string{"2 survived: BrokenPipeError: 4 @wal.py:31"},
		"a.log", beats(1, 2)+strings.Replace(pythonTrace, "Key", "BrokenPipe", 1))
	expectCrashes(t, []string{"2 survived: no entry"}, "a.log", beats(1, 2)+"2026/04/01 10:00:01 http: panic serving [::1]:5000: no entry\n")
	expectCrashes(t, []string{"2 survived: recovered from panic: no entry"},
		"a.log", beats(1, 2)+`{"time":"2026-04-01T10:00:02Z","level":"ERROR","msg":"recovered from panic","panic":"no entry"}`+"\n")
}

// The filter skips repeated lines, and must not hide them.
func TestRepeatedCrashes(t *testing.T) {
	const times = 40
	log := strings.Repeat(beats(1, 2)+"2026/04/01 10:00:01 http: panic serving [::1]:5000: no entry\n", times)
	expectCrashes(t, slices.Repeat([]string{"2 survived: no entry"}, times), "a.log", log)
}

func TestCrashesOfNoNode(t *testing.T) {
	expectCrashes(t, nil, "a.log", beats(1, 2)+strings.Replace(pythonCrash, "ValueError: empty", "KeyboardInterrupt", 1))
	expectCrashes(t, nil, "a.log", beats(1, 2)+"TypeError: printed\n    at run (/src/a.js:2:1)\n")
	expectCrashes(t, nil, "node1.log", beats(1, 1), "client2.log", pythonCrash)
	expectCrashes(t, nil, "node1.log", beats(1, 1), "node1.err", pythonCrash)
	expectCrashes(t, nil, "a.log", behind("kv-1  | ", beats(1, 1))+behind("client-2  | ", pythonCrash))

	const died = " died: no entry @wal.go:31"
	nobody := []string{"none" + died}
	expectCrashes(t, nobody, "all-go-on.log", beats(1, 1, 2)+goCrash+beats(2, 1, 2))
	expectCrashes(t, nobody, "long-silent.log", beats(1, 1, 2)+beats(8, 1)+goCrash+beats(9, 1))
	expectCrashes(t, nobody, "test.log", beats(1, 1, 2)+"--- FAIL: TestVote (1.00s)\n"+goCrash)
	expectCrashes(t, nobody, "two-silent.log", beats(1, 1, 2, 3)+goCrash+beats(9, 1))
	expectCrashes(t, []string{"2" + died, "3" + died}, "two-crashes.log", beats(1, 1, 2, 3)+goCrash+goCrash+beats(9, 1))
}

func TestErrorsBesideMapping(t *testing.T) {
	formats, err := ReadFormats(write(t, "map.yaml", []byte(`mapping:
  every: ['^{time}', 'self={node}']
  rules:
    - {is: append_sent, text: 'push {peer} in {term}'}
`)))
	if err != nil {
		t.Fatal(err)
	}

	path := write(t, "kv.log", []byte("2026-04-01 10:00:01.000 INFO self=2 push 1 in 1\n"+
		"2026-04-01 10:00:02.000 ERROR self=2 dial: connection refused\n2026-04-01 10:00:03.000 INFO self=2 idle\n"+pythonCrash))
	r, events := collect(t, []string{path}, Options{Formats: formats})

	isError := func(e model.Event) bool {
		return e.Node == 2 && e.Symptom != nil && e.Symptom.Trouble == model.Refused
	}
	if !slices.ContainsFunc(events, isError) || r.UnknownErrors(path).Lines != 1 {
		t.Errorf("the error does not count: %v", events)
	}
	if end := r.EndOf(path).String(); end != "2026-04-01T10:00:03Z" {
		t.Errorf("the log ends at %s, and not at its last line", end)
	}
	if last := events[len(events)-1]; last.Kind != model.Panicked || last.Node != 2 {
		t.Errorf("got %s, want the crash of node 2", last.Line())
	}
}
