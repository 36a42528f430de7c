package lab_test

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/report"
)

func traceback(function, exception string) string {
	return "Exception in thread Thread-2:\nTraceback (most recent call last):\n  File \"/srv/node.py\", line 31, in " + function +
		"\n    go_on()\n  File \"/usr/lib/python3.12/json/decoder.py\", line 9, in decode\n    raise\n" + exception + "\n"
}

func expectOnScreen(t *testing.T, s *script, isWanted bool, texts ...string) {
	t.Helper()
	screen := render(t, analyze(t, "own-error", s.files()), "screen")
	for _, text := range texts {
		if strings.Contains(screen, text) != isWanted {
			t.Errorf("want %q on the screen: %t\n%s", text, isWanted, screen)
		}
	}
}

// Each stack begins outside the user's code.
func TestCrashHasMessageAndOwnFrame(t *testing.T) {
	for frame, output := range map[string]string{
		"node.go:31": "panic: torn page\n\ngoroutine 9 [running]:\nexample.org/db.(*Tx).Put(0x1)\n" +
			"\t/go/pkg/mod/example.org/db@v1.2.0/tx.go:7 +0x1\nmain.(*Node).store(0x1)\n\t/srv/node.go:31 +0x2\n",
		"src/node.rs:31": "thread 'main' panicked at /u/.cargo/registry/src/db-1.2.0/src/tx.rs:7:5:\ntorn page\nstack backtrace:\n" +
			"   0: rust_begin_unwind\n      at /rustc/0a/library/std/src/panicking.rs:6:5\n   1: kv::store\n      at ./src/node.rs:31:9\n",
		"node.py:31": traceback("store", "RuntimeError: torn page"),
		"Node.java:31": "Exception in thread \"main\" java.lang.IllegalStateException: torn page\n" +
			"\tat com.google.common.base.Preconditions.checkState(Preconditions.java:7)\n\tat kv.Node.store(Node.java:31)\n",
		"node.js:31": "Error: torn page\n    at put (/srv/node_modules/db/tx.js:7:5)\n    at store (/srv/node.js:31:9)\n\nNode.js v22.1.0\n",
		"node.cc:31": "terminate called after throwing an instance of 'std::logic_error'\n  what():  torn page\n" +
			"    #0 0x4f in std::vector<int>::at(unsigned long) /usr/include/c++/13/bits/stl_vector.h:7\n" +
			"    #1 0x5f in kv::Node::store(int) /srv/node.cc:31:9\n",
	} {
		s := newScript().serve(4)
		s.logs[3].WriteString(output)
		expectOnScreen(t, s.serveBeside(12, func() {}), true, "torn page", frame)
	}
}

func TestPanicBesideLibraryLinesHasOwnFrame(t *testing.T) {
	log := `2026-03-02T08:00:00.101Z [INFO]  raft: entering follower state: follower="Node at 127.0.0.1:9002 [Follower]" leader-id=` +
		"\npanic: torn page\n\ngoroutine 9 [running]:\nexample.org/db.(*Tx).Put(0x1)\n" +
		"\t/go/pkg/mod/example.org/db@v1.2.0/tx.go:7 +0x1\nmain.(*Node).store(0x1)\n\t/srv/node.go:31 +0x2\n"
	screen := render(t, analyze(t, "library-panic", []simlog.File{{Name: "node2.log", Data: []byte(log)}}), "screen")
	if !strings.Contains(screen, "node.go:31") {
		t.Errorf("the frame of the program is missing:\n%s", screen)
	}
}

