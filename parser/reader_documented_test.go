package parser

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// eventsOfKinds reads one log, and returns its events of some kinds.
func eventsOfKinds(t *testing.T, log string, kinds ...model.Kind) []model.Event {
	_, events := collect(t, []string{write(t, "kv.log", []byte(log))}, Options{})
	return slices.DeleteFunc(events, func(e model.Event) bool { return !slices.Contains(kinds, e.Kind) })
}

func TestStatementsWithoutMessages(t *testing.T) {
	log := startOf(0, 1) + `raft2026/04/01 10:00:00 INFO: 1 switched to configuration voters=(1 2 3)
raft2026/04/01 10:00:00 INFO: 1 became follower at term 1
raft2026/04/01 10:00:00 INFO: newRaft 1 [peers: [1,2,3], term: 1, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
2026-04-01T10:00:01.000Z INFO proposing node=1
2026-04-01T10:00:04.000Z WARN proposal failed node=1 error=timeout
`
	if got := eventsOfKinds(t, log, model.Booted, model.Proposing, model.ProposalTimedOut); len(got) != 3 {
		t.Errorf("got %d events, want one for each statement", len(got))
	}

	path := write(t, "kv.log", []byte(log))
	if r, _ := collect(t, []string{path}, Options{}); !r.Records(path).IsStated || r.Verification(path).Untrusted == 0 {
		t.Errorf("got %+v, want an exact reading in which a missing message proves nothing", r.Verification(path))
	}

	path = write(t, "kv.log", []byte(log+`{"time":"2026-04-01T10:00:05Z","node":"1","kind":"sent","type":"MsgVote","to":"2","term":2}`+"\n"))
	if r, _ := collect(t, []string{path}, Options{}); r.Verification(path).Untrusted != 0 {
		t.Errorf("got %+v, want the messages of event lines trusted", r.Verification(path))
	}

	path = write(t, "kv.log", []byte(log+"2026-04-01 10:00:05.000000 I | rafthttp: started peer 2\n2026-04-01 10:00:05.000000 I | etcdserver: x\n"))
	if r, _ := collect(t, []string{path}, Options{}); r.SystemOf(path) != model.EtcdRaft {
		t.Errorf("got the system %q for a program that imports etcd's packages", r.SystemOf(path))
	}
}

func TestFailedProposalHasText(t *testing.T) {
	for fields, want := range map[string]string{
		`node=1`:                 "proposal failed",
		`node=1 error=""`:        "proposal failed",
		`node=1 error=<nil>`:     "proposal failed",
		`node=1 error=28`:        "28",
		`node=1 err="disk full"`: "disk full",
		`node=1 error=write wal: disk full index=4`:  "write wal: disk full",
		`node=1 error=[Errno 28] No space left`:      "[Errno 28] No space left",
		`node=1 error=Io(Os { code: 28 })`:           "Io(Os { code: 28 })",
		`{"node":1,"error":{}}`:                      "proposal failed",
		`{"node":1,"error":{"message":"disk full"}}`: "disk full",
	} {
		line := "2026-04-01T10:00:04.000Z WARN proposal failed " + fields + "\n"
		got := eventsOfKinds(t, beats(1, 1)+line+line, model.Replied)
		if len(got) != 2 {
			t.Errorf("%s: got %d events of 2", fields, len(got))
		}
		for _, e := range got {
			if !e.Has(model.HasText) || e.Text != want {
				t.Errorf("%s: got %q, want %q", fields, e.Text, want)
			}
		}
	}
}

func TestListsWithoutBrackets(t *testing.T) {
	for fields, want := range map[string]string{
		"voters=0,1,2":            "voters=(1 2 0)",
		"voters=1, 2, 3, term=4":  "voters=(1 2 3)",
		"voters=1,2 learners=3":   "voters=(1 2) learners=(3)",
		"voters=1,2 learners=3,4": "voters=(1 2) learners=(3 4)",
		"voters=[1,2] learners=1": "voters=(1 2)",
		"voters=3,term=4":         "voters=?",
	} {
		line := "2026-04-01T10:00:04.000Z INFO starting node node=1 " + fields + "\n"
		got := eventsOfKinds(t, beats(1, 1)+line+line, model.Booted)
		if len(got) != 2 || got[0].Config.String() != want || got[1].Config.String() != want {
			t.Errorf("%s: got %v, want %s twice", fields, got, want)
		}
	}
}

