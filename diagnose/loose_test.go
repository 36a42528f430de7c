package diagnose_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
)

// withStatedCommits gives the commits of a log the documented key.
func withStatedCommits(l *paperLog) string {
	return rewrite(l, `msg="committed" node=(\d) index=`, `msg="committed" node=$1 commit=`)
}

// heartbeats lets 4 s of heartbeats pass that carry no commit index.
func (l *paperLog) heartbeats(request, fields string) *paperLog {
	for range 40 {
		l.now = l.now.Add(paperHeartbeat)
		for _, n := range []int{2, 3} {
			l.pass(n, 4, request, fields, "success=true")
		}
	}
	return l
}

// then logs a line, and returns the log.
func (l *paperLog) then(node int, text, fields string) *paperLog {
	l.log(node, text, "%s", fields)
	return l
}

// Lines that correct programs place loosely raise no alarm, and hide no stall.
func TestLoosePlacements(t *testing.T) {
	const commits, zeros = `.*msg="committed".*\n`, "prev_log_index=0 entries=0 commit=0"
	isOK, isDown := []string{"OK", "writes committed, and all 3 nodes are level"}, []string{"DOWN"}

	written := func() *paperLog {
		l := newPaperLog()
		l.write()
		return l
	}
	failover := func() *paperLog {
		l := newPaperLog().then(1, "role changed", "role=leader term=2").then(1, "role changed", "role=follower term=2")
		l.elect(2, 1, 3)
		l.write()
		l.beat(10)
		return l
	}
	asked := func(node int, result string, wait time.Duration) *paperLog {
		l := newPaperLog()
		for range 10 {
			l.log(node, "proposing", "")
			l.beat(int(wait / paperHeartbeat))
			l.log(node, "proposal "+result, "%s", map[string]string{"failed": `error="no luck"`}[result])
			l.beat(4)
		}
		return l
	}
	forwarded := newPaperLog()
	for range 10 {
		forwarded.log(2, "proposing", "")
		forwarded.write()
		forwarded.beat(5)
	}
	restarted := newPaperLog().then(3, "stopping node", "").then(3, "starting node", "term=0 last_index=5 voters=[1,2,3]")
	restarted.beat(10)

	for name, c := range map[string]screenCase{
		"a leader steps down in the next term": {log: failover().String(), says: isOK},
		"a start before the term is loaded":    {log: restarted.String(), lack: []string{"UNSAFE", "term 0"}},
		"a result before the commit":           {log: proposed().then(1, "proposal done", "index=6").idle(false).String(), says: isDown},
		"results of writes without entries":    {log: asked(1, "done", 0).String(), says: []string{"DOWN H1"}},
		"the leader refuses writes at once":    {log: asked(1, "failed", 0).String(), says: []string{"DOWN Proposals are dropped"}},
		"writes fail after a wait":             {log: asked(1, "failed", time.Second).String(), says: []string{"DOWN H1"}},
		"a follower applies nothing": {lack: []string{"OK"},
			log: rewrite(forwarded, `^(.*)msg="committed" node=1 index=(\d+)\n`,
				"${1}msg=committed node=1 commit=$2\n${1}msg=applied node=1 index=$2\n")},
		"only the leader logs commits": {log: withStatedCommits(forwarded), says: isOK},

		"no commits, and heartbeats of their own type": {log: rewrite(written().heartbeats("Heartbeat", ""), commits, ""), lack: isDown},
		"no commits, and heartbeats full of zeros":     {log: rewrite(written().heartbeats("AppendEntries", zeros), commits, ""), lack: isDown},
		"no commits, and the last entry is applied": {says: []string{"OK 6 of 6 writes committed", "commit reached 6"},
			log: rewrite(written().then(1, "applied", "index=6").heartbeats("Heartbeat", ""), commits, "")},
		"no commits, and the last entry is never sent": {log: rewrite(proposed().heartbeats("Heartbeat", ""), commits, ""),
			says: []string{"DOWN H1"}},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}

// A reply with term 0 has been sent and has arrived.
func TestRepliesWithTermZero(t *testing.T) {
	for _, success := range []bool{true, false} {
		l := proposed().reject(5, 1, fmt.Sprint("success=", success), 6)
		log := rewrite(l, `(type=AppendEntriesReply peer=\d) term=1`, "$1 term=0")
		screenCase{says: []string{"DOWN H4", "✓ H2", "✓ H3"}}.check(t, firstScreen(t, log))
	}
}

// A library sends a follower no more entries until it has counted the response to its first append. That is no break of its own.
func TestProbeWithoutProgress(t *testing.T) {
	for want, steps := range map[string]int{"IMPAIRED H3": 3, "IMPAIRED H4": 4} {
		l := &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)}
		l.elect(1, 2, 3)
		for l.last < 20 {
			l.propose()
			fields := fmt.Sprintf("prev_log_index=%d entries=1 commit=%d", l.commit, l.commit)
			l.pass(2, 4, "AppendEntries", fields, fmt.Sprint("success=true match=", l.last))
			if l.last == 1 {
				l.pass(3, steps, "AppendEntries", fields, "success=true match=1")
				l.now = l.now.Add(paperHeartbeat)
				l.log(1, "progress", "peer=3 match=0 next=1")
			}

			l.commit = l.last
			l.log(1, "committed", "commit=%d", l.commit)
			for range 3 {
				l.now = l.now.Add(paperHeartbeat)
				l.pass(2, 4, "Heartbeat", "", "")
				l.pass(3, steps, "Heartbeat", "", "")
			}
		}
		screenCase{says: []string{want}}.check(t, firstScreen(t, l.String()))
	}
}

