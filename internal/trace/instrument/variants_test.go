//go:build long

package instrument

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// inRaft returns edits of the lab's Raft, from pairs of a text and its replacement.
func inRaft(pairs ...string) (edits [][3]string) {
	for pair := range slices.Chunk(pairs, 2) {
		edits = append(edits, [3]string{"raft/raft.go", pair[0], pair[1]})
	}
	return edits
}

func newFile(path, text string) [3]string { return [3]string{path, "", text} }

// withPoll adds a round of pre-votes. call is the method and the request.
func withPoll(call string, pairs ...string) [][3]string {
	return append(inRaft(append(pairs, "rf.campaign()", "rf.poll()")...), newFile("raft/poll.go", `package raft
import "time"
func (rf *Raft) poll() {
	rf.heard = time.Now()
	last, term, yes := rf.log.last(), rf.log.at(rf.log.last()).Term, 1
	for peer := range rf.peers {
		rf.call(peer, `+call+`, func(reply Reply) {
			if reply.Success { yes++ }
			if yes > len(rf.peers)/2 && rf.role != Leader { rf.campaign() }
		})
	}
}
func (rf *Raft) Canvass(args *VoteArgs, reply *Reply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.answerPoll(args, reply)
}
func (rf *Raft) answerPoll(args *VoteArgs, reply *Reply) {
	reply.Term, reply.Success = rf.currentTerm, args.Term >= rf.currentTerm && rf.isUpToDate(args.LastLogIndex, args.LastLogTerm)
}`))
}

const roleConstants = "const (\n\tFollower Role = iota\n\tCandidate\n\tLeader\n)"

// correctVariants are the lab's Raft in other conventions.
var correctVariants = []struct {
	name    string
	edits   [][3]string
	shows   [3]string // in the trace of TestRecovery; see trace.expect
	warning string
}{
	{name: "unchanged", shows: [3]string{"kind=entry node=0 index=1", "term", "1"}},
	{name: "exclusive commit", shows: [3]string{"kind=entry node=0 index=1", "term", "1"}, edits: inRaft(
		"votedFor: -1,", "votedFor: -1, commitIndex: 1,", "= rf.log.Base, rf.log.Base", "= rf.log.Base+1, rf.log.Base",
		"rf.commitIndex+1", "rf.commitIndex", "LeaderCommit <= index", "LeaderCommit <= index+1",
		"Index > rf.commitIndex", "Index >= rf.commitIndex",
		"rf.commitIndex = args.LastIncludedIndex", "rf.commitIndex = args.LastIncludedIndex+1",
		"n > rf.commitIndex", "n >= rf.commitIndex", "rf.commitIndex = n", "rf.commitIndex = n+1",
		"<= rf.commitIndex", "< rf.commitIndex")},
	{name: "pre-vote method", shows: [3]string{"kind=sent request=1", "type", "MsgPreVote MsgPreVoteResp"},
		edits: withPoll(`"Raft.Canvass", VoteArgs{rf.currentTerm, rf.me, last, term}`)},
	{name: "pre-vote enum", shows: [3]string{"kind=sent request=1", "type", "MsgPreVote MsgPreVoteResp"},
		edits: withPoll(`"Raft.RequestVote", VoteArgs{1, rf.currentTerm+1, rf.me, last, term}`,
			"type VoteArgs struct{", "type Round int\ntype VoteArgs struct{ Round Round;", "&VoteArgs{", "&VoteArgs{2, ",
			"if rf.observe(args.Term) &&", "if args.Round == 1 { rf.answerPoll(args, reply) } else if rf.observe(args.Term) &&")},
	{name: "encoded entries", shows: [3]string{"entries=0", "kind", ""}, warning: "encoded entries", edits: append(inRaft(
		"  []Entry\n", " []byte\n", "range args.Entries", "range unpack(args.Entries)", "append(args.Entries, ", "pack("),
		newFile("raft/pack.go", `package raft
import ("bytes"; "encoding/gob")
func pack(entries ...Entry) []byte { var b bytes.Buffer; gob.NewEncoder(&b).Encode(entries); return b.Bytes() }
func unpack(b []byte) (entries []Entry) { gob.NewDecoder(bytes.NewReader(b)).Decode(&entries); return entries }`))},
	{name: "hidden no-ops", shows: [3]string{"kind=untraced", "text", "apply propose"}, warning: "separate indexes", edits: append(inRaft(
		"rf.setRole(Leader)", "rf.setRole(Leader); rf.log.add(Entry{Term: rf.currentTerm}); rf.persist()",
		"return rf.log.last(),", "return rf.number(rf.log.last()),", "if index > rf.log.Base {", "if false {",
		"} else if next <=", "} else if next <= rf.commitIndex && rf.log.at(next).Command == nil { rf.lastApplied++ } else if next <=",
		"CommandIndex: next", "CommandIndex: rf.number(next)", "rf.lastApplied = m.CommandIndex + m.SnapshotIndex", "rf.lastApplied++"),
		newFile("raft/number.go", `package raft
func (rf *Raft) number(index int) (n int) {
	for _, e := range rf.log.Entries[:index+1] { if e.Command != nil { n++ } }
	return n
}`))},
	{name: "other names", shows: [3]string{"kind=proposed node=0 index=1", "term", "1"}, edits: append(
		inRaft("rf.me", "rf.myIndex", "\tme ", "\tmyIndex ", "me: me", "myIndex: me", "Start(", "StartCommand("),
		[3]string{"raft/config.go", "Start(", "StartCommand("}, [3]string{"raft/raft_test.go", "Start(", "StartCommand("})},
	{name: "role variables", shows: [3]string{"kind=role node=0 term=1", "role", "Candidate Leader"},
		edits: inRaft(roleConstants, "var Follower, Candidate, Leader Role = 0, 1, 2")},
	{name: "imported roles", shows: [3]string{"kind=role node=0 term=1", "role", "Candidate Leader"}, edits: append(inRaft(
		roleConstants, "", `"sync"`, `"sync"; "lab/states"`, "rf.setRole(", "rf.setRole(states.",
		"role == ", "role == states.", "role != ", "role != states."),
		newFile("states/states.go", "package states\nconst Follower, Candidate, Leader = 0, 1, 2"))},
	{name: "state in a struct", shows: [3]string{"kind=entry node=0 index=1", "term", "1"}, edits: inRaft(
		"\n\tcurrentTerm, votedFor", "core\n}\ntype core struct {\ncurrentTerm, votedFor", "votedFor: -1", "core: core{votedFor: -1}")},
	{name: "links cut by errors", shows: [3]string{"kind=received node=2 type=MsgApp term=1 commit=5", "kind", ""}, edits: append(inRaft(
		"(args *AppendArgs, reply *Reply) {", "(args *AppendArgs, reply *Reply) (err error) {\nif rf.isCut() { return bytes.ErrTooLarge }",
		"\treply.Success = true\n}", "\treply.Success = true\nreturn\n}", "\tdead ", "isCut func() bool\n\tdead "),
		[3]string{"labrpc/labrpc.go", "server := e.Dial()", `server := e.Dial()
			if server == nil && method == "Raft.AppendEntries" { server = e.DialCut() }`},
		[3]string{"labrpc/labrpc.go", "{ Dial func", "{ Dial, DialCut func"},
		[3]string{"raft/config.go", "ClientEnd{Dial:", `ClientEnd{DialCut: func() (server interface{}) {
			c.locked(func() { if c.isCut[peer] { server = c.nodes[peer] } })
			return server
		}, Dial:`},
		[3]string{"raft/config.go", "\tc.connect(id)", `node.isCut = func() (cut bool) {
			c.locked(func() { cut = c.isCut[id] })
			return cut
		}
		c.connect(id)`})},
}