func TestStatementInCollectors(t *testing.T) {
	const coloured = "2026-04-01T10:00:04.5Z \x1b[32mINFO\x1b[0m committed \x1b[3mnode\x1b[0m=1 \x1b[3mcommit\x1b[0m=7"
	for _, line := range []string{
		`{"_HOSTNAME":"a","MESSAGE":` + strings.ReplaceAll(fmt.Sprint([]byte(coloured)), " ", ",") + `}`,
		"Apr  1 10:00:04 a kv[1]: " + strings.ReplaceAll(coloured, "\x1b", "#033"),
		strings.ReplaceAll(coloured, "\x1b", "^["),
		`{"@t":"2026-04-01T10:00:04.5Z","@m":"committed node=1 commit=7"}`,
		`{"instant":{"epochSecond":1775037604,"nanoOfSecond":500000000},"level":"INFO","message":"committed node=1 commit=7"}`,
	} {
		got := eventsOfKinds(t, line+"\n", model.Committed)
		if len(got) != 1 || got[0].Commit != 7 || got[0].Time.String() != "2026-04-01T10:00:04.5Z" {
			t.Errorf("%s: got %v", line, got)
		}
	}
}

func TestFailedSendBehindRustLoggers(t *testing.T) {
	for prefix, want := range map[string]int{
		"[2026-04-01T10:00:04Z ERROR kv::net] ":            1,
		"[2026-04-01T10:00:04Z ERROR kv] ":                 1,
		"2026-04-01T10:00:04Z ERROR kv::net - ":            1,
		"2026-04-01T10:00:04Z ERROR kv::net > ":            1,
		"[2026-04-01T10:00:04Z] ERROR [kv::net] ":          1,
		"[2026-04-01T10:00:04Z ERROR kv::net] user wrote ": 0,
	} {
		if got := eventsOfKinds(t, prefix+"Failed to send message to peer 2: timed out\n", model.SendFailed); len(got) != want {
			t.Errorf("%s: got %d events, want %d", prefix, len(got), want)
		}
	}
}

func TestTimesOfDayPassMidnight(t *testing.T) {
	for _, c := range []struct {
		logs []string
		want time.Duration // from the earliest event to the latest
	}{
		{[]string{"23:59:58 00:00:01 23:59:59 00:00:02"}, 4 * time.Second},
		{[]string{"23:59:58 00:00:03", "00:00:01 00:00:02", "23:59:57"}, 6 * time.Second},
		{[]string{"00:00:01", "23:59:58"}, 3 * time.Second},
		{[]string{"07:00:00 22:00:00", "21:00:00"}, 15 * time.Hour},
		{[]string{"22:00:00 06:00:00 14:00:00 22:00:00 06:00:00"}, 32 * time.Hour},
	} {
		var paths []string
		for i, log := range c.logs {
			var text []byte
			for at := range strings.FieldsSeq(log) {
				text = fmt.Appendf(text, "%s.000 [main] INFO  kv.Node - sending message node=%d peer=9 type=RequestVote term=1\n", at, i+1)
			}
			paths = append(paths, write(t, "kv.log", text))
		}

		_, events := collect(t, paths, Options{})
		var times []model.Stamp
		for _, e := range events {
			times = append(times, e.Time)
		}
		if got := time.Duration(slices.Max(times) - slices.Min(times)); got != c.want {
			t.Errorf("%q: the events span %s, want %s", c.logs, got, c.want)
		}
	}
}

func TestLibraryStartsInMergedStream(t *testing.T) {
	const start = "2026-04-01T10:00:01.000Z [INFO]  raft: initial configuration: index=0 servers=[]\n"
	for second, want := range map[int]bool{1: true, 2: false} {
		symptoms := eventsOfKinds(t, startOf(1, 1)+start+startOf(1, second)+start+beats(2, 1), model.SymptomSeen)
		if got := slices.ContainsFunc(symptoms, func(e model.Event) bool { return e.Symptom.Sign == model.StartedUp }); got != want {
			t.Errorf("nodes 1 and %d: the library's starts count: %t, want %t", second, got, want)
		}
	}
}

