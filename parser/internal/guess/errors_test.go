package guess

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

func TestAddFailures(t *testing.T) {
	all := Wanted{OwnFailure: true, Hint: true}
	for _, c := range []struct {
		level  model.Level
		msg    string
		wanted Wanted
		want   []item.Role
	}{
		{model.Warn, "failed to send message to b: connection refused", all, []item.Role{item.PeerFailure, item.OwnFailure, item.Hint}},
		{model.Warn, "proposal failed: no space left on device", all, []item.Role{item.OwnFailure, item.RaftHint}},
		{model.Warn, "proposal failed: no space left on device", Wanted{OwnFailure: true}, []item.Role{item.OwnFailure}},
		{model.Info, "proposal failed", all, []item.Role{item.RaftHint}},
		{model.Debug, "proposal failed", all, nil},
		{model.Error, "proposal failed: context canceled", all, nil},
		{model.Error, "failed to renew lease default/leader", all, nil},
		{model.Error, "cannot render the page", all, []item.Role{item.Hint}},
		{model.Error, "cannot render the page", Wanted{Hint: true, OnlyRaftHint: true}, nil},
	} {
		p := NewReader(item.NewContext())
		p.AddFailures(&envelope.Record{Level: c.level, Msg: []byte(c.msg)}, c.wanted)
		var got []item.Role
		for _, it := range p.Extra {
			got = append(got, it.Role)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s %q with %+v: roles %v, want %v", c.level, c.msg, c.wanted, got, c.want)
		}
	}
}
