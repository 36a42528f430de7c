package diagnose_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// Patterns for the lines of a paperLog.
const (
	timeOfLine     = `^time=\S+ `
	sentAppend     = `msg="sending message" node=1 type=AppendEntries `
	receivedAppend = `msg="received message" (node=\d) type=AppendEntries `
	ofFollowers    = `.*node=[23] .*\n`
)

// campaign has a node ask for votes in twelve terms, and no request arrives.
func (l *paperLog) campaign(node int) *paperLog {
	for k := range 12 {
		l.now = l.now.Add(5 * paperHeartbeat)
		l.log(node, "became candidate", "term=%d", l.term+1+k)
		l.log(node, "sending message", "type=RequestVote peer=%d term=%d last_log_index=%d", l.leader, l.term+1+k, l.last)
	}
	return l
}

// writeWith commits ten writes with one follower.
func (l *paperLog) writeWith(peer int) *paperLog {
	for range 10 {
		l.now = l.now.Add(paperHeartbeat)
		l.propose()
		l.pass(peer, 4, "AppendEntries", fmt.Sprintf("prev_log_index=%d entries=1 leader_commit=%d", l.last-1, l.commit), "success=true")
		l.commit = l.last
		l.log(l.leader, "committed", "index=%d", l.commit)
	}
	return l
}

// pileUp sends all uncommitted entries after each of n proposals, and no append arrives.
func (l *paperLog) pileUp(n int) *paperLog {
	for range n {
		l.propose()
		l.broadcast(l.commit, 1)
	}
	return l
}

// withCounter replaces the time of each line with a count of 0.1 ms.
func withCounter(l *paperLog) string {
	var b strings.Builder
	for line := range strings.Lines(l.String()) {
		stamp, rest, _ := strings.Cut(strings.TrimPrefix(line, "time="), " ")
		at, _ := time.Parse(time.RFC3339Nano, stamp)
		fmt.Fprintf(&b, "%06d %s", at.Sub(at.Truncate(time.Hour))/(100*time.Microsecond), rest)
	}
	return b.String()
}