// A program may count its next index from 0. Rows in which it equals the match index then explain no stall.
func TestNextIndexAlwaysAtMatch(t *testing.T) {
	l := newPaperLog()
	for range 10 {
		l.write()
		for _, n := range []int{2, 3} {
			l.log(1, "progress", "peer=%d match=%d next=%d", n, l.last, l.last)
		}
	}
	l.propose()
	screenCase{says: []string{"DOWN"}, lack: []string{"next index", "Progress"}}.check(t, firstScreen(t, withStatedCommits(l.idle(false))))
}

// A voter that logs itself as the peer of its vote has not voted for itself.
func TestVoteWithOwnNodeAsPeer(t *testing.T) {
	log := rewrite(newPaperLog(), `(msg="sending message" node=2 type=RequestVoteReply) peer=1`, "$1 peer=2")
	screenCase{lack: []string{"UNSAFE"}}.check(t, firstScreen(t, log))
}

// A node that starts first campaigns alone. It is isolated only if it misses the first leader.
func TestCampaignsBeforeFirstLeader(t *testing.T) {
	for missed, c := range map[int]screenCase{0: {lack: []string{"isolated"}}, 20: {says: []string{"isolated"}}} {
		l := &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)}
		l.log(3, "starting node", "term=0 last_index=0 voters=[1,2,3]")
		for range 10 {
			l.now = l.now.Add(5 * paperHeartbeat)
			l.log(3, "role changed", "role=candidate term=0")
			l.log(3, "sending message", "type=PreVote peer=1 term=1")
			l.log(3, "sending message", "type=PreVote peer=2 term=1")
		}

		l.then(1, "starting node", "term=0 last_index=0 voters=[1,2,3]").then(2, "starting node", "term=0 last_index=0 voters=[1,2,3]")
		l.log(1, "received message", "type=PreVote peer=3 term=1")
		l.elect(1, 2)
		for range missed {
			l.now = l.now.Add(paperHeartbeat)
			l.pass(2, 4, "AppendEntries", "prev_log_index=0 entries=0 commit=0", "success=true")
		}
		for range 5 {
			l.write()
			l.beat(5)
		}
		c.check(t, firstScreen(t, withStatedCommits(l)))
	}
}

// A cluster of one node has no messages, so those of another protocol leave its result alone.
func TestOneNodeBesideOtherMessages(t *testing.T) {
	l := &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)}
	l.then(1, "starting node", "term=0 last_index=0 voters=[1]").then(1, "role changed", "role=leader term=1")
	for i := 1; i <= 20; i++ {
		l.now = l.now.Add(paperHeartbeat)
		l.then(1, "proposed", fmt.Sprint("term=1 index=", i)).then(1, "committed", fmt.Sprint("commit=", i))
		fmt.Fprintf(l, "time=%s level=INFO msg=\"raft heartbeat sent\" node=cache-1 peer=cache-%d\n", l.now.Format(time.RFC3339Nano), 2+i%2)
	}
	screenCase{says: []string{"OK"}, lack: []string{"UNKNOWN"}}.check(t, firstScreen(t, l.String()))
}

