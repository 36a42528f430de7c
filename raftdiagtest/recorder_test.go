package raftdiagtest_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/raftdiagtest"
	"github.com/raftdiag/raftdiag/raftlog"
)

// An outcome is a fake testing.T with a preset result.
type outcome struct {
	testing.TB
	failed   bool
	log      bytes.Buffer
	cleanups []func()
}

func (o *outcome) Failed() bool        { return o.failed }
func (o *outcome) Name() string        { return "TestFailover/of 3" }
func (o *outcome) Log(args ...any)     { fmt.Fprintln(&o.log, args...) }
func (o *outcome) Error(args ...any)   { o.failed = true; o.Log(args...) }
func (o *outcome) Cleanup(f func())    { o.cleanups = append(o.cleanups, f) }
func (o *outcome) Helper()             {}
func (o *outcome) ArtifactDir() string { panic("only with -artifacts") }
func (o *outcome) end() (printed string) {
	for _, f := range slices.Backward(o.cleanups) {
		f()
	}
	return o.log.String()
}

// etcd writes the logs of three etcd servers, two of which are killed.
func etcd(t *testing.T, logs *raftdiagtest.Recorder) {
	for i := range 3 {
		f, err := os.Open(fmt.Sprintf("../diagnose/testdata/node%d.log", i+1))
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		if _, err := io.Copy(logs.Node(fmt.Sprintf("m%d", i+1)), f); err != nil {
			t.Fatal(err)
		}
	}
}

// folder is an empty directory for artifacts.
func folder(t *testing.T) string {
	dir := t.TempDir()
	t.Setenv("RAFTDIAG_ARTIFACTS", dir)
	return dir
}

func TestPassedPrintsNothing(t *testing.T) {
	dir := folder(t)
	o := &outcome{TB: t}
	etcd(t, raftdiagtest.New(o))
	if text := o.end(); text != "" {
		t.Errorf("printed %s", text)
	}
	if list, _ := os.ReadDir(dir); len(list) > 0 {
		t.Errorf("kept %v", list)
	}
}

// A passing test fails for a double vote, and only if it asks for the check.
func TestPassedButUnsafe(t *testing.T) {
	for _, c := range []struct {
		variable  string
		field     bool
		candidate int
		fails     bool
	}{{"", false, 3, false}, {"", true, 3, true}, {"unsafe", false, 3, true}, {"unsafe", false, 2, false}} {
		dir := folder(t)
		t.Setenv("RAFTDIAG_FAIL_ON", c.variable)
		o := &outcome{TB: t}
		logs := raftdiagtest.New(o)
		logs.FailIfUnsafe = logs.FailIfUnsafe || c.field
		for _, to := range []int{2, c.candidate} {
			fmt.Fprintf(logs.Node("n1"), `{"node":"1","kind":"sent","type":"MsgVoteResp","from":"1","to":"%d","term":4,"reject":false}`+"\n", to)
		}
		text := o.end()
		kept, _ := os.ReadDir(dir)
		if o.failed != c.fails || strings.Contains(text, "n1.log:2") != c.fails || len(kept) > 0 != c.fails {
			t.Errorf("%+v: failed is %t, kept %v, printed %s", c, o.failed, kept, text)
		}
	}
}

