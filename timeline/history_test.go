package timeline

import (
	"fmt"
	"strings"
	"testing"
)

// beats returns rounds of heartbeats from node 1 to node 2, from a time in seconds on.
func beats(from, every float64, rounds int) string {
	var b strings.Builder
	for k := range rounds {
		fmt.Fprintf(&b, "1 %[1]f sent 1->2 MsgHeartbeat term=1\n2 %[1]f received 1->2 MsgHeartbeat term=1\n", from+every*float64(k))
		fmt.Fprintf(&b, "2 %[1]f sent 2->1 MsgHeartbeatResp term=1\n1 %[1]f received 2->1 MsgHeartbeatResp term=1\n", from+every*float64(k))
	}
	return b.String()
}

const leads = "1 0 state role=Leader term=1\n"

func TestRefusalBeginsWithTheDowntime(t *testing.T) {
	tl := build(readEvents(t, `
		2 0 boot
		2 0 sent 2->3 MsgHeartbeatResp term=1
		1 1 send_failed peer=2 text=connection_refused
		2 2 state role=Follower term=1 commit=1
		1 3 state role=Leader term=1 commit=1
		1 4 send_failed peer=2 text=connection_refused
		1 5 send_failed peer=2 text=connection_refused
		2 6 boot
		2 7 state role=Follower term=1 commit=2`))
	if still, over := tl.Refusal(2); still || !over.OK() || over.Position().Line != 6 {
		t.Errorf("got %t, %+v; want line 6", still, over)
	}
}

func TestValueBeforeARestart(t *testing.T) {
	l := build(readEvents(t, "1 0 boot\n1 0 sent 1->2 MsgHeartbeat term=1\n1 1 applied index=7\n1 2 boot\n1 3 applied index=2")).Lane(1)
	if got, ok := l.AppliedAt(l.Incarnations[1].Begin); !ok || got != 7 {
		t.Errorf("got %d, %t; want 7", got, ok)
	}
}

func TestBurstOfHeartbeatsIsNoAbsence(t *testing.T) {
	for every, want := range map[float64]int{0.1: 1, 0.001: 0} {
		log := leads + beats(0.1, 0.1, 80)
		for k := range 40 {
			log += fmt.Sprintf("1 %f sent 1->2 MsgHeartbeat term=1\n", 12+every*float64(k))
		}
		if got := build(readEvents(t, log)).Tenures()[0].Absences(2, DefaultPatience); len(got) != want {
			t.Errorf("a heartbeat every %v s: %d absences, want %d", every, len(got), want)
		}
	}
}

func TestPausedLeaderHasNoFreeze(t *testing.T) {
	start := leads + beats(0.1, 0.1, 80)
	proposals := func(at ...float64) (text string) {
		for _, s := range at {
			text += fmt.Sprintf("1 %f proposing\n", s)
		}
		return text
	}
	deposed := "1 16.2 received 2->1 MsgHeartbeat term=2\n1 16.2 sent 1->2 MsgHeartbeatResp term=2\n"
	resumed := "1 16.1 sent 1->2 MsgHeartbeat term=1\n" + proposals(16.1, 16.13, 16.16, 16.19)
	late := strings.Repeat("1 16.19 received 2->1 MsgHeartbeatResp term=1\n", 3)

	for name, c := range map[string]struct {
		log     string
		freezes int
	}{
		"the loop is blocked":         {start + proposals(8.1, 10, 12, 14, 16) + deposed, 1},
		"paused after a proposal":     {start + proposals(8.1) + deposed, 0},
		"it sends once as it resumes": {start + resumed + late + deposed, 0},
	} {
		if got := build(readEvents(t, c.log)).Freezes(DefaultPatience); len(got) != c.freezes {
			t.Errorf("%s: %d freezes, want %d", name, len(got), c.freezes)
		}
	}
}

func TestFreezeMayAwaitResponse(t *testing.T) {
	const (
		appended = "1 8.05 sent 1->2 MsgApp term=1 index=1 entries=1\n"
		waiting  = "1 8.1 proposing\n1 10 proposing\n1 12 proposing\n1 14 proposing\n1 16 proposing\n"
		asked    = "1 16.2 received 2->1 MsgVote term=2\n"
		answered = "1 16.2 received 2->1 MsgAppResp term=1 index=2\n"
		resumed  = "1 16.2 sent 1->2 MsgVoteResp term=2\n"
	)

	for name, c := range map[string]struct {
		log  string
		want bool
	}{
		"nothing arrives":             {appended + waiting, true},
		"a request ends the wait":     {appended + waiting + asked + resumed, true},
		"no append is in flight":      {waiting + asked + resumed, false},
		"a request is not handled":    {appended + waiting + asked, false},
		"a request is handled late":   {appended + "1 8.06 received 2->1 MsgVote term=2\n" + waiting + resumed, false},
		"two requests are queued":     {appended + waiting + asked + asked + resumed, false},
		"the response is handled now": {appended + waiting + answered + resumed, false},
	} {
		freezes := build(readEvents(t, leads+beats(0.1, 0.1, 80)+c.log)).Freezes(DefaultPatience)
		if len(freezes) != 1 || freezes[0].MayAwaitResponse() != c.want {
			t.Errorf("%s: want one freeze with MayAwaitResponse %t, got %+v", name, c.want, freezes)
		}
	}
}
