package diagnose_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"
)

// A paperLog is the merged log of three nodes whose Raft follows the paper: heartbeats are empty appends, and replies have no index.
type paperLog struct {
	strings.Builder
	now          time.Time
	leader, term int
	last, commit int
}

const paperHeartbeat = 100 * time.Millisecond

// newPaperLog returns a log in which node 1 is elected and commits five entries.
func newPaperLog() *paperLog {
	l := &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)}
	for n := 1; n <= 3; n++ {
		l.log(n, "started", "voters=[1,2,3]")
	}

	l.elect(1, 1, 2, 3)
	for range 5 {
		l.write()
		l.beat(5)
	}
	return l
}

func (l *paperLog) log(node int, text, fields string, args ...any) {
	l.now = l.now.Add(10 * time.Microsecond)
	fmt.Fprintf(l, "time=%s level=INFO msg=%q node=%d %s\n", l.now.Format(time.RFC3339Nano), text, node, fmt.Sprintf(fields, args...))
}

// pass logs the first steps of an exchange: sent, received, responded to, response received.
func (l *paperLog) pass(peer, steps int, request, requestFields, responseFields string) {
	nodes := [...][2]int{{l.leader, peer}, {peer, l.leader}, {peer, l.leader}, {l.leader, peer}}
	for k := range steps {
		kind, fields := request, requestFields
		if k >= 2 {
			kind, fields = request+"Reply", responseFields
		}
		l.log(nodes[k][0], [...]string{"sending message", "received message"}[k%2], "type=%s peer=%d term=%d %s", kind, nodes[k][1], l.term, fields)
	}
}

// elect makes a node the leader after an election timeout, with the votes of some others.
func (l *paperLog) elect(leader int, voters ...int) {
	l.now = l.now.Add(5 * paperHeartbeat)
	l.leader = leader
	l.term++
	for _, n := range voters {
		if n != leader {
			l.pass(n, 4, "RequestVote", fmt.Sprintf("last_log_index=%d", l.last), "granted=true")
		}
	}
	l.log(leader, "became leader", "term=%d", l.term)
}

// broadcast sends each follower the entries after prev.
func (l *paperLog) broadcast(prev, steps int) {
	for n := 1; n <= 3; n++ {
		if n != l.leader {
			l.pass(n, steps, "AppendEntries", fmt.Sprintf("prev_log_index=%d entries=%d leader_commit=%d", prev, l.last-prev, l.commit), "success=true")
		}
	}
}

func (l *paperLog) beat(rounds int) {
	for range rounds {
		l.now = l.now.Add(paperHeartbeat)
		l.broadcast(l.last, 4)
	}
}

func (l *paperLog) propose() {
	l.last++
	l.log(l.leader, "proposed", "index=%d term=%d", l.last, l.term)
}

func (l *paperLog) write() {
	l.propose()
	l.broadcast(l.last-1, 4)
	l.commit = l.last
	l.log(l.leader, "committed", "index=%d", l.commit)
}

// stall resends a new entry for 4 s, with only the first steps of each exchange. Heartbeats pass if beats is set.
func (l *paperLog) stall(steps int, beats bool) *paperLog {
	l.propose()
	for range 40 {
		l.now = l.now.Add(paperHeartbeat)
		l.broadcast(l.commit, steps)
		if beats {
			l.last--
			l.broadcast(l.commit, 4)
			l.last++
		}
	}
	return l
}

// idle lets 4 s of heartbeats pass after a new entry was sent once, or not at all.
func (l *paperLog) idle(isSent bool) *paperLog {
	l.propose()
	if isSent {
		l.broadcast(l.commit, 4)
	} else {
		l.last--
	}
	l.beat(40)
	return l
}

var libraryTerms = regexp.MustCompile(`Ready|Step\b|Progress|HardState|ConfState|library|Msg[A-Z]`)

