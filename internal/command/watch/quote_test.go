package watch

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestQuoteNamesNumberedType(t *testing.T) {
	line := model.Quote{Source: "-", Line: 1, Text: `{"msg":"received message","raft":{"type":3,"to":1,"from":2,"logTerm":2}}`}
	r := &model.Report{Groups: []model.Group{{Library: model.EtcdRaft,
		Violations: []model.Violation{{Name: "two-leaders", Evidence: []model.Quote{line}}}}}}

	if got, want := listIncidents(r)[0].formatEvidence(), "received message type=MsgApp to=1 from=2 logTerm=2"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
