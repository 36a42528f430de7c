package instrument

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// copyProgram copies a program of testdata. Each edit is a file, a text and its replacement; an empty text creates the file.
func copyProgram(t *testing.T, name string, edits ...[3]string) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "src", name)
	must(0, os.CopyFS(dir, os.DirFS(filepath.Join("testdata", name))))
	for _, e := range edits {
		path := filepath.Join(dir, e[0])
		text, _ := os.ReadFile(path)
		if !strings.Contains(string(text), e[1]) {
			t.Fatalf("%s lacks %q", e[0], e[1])
		}
		must(0, os.MkdirAll(filepath.Dir(path), 0o777))
		must(0, os.WriteFile(path, []byte(strings.ReplaceAll(string(text), e[1], e[2])), 0o666))
	}
	return dir
}

// A trace has the events of one test run. Their field "source" is the line at their location.
type trace []map[string]any

type outcome struct {
	output, summary, warnings string
	traces                    map[string]trace // by test
	removed                   []string
}

func TestMain(m *testing.M) {
	if code, isTool := goshim.RunTool(os.Args, os.Stderr); isTool {
		os.Exit(code)
	}
	m.Run()
}

func runTraced(t *testing.T, dir string, args ...string) outcome {
	t.Helper()
	out := outcome{traces: map[string]trace{}}
	s := &goshim.Session{Tracers: []goshim.Tracer{&Tracer{IsLibrary: func(string) bool { return false }}}, Artifacts: t.TempDir(),
		Print: func(lines []string) { out.summary += strings.Join(lines, "\n") + "\n" }}
	args, env, err := s.Start(t.Context(), dir, args, os.Environ())
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), env...)
	output, _ := cmd.CombinedOutput() // some tests fail on purpose
	s.Stop()
	for _, top := range append(s.Ended(), s.Unfinished()...) {
		s.Finish(top)
		for _, test := range top.All() {
			text, _ := os.ReadFile(test.Trace())
			for line := range strings.Lines(string(text)) {
				var e map[string]any
				must(0, json.Unmarshal([]byte(line), &e))
				if at, ok := e["at"].(string); ok {
					e["source"] = sourceAt(s.Root, at)
				}
				name := strings.ReplaceAll(test.Name, "/", "_")
				out.traces[name] = append(out.traces[name], e)
			}
		}
	}
	out.output, out.warnings, out.removed = string(output), strings.Join(s.Warnings(), "\n"), must(s.Close())
	t.Logf("%s%s%s", out.summary, out.output, out.warnings)
	return out
}

func sourceAt(root, at string) string {
	var line int
	file, number, _ := strings.Cut(at, ":")
	must(fmt.Sscan(number, &line))
	return strings.TrimSpace(strings.Split(string(must(os.ReadFile(filepath.Join(root, file)))), "\n")[line-1])
}

// values returns a field of the events that fit a filter such as "kind=sent node=1". A missing field is "-".
func (tr trace) values(filter, field string) (values []string) {
	names := model.NodeNames{}
	for _, name := range []string{"a", "b", "c"} { // of testdata/netrpc
		names.Add(name)
	}
	for _, e := range tr {
		get := func(key string) string { return names.Replace(strings.ReplaceAll(fmt.Sprint(e[key]), "<nil>", "-")) }
		if !slices.ContainsFunc(strings.Fields(filter), func(pair string) bool {
			key, value, _ := strings.Cut(pair, "=")
			return get(key) != value
		}) {
			values = append(values, get(field))
		}
	}
	return values
}

// expect checks rows of a filter, a field and its values.
func (tr trace) expect(t *testing.T, rows ...[3]string) {
	t.Helper()
	for _, row := range rows {
		if got := strings.Join(tr.values(row[0], row[1]), " "); got != row[2] {
			t.Errorf("%s of %s: got %q, want %q", row[1], row[0], got, row[2])
		}
	}
}

func expectText(t *testing.T, got string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in:\n%s", want, got)
		}
	}
}

