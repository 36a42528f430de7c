package watch

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

func TestQuoteNamesNumberedType(t *testing.T) {
	line := raftdiag.Quote{Source: "-", Line: 1, Text: `{"msg":"received message","raft":{"type":3,"to":1,"from":2,"logTerm":2}}`}
	r := &raftdiag.Report{Groups: []raftdiag.Group{{Library: raftdiag.EtcdRaft,
		Violations: []raftdiag.Violation{{Name: "two-leaders", Evidence: []raftdiag.Quote{line}}}}}}

	if got, want := listIncidents(r)[0].formatEvidence(), "received message type=MsgApp to=1 from=2 logTerm=2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
