package follow_test

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestWaitingCommands(t *testing.T) {
	const used, queued = "bind10 queue11 take20 use22", "bind10 queue11"
	for name, c := range map[string]struct {
		paths        [3]string // of the commands 5 to 7
		milliseconds int
		want         string
	}{
		"blocked":         {[3]string{used, queued, queued}, 6000, "command-waits explains"},
		"slow":            {[3]string{used, queued, queued}, 3000, ""},
		"never followed":  {[3]string{queued, queued, queued}, 6000, ""},
		"only the last":   {[3]string{used, used, queued}, 6000, ""},
		"a later is used": {[3]string{queued, queued, used}, 6000, ""},
		"another path":    {[3]string{used, "bind10 keep13", "bind10 keep13"}, 6000, ""},
	} {
		s := newScript("etcd-raft", true)
		s.call(1, "ready", `,"committed_entries":[[5,1,0,7,0],[6,1,0,8,0],[7,1,0,9,0]]`)
		s.call(1, "advance", "")
		for i, path := range c.paths {
			s.record(1, "followed", fmt.Sprintf(`,"commands":[%d]`, 5+i)+sites(path))
		}
		s.tick(c.milliseconds, 1)

		if got := describeFirst(s.find(t, model.NoTest).Deviations); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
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

		if got := describe(s.find(t, model.NoTest).Losses); got != want {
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

	if got := describe(s.find(t, model.NoTest).Losses); got != "" {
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

		if got := describe(s.find(t, model.NoTest).Losses); got != want {
			t.Errorf("after %d ticks: got %q, want %q", ticks, got, want)
		}
	}
}