func (tr trace) diagnose(t *testing.T, outcome model.TestOutcome) *model.Report {
	var text strings.Builder
	for _, e := range tr {
		delete(e, "source")
		fmt.Fprintln(&text, toJSON(e))
	}
	o := diagnose.Options{Stdin: strings.NewReader(text.String()), Test: model.TestRun{Outcome: outcome}}
	return must(diagnose.Read(t.Context(), []string{"-"}, o))
}

// TestCorrectVariants judges each passing run twice: as it is, and as if its test had failed for a reason outside Raft.
func TestCorrectVariants(t *testing.T) {
	for _, v := range correctVariants {
		t.Run(v.name, func(t *testing.T) {
			t.Parallel()
			tests := []string{"TestMinority", "TestRecovery", "TestLoop", "TestTwoGroups"}
			edits := append(v.edits, [3]string{"raft/raft_test.go", "VoteArgs{7, 2, 0, 0}", "nil"},
				[3]string{"raft/raft_test.go", "&VoteArgs{9, 2, 0, 0}", "nil"})
			dir := copyProgram(t, "lab", edits...)
			out := runTraced(t, dir, "go", "test", "-trimpath", "-vet=off", "-v", "-run", strings.Join(tests, "|"), "./raft")
			expectText(t, out.warnings, v.warning)
			if v.warning == "" && out.warnings != "" {
				t.Errorf("got the warnings %s", out.warnings)
			}
			out.traces["TestRecovery"].expect(t, v.shows)
			for _, test := range tests {
				if !strings.Contains(out.output, "--- PASS: "+test) || out.traces[test] == nil {
					t.Fatalf("%s failed, or has no trace", test)
				}
				for _, outcome := range []model.TestOutcome{model.TestPassed, model.TestFailed} {
					r := out.traces[test].diagnose(t, outcome)
					if a := r.Answer; a.Unsafe || a.State == model.Down || a.State == model.Impaired {
						t.Errorf("%s, %s: %s", test, outcome, a.Headline)
					}
					for _, g := range r.Groups {
						if g.Replay == nil || len(g.Replay.Deviations) > 0 {
							t.Errorf("%s, %s: the replay gives %s", test, outcome, toJSON(g.Replay))
						}
					}
				}
			}
		})
	}
}

