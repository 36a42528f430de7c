package lab_test

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// drainBacklog takes 60 writes at once, and commits one with each of 40 heartbeats.
func drainBacklog(s *script) {
	for range 60 {
		s.propose()
	}
	for range 40 {
		s.now += scriptBeat
		for _, n := range s.followers {
			s.append(n, s.commit, 1)
			s.log(1, "progress", "peer=%d match=%d", n, s.commit+1)
		}
		s.commitTo(s.commit + 1)
		s.log(1, "proposal done", "index=%d", s.commit)
	}
}

// catchUpSlowly restarts node 3 after 100 writes, and sends it one of them with each of 90 heartbeats.
func catchUpSlowly(s *script) {
	match := s.last
	s.log(3, "stopping node", "")
	s.followers = []int{2}
	s.serve(100)

	s.log(3, "starting node", "term=1 last_index=%d voters=[1,2,3]", match)
	for range 90 {
		s.idle(1)
		s.append(3, match, 1)
		match++
		s.log(1, "progress", "peer=3 match=%d", match)
		s.log(3, "committed", "commit=%d", match)
		s.log(3, "applied", "index=%d", match)
	}
}

func TestProgressRefutesStall(t *testing.T) {
	for name, play := range map[string]func(*script){
		"backlog":  drainBacklog,
		"catch-up": catchUpSlowly,
		"next index of 0": func(s *script) {
			s.log(1, "progress", "peer=2 match=3 next=0")
			s.append(2, 0, 3)
			s.log(1, "progress", "peer=2 match=3 next=4")
			s.serve(3)
		},
	} {
		s := newScript().serve(3)
		play(s)
		r := analyze(t, name, s.files())
		if a := r.Answer; a.State == model.Down || a.FailurePoint != nil || name != "backlog" && listAlarms(r) != nil {
			t.Errorf("%s: got %s: %s", name, a.State, a.Headline)
		}
	}
}

func TestIdleTailShowsNoLag(t *testing.T) {
	s := &script{}
	for range 30 {
		s.now += scriptBeat
		for _, n := range []int{2, 3} {
			s.log(1, "sending message", `raft="1->%d MsgHeartbeat Term:3 Log:0/0 Commit:7"`, n)
			s.log(n, "received message", `raft="1->%d MsgHeartbeat Term:3 Log:0/0 Commit:7"`, n)
			s.log(n, "sending message", `raft="%d->1 MsgHeartbeatResp Term:3 Log:0/0"`, n)
			s.log(1, "received message", `raft="%d->1 MsgHeartbeatResp Term:3 Log:0/0"`, n)
		}
	}
	if alarms := listAlarms(analyze(t, "tail", s.files())); alarms != nil {
		t.Error(alarms)
	}
}

func TestReceivedCommitCounts(t *testing.T) {
	s := newScript("sending message", "committed", "applied", "proposal done")
	s.log(1, "role changed", "role=leader term=1")
	if a := analyze(t, "receipts", s.serve(12).files()).Answer; a.State != model.Fine {
		t.Errorf("got %s: %s", a.State, a.Headline)
	}
}

func TestSentCommitRefutesApplies(t *testing.T) {
	s := newScript("committed")
	s.stall(12, func() {
		s.commitTo(s.last)
		s.commit = 0
	})
	if a := analyze(t, "applies", s.files()).Answer; a.State != model.Down {
		t.Errorf("got %s: %s", a.State, a.Headline)
	}
}

// The followers stop. Each earlier entry has committed, although only a heartbeat long after it shows that.
func TestCommitInLateHeartbeatCounts(t *testing.T) {
	s := newScript("committed", "applied", "proposal done", "progress").serve(3)
	s.stall(5, func() {
		s.commit = s.last
		s.now += 2 * scriptBeat
	})

	s.propose()
	for range 60 {
		s.now += scriptBeat
		for _, n := range s.followers {
			s.log(1, "sending message", "peer=%d type=AppendEntries term=1 prev_log_index=8 prev_log_term=1 entries=1 commit=8", n)
			s.log(1, "send failed", `peer=%d error="connection refused"`, n)
		}
	}
	if text := render(t, analyze(t, "late", s.files()), "screen"); strings.Contains(text, "did not commit entry") {
		t.Error(text)
	}
}
