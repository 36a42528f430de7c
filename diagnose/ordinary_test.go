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
)

// Conditions of ordinary deployments raise no alarm, and hide no fault.

func emptyPaperLog() *paperLog { return &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)} }

// writes commits n entries, with a round of heartbeats after each.
func (l *paperLog) writes(n int) *paperLog {
	for range n {
		l.write()
		l.beat(1)
	}
	return l
}

// withoutStarts returns a healthy run that has no line for the start or the role of a node.
func withoutStarts(leader int) *paperLog {
	l := emptyPaperLog()
	l.elect(leader, 1, 2, 3)
	return l.writes(10)
}

func TestRunsInOneFile(t *testing.T) {
	twoRuns := func(second *paperLog) string {
		later := strings.ReplaceAll(withStatedCommits(second), "T10:00:", "T10:01:")
		return rewrite(withoutStarts(1), `.*became leader.*\n`, "", ` index=(\d+)$`, " commit=$1") + later
	}

	screenCase{says: []string{"OK", "2 runs of the cluster"}}.check(t, firstScreen(t, twoRuns(withoutStarts(2))))
	screenCase{says: []string{"DOWN H3"}}.check(t, firstScreen(t, twoRuns(withoutStarts(1).stall(1, true))))

	// A vote that arrives late starts no run, so the commits before it still count.
	late := withoutStarts(1)
	late.pass(3, 4, "RequestVote", "last_log_index=0", "granted=true")
	screenCase{says: []string{"OK", "commit reached 10"}}.check(t, firstScreen(t, withStatedCommits(late.then(1, "committed", "commit=10"))))
}

// slowly commits an entry whose appends are answered after some rounds of heartbeats. If isCut, the log ends just before that.
func (l *paperLog) slowly(rounds int, isCut bool) {
	l.propose()
	l.broadcast(l.commit, 2)
	for range rounds {
		l.now = l.now.Add(paperHeartbeat)
		l.pass(2, 4, "Heartbeat", "", "")
		l.pass(3, 4, "Heartbeat", "", "")
	}
	if !isCut {
		l.finish()
	}
}

// finish lets the followers accept the last entry, and commits it.
func (l *paperLog) finish() {
	for _, n := range []int{2, 3} {
		l.log(n, "sending message", "type=AppendEntriesReply peer=1 term=1 success=true match=%d", l.last)
		l.log(1, "received message", "type=AppendEntriesReply peer=%d term=1 success=true match=%d", n, l.last)
	}
	l.commit = l.last
	l.log(1, "committed", "commit=%d", l.commit)
}

// A cluster that has become slow is DOWN only after several of its new round trips.
func TestSlowIsNotStuck(t *testing.T) {
	for last, c := range map[int]screenCase{6: {lack: []string{"DOWN"}}, 30: {says: []string{"DOWN H2"}}} {
		l := emptyPaperLog()
		l.elect(1, 2, 3)
		for range 20 {
			l.slowly(0, false)
		}
		for range 4 {
			l.slowly(6, false)
		}
		l.slowly(last, true)
		c.check(t, firstScreen(t, l.String()))
	}
}

// slowFollowerLog has 40 writes whose accepts from node 3 take two seconds, and then some without any.
func slowFollowerLog(lost int) *paperLog {
	const delay = 20
	l := emptyPaperLog()
	l.elect(1, 2, 3)
	for l.last < 40+lost {
		l.now = l.now.Add(paperHeartbeat)
		l.propose()
		fields, reply := fmt.Sprintf("prev_log_index=%d entries=1 commit=%d", l.commit, l.commit), fmt.Sprint("success=true match=", l.last)
		l.pass(2, 4, "AppendEntries", fields, reply)
		l.pass(3, 3, "AppendEntries", fields, reply)
		if l.last > delay && l.last <= 40 {
			l.log(1, "received message", "type=AppendEntriesReply peer=3 term=1 success=true match=%d", l.last-delay)
		}

		l.commit = l.last
		l.log(1, "committed", "commit=%d", l.commit)
		l.pass(2, 4, "Heartbeat", "", "")
		l.pass(3, 4, "Heartbeat", "", "")
	}
	return l
}

