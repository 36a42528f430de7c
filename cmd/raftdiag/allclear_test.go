package main_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"

	program "github.com/raftdiag/raftdiag/cmd/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// An allClear is some inputs, and whether they earn OK.
type allClear struct {
	files map[string]string
	isOK  bool
	shows string // a part of the first screen; may be empty
}

func (c allClear) write(t *testing.T) (dir string, names []string) {
	var files caseFile
	names = slices.Sorted(maps.Keys(c.files))
	for _, name := range names {
		files.files = append(files.files, txtar.File{Name: name, Data: []byte(c.files[name])})
	}
	return files.write(t), names
}

// checkScreen requires OK with exit code 0, or UNKNOWN with 2.
func (c allClear) checkScreen(t *testing.T, dir string, args ...string) {
	t.Helper()
	label, code := "UNKNOWN ", 2
	if c.isOK {
		label, code = "OK ", 0
	}

	got := program.Run(t, dir, nil, args...)
	screen := strings.Join(strings.Fields(string(got.Out)), " ")
	if !strings.HasPrefix(screen, label) || got.Code != code || !strings.Contains(screen, c.shows) {
		t.Errorf("want %swith exit code %d and %q, got %d:\n%s%s", label, code, c.shows, got.Code, got.Out, got.Err)
	}
}

func checkAllClears(t *testing.T, cases map[string]allClear) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir, names := c.write(t)
			c.checkScreen(t, dir, append([]string{"analyze"}, names...)...)
		})
	}
}

func file(name string, parts ...string) map[string]string {
	return map[string]string{name: strings.Join(parts, "")}
}

var logStart = time.Date(2026, 3, 2, 8, 0, 0, 0, time.UTC)

// repeatLine returns a line that is logged at each of some seconds, after its time in a layout.
func repeatLine(layout, text string, seconds ...int) string {
	var lines strings.Builder
	for _, s := range seconds {
		lines.WriteString(logStart.Add(time.Duration(s)*time.Second).Format(layout) + text + "\n")
	}
	return lines.String()
}

// commitWrites returns the statements of three nodes that commit a write each second. beside returns what follows each write.
func commitWrites(leader int, beside func(second int) string) string {
	var log strings.Builder
	at := logStart
	say := func(node int, text, fields string, args ...any) {
		at = at.Add(time.Millisecond)
		fmt.Fprintf(&log, "time=%s level=INFO msg=%q node=%d %s\n", at.Format(time.RFC3339Nano), text, node, fmt.Sprintf(fields, args...))
	}

	for node := 1; node <= 3; node++ {
		say(node, "starting node", "term=0 last_index=0 voters=1,2,3")
	}
	say(leader, "role changed", "role=leader term=1")

	for i := 1; i <= 12; i++ {
		at = logStart.Add(time.Duration(i) * time.Second)
		say(leader, "proposed", "index=%d term=1", i)
		for _, peer := range []int{leader%3 + 1, (leader+1)%3 + 1} {
			say(leader, "sending message", "peer=%d type=AppendEntries term=1", peer)
			say(peer, "received message", "peer=%d type=AppendEntries term=1", leader)
			say(peer, "sending message", "peer=%d type=AppendEntriesReply term=1", leader)
			say(leader, "received message", "peer=%d type=AppendEntriesReply term=1", peer)
			say(leader, "progress", "peer=%d match=%d next=%d", peer, i, i+1)
		}
		for node := 1; node <= 3; node++ {
			say(node, "committed", "commit=%d", i)
		}
		if beside != nil {
			log.WriteString(beside(i))
		}
	}
	return log.String()
}

const (
	klogTime = "0102 15:04:05.000000"
	zapTime  = `{"ts":"2006-01-02T15:04:05.000Z",`
)

func clientIsServed(second int) string {
	return repeatLine("I"+klogTime, "       1 storage_scheduling.go:111] all system priority classes are created successfully or already exist.", second)
}

func clientCannotConnect(reason string, seconds ...int) string {
	return repeatLine("W"+klogTime, `       1 logging.go:55] [core] grpc: addrConn.createTransport failed to connect to {Addr: "10.0.0.3:2379"}. `+
		`Err: connection error: desc = "transport: `+reason+`"`, seconds...)
}

func etcdLogs(level, text string, seconds ...int) string {
	return repeatLine(zapTime, fmt.Sprintf(`"level":%q,"caller":"etcdserver/server.go:1",%s}`, level, text), seconds...)
}

func etcdLeads(second int) string {
	return etcdLogs("info", `"logger":"raft","msg":"raft.node: a1 elected leader a1 at term 2"`, second)
}

