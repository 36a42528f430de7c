package main

import (
	"strings"
	"testing"
)

// These are the lines of raft_log.rs and hashicorptrace. A failure that lost its error would count as a success.
func TestClientResultsAreRead(t *testing.T) {
	const head = "2026-03-04T10:00:00Z  INFO raft{node_id=1}: kv::raft_log: "
	for _, c := range [][2]string{
		{head + "Entry 7 committed on kv-0", `"kind":"replied","index":7`},
		{head + "Proposal failed for a client of kv-0: disk full", `"kind":"replied","text":"disk full","inferred":["order"]`},
		{head + "Proposal failed for a client of kv-0: ", `"kind":"replied","text":"proposal failed"`},
		{head + "Proposal failed for a client of kv-0: raft: proposal dropped", `"kind":"proposal_dropped"`},
		{head + "Timed out waiting for entry to commit on kv-0", `"kind":"proposal_timeout"`},
		{`{"time":"2026-03-04T10:00:00Z","node":"1","kind":"replied","text":"disk full"}`, `"kind":"replied","text":"disk full"`},
	} {
		if got := string(Run(t, t.TempDir(), []byte(c[0]+"\n"), "events", "-").Out); !strings.Contains(got, c[1]) {
			t.Errorf("%s: got %s, want %s", c[0], got, c[1])
		}
	}
}
