package diagnose_test

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// A leader writes one entry between two heartbeats. Its disk is slow only if what arrives meanwhile has to wait for the write.
func TestSlowWrites(t *testing.T) {
	leaderLog := func(arrival string, writeMillis int) string {
		var b strings.Builder
		for round := range 100 {
			log := func(millis int, fields string, args ...any) {
				at := time.Date(2026, 1, 1, 10, 0, 0, 0, time.UTC).Add(time.Duration(100*round+millis) * time.Millisecond)
				fmt.Fprintf(&b, `{"time":%q,"msg":"raft","node":"1",%s}`+"\n", at.Format(time.RFC3339Nano), fmt.Sprintf(fields, args...))
			}

			log(0, `"kind":"state","role":"Leader","term":2,"commit":%d`, round)
			log(0, `"kind":"ready","entries":0`)
			log(0, `"kind":"sent","type":"MsgHeartbeat","from":"1","to":"2","term":2`)
			log(1, `"kind":"received","type":"MsgHeartbeatResp","from":"2","to":"1","term":2`)
			log(10, `"kind":"ready","term":2,"commit":%d,"entries":0`, round+1)
			if writeMillis < 5 {
				log(10+writeMillis, `"kind":"hardstate","term":2,"commit":%d`, round+1)
			}
			log(15, "%s", arrival)
			if writeMillis >= 5 {
				log(10+writeMillis, `"kind":"hardstate","term":2,"commit":%d`, round+1)
			}
		}
		return b.String()
	}

	const response, proposal = `"kind":"received","type":"MsgHeartbeatResp","from":"3","to":"1","term":2`, `"kind":"proposing"`
	slow := []string{"disk of node 1 is slow"}
	for name, c := range map[string]screenCase{
		"the loop is idle after a response": {log: leaderLog(response, 1), lack: slow},
		"a response waits for the write":    {log: leaderLog(response, 80), says: slow},
		"a proposal waits for the write":    {log: leaderLog(proposal, 80), says: slow},
	} {
		t.Run(name, func(t *testing.T) { c.check(t, firstScreen(t, c.log)) })
	}
}
