package logcheck

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/report"
)

func screenOf(t *testing.T, r *Result, o report.Options) string {
	var b strings.Builder
	if err := r.Screen(&b, o); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func sized(nodes int) *run { return newRun(nodes, habits{}).elect(1).work(6) }

func named(r *run, format string) *run {
	return r.change(all, respell("node", format)).change(selector(messages).or(progress), respell("peer", format)).change(starts,
		set("voters", nil))
}

func TestScreenFits(t *testing.T) {
	for name, c := range map[string]struct {
		run  *run
		says []string
	}{
		"healthy": {sized(5), []string{"LOGGING OK  No mistakes", "Can decide H1", "Not seen  proposal failed"}},
		"one end": {sized(5).drop(receipts), []string{"Hint: Only one end", "healthy run", `slog.Info("received message"`, "explain logging go"}},
		"in Java": {sized(3).drop(progress).printedAs(log4j),
			[]string{`H4 and H5 may stay undecided without "progress"`, "explain logging java"}},
		"a mistake": {sized(5).change(receivedAppends, swapEnds).printedAs(textAndObject),
			[]string{"FAIL  1 mistake in the logging or in the program", "healthy run", "received message node=1 peer=2", "Fix: ",
				"If the lines are right"}},
		"a mistake of the logging alone": {sized(3).change(all, dropFields), []string{"FAIL  1 mistake in the logging."}},
		"several mistakes": {
			sized(5).double(sentAppends).change(commits, set("commit", "x")).change(progress, shift("peer", -2)).printedAs(wholeSeconds),
			[]string{"3 mistakes", "invalid value", "the peer 0", "raftdiag check --full logs/"}},
		"many nodes": {sized(9), []string{"5 more", "For each node: raftdiag check --full logs/"}},
		"long names": {named(sized(5), "raft-%d.raft.default.svc.example:7000").double(sentAppends), []string{"raft-5.raft…:7000", "COMMITTED"}},
		"no statements": {healthyRun().change(all, func(l line) line { return line{l.time, l.writer, "listening", nil} }),
			[]string{"UNKNOWN  These logs have none", `slog.Info("sending message"`}},
	} {
		screen := screenOf(t, c.run.check(t), report.Options{Arguments: "logs/"})
		rows := strings.Split(strings.TrimSuffix(screen, "\n"), "\n")
		for _, row := range rows {
			if len(rows) > screenRows || ansi.StringWidth(row) > 80 || strings.HasSuffix(row, " ") {
				t.Fatalf("%s: %d rows, and the row %q\n%s", name, len(rows), row, screen)
			}
		}
		for _, want := range c.says {
			if !strings.Contains(strings.Join(strings.Fields(screen), " "), strings.Join(strings.Fields(want), " ")) {
				t.Errorf("%s: want %q", name, want)
			}
		}
		t.Logf("%s\n%s", name, screen)
	}
}

func TestTextHasEveryNode(t *testing.T) {
	if text := textOf(sized(9).check(t)); !strings.Contains(text, "node 9  starting node 1, sending message") || strings.Contains(text, "--full") {
		t.Error(text)
	}
}

func TestScreenStyles(t *testing.T) {
	r := named(healthyRun(), "nœud-%d").double(sentAppends).check(t)
	plain := screenOf(t, r, report.Options{})

	if colored := screenOf(t, r, report.Options{Color: true}); colored == plain || ansi.Strip(colored) != plain {
		t.Errorf("colour changes the text:\n%s\n%s", colored, plain)
	}
	if ascii := screenOf(t, r, report.Options{ASCII: true}); strings.ContainsFunc(ascii, func(r rune) bool { return r > unicode.MaxASCII }) {
		t.Errorf("not ASCII:\n%s", ascii)
	}
	for row := range strings.SplitSeq(screenOf(t, r, report.Options{Width: 40}), "\n") {
		if ansi.StringWidth(row) > 40 {
			t.Errorf("too wide for 40 columns: %s", row)
		}
	}
}

func TestHostileTextIsSanitised(t *testing.T) {
	const hostile = "\x1b]0;title\x07\u202e ::error::x"
	r := &Result{Lines: 1, Nodes: []Node{{Node: hostile}},
		Mistakes: []Finding{{Group: hostile, Text: strings.Repeat("x", 100) + hostile, Evidence: []Quote{
			{Source: "::error::" + hostile, Line: 1, Text: hostile}}}}}

	for _, text := range []string{screenOf(t, r, report.Options{}), textOf(r)} {
		for row := range strings.SplitSeq(text, "\n") {
			if strings.ContainsAny(row, "\x1b\x07\u202e") || strings.HasPrefix(strings.TrimSpace(row), "::") {
				t.Errorf("unsafe row %q", row)
			}
		}
	}
}

func TestNoPayloadIsPrinted(t *testing.T) {
	const secret = "hunter2"
	withData := func(l line) line {
		l.fields = append(l.fields[:len(l.fields):len(l.fields)], "data", secret)
		return l
	}

	for i, n := range notations {
		for _, r := range []*run{
			healthyRun().change(sentAppends, withData).double(sentAppends),
			healthyRun().change(sentAppends, set("entries", []map[string]string{{"command": secret}})).double(sentAppends),
		} {
			result := r.printedAs(n).check(t)
			encoded, _ := json.Marshal(result)
			if text := fmt.Sprint(textOf(result), string(encoded)); len(result.Mistakes) == 0 || strings.Contains(text, secret) {
				t.Errorf("notation %d:\n%s", i, text)
			}
		}
	}
}

// The further rows of a quoted line start in the column of its first.
func TestEvidenceIsAligned(t *testing.T) {
	const text = "received message node=node0 peer=node0 type=AppendEntries term=1 prev_log_index=0 prev_log_term=0 entries=0 commit=0"
	for length := 1; length < 70; length++ {
		r := &Result{Mistakes: []Finding{{Evidence: []Quote{{Source: strings.Repeat("é", length), Line: 12, Text: text}}}}}
		rows := strings.Split(textOf(r), "\n")
		i := slices.IndexFunc(rows, func(row string) bool { return strings.Contains(row, "received") })
		before, _, _ := strings.Cut(rows[i], "received")
		if indent := len(rows[i+1]) - len(strings.TrimLeft(rows[i+1], " ")); indent != ansi.StringWidth(before) {
			t.Fatalf("not aligned:\n%s", textOf(r))
		}
	}
}

func TestStripPrefix(t *testing.T) {
	for line, want := range map[string]string{
		`2026-03-04 10:00:00,100 INFO  NodeImpl  - committed node=1 commit=4`:                           "committed node=1 commit=4",
		`2026-03-04T10:00:00.100Z INFO net.go:9 send failed {"node":"a","peer":2,"why":"no route"}`:     `send failed node=a peer=2 why="no route"`,
		`2026-03-04T10:00:00.100Z INFO net.go:7 sending message {"node": 2, "raft": {"to":3,"from":2}}`: "sending message node=2 raft={to=3 from=2}",
	} {
		if got := stripPrefix(line); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestSharedDir(t *testing.T) {
	for want, sources := range map[string][]string{
		"":                            {"logs/node1/raft.log", "logs/node2/raft.log"},
		"/var/log/pods/default_raft/": {"/var/log/pods/default_raft/node1/0.log", "/var/log/pods/default_raft/node1/1.log"},
	} {
		r := Result{Hints: []Finding{{Evidence: []Quote{{Source: sources[0]}, {Source: sources[1]}}}}}
		if got := r.sharedDir(); got != want {
			t.Errorf("%q: got %q, want %q", sources, got, want)
		}
	}
}

func TestLogsWithoutStatements(t *testing.T) {
	mute := func(l line) line {
		l = dropFields(l)
		l.text = "listening"
		return l
	}

	r := healthyRun().change(writtenBy(2).or(writtenBy(3)), mute).check(t)
	got := screenOf(t, r, report.Options{})
	if !strings.HasPrefix(got, "UNKNOWN") || !strings.Contains(got, "No statement was read in node2.log and node3.log.") {
		t.Errorf("got\n%s", got)
	}

	// The log of a client lacks nothing.
	withClient := healthyRun()
	withClient.log(9, "listening")
	if r := withClient.change(writtenBy(9), mute).check(t); len(r.WithoutStatements) > 0 {
		t.Errorf("got %q", r.WithoutStatements)
	}
}
