package diagnose_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// documented returns a log in the words of the documented statements.
func documented(log fmt.Stringer, pairs ...string) string {
	return rewrite(log, append([]string{`"started"`, `"starting node"`, `leader_commit=`, "commit=",
		`"became leader" (node=\d)`, `"role changed" $1 role=leader`, `("committed" node=\d) index=`, "$1 commit="}, pairs...)...)
}

// withoutWrites matches all that would show a waiting write.
const withoutWrites = `.*"proposed".*\n| entries=\d| prev_log_index=\d`

// An all-clear for a cluster whose commits have ended says that no write waits.
func TestIdleNeedsProof(t *testing.T) {
	isNotOK := []string{"OK", "idle"}

	unknownWrites := newPaperLog()
	for range 8 {
		unknownWrites.log(1, "queued client command", "")
		unknownWrites.beat(5)
	}

	longAppends := documented(newPaperLog().stall(3, false), `^(.*)(msg=.* prev_log_index=5 entries=1.*)`,
		"${1}data="+strings.Repeat("x", 300<<10)+" $2")

	quiet := newPaperLog()
	quiet.beat(40)

	for name, c := range map[string]screenCase{
		"an idle cluster": {log: documented(quiet), says: []string{"OK"}},
		"only followers log the entry": {says: []string{"DOWN", "entry 6"}, lack: append(isNotOK, "not provided"),
			log: documented(newPaperLog().stall(3, false), `.*"sending message" node=1 .*\n|.*"proposed".*\n`, "")},
		"no line for a write": {says: []string{"UNKNOWN", "whether writes are waiting"}, lack: isNotOK,
			log: rewrite(newPaperLog().stall(4, false), "sending message", "send", "received message", "recv", withoutWrites, "")},
		"appends that are too long": {log: longAppends, says: []string{"too long"}, lack: isNotOK},
		"writes in lines that are not read": {says: []string{"UNKNOWN", "not read"}, lack: isNotOK,
			log: rewrite(unknownWrites, `.*"proposed".*\n`, "", "sending message", "send rpc", "received message", "recv rpc")},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}

func TestBasisOfIdle(t *testing.T) {
	quiet := newPaperLog()
	quiet.beat(200)
	const writes = `.*"(proposed|proposal done|proposing)".*\n`

	for want, log := range map[model.Basis]string{
		model.AbsentBasis: documented(quiet, writes, ""),
		model.InferredBasis: `time=2026-01-01T10:00:00Z msg="starting node" node=1 term=0 last_index=0 voters=[1]
			time=2026-01-01T10:00:01Z msg="role changed" node=1 role=leader term=1`,
	} {
		r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(strings.ReplaceAll(log, "\t", "") + "\n")})
		if err != nil {
			t.Fatal(err)
		}
		if a := r.Answer; !strings.Contains(a.Headline, "looks idle") || a.Findings[0].Basis != want {
			t.Errorf("want %s, got %+v", want, a.Findings)
		}
	}
}

func TestMistypedRuleIsNoAllClear(t *testing.T) {
	log := inOwnWords(newPaperLog().idle(false))
	for mapping, want := range map[string]model.AnswerState{
		ownMapping: model.Down,
		strings.Replace(ownMapping, "took", "tok", 1): model.Open,
	} {
		if r, screen := readByNode(t, log, mapping); r.Answer.State != want {
			t.Errorf("want %s, got\n%s", want, screen)
		}
	}
}

// The leader's handler of replies raises an exception before it logs the match index.
func TestExceptionIsTheFinding(t *testing.T) {
	const traceback = "Traceback (most recent call last):\n  File \"raft.py\", line 7, in on_reply\n    self.waiting[i].set()\nKeyError: 6\n"

	for after, isH4 := range map[string]bool{"": true, traceback: false} {
		l := &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC)}
		for n := 1; n <= 3; n++ {
			l.log(n, "started", "voters=[1,2,3]")
		}
		l.elect(1, 1, 2, 3)

		for round := range 45 {
			l.now = l.now.Add(paperHeartbeat)
			prev := l.last
			if round < 6 {
				l.propose()
			}
			for n := 2; n <= 3; n++ {
				l.pass(n, 4, "AppendEntries", fmt.Sprintf("prev_log_index=%d entries=%d commit=%d", prev, l.last-prev, l.commit), "success=true")
				if round < 5 {
					l.log(1, "progress", "peer=%d match=%d next=%d", n, l.last, l.last+1)
				} else {
					l.WriteString(after)
				}
			}
			if round < 5 {
				l.commit = l.last
				l.log(1, "committed", "index=%d", l.commit)
			}
		}

		screen := firstScreen(t, documented(l))
		hasError := strings.Contains(screen, "KeyError")
		if !strings.HasPrefix(screen, "DOWN") || strings.Contains(screen, "no majority") != isH4 || !isH4 && !hasError {
			t.Errorf("want H4 %t, got\n%s", isH4, screen)
		}
	}
}

// H2 says that requests arrive. Followers that log only their clients' writes do not show that.
func TestNoH2WithoutReceipts(t *testing.T) {
	l := newPaperLog()
	for range 80 {
		l.now = l.now.Add(paperHeartbeat)
		l.broadcast(l.last, 1)
		l.log(2, "proposing", "")
		l.log(3, "proposing", "")
	}
	screenCase{says: []string{"DOWN"}, lack: []string{"H2 no response"}}.check(t, firstScreen(t, documented(l)))
}

// A follower that has committed an entry has it, whatever its start line says.
func TestCommittedEntryIsNotLacking(t *testing.T) {
	l := &paperLog{now: time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC), last: 3, commit: 3}
	for n := 1; n <= 3; n++ {
		l.log(n, "started", "term=0 last_index=0 voters=[1,2,3]")
		l.log(n, "committed", "index=3")
	}
	l.elect(1, 1, 2, 3)
	log := documented(l.stall(2, true),
		`type=AppendEntries( .* entries=0)`, "type=MsgHeartbeat$1", `type=AppendEntries `, "type=MsgApp ",
		`AppendEntriesReply`, "MsgHeartbeatResp", `RequestVoteReply`, "MsgVoteResp", `RequestVote`, "MsgVote")
	screenCase{says: []string{"DOWN H2"}, lack: []string{"lack the entry"}}.check(t, firstScreen(t, log))
}

func TestEpisodeBasis(t *testing.T) {
	crashed := newPaperLog()
	crashed.log(3, "sending message", "type=AppendEntriesReply peer=1 term=1 success=true")
	crashed.WriteString("panic: boom\n\ngoroutine 1 [running]:\n")

	for want, log := range map[model.Basis]string{
		model.AbsentBasis:   documented(newPaperLog().stall(2, false)),
		model.ProvenBasis:   documented(proposed().reject(5, 1, "success=false", 6), `match_index`, "match", `next_index`, "next"),
		model.InferredBasis: documented(newPaperLog().stall(4, false), `.*node=[23] .*\n`, "", ` success=true`, ""),
		model.ObservedBasis: documented(crashed),
	} {
		r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(log)})
		if err != nil {
			t.Fatal(err)
		}
		if episodes := r.Groups[0].Episodes; len(episodes) == 0 || episodes[0].Basis != want {
			t.Errorf("want %s, got %+v", want, episodes)
		}
	}
}