func TestOngoingErrorsForbidOK(t *testing.T) {
	const expired = "authentication handshake failed: x509: certificate has expired or is not yet valid"
	warns := func(seconds ...int) string {
		return etcdLogs("warn", `"msg":"token renewal","error":"the vault said no"`, seconds...)
	}
	backupFails := func(level string, until int) func(int) string {
		return func(second int) string {
			if second > until {
				return ""
			}
			return repeatLine("time=2006-01-02T15:04:05", ".5Z level="+level+` msg="backup failed" error="the bucket is gone"`, second)
		}
	}
	idles := etcdLogs("info", `"msg":"saved snapshot"`, 900)

	checkAllClears(t, map[string]allClear{
		"a client's certificate": {files: file("api.log", clientIsServed(0), clientCannotConnect(expired, 60, 80, 100)), shows: "certificate has expired"},
		"a client's DNS lookups": {
			files: file("api.log", clientIsServed(0), clientCannotConnect("dial tcp: lookup etcd: no such host", 60, 62, 66)),
			shows: "no such host",
		},
		"a client's cancelled dials": {
			files: file("api.log", clientIsServed(0), clientCannotConnect("dial tcp 10.0.0.3:2379: operation was canceled", 60, 90, 120)),
			isOK:  true,
		},
		"a client beside its server": {
			files: map[string]string{
				"etcd.log": etcdLeads(0) + idles,
				"api.log":  clientIsServed(5) + clientCannotConnect("dial tcp 10.0.0.3:2379: connect: connection refused", 860, 880, 900),
			},
			shows: "connection refused",
		},

		"a server's warnings":              {files: file("etcd.log", etcdLeads(0), warns(60, 90, 120)), shows: "the vault said no"},
		"warnings that have stopped":       {files: file("etcd.log", etcdLeads(0), warns(60, 90, 120), idles), isOK: true},
		"warnings at no steady pace":       {files: file("etcd.log", etcdLeads(0), warns(1, 2, 300)), isOK: true},
		"warnings that an election ends":   {files: file("etcd.log", warns(60, 90, 120), etcdLeads(121)), isOK: true},
		"errors beside statements":         {files: file("all.log", commitWrites(1, backupFails("ERROR", 12))), shows: "the bucket is gone"},
		"warnings beside statements":       {files: file("all.log", commitWrites(1, backupFails("WARN", 12))), shows: "the bucket is gone"},
		"stopped errors beside statements": {files: file("all.log", commitWrites(1, backupFails("ERROR", 5))), isOK: true},
	})
}

func TestMergeSeesOngoingErrors(t *testing.T) {
	c := allClear{files: file("etcd.log", etcdLeads(0), etcdLogs("warn", `"msg":"failed to renew a token"`, 60, 90, 120)), shows: "renew a token"}
	dir, _ := c.write(t)
	for _, step := range [][]string{{"scan", "etcd.log", "-o", "scanned", "--parts", "1"}, {"judge", "scanned", "--part", "0", "-o", "part"}} {
		if got := program.Run(t, dir, nil, step...); got.Code != 0 {
			t.Fatalf("%v: exit code %d: %s", step, got.Code, got.Err)
		}
	}
	c.checkScreen(t, dir, "merge", "part")
}

func TestOKNeedsASignOfHealth(t *testing.T) {
	compacts := etcdLogs("info", `"msg":"finished scheduled compaction","compact-revision":100,"took":"1ms"`, 0) +
		etcdLogs("info", `"msg":"finished scheduled compaction","compact-revision":200,"took":"1ms"`, 300)
	var campaigns string
	for term := 2; term < 12; term++ {
		campaigns += fmt.Sprintf("server 1 became candidate in term %d\n", term) + repeatLine(time.DateTime, " server 1 waits", term)
	}

	checkAllClears(t, map[string]allClear{
		"undated campaigns":  {files: file("n1.log", campaigns), shows: "No recognised line shows a leader"},
		"only routine lines": {files: file("etcd.log", etcdLogs("info", `"msg":"saved snapshot"`, 0, 300)), shows: "neither a fault"},
		"commits":            {files: file("etcd.log", compacts), isOK: true},
		"a served client":    {files: file("api.log", clientIsServed(0)), isOK: true},
	})
}