// expectWellFormed checks the schema, the sequence numbers, and that each message was sent before it is received.
func (tr trace) expectWellFormed(t *testing.T) {
	t.Helper()
	schema := must(jsonschema.NewCompiler().Compile("../../../docs/event.schema.json"))
	next, sent := map[any]float64{}, map[string]bool{}
	for _, e := range tr {
		line := maps.Clone(e)
		delete(line, "source")
		if err := schema.Validate(line); err != nil {
			t.Fatalf("%v: %v", line, err)
		}
		node := fmt.Sprintln(e["group"], e["node"])
		message := fmt.Sprintln(e["group"], e["type"], e["from"], e["to"], e["request"], e["term"], e["index"])
		if e["kind"] == "boot" {
			next[node] = 1
		}
		if e["seq"] != next[node] || e["kind"] == "received" && !sent[message] {
			t.Fatalf("out of order: %v", e)
		}
		next[node], sent[message] = next[node]+1, true
		if e["kind"] == "stop" {
			delete(next, node)
		}
	}
}

func TestLab(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	dir := copyProgram(t, "lab")
	out := runTraced(t, dir, "go", "test", "-trimpath", "-skip", "TestRace", "./...")
	expectText(t, out.summary, "log=log.Entries", "Kill, Start, RequestVote, AppendEntries, InstallSnapshot", "partitions and crashes")
	// The request of a killed incarnation arrives, but that incarnation writes nothing.
	out.traces["TestLateRequest"].expect(t, [3]string{"type=MsgVote term=7", "kind", "received"})
	out.traces["TestStaleSnapshot"].expect(t, [3]string{"type=MsgAppResp index=9", "reject", "true true"})
	delete(out.traces, "TestLateRequest")
	for _, tr := range out.traces {
		tr.expectWellFormed(t)
	}
	tr := out.traces["TestRecovery"]
	tr.expect(t, [][3]string{
		{"kind=boot node=1", "covers", fmt.Sprint(coverWords)},
		{"kind=boot node=0", "snapshot", "- 4"},
		{"kind=boot node=0", "last", "0 5"},
		{"kind=injected node=0", "text", "crashed disconnected connected"}, // it restarts before the test connects it
		{"kind=injected node=2", "text", "disconnected connected"},
		{"kind=log node=2", "last", "1 4 5 6"},
		{"kind=appended node=1", "last", "1 5 6"},
		{"kind=log node=0 last=1", "source", "rf.log.add(Entry{rf.currentTerm, command})"},
		{"kind=applied node=0", "index", "1 2 3 4 5 5 6"},
		{"kind=applied node=2", "snapshot", "- 4 - -"},
		{"kind=applied node=1 index=3", "source", "case applyCh <- m:"},
		{"kind=role node=0 term=1", "role", "Candidate Leader"},
		{"kind=hardstate node=1 term=1", "vote", "0 -"},
		{"kind=entry node=0 index=1 term=1", "guards", "[hasMajority]"},
		{"kind=sent type=MsgVote term=1", "request", "1 2"},
		{"kind=sent type=MsgVoteResp request=1", "guards", "[observe isUpToDate]"},
		{"kind=sent type=MsgAppResp node=2 reject=true index=5", "hint", "1"},
	}...)
	if proposed := tr.values("kind=proposed", "hash"); !slices.Equal(slices.Compact(proposed), tr.values("kind=applied node=1", "hash")) {
		t.Errorf("the applied hashes are not %v", proposed)
	}
	if strings.Contains(fmt.Sprint(tr), "secret") {
		t.Error("the trace has a command")
	}
	for part, want := range map[string]string{"timer": "ticker", "campaign": "campaign", "commit": "advanceCommitIndex",
		"send":     "replicate",
		"progress": "replicate", "apply": "applier", "step-down": "observe", "persist": "persist", "vote": "RequestVote"} {
		expectText(t, fmt.Sprint(tr[0]["sites"].(map[string]any)[part]), "func:"+want)
	}

	out.traces["TestHiddenWrite"].expect(t, [3]string{"kind=untraced", "text", "commit"}, [3]string{"kind=entry", "index", ""})
	out.traces["TestSubtests_b"].expect(t, [3]string{"kind=boot", "node", "0 1 2"})
	out.traces["TestFatal"].expect(t, [3]string{"kind=applied", "index", "1 1 1"}, [3]string{"kind=stop", "node", ""})
	out.traces["TestTwoGroups"].expect(t, [3]string{"kind=boot", "group", "1 1 1 2 2 2"}, [3]string{"kind=injected", "group", "1"})
	out.traces["TestLoop"].expect(t, [3]string{"kind=boot", "group", "- - -"}, [3]string{"kind=proposed", "index", "1 2"})
	if out.traces["TestDirectCall"] != nil {
		t.Error("a trace was written although its messages are unexplained")
	}
	expectText(t, out.warnings, "commit rules were not checked in 1 test run: commitIndex changed without",
		"no trace was written in 1 test run")

	at := regexp.MustCompile(`raft_test.go:\d+`).FindString(out.output)
	expectText(t, sourceAt(filepath.Join(dir, "raft"), at), "log.Fatal")
	for _, name := range append(must(fs.Glob(os.DirFS(dir), "*/*")), "go.mod") {
		if !bytes.Equal(must(os.ReadFile(filepath.Join(dir, name))), must(os.ReadFile(filepath.Join("testdata/lab", name)))) {
			t.Errorf("%s has changed", name)
		}
	}
}