// The report fits a screen, and its positions match the kept files, which are complete and give the same verdict.
func TestFailedIsDiagnosed(t *testing.T) {
	dir := folder(t)
	o := &outcome{TB: t, failed: true}
	etcd(t, raftdiagtest.New(o))
	text := o.end()
	if n := strings.Count(text, "\n"); n > 24 {
		t.Errorf("%d lines", n)
	}
	if !strings.Contains(text, "DOWN") || !strings.Contains(text, "m1") {
		t.Errorf("got %s", text)
	}
	kept, _ := filepath.Glob(filepath.Join(dir, "raftdiag-TestFailover_of_3-*"))
	if len(kept) != 1 || !strings.Contains(text, "raftdiag analyze --full --test-outcome failed "+kept[0]) {
		t.Fatalf("kept %v, and said %s", kept, text)
	}
	for i := range 3 {
		want, _ := os.ReadFile(fmt.Sprintf("../diagnose/testdata/node%d.log", i+1))
		if got, err := os.ReadFile(filepath.Join(kept[0], fmt.Sprintf("m%d.log", i+1))); err != nil || !bytes.Equal(got, want) {
			t.Errorf("m%d: kept %d of %d bytes, %v", i+1, len(got), len(want), err)
		}
	}
	r, err := diagnose.Files(t.Context(), kept[0])
	if err != nil || string(*r.Verdict) != "fault" || !strings.Contains(text, r.Headline) {
		t.Errorf("alone: %v, %v", r.Headline, err)
	}
	quotes := regexp.MustCompile(`(m\d\.log):(\d+) +(.{30})`).FindAllStringSubmatch(text, -1)
	if len(quotes) == 0 {
		t.Errorf("no line is quoted in %s", text)
	}
	for _, q := range quotes {
		data, err := os.ReadFile(filepath.Join(kept[0], q[1]))
		if err != nil {
			t.Fatal(err)
		}
		line := 0
		fmt.Sscan(q[2], &line)
		if all := strings.Split(string(data), "\n"); line > len(all) || !strings.Contains(all[line-1], q[3]) {
			t.Errorf("%s:%d does not say %q", q[1], line, q[3])
		}
	}
}

// A hanging test is reported once, on standard error.
func TestTimeout(t *testing.T) {
	folder(t)
	o := &outcome{TB: t, failed: true}
	logs := raftdiagtest.New(o)
	etcd(t, logs)
	file, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	stderr := os.Stderr
	os.Stderr = file
	logs.Timeout()
	os.Stderr = stderr
	text, err := os.ReadFile(file.Name())
	if err != nil || !bytes.Contains(text, []byte("timeout of go test")) || !bytes.Contains(text, []byte("DOWN")) {
		t.Errorf("printed %s, %v", text, err)
	}
	if text := o.end(); text != "" {
		t.Errorf("printed again: %s", text)
	}
}