// Where each append follows a heartbeat of zeros, only the number of responses shows whether the append has one.
func TestAppendsBesideZeroHeartbeats(t *testing.T) {
	const zeros, reply = "prev_log_index=0 entries=0 commit=0", "type=AppendEntriesReply peer=%d term=1 success=true"
	stall := func(responses, prev, entries int) string {
		l := proposed()
		for range 40 {
			l.now = l.now.Add(paperHeartbeat)
			for _, n := range []int{2, 3} {
				l.pass(n, 3, "AppendEntries", zeros, "success=true")
				l.pass(n, 3, "AppendEntries", fmt.Sprintf("prev_log_index=%d entries=%d commit=5", prev, entries), "success=true")
				for range responses {
					l.log(1, "received message", reply, n)
					l.now = l.now.Add(-10 * time.Microsecond) // equal lines share a row
				}
			}
		}
		return withStatedCommits(l)
	}

	screenCase{says: []string{"DOWN H4 no quorum"}}.check(t, firstScreen(t, stall(2, 5, 1)))
	screenCase{lack: []string{"✓ H3", "not logged ? H4"}}.check(t, firstScreen(t, stall(1, 6, 0)))
}

// A leader that sends nothing any more steps down, and its campaigns have no requests either. They show that it runs.
func TestLeaderThatOnlyCampaigns(t *testing.T) {
	const timeout = 5 * paperHeartbeat
	l := proposed()
	l.now = l.now.Add(timeout)
	l.log(1, "role changed", "role=follower term=1")
	for term := 2; term < 20; term++ {
		l.now = l.now.Add(timeout)
		for n := 1; n <= 3; n++ {
			l.log(n, "role changed", "role=candidate term=%d", term)
		}
	}
	screenCase{says: []string{"DOWN H1"}}.check(t, firstScreen(t, withStatedCommits(l)))
}

// A leader that addresses one of four followers has Progress rows only for that one. The others are still voters, and they run:
// they hear the next leader.
func TestLeaderThatAddressesOneFollower(t *testing.T) {
	l := &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)}
	l.elect(1, 2, 3)
	for _, late := range []int{4, 5} {
		l.pass(late, 4, "RequestVote", "last_log_index=0", "granted=true")
	}
	l.propose()
	for range 5 {
		l.now = l.now.Add(paperHeartbeat)
		l.pass(2, 4, "AppendEntries", "prev_log_index=0 entries=1 commit=0", "success=true match=1")
		l.log(1, "progress", "peer=2 match=1 next=2")
	}

	l.elect(3, 1, 4, 5)
	l.log(3, "proposed", "index=1 term=2")
	fields := "prev_log_index=0 entries=1 commit=0"
	for round := range 30 {
		for _, n := range []int{1, 2, 4, 5} {
			l.pass(n, 4, "AppendEntries", fields, "success=true match=1")
		}
		if round == 0 {
			l.log(3, "committed", "commit=1")
		}
		l.now, fields = l.now.Add(paperHeartbeat), "prev_log_index=1 entries=0 commit=1"
	}
	screenCase{says: []string{"RECOVERED H1", "nodes 3, 4 and 5"}, lack: []string{"last line"}}.check(t, firstScreen(t, l.String()))
}

// An undecided row says "not logged" only of lines that are missing, and no cause claims messages that no line shows.
func TestClaimsFollowTheLines(t *testing.T) {
	unreceived := rewrite(newPaperLog().stall(2, true), `^.*received message.*\n`, "")
	screenCase{says: []string{"H5 commit undecided: the commit index of leader 1 is still 5"}}.check(t, firstScreen(t, unreceived))

	l := newPaperLog().then(1, "role changed", "role=follower term=1")
	for term := 2; term < 20; term++ {
		l.now = l.now.Add(5 * paperHeartbeat)
		for n := 1; n <= 3; n++ {
			l.log(n, "role changed", "role=candidate term=%d", term)
		}
	}
	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(l.String())})
	if err != nil {
		t.Fatal(err)
	}
	screenCase{says: []string{"log no vote requests"}, lack: []string{"requests are sent"}}.check(t, fmt.Sprint(r.Groups[0].Episodes))
}
