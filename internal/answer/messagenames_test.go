package answer

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

func TestSpellMessages(t *testing.T) {
	const etcd, raftRs = "Log MsgApp and MsgAppResp, not MsgHeartbeat.", "Log MsgAppend and MsgAppendResponse, not MsgHeartbeat."
	const paper = "Log AppendEntries and AppendEntries reply, not heartbeat."

	for library, want := range map[raftdiag.System]string{raftdiag.EtcdRaft: etcd, raftdiag.RaftRs: raftRs,
		raftdiag.HashicorpRaft: paper, "openraft": paper} {
		steps := []raftdiag.AnswerStep{{Says: etcd}}
		a := &raftdiag.Answer{Unknown: []string{etcd}, Steps: steps}
		Conclude(a, &raftdiag.Group{Library: library}, Subject{Topic: Undecided, Says: etcd})
		for range 2 { // an answer may be decided again
			SpellMessages(a, &raftdiag.Group{Library: library})
		}

		if a.Headline != want || a.Unknown[0] != want || a.Steps[0].Says != want || steps[0].Says != etcd {
			t.Errorf("%s: got %+v, want %q", library, a, want)
		}
	}
}
