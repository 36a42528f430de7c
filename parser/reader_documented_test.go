package parser

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag"
)

// eventsOfKinds reads one log, and returns its events of some kinds.
func eventsOfKinds(t *testing.T, log string, kinds ...raftdiag.Kind) []raftdiag.Event {
	_, events := collect(t, []string{write(t, "kv.log", []byte(log))}, Options{})
	return slices.DeleteFunc(events, func(e raftdiag.Event) bool { return !slices.Contains(kinds, e.Kind) })
}

func TestStatementsWithoutMessages(t *testing.T) {
	log := startOf(0, 1) + `raft2026/04/01 10:00:00 INFO: 1 switched to configuration voters=(1 2 3)
raft2026/04/01 10:00:00 INFO: 1 became follower at term 1
raft2026/04/01 10:00:00 INFO: newRaft 1 [peers: [1,2,3], term: 1, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
2026-04-01T10:00:01.000Z INFO proposing node=1
2026-04-01T10:00:04.000Z WARN proposal failed node=1 error=timeout
`
	if got := eventsOfKinds(t, log, raftdiag.Booted, raftdiag.Proposing, raftdiag.ProposalTimedOut); len(got) != 3 {
		t.Errorf("got %d events, want one for each statement", len(got))
	}
}

func TestFailedProposalHasText(t *testing.T) {
	for fields, want := range map[string]string{
		`node=1`:                 "proposal failed",
		`node=1 error=""`:        "proposal failed",
		`node=1 error=<nil>`:     "proposal failed",
		`node=1 error=28`:        "28",
		`node=1 err="disk full"`: "disk full",
		`node=1 error=write wal: disk full index=4`:  "write wal: disk full",
		`node=1 error=[Errno 28] No space left`:      "[Errno 28] No space left",
		`node=1 error=Io(Os { code: 28 })`:           "Io(Os { code: 28 })",
		`{"node":1,"error":{}}`:                      "proposal failed",
		`{"node":1,"error":{"message":"disk full"}}`: "disk full",
	} {
		line := "2026-04-01T10:00:04.000Z WARN proposal failed " + fields + "\n"
		got := eventsOfKinds(t, beats(1, 1)+line+line, raftdiag.Replied)
		if len(got) != 2 {
			t.Errorf("%s: got %d events of 2", fields, len(got))
		}
		for _, e := range got {
			if !e.Has(raftdiag.HasText) || e.Text != want {
				t.Errorf("%s: got %q, want %q", fields, e.Text, want)
			}
		}
	}
}