func TestPaperRaft(t *testing.T) {
	cut := func(log, pattern string) string { return regexp.MustCompile("(?m)"+pattern).ReplaceAllString(log, "") }
	counted := newPaperLog()
	counted.propose()
	counted.broadcast(counted.commit, 4)
	counted.log(1, "progress", "peer=2 match_index=6 next_index=7")
	counted.beat(40)

	// The reply to a heartbeat arrives only after the next heartbeat's, and after an append with entries.
	overtaken := newPaperLog().stall(3, true)
	heartbeat, reply := "prev_log_index=5 entries=0 leader_commit=5", "success=true"
	overtaken.pass(2, 3, "AppendEntries", heartbeat, reply)
	overtaken.pass(2, 4, "AppendEntries", heartbeat, reply)
	overtaken.broadcast(overtaken.commit, 3)
	overtaken.log(1, "received message", "type=AppendEntriesReply peer=2 term=1 success=true")

	// The election takes so long that the leader's log ends before a running follower would have campaigned.
	failing := newPaperLog().stall(1, false)
	failing.log(1, "failed to send message", "peer=2 error=EOF")
	failing.log(1, "failed to send message", "peer=3 error=EOF")
	slowElection := strings.Replace(failing.String(), "T10:00:00.00001Z", "T09:59:57Z", 1)

	for name, c := range map[string]struct {
		log        string
		says, lack []string
	}{
		"only heartbeats are sent": {newPaperLog().idle(false).String(),
			[]string{"DOWN H1", "with the new entries"}, []string{"Cause", "created"}},
		"entries are lost": {newPaperLog().stall(1, true).String(),
			[]string{"DOWN H3", "received 0 of 80 AppendEntries, excluding heartbeats", "Other messages on the same links arrive"}, nil},
		"entries get no reply": {newPaperLog().stall(2, true).String(),
			[]string{"DOWN H2", "receive the new entries", "sent 0 AppendEntriesReply, excluding heartbeats"}, []string{"created", "stopped logging"}},
		"nothing gets a reply": {newPaperLog().stall(2, false).String(),
			[]string{"DOWN H2", "in the AppendEntries handler, look for a return"}, []string{"stopped logging"}},
		"their replies are lost": {newPaperLog().stall(3, true).String(),
			[]string{"DOWN H3", "AppendEntriesReply from nodes 2 and 3"}, nil},
		"a late reply to a heartbeat is not theirs": {overtaken.String(),
			[]string{"DOWN H3"}, nil},
		"accepted entries are sent again": {newPaperLog().stall(4, false).String(),
			[]string{"DOWN H4", "set matchIndex"}, []string{"configuration"}},
		"no match index is logged": {newPaperLog().idle(true).String(),
			[]string{"DOWN H4 or H5", `To tell which fails, log "progress"`}, []string{"missing fields"}},
		"the match index is logged": {counted.String(),
			[]string{"DOWN H5", "did not commit entry 6"}, []string{"did not update its match index"}},
		"the followers are killed": {newPaperLog().stall(1, false).String(),
			[]string{"DOWN H4", "Likely cause: nodes 2 and 3 are stopped, paused or blocked", "were not cut short"}, []string{"are down"}},
		"they may be killed, and sends fail": {slowElection,
			[]string{"DOWN H3 or H4"}, nil},
		"receipts are never logged": {cut(newPaperLog().stall(2, true).String(), `^.*received message.*\n`),
			[]string{"Next step: on nodes 2 and 3, log each received AppendEntries."}, []string{"✗"}},
		"a rejection is named after its outcome": {
			regexp.MustCompile(`Reply (.*) success=true`).ReplaceAllString(newPaperLog().String(), "SuccessResponse $1") +
				regexp.MustCompile(`Reply (.*) success=true`).ReplaceAllString(
					strings.TrimPrefix(newPaperLog().stall(4, false).String(), newPaperLog().String()), "FailureResponse $1"),
			[]string{"DOWN H4", "reject the leader's appends"}, nil},
	} {
		screen := firstScreen(t, c.log)
		for _, text := range c.says {
			if !strings.Contains(screen, text) {
				t.Errorf("%s: want %q in\n%s", name, text, screen)
			}
		}
		for _, text := range append(c.lack, libraryTerms.FindString(screen)) {
			if text != "" && strings.Contains(screen, text) {
				t.Errorf("%s: want no %q in\n%s", name, text, screen)
			}
		}
	}
}

// Without the number of entries, the first commit after a proposal may be that of an earlier one.
func TestUncountedAppendsOfHealthyCluster(t *testing.T) {
	l := newPaperLog()
	for range 30 {
		l.log(1, "proposing", "key=k")
		l.commit = l.last
		l.last++
		l.broadcast(l.last-1, 4)
		l.beat(1)
	}

	log := regexp.MustCompile(`(?m) entries=\d+|^.*(proposed|committed).*\n`).ReplaceAllString(l.String(), "")
	if screen := firstScreen(t, log); strings.HasPrefix(screen, "DOWN") {
		t.Error(screen)
	}
}

// A leader that is paused logs the waiting proposals as it resumes. Its followers have had nothing to log.
func TestPausedLeaderIsNotBlamedForH1(t *testing.T) {
	l := newPaperLog()
	l.now = l.now.Add(3 * time.Second)
	l.elect(2, 3)
	for range 10 {
		l.log(1, "proposing", "key=k")
	}
	for range 3 {
		l.pass(1, 2, "AppendEntries", "prev_log_index=5 entries=0 leader_commit=5", "")
	}
	for range 5 {
		l.write()
		l.beat(5)
	}

	if screen := firstScreen(t, l.String()); strings.Contains(screen, "H1 no broadcast") || strings.Contains(screen, "Node 3 logged nothing") {
		t.Error(screen)
	}
}

// One leader that lasts does not hide the others.
func TestFlappingLeadersOnAverage(t *testing.T) {
	l := newPaperLog()
	for k, rounds := range []int{10, 10, 60, 10, 10} {
		l.elect(2+k%2, 1, 2, 3)
		l.write()
		l.beat(rounds)
	}

	if screen := firstScreen(t, l.String()); !strings.HasPrefix(screen, "IMPAIRED No stable leader") {
		t.Error(screen)
	}
}

// Equal messages within a millisecond are distinct, unless the log repeats other lines too.
func TestEqualAppendsInOneMillisecond(t *testing.T) {
	l := newPaperLog()
	for range 20 {
		l.write()
		l.beat(1)
	}
	l.propose()
	for range 40 {
		l.now = l.now.Add(paperHeartbeat)
		for range 2 {
			l.pass(2, 1, "AppendEntries", "prev_log_index=25 entries=1 leader_commit=25", "")
		}
	}

	log := regexp.MustCompile(`(\.\d{3})\d*Z`).ReplaceAllString(l.String(), "${1}Z")
	if screen := firstScreen(t, log); !strings.Contains(screen, "sent 80 AppendEntries") {
		t.Error(screen)
	}
	doubled := regexp.MustCompile(`(?m)^.*committed.*\n`).ReplaceAllString(log, "$0$0")
	if screen := firstScreen(t, doubled); strings.Contains(screen, "sent 80 AppendEntries") {
		t.Error(screen)
	}
}