// A follower whose responses always take two seconds does not lag because of a lost message.
func TestSlowFollower(t *testing.T) {
	for lost, c := range map[int]screenCase{8: {lack: []string{"H3 no delivery"}}, 70: {says: []string{"IMPAIRED H3"}}} {
		c.check(t, firstScreen(t, slowFollowerLog(lost).String()))
	}
}

// Its rejections are not excused by that.
func TestSlowFollowerThatRejects(t *testing.T) {
	l := slowFollowerLog(0)
	for match := 21; match <= 40; match++ {
		l.now = l.now.Add(paperHeartbeat)
		l.log(1, "received message", "type=AppendEntriesReply peer=3 term=1 success=true match=%d", match)
		l.log(1, "progress", "peer=3 match=%d", match)
	}

	for range 25 {
		l.counted(1, true, []int{2}, nil)
		l.pass(3, 4, "AppendEntries", fmt.Sprintf("prev_log_index=40 entries=%d commit=%d", l.last-40, l.commit), "success=false")
		l.pass(3, 4, "AppendEntries", fmt.Sprintf("prev_log_index=39 entries=0 commit=%d", l.commit), "success=true match=39")
		l.pass(2, 4, "Heartbeat", "", "")
		l.pass(3, 4, "Heartbeat", "", "")
	}
	screenCase{says: []string{"IMPAIRED H4", "node 3 is matched at 40"}}.check(t, firstScreen(t, l.String()))
}

// With two appends in flight, the last reply before the loss is not that to the newest.
func TestRepliesInFlight(t *testing.T) {
	l := emptyPaperLog()
	l.elect(1, 2, 3)
	for l.last < 400 {
		l.now = l.now.Add(5 * time.Millisecond)
		l.propose()
		l.broadcast(l.last-1, 3)
		if l.last == 1 || l.last > 30 {
			continue
		}

		l.commit = l.last - 1
		for _, n := range []int{2, 3} {
			l.log(1, "received message", "type=AppendEntriesReply peer=%d term=1 success=true", n)
			l.log(1, "progress", "peer=%d match=%d", n, l.commit)
		}
		l.log(1, "committed", "commit=%d", l.commit)
	}
	screenCase{says: []string{"DOWN H3"}}.check(t, firstScreen(t, l.String()))
}

// counted commits n entries with some followers, and logs their match indexes. The others get the appends, and stay silent.
func (l *paperLog) counted(n int, commits bool, followers, silent []int) *paperLog {
	for range n {
		l.now = l.now.Add(paperHeartbeat)
		l.log(l.leader, "proposing", "")
		fields := fmt.Sprintf("prev_log_index=%d entries=1 commit=%d", l.last, l.commit)
		l.last++
		for _, f := range followers {
			l.pass(f, 4, "AppendEntries", fields, "success=true")
			l.log(l.leader, "progress", "peer=%d match=%d", f, l.last)
		}
		for _, f := range silent {
			l.pass(f, 1, "AppendEntries", fields, "")
		}

		if commits {
			l.commit = l.last
			l.log(l.leader, "committed", "commit=%d", l.commit)
		}
	}
	return l
}

func TestVotersWithoutConfiguration(t *testing.T) {
	elected := func(followers ...int) *paperLog {
		l := emptyPaperLog()
		l.elect(1, 2, 3)
		return l.counted(10, true, followers, nil)
	}
	isStuckCommit := screenCase{says: []string{"H5"}, lack: []string{"✗ H4", "? H3"}}

	t.Run("a dead learner beside a dead voter", func(t *testing.T) {
		l := elected(2, 3, 4).counted(30, true, []int{2}, []int{3, 4}).counted(30, false, []int{2}, []int{3, 4})
		isStuckCommit.check(t, firstScreen(t, l.String()))
	})
	t.Run("replaced members", func(t *testing.T) {
		l := elected(2, 3, 4).counted(30, true, []int{5, 6}, nil).counted(30, false, []int{5, 6}, nil)
		isStuckCommit.check(t, firstScreen(t, l.String()))
	})
	t.Run("a dead voter", func(t *testing.T) {
		l := elected(2, 3).counted(30, false, []int{2}, []int{3})
		screenCase{says: []string{"DOWN H5"}}.check(t, firstScreen(t, l.String()))
	})
}

