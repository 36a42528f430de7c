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

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// inOwnWords has no word of Raft in it.
func inOwnWords(log fmt.Stringer) string {
	return rewrite(log, `.*RequestVote.*\n`, "", `level=INFO msg="([^"]*)" node=(\d)`, "@$2 $1", `^time=`, "", "sending message", "out",
		"received message", "in", `type=AppendEntriesReply peer=(\d) term=(\d) success=`, "pong $1 e$2 ",
		`type=AppendEntries peer=(\d) term=(\d) prev_log_index=(\d) entries=(\d) leader_commit=`, "push $1 e$2 $3+$4 ", `proposed index=(\d).*`,
		"took $1", "committed index=", "safe ", "became leader term=", "rules e", "started voters=", "up ")
}

const ownMapping = `mapping:
  every: ['^{time} @{node}']
  rules:
    - {is: append_sent, text: 'out push {peer} e{term} {prev}+{entries} {commit}'}
    - {is: append_received, text: 'in push {peer} e{term} {prev}+{entries} {commit}'}
    - {is: response_sent, text: 'out pong {peer} e{term} {ok}'}
    - {is: response_received, text: 'in pong {peer} e{term} {ok}'}
    - {is: proposal, text: 'took {index}'}
    - {is: commit, text: 'safe {commit}'}
    - {is: role, text: 'rules e{term}', set: {role: leader}}
    - {is: start, text: 'up {voters}'}
`