func TestSurvivedErrorHasMessageAndOwnFrame(t *testing.T) {
	for frame, output := range map[string]string{
		"node.go:31": "recovered from panic: torn page\ngoroutine 9 [running]:\nmain.guard()\n\t/srv/guard.go:5 +0x1\npanic({0x1})\n" +
			"\t/go/src/runtime/panic.go:7 +0x1\nmain.(*Node).store(0x1)\n\t/srv/node.go:31 +0x2\n",
		"node.py:31": traceback("store", "RuntimeError: torn page"),
		"Node.java:31": "java.lang.NullPointerException: torn page\n\tat java.base/java.util.Objects.requireNonNull(Objects.java:7)\n" +
			"\tat kv.Node.store(Node.java:31)\n",
		"node.js:31": `{"level":50,"msg":"unhandled","err":{"message":"torn page",` +
			`"stack":"TypeError: torn page\n    at store (/srv/node.js:31:9)"}}` + "\n",
	} {
		s := newScript().serve(4)
		s.serveBeside(16, func() {
			s.append(3, s.last-1, 1)
			s.log(3, "committed", "commit=%d", s.commit)
			s.logs[3].WriteString(output)
		})
		expectOnScreen(t, s, true, "torn page", frame)
	}
}

func TestEarliestExceptionIsQuoted(t *testing.T) {
	s := newScript().serve(3)
	s.stall(1, func() { s.logs[2].WriteString(traceback("first", "KeyError: 4")) })
	s.stall(7, func() { s.logs[1].WriteString(traceback("second", "KeyError: 5")) })
	expectOnScreen(t, s, true, "in first", "node 2 lost a thread")
}

func TestLostConnectionCountsIfSendsEnd(t *testing.T) {
	for _, sendsEnd := range []bool{true, false} {
		s := newScript().serve(3)
		s.logs[1].WriteString(traceback("write", "BrokenPipeError: [Errno 32] Broken pipe"))
		if sendsEnd {
			s.followers = nil
		}
		expectOnScreen(t, s.stall(8, func() { s.log(1, "proposal failed", "error=timeout") }), sendsEnd, "Broken pipe")
	}
}

func TestLastLineOfDeadNode(t *testing.T) {
	for line, isQuoted := range map[string]bool{
		"cannot open segment 4": true, "cannot export metrics": false, "opened segment 4": false, "push failed: connection refused": false,
	} {
		s := newScript()
		s.print(3, "cannot export metrics")
		s.serve(4).print(3, line)
		s.serveBeside(12, func() { s.log(1, "send failed", "peer=3 error=connection refused") })
		expectOnScreen(t, s, isQuoted, line)
	}
}

func TestIgnoredSnapshotIsNoRestore(t *testing.T) {
	s := &script{}
	s.start()
	deliver := func(from, to int, message string) {
		s.log(from, "sending message", `raft="%d->%d %s"`, from, to, message)
		s.log(to, "received message", `raft="%d->%d %s"`, from, to, message)
	}

	for range 30 {
		s.now += scriptBeat
		for n := 2; n <= 3; n++ {
			deliver(1, n, "MsgHeartbeat Term:2 Log:0/0")
			deliver(n, 1, "MsgHeartbeatResp Term:2 Log:0/0")
		}
		deliver(1, 2, "MsgApp Term:2 Log:2/9 Commit:9")
		deliver(2, 1, "MsgAppResp Term:2 Log:0/9")
		deliver(1, 3, "MsgSnap Term:2 Log:0/0 Snapshot: Index:8 Term:2 ConfState:Voters:[1 2]")
		deliver(3, 1, "MsgAppResp Term:2 Log:0/0")
		s.log(1, "progress", "peer=3 match=0 next=1")
	}
	expectOnScreen(t, s, true, "whose member list lacks it")
}

func TestEvidenceTitleNeedsALine(t *testing.T) {
	s := newScript()
	s.ignoreAccepts(15, 0)
	r := analyze(t, "short-screen", s.files())
	for rows := 6; rows <= 24; rows++ {
		var screen strings.Builder
		if err := report.Brief(&screen, r, report.Options{Rows: rows}); err != nil {
			t.Fatal(err)
		}
		if _, below, hasTitle := strings.Cut(screen.String(), "Evidence\n"); hasTitle && !strings.HasPrefix(below, "  ") {
			t.Errorf("in %d rows:\n%s", rows, &screen)
		}
	}
}