// Only the proposal shows that the stuck entry is of the leader's own term.
func TestStuckCommitAfterFailover(t *testing.T) {
	l := withoutStarts(1)
	l.elect(3, 1, 2)
	l.beat(3)
	l.counted(30, false, []int{1, 2}, nil)
	screenCase{says: []string{"DOWN H5"}}.check(t, firstScreen(t, rewrite(l, ` last_log_index=\d+`, "", `(committed.*) index=`, "$1 commit=")))
}

// A leader that resumes after a pause is rightly rejected until it learns the new term.
func TestResumedLeader(t *testing.T) {
	for entries := range 2 {
		l := withoutStarts(1)
		l.elect(3, 2)
		l.counted(30, true, []int{2}, []int{1})
		for range 8 {
			l.log(1, "sending message", "type=AppendEntries peer=3 term=1 prev_log_index=10 entries=%d commit=10", entries)
			l.counted(1, true, []int{2}, []int{1})
			l.log(3, "received message", "type=AppendEntries peer=1 term=1 prev_log_index=10 entries=%d commit=10", entries)
			l.log(3, "sending message", "type=AppendEntriesReply peer=1 term=2 success=false")
		}

		l.then(1, "role changed", "role=follower term=2").counted(10, true, []int{1, 2}, nil).then(1, "committed",
			fmt.Sprint("commit=", l.commit))
		screenCase{lack: []string{"H4 for", "H2 no response", "IMPAIRED"}}.check(t, firstScreen(t, withStatedCommits(l)))
	}
}

// Clients that time out during a stall do not make the time after it unknown.
func TestTimeoutsInPastStall(t *testing.T) {
	l := withoutStarts(1)
	for range 10 {
		l.propose()
		for range 10 {
			l.now = l.now.Add(paperHeartbeat)
			l.broadcast(l.commit, 4)
		}
		l.log(1, "proposal failed", "index=%d error=timeout", l.last)
	}
	l.commit = l.last
	l.then(1, "committed", fmt.Sprint("index=", l.commit)).writes(60)
	log := rewrite(l, `.*(became leader|node=[23]|Reply).*\n`, "", `(committed.*) index=`, "$1 commit=")
	screenCase{says: []string{"RECOVERED"}}.check(t, firstScreen(t, log))
}

func TestOneNode(t *testing.T) {
	for stuck, c := range map[int]screenCase{0: {says: []string{"OK Writes commit"}}, 10: {lack: []string{"OK"}}} {
		l := emptyPaperLog()
		l.leader = 1
		c.check(t, firstScreen(t, l.counted(20, true, nil, nil).counted(stuck, false, nil, nil).String()))
	}
}

// Followers exchange no messages, so an error from their start is the last that one logs of another.
func TestRefusalAtStart(t *testing.T) {
	l := emptyPaperLog()
	l.log(2, "send failed", `peer=3 error="connection refused"`)
	l.log(3, "send failed", `peer=2 error="connection refused"`)
	l.elect(1, 2, 3)
	for range 30 {
		l.writes(1).then(2, "committed", fmt.Sprint("index=", l.commit)).then(3, "committed", fmt.Sprint("index=", l.commit))
	}
	log := regexp.MustCompile(`("type":.*),"term":1`).ReplaceAllString(asEventLines(t, withStatedCommits(l), false), "$1")
	screenCase{says: []string{"OK"}}.check(t, firstScreen(t, log))
}

// A role without a term is not of the last term that the node has logged.
func TestRoleWithoutTerm(t *testing.T) {
	l := withoutStarts(1)
	l.now = l.now.Add(5 * paperHeartbeat)
	l.then(2, "role changed", "role=leader")
	l.leader, l.term = 2, 2
	screenCase{lack: []string{"UNSAFE", "DOWN"}}.check(t, firstScreen(t, asEventLines(t, withStatedCommits(l.writes(10)), true)))
}

// A leader that never logs its appends has not stopped, as its followers' logs show.
func TestAppendsNeverLogged(t *testing.T) {
	l := withoutStarts(1)
	for range 20 {
		l.propose()
		l.now = l.now.Add(4 * paperHeartbeat)
		l.broadcast(l.commit, 2)
	}
	log := rewrite(l, `.*"sending message" node=1 type=AppendEntries .*\n`, "", `(committed.*) index=`, "$1 commit=")
	screenCase{lack: []string{"H1 no broadcast", "OK"}}.check(t, firstScreen(t, log))
}

