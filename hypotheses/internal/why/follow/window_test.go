package follow

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// The probes can lose sight of an entry, as at a channel, so its path shows no stall. Older traces have such paths.
func TestPathOfCommandShowsNothing(t *testing.T) {
	for _, later := range []string{"bind10 queue11", "bind10 exit11", "bind10 skip13"} {
		s := newScript("etcd-raft", true)
		s.record(1, "probed", `,"unread":"Entry.Data"`)
		s.call(1, "ready", `,"committed_entries":[[5,1,0,7,0],[6,1,0,8,0],[7,1,0,9,0]]`)
		s.call(1, "advance", "")
		for i, path := range []string{"bind10 queue11 take20 use22", later, later} {
			s.record(1, "followed", fmt.Sprintf(`,"commands":[%d]`, 5+i)+formatSites(path))
		}
		s.tick(6000, 1)

		if got := describeFirst(s.find(t, model.TestFailed).Deviations); got != "" {
			t.Errorf("%s: got %q", later, got)
		}
	}
}

// A sender whose file ends first is running if its messages keep arriving.
func TestSenderEndsEarly(t *testing.T) {
	for isHeard, want := range map[bool]string{true: "12 before", false: ""} {
		s := newScript("etcd-raft", false)
		s.lose("bind10 exit12")
		s.tick(2000, 2)
		if isHeard {
			s.call(2, "step", `,"message":`+heartbeat)
		}

		if got := describeLosses(s.find(t, model.NoTest).Losses); got != want {
			t.Errorf("heard %t: got %q, want %q", isHeard, got, want)
		}
	}
}

// A response shows that its append arrived, although the recipient's file ends before that.
func TestStepBeyondFile(t *testing.T) {
	s := newScript("etcd-raft", false)
	s.lose("bind10 send12")
	s.call(1, "step", `,"message":["MsgAppResp",2,1,1,0,5,0,0,false,0,0,[],null]`)
	s.tick(20, 1, 2)

	if got := describeLosses(s.find(t, model.NoTest).Losses); got != "" {
		t.Errorf("got the loss %q", got)
	}
}

func TestBacklogBehindEqualHeartbeats(t *testing.T) {
	const older = `["MsgApp",1,2,1,1,3,3,0,false,0,0,[],null]`

	// An older append excuses the wait for one election timeout after it has arrived.
	for ticks, want := range map[int]string{0: "", 20: "11 before"} {
		s := newScript("etcd-raft", false)
		s.call(1, "ready", `,"messages":[`+older+`]`)
		s.lose("bind10 queue11")
		s.tick(20, 1, 2)
		s.call(2, "step", `,"message":`+older)
		s.call(1, "ready", `,"messages":[`+heartbeat+`]`)
		s.call(2, "step", `,"message":`+heartbeat)
		s.tick(ticks, 1, 2)

		if got := describeLosses(s.find(t, model.NoTest).Losses); got != want {
			t.Errorf("after %d ticks: got %q, want %q", ticks, got, want)
		}
	}
}