// A restarted node stays in its group, although no message connects it to its earlier incarnation.
func TestShardedHarness(t *testing.T) {
	dir := copyProgram(t, "lab", newFile("shards/shards_test.go", `package shards
import ("testing"; _ "lab/labrpc"; "lab/raft")
func start(id int) { raft.Make(nil, id, &raft.Persister{}, nil).Kill() }
type group struct{ gid int }
type config struct{ groups []group }
func (c *config) StartCtrlerserver(id int) { start(id) }
func (c *config) StartServer(g, id int) { start(id) }
type ServerGrp struct{ gid int }
func (g *ServerGrp) StartServer(id int) { start(id) }
func (g *ServerGrp) disconnect(id int) {}
func TestShards(t *testing.T) {
	c, g := &config{[]group{{100}, {101}}}, &ServerGrp{7}
	g.StartServer(0)
	c.StartCtrlerserver(0)
	c.StartServer(0, 0)
	c.StartServer(1, 0)
	c.StartServer(0, 0)
}`))
	runTraced(t, dir, "go", "test", "-trimpath", "./shards").traces["TestShards"].expect(t,
		[3]string{"kind=boot", "group", "7 controller 100 101 100"})
}

// TestLabels renames whatever a hint may ask to label. With the labels, the trace must be that of the original names.
func TestLabels(t *testing.T) {
	labelled := map[string]string{ // by the name in the lab's Raft
		"Base": "lastIncludedIndex", "LastIncludedIndex": "lastIncludedIndex", "SnapshotIndex": "snapshotIndex", "Term": "term",
		"LastLogIndex": "lastLogIndex", "LastLogTerm": "lastLogTerm", "PrevLogIndex": "prevLogIndex", "PrevLogTerm": "prevLogTerm",
		"LeaderCommit": "leaderCommit", "Success": "success", "Granted": "voteGranted", "Entries": "log", "Batch": "entries",
	}
	for name := range strings.FieldsSeq("currentTerm votedFor commitIndex lastApplied me role nextIndex matchIndex " +
		"Follower Candidate Leader") {
		labelled[name] = name
	}
	run := func(dir string) outcome {
		return runTraced(t, dir, "go", "test", "-trimpath", "-vet=off", "-run", "Recovery", "./raft")
	}
	want, tried := run(copyProgram(t, "lab")).traces["TestRecovery"], ""
	for _, flag := range []string{"Success", "Granted"} { // the RPCs share one reply
		dir := copyProgram(t, "lab", inRaft("args.Entries", "args.Batch", "Entries  ", "Batch  ", "Success", flag, "rf.log", "rf.store",
			"\tlog  ", "\tstore  ", "time.Time\n", "time.Time //raftdiag:commitIndex\n",
			"struct{ Term", "struct{\n\tTerm", " int }", " int\n}")...)
		for _, file := range []string{"raft.go", "config.go", "raft_test.go"} {
			path := filepath.Join(dir, "raft", file)
			text := obscure(string(must(os.ReadFile(path))), labelled)
			tried += text
			must(0, os.WriteFile(path, []byte(text), 0o666))
		}
		out := run(dir)
		said := out.summary + out.warnings
		expectText(t, said, "//raftdiag:commitIndex on heard has no effect")
		if strings.Count(said, "hint") != 1 {
			t.Errorf("a label had no effect:\n%s", said)
		}
		for field := range strings.FieldsSeq("kind term vote index log_term last entries commit reject role next match snapshot") {
			got := out.traces["TestRecovery"].values("", field)
			if !slices.Equal(slices.Sorted(slices.Values(got)), slices.Sorted(slices.Values(want.values("", field)))) {
				t.Errorf("with %s, the values of %s differ", flag, field)
			}
		}
	}
	for name := range labelTargets {
		if !strings.Contains(tried, "//raftdiag:"+name+"\n") {
			t.Errorf("the label %s was not tried", name)
		}
	}
}

// obscure replaces names by meaningless ones, and labels their declarations, each on a line of its own.
func obscure(text string, labels map[string]string) string {
	declaration := regexp.MustCompile(`(?m)^\t(\w+(?:, \w+)*)( +(?:\[\])?(?:int|bool|Entry|Role)(?: = iota)?)?$`)
	text = declaration.ReplaceAllStringFunc(text, func(line string) (lines string) {
		m := declaration.FindStringSubmatch(line)
		for name := range strings.SplitSeq(m[1], ", ") {
			lines += "\n" + name + m[2]
			if labels[name] != "" {
				lines += " //raftdiag:" + labels[name]
			}
		}
		return lines
	})
	return regexp.MustCompile(`(raftdiag:)?\w+`).ReplaceAllStringFunc(text, func(word string) string {
		if labels[word] == "" {
			return word
		}
		return "F" + strings.ReplaceAll(model.HashName(word).String(), "0", "") // a 0 suggests an offset
	})
}