func TestResultsBesideHelper(t *testing.T) {
	const (
		head   = "2026-04-01T10:00:04.000Z  INFO kv::raft_log: "
		ready  = head + "ready() HAS_READY for kv-0: raft_state=Leader, term=1, commit=7, leader=1\n"
		result = "2026-04-01T10:00:04.000Z  INFO kv: proposal done node=1 index=7\n"
	)
	for log, want := range map[string]int{strings.Repeat(ready, 20) + result: 1, result: 0} {
		if got := eventsOfKinds(t, log, model.Replied); len(got) != want {
			t.Errorf("got %d results, want %d, from\n%s", len(got), want, log)
		}
	}
}

// A web page or a chat puts no-break spaces into a line, also where JSON allows none.
func TestStatementWithNoBreakSpaces(t *testing.T) {
	const line = `{"time": "2026-04-01T10:00:04Z", "msg": "proposal done", "node": 1, "index": 7, "app": "kv"}`
	variants := []string{strings.ReplaceAll(line, " ", "\u00a0")}
	for i := range line {
		if line[i] == ' ' {
			variants = append(variants, line[:i]+"\u00a0"+line[i+1:])
		}
	}

	for _, v := range variants {
		got := eventsOfKinds(t, beats(1, 1)+v+"\n"+v+"\n", model.Replied)
		if len(got) != 2 || got[1].Node != 1 || got[1].Index != 7 || got[1].Time.String() != "2026-04-01T10:00:04Z" {
			t.Errorf("%q: got %+v", v, got)
		}
	}
}

// A new wording after the first sample starts another round, which must not take the log for prose.
func TestStatementsOutlastLaterSample(t *testing.T) {
	log := strings.Repeat(beats(1, 1), 1000) + "2026-04-01T10:00:02Z INFO Node a received TimeoutNowRequest from 10.0.0.2:7848, term=7.\n" +
		strings.Repeat("2026-04-01T10:00:02Z INFO became leader at term 7, commit index 3\n", 3)
	path := write(t, "kv.log", []byte(log+beats(3, 1)))

	r, _ := collect(t, []string{path}, Options{})
	if r.Inputs[0].IsHeuristic || r.ByWords(path) {
		t.Errorf("got %+v, want an exact reading", r.Inputs[0])
	}
}

// Only the statements say which nodes there are, and where their logs begin.
func TestIdentityFromStatements(t *testing.T) {
	const at = "2026-04-01T10:00:01.000Z INFO "
	exchanges := func(peer string, prevs ...string) (lines string) {
		for _, prev := range prevs {
			lines += at + "sending message node=0 peer=" + peer + " type=AppendEntries term=1 prev_log_index=" + prev + " entries=1\n" +
				at + "received message node=1 peer=0 type=AppendEntries term=1 prev_log_index=" + prev + " entries=1\n"
		}
		return lines
	}

	for name, c := range map[string]struct {
		log      string
		from, to model.NodeID
		index    model.Index
	}{
		"node 0":      {exchanges("1", "4"), model.NodeZero, 1, 4},
		"first index": {exchanges("1", "-1", "0"), model.NodeZero, 1, 1},
		"second name": {exchanges("10.0.0.7:7000", "2", "3", "4"), model.NodeZero, 1, 4},
		"hexadecimal": {at + `sending message node=10 raft="10->11 MsgApp Term:1 Log:1/4 Commit:4"` + "\n", 0x10, 0x11, 4},
	} {
		sent := eventsOfKinds(t, c.log, model.Sent)
		if len(sent) == 0 {
			t.Fatalf("%s: no message is read", name)
		}
		e := sent[len(sent)-1]
		if hasEnds := e.Node == c.from && e.From == c.from && e.To == c.to; !hasEnds || e.Index != c.index {
			t.Errorf("%s: got %v of node %v, want %v to %v after index %d", name, e.String(), e.Node, c.from, c.to, c.index)
		}
	}

	// Only its base shows that the peer of a statement is the receiver of the library's message.
	hex := at + `sending message node=10 raft="10->11 MsgApp Term:1 Log:1/4 Commit:4"` + "\n" + at + "progress node=10 peer=11 match=4\n"
	if got := eventsOfKinds(t, hex, model.ProgressRow); len(got) != 1 || got[0].Peer != 0x11 {
		t.Errorf("got %v, want the match index of node 0x11", got)
	}

	// An error in other words may name node 0 too.
	failed := eventsOfKinds(t, exchanges("1", "4")+at+"failed to send AppendEntries node=1 peer=0 error=EOF\n", model.SendFailed)
	if len(failed) != 1 || failed[0].Peer != model.NodeZero {
		t.Errorf("got %v, want a failed send to node 0", failed)
	}
}

