package diagnose_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// rewrite applies pairs of a pattern and its replacement to each line.
func rewrite(log fmt.Stringer, pairs ...string) string {
	text := log.String()
	for i := 0; i < len(pairs); i += 2 {
		text = regexp.MustCompile("(?m)"+pairs[i]).ReplaceAllString(text, pairs[i+1])
	}
	return text
}

// reject has both followers reject the leader's appends for 4 s. Each has the entries after prev, and next is logged after it.
func (l *paperLog) reject(prev, entries int, reply string, next int) *paperLog {
	for range 40 {
		l.now = l.now.Add(paperHeartbeat)
		for _, n := range []int{2, 3} {
			l.pass(n, 4, "AppendEntries", fmt.Sprintf("prev_log_index=%d entries=%d leader_commit=%d", prev, entries, l.commit), reply)
			if next > 0 {
				l.log(1, "progress", "peer=%d match_index=%d next_index=%d", n, l.commit, next)
			}
		}
	}
	return l
}

func proposed() *paperLog {
	l := newPaperLog()
	l.propose()
	return l
}

type screenCase struct {
	log        string
	says, lack []string
}

func (c screenCase) check(t *testing.T, screen string) {
	for _, text := range c.says {
		if !strings.Contains(screen, text) {
			t.Errorf("want %q in\n%s", text, screen)
		}
	}
	for _, text := range c.lack {
		if strings.Contains(screen, text) {
			t.Errorf("want no %q in\n%s", text, screen)
		}
	}
}