// splitByNode writes the lines of each node to a file whose name does not identify it, and rewrites them. It returns the directory.
func splitByNode(t *testing.T, l *paperLog, pairs ...string) string {
	dir := t.TempDir()
	for k, name := range []string{"a.log", "b.log", "c.log"} {
		var own strings.Builder
		own.WriteString(strings.Join(regexp.MustCompile(fmt.Sprintf(`(?m)^.* node=%d .*\n`, k+1)).FindAllString(l.String(), -1), ""))
		if err := os.WriteFile(filepath.Join(dir, name), []byte(rewrite(&own, pairs...)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestPrintsWithoutTimestamps(t *testing.T) {
	untimed := func(l *paperLog, pairs ...string) string { return rewrite(l, append(pairs, timeOfLine, "")...) }

	missed := newPaperLog().campaign(3)
	for range 5 {
		missed.log(1, "failed to send message", `peer=3 error="broken pipe"`)
	}

	for name, c := range map[string]screenCase{
		"growing appends measure a stall":  {log: untimed(newPaperLog().pileUp(100)), says: []string{"DOWN", "entry 6 is stuck"}},
		"a burst of proposals is no stall": {log: untimed(newPaperLog().pileUp(8)), lack: []string{"DOWN"}},
		"empty appends measure a stall":    {log: untimed(newPaperLog().idle(false), `.*"started".*\n`, ""), says: []string{"DOWN H1"}},
		"many resends are not too early to tell": {log: untimed(newPaperLog().stall(1, false), ofFollowers, ""),
			says: []string{"DOWN", "entry 6 is stuck"}},
		"a few times are not the extent of the log": {says: []string{"OK"}, lack: []string{"lines cover"},
			log: rewrite(newPaperLog(), timeOfLine+`(.*(AppendEntries|committed|proposed))`, "$1")},
		"commits measure an absence under load": {log: untimed(newPaperLog().cutOff()),
			says: []string{"IMPAIRED Node 3 has not responded to the last 60", "3 unreachable"}},
		"a few commits are no absence": {log: untimed(newPaperLog().writeWith(2)), says: []string{"OK"}},
		"a counter is no clock": {log: withCounter(newPaperLog()), says: []string{"OK", "a counter and no clock", "up to count "},
			lack: []string{"UTC"}},

		"the others commit without a candidate": {log: untimed(newPaperLog().campaign(3).writeWith(2)),
			says: []string{"IMPAIRED Node 3 was isolated"}},
		"the leader misses a candidate": {log: untimed(missed), says: []string{"IMPAIRED Node 3 was isolated"}},
		"nothing shows the others beside a candidate": {log: untimed(newPaperLog().campaign(3)),
			says: []string{"UNKNOWN"}, lack: []string{"the others had a leader"}},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}

// In a merged log without timestamps, the order of the lines shows that a node's log ends long before the others.
func TestOutlivedWithoutTimestamps(t *testing.T) {
	for rounds, want := range map[int]model.MemberStatus{2: model.MemberRunning, 40: model.MemberUnknown} {
		l := newPaperLog()
		for range rounds {
			l.pass(2, 4, "AppendEntries", "prev_log_index=5 entries=0 leader_commit=5", "success=true")
		}

		if got := diagnoseText(t, rewrite(l, timeOfLine, "")).Groups[0].Members.Find("3").Status; got != want {
			t.Errorf("after %d rounds without it, node 3 is %s, want %s", rounds, got, want)
		}
	}
}

// Without timestamps, an incident starts at a line and has no duration.
func TestIncidentsWithoutTimestamps(t *testing.T) {
	log := rewrite(newPaperLog().stall(2, true).heal().stall(1, true), timeOfLine, "")
	var b strings.Builder
	if err := report.PostMortem(&b, diagnoseText(t, log), report.Options{}); err != nil {
		t.Fatal(err)
	}
	screenCase{says: []string{":263 | ? | DOWN | H2", ":1003** | **ongoing** | **DOWN** | **H3"}}.check(t, b.String())
}

func TestStallsOfPrints(t *testing.T) {
	// The followers move to the next term only after they have left an append unanswered.
	silent := proposed()
	silent.broadcast(5, 2)
	silent.now = silent.now.Add(time.Second)
	silent.log(2, "became follower", "term=2")
	silent.log(3, "became follower", "term=2")
	silent.last--
	silent.stall(2, false)

	deposed := proposed()
	for k := range 4 {
		deposed.elect(2+k%2, 1, 2, 3)
		deposed.propose()
	}

	// Proposals have no index, and after the fifth they are no longer sent.
	withheld := newPaperLog()
	for range 10 {
		withheld.log(1, "proposing", "key=k")
		withheld.beat(4)
	}

	for name, c := range map[string]screenCase{
		"a later term does not explain an earlier silence": {log: silent.String(), says: []string{"DOWN H2"}, lack: []string{"different term"}},
		"a deposed leader's loop has not stopped":          {log: deposed.String(), says: []string{"DOWN H1"}, lack: []string{"loop stopped"}},
		"probes with earlier entries are rejected": {log: proposed().reject(0, 1, "success=false", 0).String(),
			says: []string{"DOWN H4", "nodes 2 and 3 rejected prevLogIndex 0"}},
		"the last index is printed only with commits": {says: []string{"DOWN H1"},
			log: rewrite(withheld, `msg="proposed" node=1 .*`, `msg="proposing" node=1 key=k`,
				`^(.*)msg="committed" node=1 index=(\d+)\n`, "$0${1}msg=appended node=1 last_index=$2\n")},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}

// Responses without an index are all equal. Those that arrived before a stall are not counted among the traffic during it.
func TestEqualResponsesAreLost(t *testing.T) {
	cause := diagnoseText(t, newPaperLog().stall(3, false).String()).Groups[0].Episodes[0].Causes[0]
	if cause.Name != "one-way-partition" || !strings.Contains(cause.Summary, "(40 consecutive messages lost)") {
		t.Errorf("got %s: %s", cause.Name, cause.Summary)
	}
}

func TestPartlyReadPrints(t *testing.T) {
	lost := newPaperLog().stall(1, false)
	const afterCommit = `^(.*)msg="committed" node=1 .*\n`

	for name, c := range map[string]screenCase{
		"a message without a direction or a peer": {log: rewrite(lost, receivedAppend+`peer=1 `, `msg="AppendEntries" $1 `),
			says: []string{"nothing shows its direction or its peer"}},
		"unread fields of an append may be its receipt": {says: []string{"DOWN H2, H3 or H4"},
			log: rewrite(newPaperLog().stall(2, false), receivedAppend+`peer=1 `, `msg="wuka" $1 `)},
		"unread fields of an append may be its send": {says: []string{"DOWN H1, H2, H3 or H4"},
			log: rewrite(newPaperLog().stall(2, false), `"sending message" (\S+) type=RequestVote `, `"sending RequestVote" $1 `,
				sentAppend+`peer=\d `, `msg="wuka" node=1 `, `.*`+receivedAppend+`.*\n`, "")},
		"the numbers of a command are no nodes": {says: []string{"DOWN"}, lack: []string{"they name another node"},
			log: rewrite(lost, afterCommit, "$0${1}msg=entry node=1 left=2 right=9\n", `.*`+receivedAppend+`.*\n`, "")},
		"the followers' lines may be unread": {says: []string{"not recognised: no line from nodes 2 and 3"},
			log: rewrite(lost, ofFollowers, "", `^time=(\S+) level=INFO msg="(.*)" node=(\d)`, "$1 node$3 $2")},

		"only unread lines about Raft are quoted": {says: []string{"wuka", "no later line shows a commit"}, lack: []string{"pool resized"},
			log: rewrite(newPaperLog().stall(1, false).stall(1, false), `.*`+receivedAppend+`.*\n`, "",
				`^(.*)`+sentAppend+`.*`, "${1}msg=wuka node=1 term=1\n${1}msg=\"pool resized\" node=1")},
		"a repeat is not quoted as unread": {says: []string{"DOWN"}, lack: []string{"not read;"},
			log: rewrite(lost, `.*node=[23] type.*\n`, "",
				`^(.*)`+sentAppend+`peer=\d (.*)\n`, "${1}msg=\"sending AppendEntries around\" node=1 $2\n$0")},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}

func TestStatementsOfPrints(t *testing.T) {
	remark := "${1}msg=\"handling AppendEntries\" $2 entries=0\n"
	for name, c := range map[string]struct{ log, want string }{
		"one remark on each message": {rewrite(newPaperLog(), `^(.*)`+receivedAppend+`.*\n`, "$0"+remark),
			`"handling AppendEntries" is left out`},
		"more remarks than messages": {rewrite(newPaperLog(), `^(.*)`+receivedAppend+`.*\n`, "$0"+remark+remark),
			`"handling AppendEntries" is left out`},
		"only commits show which line is a proposal": {
			rewrite(newPaperLog().writeWith(2), `msg="proposed" node=1 .*`, "msg=wuka node=1", ` entries=\d+| prev_log_index=\d+`, ""),
			`"wuka" is read as proposing`},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "all.log")
			if err := os.WriteFile(path, []byte(c.log), 0o600); err != nil {
				t.Fatal(err)
			}

			var table string
			list, _ := parser.TableOf(parser.Cover(t.Context(), []string{path}, parser.Options{}, 0))
			for _, s := range list {
				table += s.Describe() + "\n"
			}
			screenCase{says: []string{c.want}}.check(t, table)
		})
	}
}

func TestAddressesAreNoFurtherMembers(t *testing.T) {
	const peer, address = `peer=(\d)`, "peer=10.0.0.$1:70"
	for name, pairs := range map[string][]string{
		"the writer's key has a peer in one statement": {`^(.*)msg="committed" node=1 .*\n`,
			"$0${1}msg=\"send failed\" node=10.0.0.3:70 peer=3 error=EOF\n"},
		"no log has a name, and no message pairs": {`.*"received message".*\n`, "", peer, address, ` node=\d`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := diagnose.Files(t.Context(), splitByNode(t, newPaperLog(), pairs...))
			if err != nil {
				t.Fatal(err)
			}

			var got []string
			for _, m := range r.Answer.Members {
				got = append(got, m.Name)
			}

			// A guess that fails its check names no member at all.
			want := []string{"1", "2", "3"}
			if isGuessed := slices.Contains(pairs, address); isGuessed {
				want = nil
				screenCase{says: []string{"nothing shows which node has the name"}}.check(t, r.Answer.Guess.Problem)
			}
			if !slices.Equal(got, want) {
				t.Errorf("the members are %v, want %v", got, want)
			}
		})
	}
}

// An address is the name of the node that listens on it, although the others also log it as they start.
func TestListenerOwnsItsAddress(t *testing.T) {
	l := &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)}
	for n := 1; n <= 3; n++ {
		l.log(n, "listening", "addr=10.0.0.%d:70", n)
		l.log(n, "dialed", "addr=10.0.0.%d:70", n%3+1)
		l.log(n, "dialed", "addr=10.0.0.%d:70", (n+1)%3+1)
	}
	l.elect(1, 1, 2, 3)
	l.write()
	l.stall(1, false)

	screen := firstScreen(t, rewrite(l, `peer=(\d)`, "peer=10.0.0.$1:70"))
	screenCase{says: []string{"40 AppendEntries each to nodes 2 and 3"}}.check(t, screen)
}

// A number that continues the leader's log is the index of a proposal, even if no entry is sent any more.
func TestNumberedProposals(t *testing.T) {
	withheld := func(node int, format string, first, step, lines int, dropped string, pairs ...string) string {
		l := newPaperLog()
		for k := range lines {
			l.log(node, fmt.Sprintf(format, first+k*step), "")
			l.beat(40 / lines)
		}
		return rewrite(l, append(pairs, `.*msg="(`+dropped+`)".*\n`, "")...)
	}

	const statement = "wuka append blob %d"
	stuck, healthy := []string{"DOWN Entry 6 is stuck"}, []string{"OK"}
	for name, c := range map[string]screenCase{
		"the next indexes":        {log: withheld(1, statement, 6, 1, 10, "proposed"), says: stuck},
		"other words":             {log: withheld(1, "stored blob %d", 6, 1, 10, "proposed"), says: stuck},
		"no word of a write":      {log: withheld(1, "wuka blob %d", 6, 1, 10, "proposed"), says: healthy},
		"a word of a later stage": {log: withheld(1, "stored and sent blob %d", 6, 1, 10, "proposed"), says: healthy},
		"a count of its own":      {log: withheld(1, statement, 1, 1, 10, "proposed"), says: healthy},
		"larger steps":            {log: withheld(1, statement, 6, 2, 10, "proposed"), says: healthy},
		"too few lines":           {log: withheld(1, statement, 6, 1, 3, "proposed"), lack: []string{"DOWN"}},
		"a follower's lines":      {log: withheld(2, statement, 6, 1, 10, "proposed"), says: healthy},
		"no commit to continue": {log: withheld(1, statement, 1, 1, 10, "proposed|committed", ` leader_commit=\d+`, ""),
			lack: []string{"DOWN"}},
		"a key of several statements": {log: withheld(1, "stored zork=%d", 6, 1, 10, "proposed", "stored( zork=[89])", "wuka$1"),
			says: healthy},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}
