package msgname

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestNameOfResponse(t *testing.T) {
	for want, g := range map[string]*model.Group{
		"MsgAppResp":          nil,
		"MsgAppendResponse":   {Replay: &model.Replay{Contract: string(model.RaftRs)}},
		"AppendEntries reply": {Replay: &model.Replay{}},
		"LogResponse":         {MessageNames: map[string]string{"MsgAppResp": "LogResponse"}},
	} {
		if got := OfGroup(g).Of(model.MsgAppResp); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
