package diagnose_test

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

var updateDiagrams = flag.Bool("update", false, "rewrite the expected diagrams")

// faultyPaperLog returns the merged log of a Raft that follows the paper, in which entry 11 and all later ones meet a fault. Its replies
// have no index, and its heartbeats are empty appends.
func faultyPaperLog(nodes int, fault string) string {
	var b strings.Builder
	now := 0
	log := func(node int, format string, args ...any) {
		now++
		fmt.Fprintf(&b, "time=2025-10-20T10:00:%02d.%03dZ level=INFO node=%d %s\n", now/1000, now%1000, node, fmt.Sprintf(format, args...))
	}

	log(1, `msg="became leader" term=1`)
	for round := 1; round <= 100; round++ {
		now = 100 * round
		has := func(name string) bool { return round > 10 && fault == name }
		index := min(round, 11)
		log(1, "msg=proposed index=%d term=1", round)

		for peer := 2; peer <= nodes; peer++ {
			for _, entries := range []int{1, 0} {
				request := fmt.Sprintf("type=AppendEntries term=1 prev_log_index=%d entries=%d leader_commit=%[1]d", index-1, entries)
				reply := fmt.Sprintf("type=AppendEntriesReply term=1 success=%t", !has("rejected"))
				lines := []struct {
					node, peer          int
					verb, message, stop string
				}{
					{1, peer, "sending", request, "unsent"}, {peer, 1, "received", request, "lost"},
					{peer, 1, "sending", reply, "unanswered"}, {1, peer, "received", reply, "reply-lost"},
				}
				for _, l := range lines {
					if has(l.stop) && entries > 0 {
						break
					}
					log(l.node, `msg="%s message" peer=%d %s`, l.verb, l.peer, l.message)
				}
				now += 5
			}
			if round <= 10 || has("uncommitted") {
				log(1, `msg="peer progress" peer=%d match=%d next=%d`, peer, index, index+1)
			}
		}
		if round <= 10 {
			log(1, "msg=committed index=%d", index)
		}
	}
	return b.String()
}

// drawTimeline returns the stuck write as the timeline command draws it in 80 columns, and the ID of the answer's hypothesis.
func drawTimeline(t *testing.T, input string) (drawn, hypothesis string) {
	t.Helper()
	logs, err := diagnose.Open(context.Background(), []string{input}, diagnose.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()

	r, err := logs.Report(diagnose.Options{})
	if err != nil {
		t.Fatal(err)
	}

	var b strings.Builder
	part := report.TimelinePart{Transcript: new(model.Transcript), Write: logs.StuckWrite(r, diagnose.Options{})}
	view := report.TimelineView{Parts: []report.TimelinePart{part}}
	if err := view.WriteSummary(&b, report.Options{Width: 80}); err != nil {
		t.Fatal(err)
	}
	hypothesis, _, _ = strings.Cut(r.Answer.Headline, " ")
	return b.String(), hypothesis
}

// The diagram alone shows the step and the node at which a write stops, for each hypothesis, on etcd's raft and on the paper's.
func TestSequenceShowsEachHypothesis(t *testing.T) {
	var all strings.Builder
	for _, c := range []struct {
		hypothesis, fixture, fault string
		nodes                      int
	}{
		{"H1", "appends-dropped-before-send", "unsent", 3},
		{"H2", "appends-not-stepped", "unanswered", 3},
		{"H3", "appends-lost", "lost", 3},
		{"H3", "answers-lost", "reply-lost", 5},
		{"H4", "appends-rejected", "rejected", 3},
		{"H4", "two-of-three-dead", "", 0},
		{"H4", "quorum-stopped", "", 0},
		{"H5", "leader-log-regressed", "uncommitted", 3},
	} {
		inputs := []string{filepath.Join("../fixtures", c.fixture)}
		if c.fault != "" {
			inputs = append(inputs, filepath.Join(t.TempDir(), "paper-"+c.fault+".log"))
			if err := os.WriteFile(inputs[1], []byte(faultyPaperLog(c.nodes, c.fault)), 0o666); err != nil {
				t.Fatal(err)
			}
		}

		for _, input := range inputs {
			drawn, hypothesis := drawTimeline(t, input)
			if hypothesis != c.hypothesis || !strings.Contains(drawn, "✗ "+c.hypothesis+" ") {
				t.Errorf("%s: the answer is %s; want %s in it and in the diagram:\n%s", input, hypothesis, c.hypothesis, drawn)
			}
			for line := range strings.SplitSeq(drawn, "\n") {
				if utf8.RuneCountInString(line) > 80 {
					t.Errorf("%s: wider than 80 columns: %s", input, line)
				}
			}
			fmt.Fprintf(&all, "-- %s --\n%s\n", filepath.Base(input), drawn)
		}
	}

	const file = "testdata/sequences.txt"
	if *updateDiagrams {
		if err := os.WriteFile(file, []byte(all.String()), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	if want, _ := os.ReadFile(file); strings.ReplaceAll(string(want), "\r\n", "\n") != all.String() {
		t.Errorf("the diagrams differ from %s (hint: -update):\n%s", file, all.String())
	}
}
