package timeline

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag"
)

func TestResendAfterFailure(t *testing.T) {
	const sent, failed, received = raftdiag.Sent, raftdiag.SendFailed, raftdiag.Received
	for name, c := range map[string]struct {
		kinds []raftdiag.Kind
		want  []int32
	}{
		"only the resend arrives":   {[]raftdiag.Kind{sent, received, sent, failed, sent, failed, sent, received}, []int32{0, -1, -1, 1}},
		"only the response is lost": {[]raftdiag.Kind{sent, received, failed, sent, received}, []int32{0, 1}},
	} {
		store := New()
		add := store.Open("trace.log", 0)
		for i, kind := range c.kinds {
			e := raftdiag.Event{Kind: kind, Node: 1, Time: raftdiag.Stamp(1e18 + i*1001), Pos: raftdiag.Position{Line: int64(i + 1)},
				Set:     raftdiag.HasType | raftdiag.HasFrom | raftdiag.HasTo | raftdiag.HasTerm | raftdiag.HasIndex,
				Message: raftdiag.Message{Type: raftdiag.MsgApp, From: 1, To: 2, Term: 1}}
			if kind == received {
				e.Node = 2
			}
			add(&e)
		}
		got := store.Finish(nil).Build("")[0].Pair(Channel{From: 1, To: 2, Type: raftdiag.MsgApp}).ReceiveOf
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: the sends have the receives %v, want %v", name, got, c.want)
		}
	}
}