// Event lines have our names for the messages of any Raft. They identify no library, whose followers would log heartbeats.
func TestEventLinesOfOwnRaft(t *testing.T) {
	log := asEventLines(t, rewrite(withoutStarts(1).stall(1, false), `.*became leader.*\n`, "", `(committed.*) index=`, "$1 commit="), false)
	screenCase{says: []string{"DOWN H4"}, lack: []string{"Ready"}}.check(t, firstScreen(t, log))
}

// asEventLines converts a log. If isBare, no line says that its place is loose.
func asEventLines(t *testing.T, log string, isBare bool) string {
	var lines []byte
	o := parser.Options{Workers: 1, Stdin: strings.NewReader(log)}
	o.Open = func(string, int) func(*model.Event) {
		return func(e *model.Event) {
			if isBare {
				e.Set &^= model.InferredOrder
			}
			lines = append(e.AppendJSON(lines), '\n')
		}
	}

	read, err := parser.Read(t.Context(), []string{"-"}, o)
	if err != nil {
		t.Fatal(err)
	}
	read.Close()
	return string(lines)
}

// Under sampling, an old append whose accept is missing does not rule H1 out. The heartbeats show how far the voters match.
func TestSampledAccepts(t *testing.T) {
	var log strings.Builder
	now := time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)
	line := func(node int, text, fields string, args ...any) {
		now = now.Add(10 * time.Microsecond)
		fmt.Fprintf(&log, `{"time":%q,"msg":%q,"node":%d%s}`+"\n", now.Format(time.RFC3339Nano), text, node, fmt.Sprintf(fields, args...))
	}
	pass := func(from, to int, kind string, index, entries, commit int, isSent, isReceived bool) {
		const fields = `,"type":%q,"to":%d,"from":%d,"term":2,"logTerm":2,"index":%d,"entries":%d,"commit":%d,"reject":false,"rejectHint":0`
		if isSent {
			line(from, "sending message", fields, kind, to, from, index, entries, commit)
		}
		if isReceived {
			line(to, "received message", fields, kind, to, from, index, entries, commit)
		}
	}

	const last = 40
	for i := 1; i <= 2*last; i++ {
		now = now.Add(paperHeartbeat)
		line(1, "proposing", "")
		for n := 2; n <= 3 && i <= last; n++ {
			isKept := i < last/2
			pass(1, n, "MsgApp", i-1, 1, i-1, isKept && i%3 > 0 || i == last/2, isKept)
			pass(n, 1, "MsgAppResp", i, 0, 0, isKept, isKept)
		}
		if i <= last {
			line(1, "committed", `,"commit":%d`, i)
		}
		for n := 2; n <= 3; n++ {
			pass(1, n, "MsgHeartbeat", 0, 0, min(i, last), true, true)
			pass(n, 1, "MsgHeartbeatResp", 0, 0, 0, true, true)
		}
	}
	screenCase{says: []string{"DOWN H1"}}.check(t, firstScreen(t, log.String()))
}

// Replies without a flag to the appends before the stuck entry are not replies to that entry.
func TestRepliesWithoutFlag(t *testing.T) {
	l := emptyPaperLog()
	l.elect(1, 2, 3)
	l.counted(10, true, []int{2, 3}, nil).writes(3).stall(1, true)
	log := rewrite(l, `(received message" node=1 .*) success=true`, "$1", `.*"sending message" node=[23] type=AppendEntriesReply.*\n`, "",
		`(committed.*) index=`, "$1 commit=")
	screenCase{says: []string{"DOWN", "H3"}, lack: []string{"✓ H3"}}.check(t, firstScreen(t, log))
}

// A file that is named after a node is its log, even if no line says so.
func TestAnonymousLogIsNotMissing(t *testing.T) {
	l := emptyPaperLog()
	l.then(1, "starting node", "term=0 last_index=0 voters=[1,2,3]").elect(1, 2)
	files := map[string]string{
		"nodes.log": l.counted(30, true, []int{2}, []int{3}).String(),
		"node3.log": `2026-01-01T10:00:00.435Z [INFO]  raft: initial configuration: index=0 servers=[]
2026-01-01T10:00:02.038Z [WARN]  raft: no known peers, aborting election
`}

	r := diagnoseFiles(t, files)
	screenCase{says: []string{"No line could be attributed"}, lack: []string{"is missing"}}.check(t, fmt.Sprint(r.Answer.Unknown))
}