// readByNode diagnoses a file for each node of a log, and returns the report and its first screen. mapping may be empty.
func readByNode(t *testing.T, log, mapping string) (*model.Report, string) {
	t.Helper()
	dir := t.TempDir()
	for _, n := range []string{"1", "2", "3"} {
		lines := regexp.MustCompile(`(?m)^LIBRAFT.*\n|^.* (?:@|node=)`+n+` .*\n(?:[ }].*\n)*`).FindAllString(log, -1)
		if err := os.WriteFile(filepath.Join(dir, "node"+n+".log"), []byte(strings.Join(lines, "")), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	var o diagnose.Options
	var err error
	if mapping != "" {
		if o.Formats, err = parser.ParseFormats("my.yaml", []byte(mapping)); err != nil {
			t.Fatal(err)
		}
	}

	r, err := diagnose.Read(t.Context(), []string{dir}, o)
	if err != nil && !errors.Is(err, diagnose.ErrNothingRead) {
		t.Fatal(err)
	}
	var b strings.Builder
	if err := report.Brief(&b, r, report.Options{}); err != nil {
		t.Fatal(err)
	}
	return r, strings.Join(strings.Fields(b.String()), " ")
}

func TestMapping(t *testing.T) {
	unanswered, lost := inOwnWords(newPaperLog().stall(2, true)), inOwnWords(newPaperLog().stall(1, true))
	edit := func(from, to string) string { return strings.ReplaceAll(ownMapping, from, to) }
	isExact := []string{"Guessed"}

	for name, c := range map[string]struct {
		screenCase
		mapping string
	}{
		"healthy":     {screenCase{inOwnWords(newPaperLog()), []string{"OK "}, isExact}, ownMapping},
		"no response": {screenCase{unanswered, []string{"DOWN H2"}, isExact}, ownMapping},
		"no delivery": {screenCase{lost, []string{"DOWN H3", "received 0 of 80"}, isExact}, ownMapping},

		"records on several lines": {screenCase{strings.ReplaceAll(lost, " e1 ", "\n    e1 "), []string{"DOWN H3", "received 0 of 80"}, nil},
			ownMapping},
		"an implied sender":    {screenCase{unanswered, []string{"DOWN H2"}, nil}, edit("in push {peer}", "in push {_}")},
		"a stage without rule": {screenCase{unanswered, []string{"H2 or H3"}, nil}, edit("is: response_sent", "is: ignore")},
		"only heartbeats": {screenCase{unanswered, nil, []string{"✗ H3"}},
			edit("in push {peer} e{term} {prev}+{entries} {commit}'", "in push {peer} e{term} {prev}+0 {commit}', set: {entries: 0}")},
		"peers under new names": {screenCase{rewrite(newText(lost), `(push|pong) (\d)`, "$1 host${2}x"), nil, []string{"✗ H3", "6 nodes"}},
			ownMapping},
		"other lines are not guessed": {screenCase{inOwnWords(newPaperLog()) + "2026-01-01T10:00:04Z @2 node 2 became leader term=1\n",
			[]string{"OK "}, []string{"UNSAFE"}}, ownMapping},
		"no match closes no log": {screenCase{newPaperLog().stall(1, true).String(), []string{"DOWN H3", "matches no line"}, nil},
			"mapping: {rules: [{is: stop, text: absent}]}"},
	} {
		t.Run(name, func(t *testing.T) {
			_, screen := readByNode(t, c.log, c.mapping)
			c.check(t, screen)
		})
	}
}

// libraryStarts are lines of dqlite's Raft, which readByNode gives to each node.
const libraryStarts = `LIBRAFT   1767261600000000000 src/legacy.c:1714 current_term:1 voted_for:0 start_index:1 n_entries:1
LIBRAFT   1767261600000000000 src/recv.c:79 remote term is higher (2 vs 1) -> bump term
`

// With a rule for roles, the library's lines about starts and terms give no events.
func TestMappingTakesTheRoles(t *testing.T) {
	events := func(log, mapping string) int64 {
		r, _ := readByNode(t, log, mapping)
		return r.Inputs[1].Events
	}

	log, withoutRoles := inOwnWords(newPaperLog()), strings.Replace(ownMapping, "is: role", "is: ignore", 1)
	alone := events(log, ownMapping)
	if beside, unmapped := events(libraryStarts+log, ownMapping), events(libraryStarts+log, withoutRoles); beside != alone || unmapped != alone+2 {
		t.Errorf("got %d events, %d beside the library's lines, and %d without the rule", alone, beside, unmapped)
	}
}

func newText(text string) fmt.Stringer {
	var b strings.Builder
	b.WriteString(text)
	return &b
}

func TestGuessIsDeclared(t *testing.T) {
	stalled := newPaperLog().stall(1, true)
	r, screen := readByNode(t, rewrite(stalled, "sending message", "send", "received message", "recv"), "")
	screenCase{says: []string{"DOWN H3", "Guessed: The meaning of"}}.check(t, screen)
	if text, _ := json.Marshal(r.Answer); !regexp.MustCompile(`"guess":\{"lines":[1-9]\d*\}`).Match(text) {
		t.Errorf("no guess in %s", text)
	}

	// The lines about roles and commits are still guessed, and the answer does not rest on them.
	if r, _ = readByNode(t, stalled.String(), ""); r.Answer.Guess != nil {
		t.Errorf("statements give the guess %+v", r.Answer.Guess)
	}
}

func TestBadGuessIsWithdrawn(t *testing.T) {
	guessed := func(edits ...string) string {
		return rewrite(newPaperLog().stall(4, false), append([]string{"sending message", "send", "received message", "recv"}, edits...)...)
	}

	for problem, log := range map[string]string{
		"3 logs give 4 nodes": guessed(`(node=1 type=AppendEntries) peer=3 (.* entries=0)`, "$1 peer=7 $2"),
		"many look like": guessed(`(node=(\d)) type=AppendEntries\w* peer=(\d) (term=\d).*`, "$1 type=blip peer=$3 $4",
			`.*node=1 (type=Req|[^t]|term).*\n`, ""),
		"contradict": guessed(`"send" (node=\d type=AppendEntries )`, `"recv!" $1`, `"recv" (node=\d type=AppendEntries )`, `"send" $1`, "!", ""),
	} {
		r, screen := readByNode(t, log, "")
		screenCase{says: []string{"UNKNOWN", problem, "formats learn --mapping"}, lack: []string{"H1", "✗"}}.check(t, screen)

		a := r.Answer
		if a.Guess == nil || a.Guess.Problem == "" || *r.Verdict != model.Undecided || len(a.OpenPoints)+len(a.Members) > 0 || a.FailurePoint != nil {
			t.Errorf("%s: got the verdict %v and the answer %+v", problem, *r.Verdict, a)
		}
	}
}

// If no line shows a write or the entries of an append, a stuck cluster looks idle.
func TestGuessWithoutWritesIsNotIdle(t *testing.T) {
	log := rewrite(newPaperLog().stall(4, false), "sending message", "send", "received message", "recv", withoutWrites, "")
	if r, screen := readByNode(t, log, ""); *r.Verdict == model.Healthy {
		t.Errorf("got an all-clear:\n%s", screen)
	}
}

// The old leader's log ends, and the new one logs nothing for its sends to it.
func TestGuessWithUnseenVoterIsNotOK(t *testing.T) {
	l := newPaperLog()
	l.elect(2, 2, 3)
	before := l.Len()
	for range 5 {
		l.write()
		l.beat(5)
	}

	later := regexp.MustCompile(`.* (node|peer)=1 .*\n`).ReplaceAllString(l.String()[before:], "")
	log := strings.NewReplacer("sending message", "send", "received message", "recv").Replace(l.String()[:before] + later)
	if r, screen := readByNode(t, log, ""); r.Answer.State == model.Fine {
		t.Errorf("got an all-clear:\n%s", screen)
	}
}

// A crash is no guess.
func TestBadGuessKeepsACrash(t *testing.T) {
	log := rewrite(newPaperLog().stall(4, false), "sending message", "send", "received message", "recv",
		`(node=1 type=AppendEntries) peer=3 (.* entries=0)`, "$1 peer=7 $2")
	_, screen := readByNode(t, log+"thread 'main' panicked at 'disk on node=2 is gone', src/wal.rs:88:10\n", "")
	screenCase{says: []string{"fails its check", "disk on node=2 is gone"}}.check(t, screen)

	// Without a stall, the answer rests on the crash.
	log = rewrite(newPaperLog(), "sending message", "send", "received message", "recv", `(node=1 type=AppendEntries) peer=3 (.* entries=0)`,
		"$1 peer=7 $2")
	_, screen = readByNode(t, log+"thread 'main' panicked at 'disk on node=2 is gone', src/wal.rs:88:10\n", "")
	screenCase{says: []string{"disk on node=2 is gone"}, lack: []string{"fails its check"}}.check(t, screen)
}

func TestNothingReadShowsWhatStopped(t *testing.T) {
	log := rewrite(newText(inOwnWords(newPaperLog().stall(1, false))), `.* (up|rules|safe|took) .*\n`, "", ` (in|out) `, " $1-")
	r, screen := readByNode(t, log, "")
	screenCase{says: []string{"NOTHING READ", "Kinds of line that stopped", "pong", "analyze --format-file mapping.yaml"}}.check(t, screen)
	if r.Verdict != nil {
		t.Errorf("got the verdict %v", *r.Verdict)
	}
}