// A program that logs through Handler, and whose followers' responses are lost.
func TestHandler(t *testing.T) {
	folder(t)
	o := &outcome{TB: t, failed: true}
	logs := raftdiagtest.New(o)
	fault, err := cluster.ParseFault("drop-responses")
	if err != nil {
		t.Fatal(err)
	}
	_, err = cluster.Run(context.Background(), cluster.Config{
		Virtual: &cluster.Virtual{Seed: 1}, Faults: []cluster.Fault{fault},
		Sink: func(node uint64, _ io.Writer) raftlog.Sink {
			return raftlog.Slog(slog.New(logs.Node(fmt.Sprint("n", node)).Handler()))
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	if text := o.end(); !strings.Contains(text, "H3 no delivery") || !strings.Contains(text, "raftdiag analyze --full ") {
		t.Errorf("got %s", text)
	}
}

// Logs without a fault are kept whole; without logs there is a hint.
func TestNoFault(t *testing.T) {
	dir := folder(t)
	o := &outcome{TB: t, failed: true}
	const line = "raft2026/01/02 03:04:05 INFO: 1 became leader at term 2\n"
	logs := raftdiagtest.New(o)
	fmt.Fprint(logs.Node("../a b"), line)
	fmt.Fprint(logs.Node("../a?b"), "x\n")
	text := o.end()
	if !strings.Contains(text, "raftdiag analyze --full ") {
		t.Errorf("got %s", text)
	}
	names, _ := filepath.Glob(filepath.Join(dir, "*", "*"))
	if len(names) != 2 || filepath.Base(names[0]) != "_a_b-again2.log" && filepath.Base(names[0]) != "_a_b.log" {
		t.Errorf("kept %q", names)
	}
	fmt.Fprint(logs.Node("late"), line) // a goroutine that outlives the test
	o = &outcome{TB: t, failed: true}
	raftdiagtest.New(o)
	if text := o.end(); !strings.Contains(text, "no node wrote") {
		t.Errorf("got %s", text)
	}
}

// The logs are kept however a test fails, also where package testing runs no clean-up or
// has not marked the test as failed yet.
func TestCrashKeepsLogs(t *testing.T) {
	const line = "raft2026/01/02 03:04:05 INFO: 1 became leader at term 2\n"
	if how := os.Getenv("RAFTDIAGTEST_CRASH"); how != "" {
		t.Setenv("RAFTDIAG_ARTIFACTS", os.Getenv("RAFTDIAGTEST_DIR"))
		fmt.Fprint(raftdiagtest.New(t).Node("n1"), line)
		if how == "goroutine" {
			go panic("in a goroutine")
			select {}
		}
		panic("in the test")
	}
	for _, how := range []string{"test", "goroutine"} {
		dir := t.TempDir()
		cmd := exec.Command(os.Args[0], "-test.run=^TestCrashKeepsLogs$")
		cmd.Env = append(os.Environ(), "RAFTDIAGTEST_CRASH="+how, "RAFTDIAGTEST_DIR="+dir, "TMPDIR="+t.TempDir())
		out, _ := cmd.CombinedOutput()
		kept, _ := filepath.Glob(filepath.Join(dir, "raftdiag-TestCrashKeepsLogs-*", "n1.log"))
		if len(kept) != 1 {
			t.Fatalf("a panic in the %s kept %v:\n%s", how, kept, out)
		}
		if text, err := os.ReadFile(kept[0]); string(text) != line {
			t.Errorf("a panic in the %s kept %q, %v", how, text, err)
		}
		if how == "test" && !bytes.Contains(out, []byte(filepath.Dir(kept[0]))) {
			t.Errorf("the output does not name the logs:\n%s", out)
		}
	}
}

// If the directory for artifacts cannot be made, the logs go to the temporary one.
func TestUnusableDirectory(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	t.Setenv("RAFTDIAG_ARTIFACTS", filepath.Join(os.Args[0], "below-a-file"))
	o := &outcome{TB: t, failed: true}
	etcd(t, raftdiagtest.New(o))
	text := o.end()
	if kept, _ := filepath.Glob(filepath.Join(temp, "*", "*.log")); len(kept) != 3 || !strings.Contains(text, temp) {
		t.Errorf("kept %v, and said %s", kept, text)
	}
}

// Nodes may keep writing while the test ends, and no partial write is read.
func TestConcurrent(t *testing.T) {
	dir := folder(t)
	o := &outcome{TB: t, failed: true}
	logs := raftdiagtest.New(o)
	var writers sync.WaitGroup
	begun := make(chan struct{}, 8)
	for i := range 8 {
		writers.Go(func() {
			line := []byte(strings.Repeat(fmt.Sprint(i), 200) + "\n")
			for k := range 2000 {
				if _, err := logs.Node(fmt.Sprint("n", i%3)).Write(line); err != nil {
					t.Error(err)
				}
				if k == 500 {
					begun <- struct{}{}
				}
			}
		})
	}
	for range 8 {
		<-begun
	}
	o.end()
	writers.Wait()
	files, _ := filepath.Glob(filepath.Join(dir, "*", "*.log"))
	if len(files) != 3 {
		t.Errorf("kept %v", files)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil || len(text)%201 != 0 || len(text) < 500*201 {
			t.Errorf("%s has %d bytes, %v", file, len(text), err)
		}
	}
}

// The package must work with any version of any Raft library. It depends only on go.etcd.io/raft/v3/quorum, which has no
// Raft types and imports only the standard library.
func TestImportsNoRaft(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", ".").Output()
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(out, []byte("raftdiag/diagnose")) {
		t.Errorf("listed %s", out)
	}
	for _, name := range strings.Fields(string(out)) {
		local, isOurs := strings.CutPrefix(name, "github.com/raftdiag/raftdiag/")
		switch {
		case name == "go.etcd.io/raft/v3/quorum":
		case isOurs && (local == "raftlog" || local == "cluster"), !isOurs && strings.Contains(name, "raft") && name != "github.com/raftdiag/raftdiag":
			t.Errorf("imports %s", name)
		}
	}
}

func TestInBubble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		logs := raftdiagtest.New(t)
		logs.FailIfUnsafe = true
		if _, err := fmt.Fprintln(logs.Node("n1"), `{"kind":"boot","node":"1"}`); err != nil {
			t.Error(err)
		}
	})
}
