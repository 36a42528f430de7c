package diagnose_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/report"
)

// heal ends a stall, and lets five more writes commit.
func (l *paperLog) heal() *paperLog {
	l.broadcast(l.commit, 4)
	l.commit = l.last
	l.log(l.leader, "committed", "index=%d", l.commit)
	for range 5 {
		l.beat(5)
		l.write()
	}
	return l
}

// cutOff loses all appends to node 3 for 6 s, while writes commit with node 2.
func (l *paperLog) cutOff() *paperLog {
	next := l.last
	for range 60 {
		l.now = l.now.Add(paperHeartbeat)
		l.propose()
		l.pass(2, 4, "AppendEntries", fmt.Sprintf("prev_log_index=%d entries=1 leader_commit=%d", l.last-1, l.commit), "success=true")
		l.pass(3, 1, "AppendEntries", fmt.Sprintf("prev_log_index=%d entries=%d leader_commit=%d", next, l.last-next, l.commit), "")
		l.commit = l.last
		l.log(l.leader, "committed", "index=%d", l.commit)
	}
	return l
}

func TestScreenIsAboutThePresent(t *testing.T) {
	// Node 3 is in a later term than leader 1, and rejects its appends until node 2 is elected.
	deposed := newPaperLog().stall(2, true).heal()
	deposed.now = deposed.now.Add(2 * time.Second)
	for range 20 {
		deposed.now = deposed.now.Add(paperHeartbeat)
		deposed.pass(2, 4, "AppendEntries", "prev_log_index=11 entries=0 leader_commit=11", "success=true")
		deposed.pass(3, 4, "AppendEntries", "prev_log_index=11 entries=0 leader_commit=11", "success=false prev_log_index=11")
	}
	deposed.elect(2, 1, 2, 3)
	deposed.write()
	deposed.beat(20)

	// Node 1 is killed, and its successor counts no acknowledgement for 4 s.
	outlasting := newPaperLog()
	outlasting.elect(2, 2, 3)
	outlasting.propose()
	for k := range 100 {
		outlasting.now = outlasting.now.Add(paperHeartbeat)
		fields := fmt.Sprintf("prev_log_index=%d entries=1 leader_commit=%d", outlasting.last-1, outlasting.commit)
		outlasting.pass(3, 4, "AppendEntries", fields, "success=true")
		outlasting.pass(1, 1, "AppendEntries", fields, "")
		if k >= 40 {
			outlasting.commit = outlasting.last
			outlasting.log(2, "committed", "index=%d", outlasting.commit)
			outlasting.propose()
		}
	}

	// Node 1 is paused, and the calls of its successor time out.
	timedOut := newPaperLog()
	timedOut.elect(2, 2, 3)
	for k := range 100 {
		timedOut.now = timedOut.now.Add(paperHeartbeat)
		timedOut.propose()
		fields := fmt.Sprintf("prev_log_index=%d entries=1 leader_commit=%d", timedOut.last-1, timedOut.commit)
		timedOut.pass(3, 4, "AppendEntries", fields, "success=true")
		timedOut.commit = timedOut.last
		timedOut.log(2, "committed", "index=%d", timedOut.commit)
		switch k % 20 {
		case 0:
			timedOut.pass(1, 1, "AppendEntries", "prev_log_index=5 entries=1 leader_commit=5", "")
		case 19:
			timedOut.log(2, "failed to send message", `peer=1 error="dial tcp 10.0.0.1:9000: i/o timeout"`)
		}
	}

	for name, c := range map[string]screenCase{
		"a member stays down after an outage":        {log: outlasting.String(), says: []string{"IMPAIRED Node 1 has not responded"}},
		"a timeout to a silent node is no partition": {log: timedOut.String(), says: []string{"IMPAIRED"}, lack: []string{"partition"}},
		"the newer of two outages": {log: newPaperLog().stall(2, true).heal().stall(1, true).heal().String(),
			says: []string{"RECOVERED H3"}},
		"an impairment after an outage": {log: newPaperLog().stall(2, true).heal().cutOff().String(),
			says: []string{"IMPAIRED", "node 3", "Since 10:00:09"}, lack: []string{"H2 no response"}},
		"rejections of a former leader": {log: deposed.String(), says: []string{"RECOVERED"}},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}

// A pipe shows why its program has ended, with or without Raft lines before that.
func TestPipeHidesNothing(t *testing.T) {
	const inUse = "2026/01/01 10:00:30 listen tcp 127.0.0.1:9000: bind: address already in use\n"
	const gaveUp = "2026/01/01 10:00:30 no key in the environment\nexit status 1\n"
	const frame = "\ngoroutine 7 [select]:\nmain.run(0xc000)\n\t/src/node.go:3 +0x1d\n"
	healthy, calm := newPaperLog().stall(2, true).heal().String(), newPaperLog().String()

	for name, c := range map[string]screenCase{
		"a port in use":    {log: inUse, says: []string{"NOTHING READ", "address already in use"}, lack: []string{"add tracing"}},
		"log.Fatal":        {log: gaveUp, says: []string{"no key in the environment", "fix this error first"}},
		"after Raft lines": {log: healthy + gaveUp, says: []string{"no key in the environment"}},
		"a port, later":    {log: healthy + inUse, says: []string{"address already in use"}},
		"no all-clear":     {log: calm + gaveUp, says: []string{"UNKNOWN", "no key in the environment"}},
		"rustc": {log: "error[E0425]: cannot find value `x`\n --> a.rs:2:5\nerror: could not compile `kv`\n",
			says: []string{"E0425"}},
		"javac": {log: "Main.java:3: error: cannot find symbol\n  foo();\n1 error\n", says: []string{"cannot find symbol"}},
		"Python": {log: "Traceback (most recent call last):\n  File \"a.py\", line 1\nKeyError: 'id'\n",
			says: []string{"KeyError: 'id'"}},
		"a panic of a process with all nodes": {log: calm + "panic: index out of range\n\ngoroutine 7 [running]:\n",
			says: []string{"DOWN", "the process panicked", "panic: index out of range"}},
		"a long dump": {log: calm + "fatal error: concurrent map writes\n" + strings.Repeat(frame, 2000) + "exit status 2\n",
			says: []string{"DOWN", "concurrent map writes"}},
		"a task panics": {log: strings.Replace(calm, "\n", "\nthread 'worker' panicked at a.rs:1:2:\nno leader\n", 1),
			says: []string{"OK", "panicked at a.rs"}},
		"Java": {log: calm + "Exception in thread \"main\" a.BadError: x\n\tat a.B.c(B.java:3)\n",
			says: []string{"DOWN", "BadError"}},
		"Node.js":      {log: calm + "TypeError: x\n    at f (/a.js:3:9)\n\nNode.js v20.1.0\n", says: []string{"DOWN", "TypeError: x"}},
		"a kill":       {log: calm + "signal: killed\n", says: []string{"UNKNOWN", "signal: killed"}},
		"an interrupt": {log: calm + "signal: interrupt\n", says: []string{"OK"}},
		"a fatal line": {log: calm + "time=2026-01-01T10:00:04Z level=FATAL msg=\"no state\" node=2\n",
			says: []string{"UNKNOWN", "no state"}},
		"a line without more": {log: "usage: kv -id N\n", says: []string{"Last line", "usage: kv -id N"}},
	} {
		t.Run(name, func(t *testing.T) {
			r, _ := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(c.log)})
			var b strings.Builder
			if err := report.Brief(&b, r, report.Options{Width: 200}); err != nil {
				t.Fatal(err)
			}
			c.check(t, strings.Join(strings.Fields(b.String()), " "))
		})
	}
}

