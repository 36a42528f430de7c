package diagnose_test

import (
	"fmt"
	"strings"
	"testing"
)

// A follower in term 5 names no leader and drops proposals. Heartbeats show that it has a leader only if they are of its term.
func TestDroppedProposalsOfFollower(t *testing.T) {
	followerLog := func(heartbeatTerm int) string {
		var b strings.Builder
		for second := range 20 {
			for _, fields := range []string{
				fmt.Sprintf(`"kind":"received","type":"MsgHeartbeat","from":"2","to":"3","term":%d`, heartbeatTerm),
				`"kind":"proposal_dropped","text":"raft proposal dropped"`,
			} {
				fmt.Fprintf(&b, `{"time":"2026-01-01T10:00:%02dZ","msg":"raft","node":"3",%s}`+"\n", second+1, fields)
			}
		}
		return `{"time":"2026-01-01T10:00:00Z","msg":"raft","node":"3","kind":"role","role":"Follower","term":5}` + "\n" + b.String()
	}

	blame := []string{"does not forward"}
	for name, c := range map[string]screenCase{
		"its leader sends heartbeats":       {log: followerLog(5), says: blame},
		"a deposed leader sends heartbeats": {log: followerLog(4), lack: blame},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}