func TestUnfinishedTestForbidsOK(t *testing.T) {
	const (
		runA, passA  = "=== RUN   TestA\n", "--- PASS: TestA (12.00s)\n"
		runB, passed = "=== RUN   TestB\n", "PASS\nok  \texample.com/kv\t12.0s\n"

		cargo   = "     Running tests/kv.rs (target/debug/deps/kv-0123456789abcdef)\n\nrunning 2 tests\n"
		nextest = "    Starting 2 tests across 1 binary\n        PASS [  12.009s] (1/2) kv a\n  stdout ───\n"
		pytest  = "=========== test session starts ===========\ncollected 2 items\n\ntests/test_kv.py::test_a "
		maven   = "[INFO]  T E S T S\n[INFO] Running kv.ATest\n"
		gradle  = "> Task :test\n\nATest > a() STANDARD_OUT\n"
	)
	event := func(action, test, output string) string {
		text, _ := json.Marshal(output)
		return fmt.Sprintf(`{"Action":%q,"Package":"example.com/kv","Test":%q,"Output":%s}`+"\n", action, test, text)
	}

	logs := commitWrites(1, nil)
	var indented, events string
	for line := range strings.Lines(logs) {
		indented, events = indented+"    "+line, events+event("output", "TestA", line)
	}
	out := func(parts ...string) map[string]string { return file("out.txt", parts...) }

	checkAllClears(t, map[string]allClear{
		"go test":                     {files: out(runA, logs), shows: "TestA did not finish"},
		"go test, a later test":       {files: out(runA, logs, passA, runB), shows: "TestB has no result"},
		"go test, a paused test":      {files: out(runB, "=== PAUSE TestB\n", runA, logs, passA), shows: "TestB has no result"},
		"go test, lines of TestMain":  {files: out(logs, runA), shows: "TestA did not finish"},
		"go test, skipped":            {files: out(runA, logs, "--- SKIP: TestA (12.00s)\n", passed), isOK: true, shows: "TestA was skipped"},
		"go test, passed":             {files: out(runA, logs, passA, passed), isOK: true},
		"go test beside logs":         {files: map[string]string{"all.log": logs, "out.txt": runA}, shows: "TestA did not finish"},
		"go test beside logs, passed": {files: map[string]string{"all.log": logs, "out.txt": runA + passA + passed}, isOK: true},
		"a timeout beside logs": {
			files: map[string]string{"all.log": logs, "out.txt": runA + "panic: test timed out after 12s\n\trunning tests:\n\t\tTestA (12s)\n"},
			shows: "TestA failed",
		},
		"go test -json":               {files: out(event("run", "TestA", ""), events)},
		"go test -json, a later test": {files: out(event("run", "TestA", ""), events, event("pass", "TestA", ""), event("run", "TestB", ""))},

		"cargo":               {files: out(cargo, "test a ... ", logs, "ok\ntest b ... ")},
		"nextest":             {files: out(nextest, indented)},
		"nextest, passed":     {files: out(nextest, indented, "     Summary [  12.0s] 1 test run: 1 passed, 0 skipped\n"), isOK: true},
		"pytest":              {files: out(pytest, logs, "PASSED\n")},
		"pytest, interrupted": {files: out(pytest, logs, "PASSED\n!!!!!! KeyboardInterrupt !!!!!!\n=== 1 passed in 12.00s ===\n")},
		"pytest, passed":      {files: out(pytest, logs, "PASSED\n=== 1 passed in 12.00s ===\n"), isOK: true},
		"maven":               {files: out(maven, logs)},
		"gradle":              {files: out(gradle, indented, "\nATest > a() PASSED\n")},
		"gradle, passed":      {files: out(gradle, indented, "\nATest > a() PASSED\n\nBUILD SUCCESSFUL in 12s\n"), isOK: true},
	})
}

func TestRunningTestIsNotCutOff(t *testing.T) {
	dir, _ := allClear{files: file("all.log", commitWrites(1, nil))}.write(t)
	for isLive, want := range map[bool]model.AnswerState{true: model.Fine, false: model.Open} {
		o := diagnose.Options{Test: model.TestRun{Name: "TestA", Outcome: model.TestUnfinished}, IsLive: isLive}
		r, err := diagnose.Read(t.Context(), []string{filepath.Join(dir, "all.log")}, o)
		if err != nil {
			t.Fatal(err)
		}
		if r.Answer.State != want {
			t.Errorf("live is %t: got %s, want %s", isLive, r.Answer.State, want)
		}
	}
}

func TestClustersThatStartTogetherAreNotUnsafe(t *testing.T) {
	timeOf := func(line string) time.Time {
		at, _ := time.Parse(time.RFC3339Nano, strings.TrimPrefix(strings.Fields(line)[0], "time="))
		return at
	}

	// The nodes of the second cluster start after those of the first, and then their lines interleave.
	first, second := slices.Collect(strings.Lines(commitWrites(1, nil))), slices.Collect(strings.Lines(commitWrites(2, nil)))
	rest := slices.Concat(first[3:], second[3:])
	slices.SortStableFunc(rest, func(a, b string) int { return timeOf(a).Compare(timeOf(b)) })
	lines := strings.Join(slices.Concat(first[:3], second[:3], rest), "")

	checkAllClears(t, map[string]allClear{
		"go test": {files: file("out.txt", "=== RUN   TestA\n", lines, "--- PASS: TestA (12.00s)\nPASS\n"), shows: "its own subtest"},
	})
}
