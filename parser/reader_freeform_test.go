package parser_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// readFreeform parses text as a log file and returns its events.
func readFreeform(t *testing.T, text string) (events []string, res *parser.Result) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "all.log")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	res, err := parser.Read(t.Context(), []string{path}, parser.Options{Workers: 1, Open: func(string, int) func(*model.Event) {
		return func(e *model.Event) {
			if e.Kind != model.SymptomSeen || e.Symptom.Sign != model.OtherLine {
				events = append(events, "node "+e.Node.String()+" "+e.String())
			}
		}
	}})
	if err != nil {
		t.Fatal(err)
	}
	return events, res
}

// Programs without Raft mention leaders, terms, votes and heartbeats too. Their logs must produce no events.
func TestOtherPrograms(t *testing.T) {
	files, err := filepath.Glob("testdata/others/*.log")
	if err != nil || len(files) < 20 {
		t.Fatal(len(files), err)
	}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		events, res := readFreeform(t, string(text))
		if res.Inputs[0].Events > 0 {
			t.Errorf("%s gives events: %q", name, events)
		}
	}
}

// Each case is a line that matches no dialect, and the event that it must produce.
func TestFreeformLines(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"[server 2] sends RequestVote to 1: term=4 lastLogIndex=7 lastLogTerm=3", "node 2 sent 2->1 MsgVote Term:4 Log:3/7"},
		{"S1 <- S2 vote reply term 4: granted", "node 1 received 2->1 MsgVoteResp Term:4"},
		{"node-3: got AppendEntriesReply{Term:4 Success:false ConflictIndex:5} from 1", "node 3 received 1->3 MsgAppResp Term:4 Rejected (Hint: 5)"},
		{"[peer 1] AppendEntries -> [peer 2] {term: 4, prev_log_index: 7, prev_log_term: 3, entries: [{index: 8, term: 4}], leader_commit: 7}", "node 1 sent 1->2 MsgApp Term:4 Log:3/7 Commit:7 Entries:1 EntryTerm:4"},
		{"VOTE S1 <- S2 PreVote T7, last log at 1 term 1", "node 1 received 2->1 MsgPreVote Term:7 Log:?/1"},
		{"S0 becomes leader, currentTerm = 4", "node 0 state Role:Leader Term:4 Lead:0"},
		{"S0 nextIndex[2]: 8, matchIndex[2]: 7", "node 0 progress Peer:2 Match:7 Next:8"},
		{"S2 log ends at 8, currentTerm 4", "node 2 log Last:8"},
		{"S2 -> S1 AppendEntries reply: rejected at 7, my log ends at 5", "node 2 sent 2->1 MsgAppResp Log:?/7 Rejected (Hint: 5)"},
		{"LOG1 S2 -> S1 forwarded command, lastLogIndex: 7", "node 2 sent 2->1 MsgProp"},
		{"[node 2] forwarding proposal to leader 1, commitIndex=7", "node 2 sent 2->1 MsgProp"},
		{"S2 responded to AppendEntries from 1, term=4", "node 2 sent 2->1 MsgAppResp Term:4"},
		{"S1 commits entry 7 of term 2", "node 1 entry Term:2 Index:7"},
		{"S1 commitIndex 5 -> 7 (entry term=2)", "node 1 entry Term:2 Index:7"},
		{"S3 got AppendEntries from S1: term=4 prevLogIndex=7 prevLogTerm=2 entries=0", "node 3 received 1->3 MsgApp Term:4 Log:2/7"},
		{"S2 command refused: not the leader, commitIndex=7", `node 2 proposal_dropped Text:"not the leader, commitIndex=7"`},
		{"S2 command refused: store: no space left, commitIndex=7", `node 2 proposal_dropped Text:"store: no space left, commitIndex=7"`},
		{"Server 2 started: currentTerm=4, lastLogIndex=7", "node 2 boot Term:4 Last:7"},
		{"S2 failed to send AppendEntriesResponse to 3: queue full", `node 2 send_failed 2->3 MsgAppResp Peer:3 "queue full"`},
		{"S1 becomes leader, currentTerm=4\nFailed to send HeartbeatRequest to 3: refused", `node 1 send_failed ?->3 MsgHeartbeat Peer:3 "refused"`},
		{"[node 2] recv from 1: AppendEntries {\n  term: 4,\n  entries: [\n" + strings.Repeat("    Entry {\n      term: 4,\n    },\n", 900) + "  ],\n}", "node 2 received 1->2 MsgApp Term:4 Entries:900 EntryTerm:4"},
		{"apply error: server 4 apply out of order 92", `node 4 rule_broken Index:92 Text:"applied-out-of-order"`},
		{"apply error: commit index=2 server=1 102 != server=3 103", `node 1 rule_broken Index:2 Peer:3 Text:"committed-conflict"`},
	} {
		events, _ := readFreeform(t, c.text+"\n")
		if !slices.Contains(events, c.want) {
			t.Errorf("%s\nis read as %q\nand not as  %s", c.text, events, c.want)
		}
	}
}