func TestReading(t *testing.T) {
	lost := newPaperLog().stall(1, true)
	isLost := []string{"DOWN H3", "nodes 2 and 3 received 0 of 80"}

	otherShard := rewrite(newPaperLog(), `node=1`, "node=9", `peer=1`, "peer=9", `node=2`, "node=1", `peer=2`, "peer=1", `=9\b`, "=2")
	var interleaved strings.Builder
	others := strings.SplitAfter(otherShard, "\n")
	for i, line := range strings.SplitAfter(newPaperLog().String(), "\n") {
		interleaved.WriteString(strings.Replace(line, " node=", " ring=a node=", 1) + strings.Replace(others[i], " node=", " ring=b node=", 1))
	}

	unanswered := proposed()
	unanswered.broadcast(5, 2)
	for range 40 {
		unanswered.now = unanswered.now.Add(paperHeartbeat)
		unanswered.broadcast(5, 2)
		unanswered.pass(2, 4, "AppendEntries", "prev_log_index=6 entries=0 leader_commit=5", "success=false index=5")
		unanswered.pass(3, 4, "AppendEntries", "prev_log_index=6 entries=0 leader_commit=5", "success=false index=5")
	}

	probing := proposed()
	probing.log(1, "progress", "peer=2 match_index=5 next_index=6")

	timedOut := newPaperLog()
	timedOut.log(1, "vote granted", "term=1")
	timedOut.log(1, "election won", "term=1")
	timedOut.propose()
	for i := range 80 {
		timedOut.now = timedOut.now.Add(paperHeartbeat)
		timedOut.pass(2+i%2, 1, "AppendEntries", "prev_log_index=5 entries=1 leader_commit=5", "")
		timedOut.log(1, "AppendEntries failed", `peer=%d error="context deadline exceeded"`, 2+i%2)
	}

	campaigning := newPaperLog()
	for term := 2; term < 8; term += 2 {
		campaigning.log(3, "sending message", "type=RequestVote term=%d", term)
		campaigning.log(1, "became leader", "term=%d", term+1)
	}

	rejectedOnce := &paperLog{now: lost.now}
	rejectedOnce.elect(1, 1, 2, 3)
	rejectedOnce.propose()
	for _, n := range []int{2, 3} {
		rejectedOnce.pass(n, 4, "AppendEntries", "prev_log_index=0 entries=1 leader_commit=0", "success=false")
	}

	numbered := strings.NewReplacer(`"MsgApp"`, "3", `"MsgAppResp"`, "4", `"MsgHeartbeat"`, "8", `"MsgHeartbeatResp"`, "9",
		`"index"`, `"log_term":1,"index"`).Replace(
		idleCluster(`"msg":"sending message","node":1,"type":"MsgApp","from":1,"to":2,"term":1,"index":3,"entries":1,"commit":3`))

	first := &paperLog{now: lost.now, last: -1, commit: -1}
	first.elect(1, 1, 2, 3)
	first.stall(1, true)

	for name, c := range map[string]screenCase{
		"a long start-up": {log: strings.Repeat("time=2026-01-01T09:59:59Z level=INFO msg=loading file=a\n",
			17000) + lost.String(), says: isLost},
		"a shard in other records": {log: rewrite(lost, `^(.*)msg="proposed".*\n`, "$0${1}msg=cache shard=7 hits=3\n"), says: isLost},
		"a group under a synonym":  {log: interleaved.String(), says: []string{"OK", "2 groups"}},
		"threads": {log: rewrite(lost, `^time=(\S+)(\d)Z level=INFO msg="(.*)" node=(\d)`,
			"${1}${2}Z [pool-$2] [node-$4] INFO $3"), says: isLost},
		"peers as addresses": {says: []string{"DOWN H3", "received 0 of 80"}, lack: []string{"missing"},
			log: rewrite(lost, `peer=(\d)`, "peer=10.0.0.$1:7000", `msg="started" node=(\d) .*`, `msg="listening" node=$1 addr=10.0.0.$1:7000`)},
		"zap's console with a caller": {says: isLost, log: rewrite(lost, `type=(\w+)`, `type="$1"`, ` (\w+)=([^ \n]+)`, ` "$1":$2,`,
			`^time=(\S+)Z "level":INFO, "msg":"(\w+)"?,?( \w+)?"? (.*),$`, "$1+0000\tINFO\tkv/raft.go:12\t$2$3\t{$4}")},
		"Python's default format": {says: isLost,
			log: rewrite(lost, `^time=\S+ level=INFO msg="(.*)" node=(\d)`, "INFO:root:Node $2 $1")},
		"a 12-hour time": {says: []string{"up to 2026-01-01 22:00:30"},
			log: "raft2026/01/01 22:00:00 INFO: 1 became leader at term 1\n" +
				regexp.MustCompile(`2026-01-01T10:(\d\d:\d\d)[.\d]*Z`).ReplaceAllString(idleCluster(), "10:$1 PM")},
		"a first entry at 0": {log: first.String(), says: []string{"DOWN H3"}, lack: []string{"entry 1", "at 0"}},

		"a rejection has the follower's last index": {log: unanswered.String(), says: []string{"DOWN H2"}},
		"a rejection with a remark": {says: []string{"DOWN H2"},
			log: rewrite(unanswered, `^(.*)msg="sending message" (node=\d) .*success=false.*\n`,
				"${1}msg=\"rejected AppendEntries\" $2 leader=1 term=1 prev_log_index=6\n${1}msg=\"sending AppendEntriesReply\" $2 success=false\n")},
		"one rejection at the end": {log: rejectedOnce.String(), lack: []string{"reject the"}},
		"a panic of an unnamed node": {lack: []string{"lost entries", "Node 1"},
			log: strings.Repeat("Received AppendEntries { term: 2, leader_id: 1, prev_log_index: 0, entries: [], leader_commit: 0 }\n", 9) +
				"thread 'main' panicked at 'to_commit 23 is out of range [last_index 0]'\n"},
		"numbered types beside a library's lines": {says: []string{"DOWN H", "stuck at 3", "MsgApp"},
			log: "raft2026/01/01 10:00:00 INFO: 1 switched to configuration voters=(1 2)\n" +
				"raft2026/01/01 10:00:00 INFO: 1 is starting a new election at term 0\n" +
				"raft2026/01/01 10:00:00 INFO: 1 [logterm: 0, index: 0] sent MsgVote request to 2 at term 1\n" +
				"raft2026/01/01 10:00:00 INFO: 1 has received 2 MsgVoteResp votes and 0 vote rejections\n" +
				"raft2026/01/01 10:00:00 INFO: 1 became leader at term 1\n" + numbered},
		"only probes are rejected": {log: probing.reject(5, 0, "success=false", 0).String(),
			says: []string{"DOWN H4", "reject"}},
		"rejections lower the next index": {log: proposed().reject(5, 1, "success=false", 5).String(),
			says: []string{"DOWN H4", "80 AppendEntries rejected"}, lack: []string{"not above"}},
		"only followers log commits": {log: rewrite(newPaperLog().idle(true), `.*"proposed".*index=6.*\n|.*prev_log_index=5 entries=1.*\n`, "",
			` leader_commit=\d`, "", `"committed" node=1 index=(\d)`, `"committed" node=2 index=$1`, `^(.*)"committed" node=2 index=(\d)\n`,
			"${1}\"progress\" node=1 peer=2 match_index=$2\n$0"), lack: []string{"stuck"}},
		"elections in a library's words": {log: rewrite(timedOut, `.*node=[23] type.*\n`, ""), says: []string{"DOWN H2"},
			lack: []string{"MsgApp", "✗"}},
		"campaigns after the last commit": {log: campaigning.String(), says: []string{"repeated campaigns"}},

		"an unread stage": {log: rewrite(newPaperLog().stall(1, false).stall(1, false), `msg="sending message" node=1 type=AppendEntries .*`,
			`msg="wuka" node=1`,
			`.*type=AppendEntries .*\n`, ""), says: []string{"No kind of line was read as a sent append", "not read;", "raftdiag formats learn"}},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}

// A log in words of its own is undecided. A key with its usual meaning changes nothing, and four named texts decide the stall.
func TestCorrection(t *testing.T) {
	log := filepath.Join(t.TempDir(), "all.log")
	text := rewrite(newPaperLog().stall(2, true), `.*RequestVote.*\n`, "", ` term=\d+| prev_log_index=\d| leader_commit=\d`, "",
		`msg="sending message" (\S+) type=AppendEntries `, "msg=push $1 ", `msg="received message" (\S+) type=AppendEntries `, "msg=pull $1 ",
		`msg="sending message" (\S+) type=AppendEntriesReply `, "msg=pong $1 ", `msg="received message" (\S+) type=\w+ `, "msg=hear $1 ")
	if err := os.WriteFile(log, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	screenWith := func(mapping string) string {
		formats, err := (*parser.Described)(nil).WithMapping("mine.yaml", []byte(mapping))
		if err != nil {
			t.Fatal(err, mapping)
		}
		r, err := diagnose.Read(t.Context(), []string{log}, diagnose.Options{Formats: formats})
		if err != nil {
			t.Fatal(err)
		}
		var b strings.Builder
		if err := report.Brief(&b, r, report.Options{}); err != nil {
			t.Fatal(err)
		}
		return strings.Join(strings.Fields(b.String()), " ")
	}

	const idle = "fields: {keys: {node: node}}"
	screenCase{says: []string{"formats learn"}, lack: []string{"OK", "✗"}}.check(t, screenWith(idle))

	name := func(stages ...any) string {
		return fmt.Sprintf("fields: {texts: {push: %s, pull: %s, pong: %s, hear: %s}}", stages...)
	}
	screenCase{says: []string{"DOWN H2"}}.check(t, screenWith(name("append_sent", "append_received", "response_sent", "response_received")))
	formats, _ := (*parser.Described)(nil).WithMapping("mine.yaml", []byte("fields: {texts: {pong: committed}}"))
	if list, _ := parser.TableOf(parser.Cover(t.Context(), []string{log}, parser.Options{Formats: formats}, 0)); !slices.ContainsFunc(list,
		func(s parser.Statement) bool {
			return s.Text == "pong" && strings.Contains(s.Problem, "needs an index")
		}) {
		t.Errorf("a mapping that cannot apply has no problem: %+v", list)
	}
	screenCase{says: []string{`contradict the mapping "pu`}, lack: []string{"OK", "UNSAFE"}}.check(t,
		screenWith(name("append_received", "append_sent", "response_sent", "response_received")))
}

// A follower whose log goes on in lines without a meaning is not called stopped.
func TestUnreadLinesShowLife(t *testing.T) {
	dir := t.TempDir()
	log := newPaperLog().stall(1, false).String()
	for _, n := range []string{"1", "2", "3"} {
		own := strings.Join(regexp.MustCompile(`(?m)^.* node=`+n+` .*\n`).FindAllString(log, -1), "")
		own += "time=2026-01-01T10:00:07Z level=INFO msg=wuka\n"
		if err := os.WriteFile(filepath.Join(dir, "node"+n+".log"), []byte(own), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	r, err := diagnose.Files(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	screenCase{says: []string{"H3"}, lack: []string{"H4", "stopped"}}.check(t, r.Answer.Headline+r.Answer.Detail)
}

// The time and the caller that zap's console prints are no part of a statement.
func TestStatementsOmitTheHead(t *testing.T) {
	log := filepath.Join(t.TempDir(), "node1.log")
	const line = "2026-01-01T10:00:0%d.000+0100\tINFO\tkv/raft.go:12\tcommitted\t{\"id\": 1, \"index\": %[1]d}\n"
	if err := os.WriteFile(log, []byte(fmt.Sprintf(line, 1)+fmt.Sprintf(line, 2)), 0o600); err != nil {
		t.Fatal(err)
	}
	if list, _ := parser.TableOf(parser.Cover(t.Context(), []string{log}, parser.Options{}, 0)); len(list) != 1 ||
		list[0].Text != "committed" {
		t.Errorf("got %+v", list)
	}
}
