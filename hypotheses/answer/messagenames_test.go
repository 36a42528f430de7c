package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestSpellMessages(t *testing.T) {
	const etcd, raftRs = "Log MsgApp and MsgAppResp, not MsgHeartbeat.", "Log MsgAppend and MsgAppendResponse, not MsgHeartbeat."
	const paper = "Log AppendEntries and AppendEntries reply, not heartbeat."

	for library, want := range map[model.System]string{model.EtcdRaft: etcd, model.RaftRs: raftRs,
		model.HashicorpRaft: paper, "openraft": paper} {
		steps := []model.AnswerStep{{Says: etcd}}
		a := &model.Answer{Unknown: []string{etcd}, Steps: steps}
		Conclude(a, &model.Group{Library: library}, Subject{Topic: Undecided, Says: etcd})
		for range 2 { // an answer may be decided again
			SpellMessages(a, &model.Group{Library: library})
		}

		if a.Headline != want || a.Unknown[0] != want || a.Steps[0].Says != want || steps[0].Says != etcd {
			t.Errorf("%s: got %+v, want %q", library, a, want)
		}
	}
}
