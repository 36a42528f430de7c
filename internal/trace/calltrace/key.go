package calltrace

import "github.com/raftdiag/raftdiag/model"

// A hasher computes the key by which a message that one node steps is matched with one that another has created.
type hasher uint64

func (h *hasher) add(values ...uint64) {
	sum := uint64(*h)
	for _, n := range values {
		sum = (sum ^ sum>>29 + n + 1) * 0x9e3779b97f4a7c15
	}
	*h = hasher(sum)
}

func (h *hasher) addIDs(ids []model.NodeID) {
	for _, id := range ids {
		h.add(uint64(id))
	}
	h.add(uint64(len(ids)))
}

// hashFields returns the key of a message. It leaves out the data of a snapshot, which a program may send separately.
func (m *Message) hashFields() uint64 {
	var h hasher
	h.add(uint64(m.Type), uint64(m.From), uint64(m.To), uint64(m.Term), uint64(m.LogTerm), uint64(m.Index), uint64(m.Commit),
		uint64(m.CommitTerm), bitIf(m.Reject, 1), uint64(m.Hint), m.Context)

	for _, e := range m.Log {
		h.add(uint64(e.Index), uint64(e.Term), uint64(e.Type), e.Data, e.Context)
	}
	h.add(uint64(len(m.Log)))

	if s := m.Metadata; s != nil {
		h.add(uint64(s.Index), uint64(s.Term))
		h.addIDs(s.Conf.Voters)
		h.addIDs(s.Conf.Learners)
		h.addIDs(s.Conf.Outgoing)
	}
	return uint64(h)
}

// hashRPC returns the key of a message of hashicorp/raft, from the fields that both ends know.
func (m *Message) hashRPC() uint64 {
	var h hasher
	h.add(uint64(m.Type), uint64(m.From), uint64(m.To), uint64(m.Term), uint64(m.Index), uint64(m.Commit), m.Context)
	for _, e := range m.Log {
		h.add(e.Data)
	}
	return uint64(h)
}
