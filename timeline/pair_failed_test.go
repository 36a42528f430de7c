package timeline

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestResendAfterFailure(t *testing.T) {
	const sent, failed, received = model.Sent, model.SendFailed, model.Received
	for name, c := range map[string]struct {
		kinds []model.Kind
		want  []int32
	}{
		"only the resend arrives":   {[]model.Kind{sent, received, sent, failed, sent, failed, sent, received}, []int32{0, -1, -1, 1}},
		"only the response is lost": {[]model.Kind{sent, received, failed, sent, received}, []int32{0, 1}},
	} {
		store := New()
		add := store.Open("trace.log", 0)
		for i, kind := range c.kinds {
			e := model.Event{Kind: kind, Node: 1, Time: model.Stamp(1e18 + i*1001), Pos: model.Position{Line: int64(i + 1)},
				Set:     model.HasType | model.HasFrom | model.HasTo | model.HasTerm | model.HasIndex,
				Message: model.Message{Type: model.MsgApp, From: 1, To: 2, Term: 1}}
			if kind == received {
				e.Node = 2
			}
			add(&e)
		}
		got := store.Finish(nil).Build("")[0].Pair(Channel{From: 1, To: 2, Type: model.MsgApp}).ReceiveOf
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the sends have the receives %v, want %v", name, got, c.want)
		}
	}
}
