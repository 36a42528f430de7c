package screen

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

func TestHeldMessageIsNotCalledSent(t *testing.T) {
	const event = `{"msg":"raft","node":"1","kind":"sent","type":"MsgApp","from":"1","to":"2"}`
	for _, c := range []struct{ text, caption, want string }{
		{event, answer.HeldCaption, "created MsgApp 1->2"},
		{event, "the leader's append", "sent MsgApp 1->2"},
		{"sent an append to node 2", answer.HeldCaption, "sent an append to node 2"},
	} {
		if got := Quote(model.Quote{Text: c.text, Says: c.caption}, "").Text; got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
