package ownoutput

import (
	"bytes"
	"slices"
	"strings"
	"testing"
)

const (
	firstScreen = `DOWN  H3 no delivery: AppendEntriesReply from nodes 2 and 3 does not reach leader 1.
      Commit has been stuck at 6 for 1.9 s.

Evidence
  node2.log:35  sending message node=2 peer=1 type=AppendEntriesReply term=1
                success=true

Next step: log the result of each send
on nodes 2 and 3.
`
	cutDigest = "DIGEST of 9 lines. It makes no diagnosis.\n\n08:00:00.4 node 1 node1.log:8 INFO proposing node=1\n"
	cutReport = "{\n  \"schema\": \"raftdiag/report/v1\",\n  \"text\": \"proposing node=1\"\n"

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
		"a digest, then a log":      {cutDigest + "Shown: 1 of 1 kind.\nnode 1 became leader\n", false},
		"a report, then a log":      {cutReport + "}\n" + record, false},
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

// erase passes a text to a filter in parts of about size bytes, and returns the lines that are left, without their stamps.
func erase(t *testing.T, text string, size int) string {
	var filter Filter
	var kept, held []byte
	for part := range slices.Chunk([]byte(text), size) {
		held = append(held, part...)
		end := Unfinished(held[:bytes.LastIndexByte(held, '\n')+1])
		rest, _ := filter.Erase(slices.Clone(held[:end]))
		kept, held = append(kept, rest...), held[end:]
	}
	rest, _ := filter.Erase(held)
	kept = append(kept, rest...)

	if got, want := bytes.Count(kept, []byte("\n")), strings.Count(text, "\n"); got != want {
		t.Errorf("got %d lines, want %d", got, want)
	}

	var left strings.Builder
	for line := range bytes.Lines(kept) {
		if len(line) > 1 {
			left.Write(withoutStamp(line))
		}
	}
	return left.String()
}

// The lines of a log stay, wherever a read ends, and with or without the times of a CI job.
func TestErase(t *testing.T) {
	const undated = "node 1 became leader\n  node 2 follows\nEntry 7 stored\n    raft_test.go:12: node 3 follows\n── test 2 ──\n"

	for name, c := range map[string]struct{ output, log string }{
		"a screen":     {firstScreen + "raftdiag: the input is kept\n", undated},
		"a digest":     {cutDigest + "Shown: 1 of 1 kind.\n", undated},
		"a cut digest": {cutDigest, record},
		"a report":     {cutReport + "}\n", undated},
		"a cut report": {cutReport, undated},
	} {
		for _, stamp := range []string{"", "2026-01-05T08:54:22.1234567Z "} {
			var text strings.Builder
			for line := range strings.Lines(c.log + c.output + c.log) {
				text.WriteString(stamp + line)
			}

			for _, size := range []int{1, 50, text.Len()} {
				if got, want := erase(t, text.String(), size), c.log+c.log; got != want {
					t.Errorf("%s, with the stamp %q, in parts of %d: got\n%s\nwant\n%s", name, stamp, size, got, want)
				}
			}
		}
	}
}