// The post-mortem opens with the incidents in order, describes the main one, and quotes no payload unless it is asked to.
func TestPostMortemOfHistory(t *testing.T) {
	log := strings.ReplaceAll(newPaperLog().stall(2, true).heal().stall(1, true).heal().String(), "entries=1 ", `entries=1 command="hunter2" `)
	r := diagnoseText(t, log)
	write := func() string {
		var b strings.Builder
		if err := errors.Join(report.PostMortem(&b, r, report.Options{}), report.JUnit(&b, r), report.Text(&b, r, report.Options{})); err != nil {
			t.Fatal(err)
		}
		return b.String()
	}

	want := regexp.MustCompile(`(?s)^## RECOVERED · H3.*<details>.*# 2 incidents\n.*\| DOWN \| H2 no response \|.*H3 no delivery.*#### Incident: H3`)
	if text := write(); !want.MatchString(text) || strings.Contains(text, "hunter2") || strings.Contains(text, "(proven)") {
		t.Error(text)
	}
	if text, _ := json.Marshal(r); !strings.Contains(string(text), "hunter2") {
		t.Error("the JSON lacks the payload")
	}

	report.ShowPayloads(r)
	if text := write(); !strings.Contains(text, "hunter2") {
		t.Error(text)
	}
}

// The file in which a pipe is kept gives the same answer.
func TestFileShowsExit(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pipe.log")
	if err := os.WriteFile(path, []byte(newPaperLog().String()+"no key in the environment\nexit status 1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if r, err := diagnose.Read(t.Context(), []string{path}, diagnose.Options{}); err != nil || r.Answer.UnknownError == nil {
		t.Errorf("the exit is not reported (error: %v)", err)
	}
}

// The output of a program that does not compile has no Raft line, and the screen shows why.
func TestPipeShowsCompilerError(t *testing.T) {
	r, _ := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader("# kv\n./main.go:12:2: undefined: foo\n")})
	if r == nil || r.Inputs[0].LastError == nil || r.Inputs[0].LastError.Line.Line != 2 {
		t.Errorf("got %+v", r)
	}
}
