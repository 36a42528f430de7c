package mcpserver

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/report/redact"
)

// heartbeats returns 15 rounds of each group, one second apart. In the group "twice", the leader logs each send twice from 10:00:05 on.
func heartbeats(groups ...string) string {
	const leader, follower = "10.9.8.1:7000", "10.9.8.2:7000"
	var b strings.Builder
	for round := range 15 {
		for _, group := range groups {
			log := func(text, node, peer, fields string) {
				fmt.Fprintf(&b, "time=2026-03-04T10:00:%02d.250Z level=INFO msg=%q node=%s group=%s peer=%s %s\n", round, text, node, group, peer, fields)
			}

			const request, reply = "type=AppendEntries term=1 prev_log_index=0 entries=0 commit=0", "type=AppendEntriesReply term=1 success=true"
			if group == "twice" && round >= 5 {
				log("sending message", leader, follower, request)
			}
			log("sending message", leader, follower, request)
			log("received message", follower, leader, request)
			log("sending message", follower, leader, reply)
			log("received message", leader, follower, reply)
		}
	}
	return b.String()
}

func TestCheck(t *testing.T) {
	dir := t.TempDir()
	writeFile(t, filepath.Join(dir, "cluster.log"), heartbeats("once", "twice"))
	late := arguments{"since": "10:00:05"}

	c := connect(t, Options{Folders: []string{dir}})
	c.want("check", nil, "^LOGGING OK ", "in 2 groups", `slog.Info\("proposing"`)
	c.want("check", late, "^FAIL ", `^Mistake: .*10\.9\.8\.1:7000 logs "sending message" for AppendEntries twice`, `cluster.log:\d+ `, "^  Fix: ")
	c.want("check", arguments{"since": "10:00:05", "group": "once"}, "^LOGGING OK ")
	c.wantError("check", arguments{"group": "absent"}, "not found in the logs")

	connect(t, Options{Folders: []string{dir}, Redactor: redact.New("key")}).want("check", late, "^FAIL ", `!10\.9\.8`)
}

func TestCheckStaysWithinItsBudget(t *testing.T) {
	dir := t.TempDir()
	var b strings.Builder
	for node := range 300 {
		fmt.Fprintf(&b, "time=2026-03-04T10:00:00.250Z level=INFO msg=committed node=%d commit=1\n", node+1)
	}
	writeFile(t, filepath.Join(dir, "cluster.log"), b.String())

	if text := connect(t, Options{Folders: []string{dir}}).want("check", nil, "296 more"); len(text) > tableBudget {
		t.Errorf("%d bytes", len(text))
	}
}