// A node has the same ID in event lines and in statements.
func TestNamesInTwoKindsOfInput(t *testing.T) {
	l := withoutStarts(1)
	named := rewrite(l, `(node|peer)=(\d)`, "$1=raft-$2", `(committed.*) index=`, "$1 commit=")
	events := regexp.MustCompile(`"(node|from|to)":"(\d)"`).ReplaceAllString(asEventLines(t, withStatedCommits(l), false), `"$1":"raft-$2"`)

	r := diagnoseFiles(t, map[string]string{
		"leader.log":    regexp.MustCompile(`.*node=raft-[23].*\n`).ReplaceAllString(named, ""),
		"followers.log": regexp.MustCompile(`.*"node":"raft-1".*\n`).ReplaceAllString(events, ""),
	})
	if nodes := r.Groups[0].Nodes; len(nodes) != 3 || r.Answer.State != model.Fine {
		t.Errorf("got %d nodes and %q", len(nodes), r.Answer.Headline)
	}
}

// Each run has its start lines, and a member joins the last.
func TestRunsWithStarts(t *testing.T) {
	var log string
	for run := range 3 {
		l := emptyPaperLog()
		l.now = l.now.Add(time.Duration(run) * 10 * time.Second)
		for n := 1; n <= 3; n++ {
			l.log(n, "starting node", "term=0 last_index=0 voters=[1,2,3]")
		}
		l.elect(1+run, 1, 2, 3)
		l.counted(10, true, slices.DeleteFunc([]int{1, 2, 3}, func(n int) bool { return n == l.leader }), nil)
		log += l.String()
	}

	const readings = "either their state is not durable, or this is a new run"
	const joins = `time=2026-01-01T10:00:22Z level=INFO msg="starting node" node=4 term=0 last_index=0 voters=[1,2,3] learners=[4]`
	screenCase{says: []string{"IMPAIRED", readings}, lack: []string{"UNSAFE"}}.check(t, firstScreen(t, log+joins+"\n"))
	screenCase{says: []string{"IMPAIRED", readings}, lack: []string{"UNSAFE"}}.check(t, firstScreen(t, log))
}

// The only voter owes no append, so a commit that it never makes is H5.
func TestOnlyVoterNeverCommits(t *testing.T) {
	l := emptyPaperLog()
	l.then(1, "starting node", "term=0 last_index=0 voters=[1]").then(1, "role changed", "role=leader term=1")
	for i := 1; i <= 20; i++ {
		l.now = l.now.Add(time.Second)
		l.log(1, "proposed", "term=1 index=%d", i)
		if i <= 5 {
			l.log(1, "committed", "commit=%d", i)
		}
	}
	screenCase{says: []string{"DOWN H5"}}.check(t, firstScreen(t, l.String()))
}

// Followers that answer only appends with entries are no lost majority between two writes.
func TestUnansweredHeartbeats(t *testing.T) {
	l := withoutStarts(1)
	for range 3 {
		l.write()
		for range 30 {
			l.now = l.now.Add(paperHeartbeat)
			l.broadcast(l.last, 2)
		}
	}
	screenCase{lack: []string{"DOWN"}}.check(t, firstScreen(t, withStatedCommits(l)))
}

// A burst of writes at the end of a log is in flight, and one that queues on a slow disk is no incident.
func TestBurstsOnSlowCluster(t *testing.T) {
	slow := func() *paperLog {
		l := emptyPaperLog()
		l.elect(1, 2, 3)
		for range 10 {
			l.now = l.now.Add(paperHeartbeat / 2)
			l.slowly(0, true)
			l.now = l.now.Add(2 * paperHeartbeat)
			l.finish()
		}
		return l
	}

	burst := slow()
	for range 10 {
		burst.then(1, "proposing", "").slowly(0, true)
	}
	screenCase{says: []string{"OK"}}.check(t, firstScreen(t, burst.String()))

	queued := slow()
	queued.slowly(12, false)
	screenCase{says: []string{"OK"}}.check(t, firstScreen(t, queued.String()))
}

func diagnoseFiles(t *testing.T, files map[string]string) *model.Report {
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	r, err := diagnose.Files(t.Context(), dir)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