// In the log of one node, a line in other words cannot make another node its writer.
func TestErrorBesideStatementsKeepsItsWriter(t *testing.T) {
	log := startOf(0, 1) + beats(1, 1) + "2026-04-01T10:00:02Z ERROR failed to apply entry node=2 index=3 error=EOF\n"
	got := eventsOfKinds(t, log, model.ApplyFailed)
	if len(got) != 1 || got[0].Node != 1 {
		t.Errorf("got %v, want an error of node 1", got)
	}
}

// The note prints whole seconds, so it must not deny an overlap that those show.
func TestTimesOverlapWithinOneSecond(t *testing.T) {
	for later, want := range map[string]bool{"01.900": false, "02.100": true} {
		r, _ := collect(t, []string{
			write(t, "a.log", []byte("2026-04-01T10:00:01.100Z INFO starting node node=1 term=1 voters=[1,2]\n")),
			write(t, "b.log", []byte("2026-04-01T10:00:"+later+"Z INFO starting node node=2 term=1 voters=[1,2]\n")),
		}, Options{})
		if got := strings.Contains(strings.Join(r.Notes, "\n"), "do not overlap"); got != want {
			t.Errorf("%s: got the notes %q", later, r.Notes)
		}
	}
}

func TestSearchAgreesWithText(t *testing.T) {
	path := write(t, "kv.log", []byte(strings.Repeat(beats(1, 1)+"2026-04-01T10:00:02Z \x1b[31mERROR\x1b[0m disk full\n", 400)))
	r, _ := collect(t, []string{path}, Options{})
	has := func(text string) bool { return strings.Contains(text, "ERROR") }

	for _, from := range []int64{700, -3, r.Inputs[0].Lines - 10} {
		want := map[int64]string{}
		for line := from; line < from+64; line++ {
			if text := r.Text(model.Position{Source: path, Line: line}); has(text) {
				want[line] = text
			}
		}
		if got := r.Search(path, from, from+64, has); len(want) == 0 || !maps.Equal(got, want) {
			t.Errorf("from line %d: got %v, want %v", from, got, want)
		}
	}
}

func TestLineSetKeepsLinesOfEachBlock(t *testing.T) {
	var block, all lineSet
	for _, line := range []int64{0, 63, 64} {
		block.add(line)
	}
	all.addAll(block, 0)
	all.addAll(block, 100)

	for line := int64(-1); line < 300; line++ {
		if want := slices.Contains([]int64{0, 63, 64, 100, 163, 164}, line); all.has(line) != want {
			t.Errorf("line %d: got %t, want %t", line, all.has(line), want)
		}
	}
}

// The statement that logs votes would log appends too, so no line in other words can be a hidden one.
func TestOtherLinesHideNoStage(t *testing.T) {
	const at = "2026-04-01T10:00:01.000Z INFO "
	log := strings.Repeat(at+"sending message node=1 peer=2 type=RequestVote term=1\n"+
		at+"received message node=2 peer=1 type=RequestVote term=1\n"+
		at+"sending message node=2 peer=1 type=RequestVoteReply term=1 granted=true\n"+
		at+"received message node=1 peer=2 type=RequestVoteReply term=1 granted=true\n"+
		at+"gossip node=1 other=2 term=1 round=4 size=9\n", 4)

	path := write(t, "kv.log", []byte(log))
	if r, _ := collect(t, []string{path}, Options{}); r.Verification(path).Untrusted != 0 {
		t.Errorf("got %+v, want each stage trusted", r.Verification(path))
	}
}