// A response without a receiver goes to the last requester, and the fields of a message may follow on later lines.
func TestFreeformContext(t *testing.T) {
	events, res := readFreeform(t, strings.Join([]string{
		"[node 2] recv from 1: AppendEntries {", "    term: 4,", "    prev_log_index: 7,", "    entries: [", "        Entry {", "            term: 4,", "        },", "    ],", "}",
		"[node 2] sending AppendEntriesReply(success=true)", "",
	}, "\n"))
	want := []string{"node 2 received 1->2 MsgApp Term:4 Log:?/7 Entries:1 EntryTerm:4", "node 2 sent 2->1 MsgAppResp Term:4 Log:?/8 (inferred: to, term, index)"}
	if !slices.Equal(events, want) {
		t.Errorf("%q\nand not\n%q", events, want)
	}
	if !slices.ContainsFunc(res.Notes, func(n string) bool { return strings.Contains(n, "was parsed heuristically") }) {
		t.Errorf("no note about heuristic parsing: %q", res.Notes)
	}
}

// A vote that names no candidate goes to the node that requested it.
func TestFreeformGrant(t *testing.T) {
	events, _ := readFreeform(t, "S1 received RequestVote from S0: term 4 lastLogIndex 7 lastLogTerm 3\nS1 grants vote\n")
	if n := len(events); n != 2 || events[1] != "node 1 sent 1->0 MsgVoteResp Term:4 (inferred: to, term)" {
		t.Errorf("%q", events)
	}
}

// With two requests outstanding, a response that names no receiver keeps it unknown: a wrong guess could look like a double
// vote.
func TestFreeformAmbiguousResponse(t *testing.T) {
	events, _ := readFreeform(t, strings.Join([]string{
		"[node 2] recv from 1: RequestVote{term=4, last_log_index=7, last_log_term=3}", "[node 2] recv from 3: RequestVote{term=4, last_log_index=7, last_log_term=3}",
		"[node 2] sending RequestVoteReply(term=4, vote_granted=true)", "",
	}, "\n"))
	if n := len(events); n != 3 || events[2] != "node 2 sent 2->? MsgVoteResp Term:4" {
		t.Errorf("%q", events)
	}
}

// The fields of a command are the program's data, and name no Raft group.
func TestCommandNamesNoGroup(t *testing.T) {
	for text, want := range map[string]string{
		"S1 commits entry 7 of term 2, command=Move{shard: 3}\n": "",
		"[shard=3] S1 commits entry 7 of term 2\n":               "3",
	} {
		path := filepath.Join(t.TempDir(), "all.log")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}

		var groups []string
		open := func(string, int) func(*model.Event) {
			return func(e *model.Event) { groups = append(groups, e.Group) }
		}
		if _, err := parser.Read(t.Context(), []string{path}, parser.Options{Workers: 1, Open: open}); err != nil {
			t.Fatal(err)
		}

		if len(groups) == 0 || groups[0] != want {
			t.Errorf("%sgives the groups %q, want %q", text, groups, want)
		}
	}
}

// However many debug prints surround the lines of a known library, they are not read as a second Raft. A role alone
// identifies no library, because hand-written Rafts use the same words.
func TestPackOutranksHeuristics(t *testing.T) {
	prints := strings.Repeat("2026-03-02T08:00:01.000Z  INFO app::store: S1 commits entry 7 of term 2\n", 20)
	const vote = "2026-03-02T07:59:59.000Z  INFO raft::raft: [logterm: 1, index: 1, vote: 0] cast vote for 2 " +
		"[logterm: 1, index: 1] at term 1, raft_id: 1\n"
	const role = "2026-03-02T08:00:00.000Z  INFO raft::raft: became leader at term 2, raft_id: 1, term: 2\n"

	for text, isHeuristic := range map[string]bool{prints: true, role + prints: true, vote + role + prints: false} {
		if _, res := readFreeform(t, text); res.ByWords(res.Inputs[0].Source) != isHeuristic {
			t.Errorf("parsed heuristically: %t, want %t", !isHeuristic, isHeuristic)
		}
	}
}