func TestNetRPC(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	out := runTraced(t, copyProgram(t, "netrpc"), "go", "test", "-trimpath", "-parallel=2")
	expectText(t, out.summary, "currentTerm=epoch", "missed:  nextIndex, matchIndex", "//raftdiag:nextIndex")
	out.traces["TestCommit"].expectWellFormed(t)
	out.traces["TestCommit"].expect(t, [][3]string{
		{"kind=boot node=a", "covers", "[term vote log commit apply propose role messages]"},
		{"kind=boot", "names", "[a] [b] [c]"},
		{"kind=state", "vote", "a 0 a 0 a"}, // a voter adopts the term, and then votes
		{"kind=proposed", "index", "1 2 3"},
		{"kind=log node=b", "last", "1 2 3"}, // without the truncations that each append undoes
		{"kind=sent type=MsgApp to=c", "commit", "0 1 2"},
		{"kind=sent type=MsgAppResp node=c", "index", "1 2 3"},
		{"kind=entry node=a", "index", "1 2 3"},
		{"kind=applied node=c", "index", "1 2"},
	}...)
	out.traces["TestGroups"].expect(t, [3]string{"kind=boot", "group", "1 1 1 2 2 2"}, [3]string{"kind=proposed", "group", "2 1"})
	if strings.Contains(out.output, "FAIL") {
		t.Error("tracing made a test fail")
	}
	out.traces["TestReusedReply"].expect(t, [3]string{"type=MsgVoteResp request=3", "reject", "true false"})
	expectText(t, out.warnings, "no trace was written", "tests ran in parallel")
}

func TestRefusals(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	for _, c := range []struct{ args, from, to, want string }{
		{"-covermode set -toolexec env", "", "", "omit -cover"},
		{"-overlay=o.json", "", "", "its own -overlay"},
		{"errors", "", "", "no Raft implementation"},
		{"./missing", "", "", "missing"},
		{".", "//raftdiag:currentTerm", "", "//raftdiag:currentTerm"},
		{".", "PrevIndex", "After", "an integer field of Batch with //raftdiag:prevLogIndex"},
		{".", "(b Ba", "(_ int, b Ba", "RequestVote and gets its reply; to trace any other Raft, add calls of package rafttrace"},
		{".", "func New(", "type Generic[C any] struct { me, currentTerm, votedFor, commitIndex, lastApplied, role int; log []struct{ Term int }\n" +
			"nextIndex, matchIndex []int }\nfunc New(", "Generic has type parameters"},
		{".", "n.commit++", "n.comit++", "it does not compile"},
		{".", "func New(", "var _ = struct{ Candidate string; Term, LastIndex, LastTerm int }(Ballot{})\nfunc New(",
			"the rewritten package does not compile"},
	} {
		dir := copyProgram(t, "netrpc", [3]string{"node.go", c.from, c.to})
		out := runTraced(t, dir, strings.Fields("go build -trimpath "+c.args)...)
		expectText(t, out.summary+out.warnings, "untraced", c.want)
	}
}
