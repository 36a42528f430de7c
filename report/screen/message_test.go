package screen_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

func TestQuoteOfWholeMessage(t *testing.T) {
	const (
		marshalled = `{"msg":"sending message","node":1,"raft":{"type":8,"to":2,"from":1,"term":2,"logTerm":0,"vote":0,"rejectHint":0}}`
		printed    = `2026/12/30 23:06:36 INFO received message raft="{Type:MsgAppResp To:3 From:1 Index:15 Vote:0 Snapshot:<nil> `
	)

	for _, c := range []struct {
		library    model.System
		line, want string
	}{
		{model.EtcdRaft, marshalled, "sending message node=1 type=MsgHeartbeat to=2 from=1 term=2 logTerm=0"},
		{model.RaftRs, "received message msg_type=4 from=2 to=1", "received message msg_type=MsgAppendResponse from=2 to=1"},
		{model.EtcdRaft, printed + `Reject:false RejectHint:0 Context:[] Responses:[]}"`,
			`received message raft="{Type:MsgAppResp To:3 From:1 Index:15}"`},
		{model.EtcdRaft, printed + `Reject:true RejectHint:9 Context:[] Responses:[]}"`,
			`received message raft="{Type:MsgAppResp To:3 From:1 Index:15 Reject:true RejectHint:9}"`},

		// The numbers of an unknown library, and those of entries, mean something else.
		{model.UnknownSystem, "received message type=4 from=2 to=1", "received message type=4 from=2 to=1"},
		{model.EtcdRaft, "applied entry type=1 index=4 vote=0", "applied entry type=1 index=4 vote=0"},
	} {
		if got := screen.QuoteIn(&model.Group{Library: c.library}, model.Quote{Text: c.line}, "").Text; got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.line, got, c.want)
		}
	}
}

func TestTidyMessageOfRaftRs(t *testing.T) {
	const text = "created message node=2 raft=Message { msg_type: MsgAppendResponse, from: 2, to: 1, term: 2, log_term: 0, index: 4, " +
		"entries: 0, commit: 0, reject: true, reject_hint: 3 }"
	const want = "created message node=2 raft=2->1 MsgAppendResponse term=2 index=4 reject=true reject_hint=3"
	if got := screen.TidyMessage(model.RaftRs, text); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
