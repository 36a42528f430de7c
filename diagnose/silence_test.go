package diagnose_test

import (
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
)

// A leader with one append in flight at a time sends nothing until the response or another node's request arrives.
func TestWaitingLeaderIsNotStalled(t *testing.T) {
	l := newPaperLog()
	l.stall(3, false).elect(2, 1, 3)
	l.last++ // the new leader's empty entry
	l.broadcast(l.last-1, 3)
	for range 25 {
		l.now = l.now.Add(paperHeartbeat)
		l.log(2, "proposing", "key=k")
	}
	l.elect(3, 1, 2)
	l.last++
	l.broadcast(l.last-1, 3)

	r, err := diagnose.Read(t.Context(), []string{"-"}, diagnose.Options{Stdin: strings.NewReader(l.String())})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range r.Groups[0].Episodes {
		if strings.Contains(e.Summary, "Raft loop") {
			t.Errorf("want no stalled loop, got %q", e.Summary)
		}
	}
}

// The last node that logs has started an election, and nothing shows a leader after it.
func TestLastCampaignIsNoAllClear(t *testing.T) {
	for name, c := range map[string]struct {
		after time.Duration
		role  string
		says  string
	}{
		"long after the others": {20 * time.Second, "candidate", "UNKNOWN"},
		"during a shutdown":     {time.Second, "candidate", "OK"},
		"it follows":            {20 * time.Second, "follower", "OK"},
	} {
		l := newPaperLog()
		l.now = l.now.Add(c.after)
		l.log(3, "became "+c.role, "term=%d", l.term+1)
		if screen := firstScreen(t, l.String()); !strings.HasPrefix(screen, c.says) {
			t.Errorf("%s: want %s, got %s", name, c.says, screen)
		}
	}
}
