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
		found := model.Findings{Symptom: Undecided(etcd, steps...), Limits: []string{etcd}}
		a := new(Source).of(&model.Group{Library: library}, found)

		if a.Headline != want || a.Unknown[0] != want || a.Steps[0].Says != want || steps[0].Says != etcd {
			t.Errorf("%s: got %+v, want %q", library, a, want)
		}
	}
}
