package ownoutput

import (
	"strings"
	"testing"
)

const (
	firstScreen = `DOWN  H3 no delivery: AppendEntriesReply from nodes 2 and 3 does not reach leader 1.
      Commit has been stuck at 6 for 1.9 s.

Evidence
  node2.log:35  sending message node=2 peer=1 type=AppendEntriesReply term=1
                success=true

Next step: log the result of each send on nodes 2 and 3.
`
	record = `time=2026-03-04T10:00:00Z level=INFO msg=proposing node=1` + "\n"
)

func TestIs(t *testing.T) {
	for name, c := range map[string]struct {
		text string
		want bool
	}{
		"a screen":                 {firstScreen, true},
		"a recording's truth.json": {"{\n  \"system\": \"etcd\",\n  \"version\": \"3.6\",\n  \"fault\": \"none\"\n}", true},
		"saved on Windows":         {"\ufeff" + strings.ReplaceAll(firstScreen, "\n", "\r\n"), true},
		"with standard error":      {"raftdiag: warning: read a.log: the file is empty\n\n" + firstScreen, true},
		"standard error alone":     {"raftdiag: warning: read a.log: the file is empty\n", true},
		"stress":                   {"Seed: 7\nLogs: out\nRunning --build\nok    start               5.1 s  24 writes\n\n" + firstScreen, true},
		"kube":                     {"listing pods\n== etcd in namespace db: a, b, c\n" + firstScreen, true},
		"run on several tests":     {"\n=== 2 runs: TestA, TestB\n" + firstScreen, true},
		"run on one test":          {"\n1 of 3 runs failed.\n" + firstScreen, true},

		"an empty file":             {"", false},
		"a log, then a screen":      {record + firstScreen, false},
		"undated lines, then one":   {"node 1 became leader\n" + firstScreen, false},
		"a screen, then a log":      {firstScreen + record, false},
		"a long screen, then a log": {strings.Repeat(firstScreen, 1000) + record, false},
		"a warning, then a log":     {"raftdiag: running 3 nodes\nnode 1 became leader\n", false},
		"the journal of stress":     {`{"schema":"raftdiag/stress/v1","what":"began"}` + "\n", false},
		"event lines":               {`{"time":"2026-03-04T10:00:00Z","node":"1","kind":"boot"}` + "\n", false},
		"a level like a state":      {"UNKNOWN  peer 3\nDOWN  link to 2\n", false},
	} {
		if got := Is(strings.NewReader(c.text)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

// Only the headline, the headings and what is indented below them are taken out of a log, with or without the times of a CI job.
func TestMeasure(t *testing.T) {
	const log = "node 1 became leader\n  node 2 follows\nEntry 7 stored\n    raft_test.go:12: node 3 follows\n"
	want := log + "Next step: log the result of each send on nodes 2 and 3.\n" + log

	for _, stamp := range []string{"", "2026-01-05T08:54:22.1234567Z "} {
		var text []byte
		for line := range strings.Lines(log + firstScreen + "raftdiag: the input is kept\n" + log) {
			text = append(text, stamp+line...)
		}

		var kept strings.Builder
		for offset := 0; offset < len(text); {
			line, _, _ := strings.Cut(string(text[offset:]), "\n")
			size, _ := Measure(text[offset:])
			if size == 0 || !MayOpen([]byte(line)) {
				kept.WriteString(strings.TrimPrefix(line, stamp) + "\n")
				size = len(line) + 1
			}

			// A reader that has only a part of a paragraph must wait for the rest.
			for end := offset + 1; end < offset+size; end++ {
				if text[end-1] == '\n' && Unfinished(text[:end]) != offset {
					t.Errorf("the paragraph at %d is not unfinished at %d", offset, end)
				}
			}
			offset += size
		}

		if kept.String() != want {
			t.Errorf("with the stamp %q: got\n%s\nwant\n%s", stamp, kept.String(), want)
		}
	}
}
