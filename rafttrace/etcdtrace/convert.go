package etcdtrace

import (
	"go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// ref takes the address of a field that is a T in raft v3.6 and a *T in v3.7, and returns a pointer to the T.
// It lets one module compile against both versions.
func ref[T any](field any) *T {
	if p, ok := field.(**T); ok {
		if *p == nil {
			return new(T)
		}
		return *p
	}
	return field.(*T)
}

func num[F uint64 | *uint64](field F) uint64 { return *ref[uint64](&field) }

// A position identifies a log entry. The zero value is none.
type position struct{ index, term uint64 }

func entryAt[E raftpb.Entry | *raftpb.Entry](entries []E, i int) position {
	e := ref[raftpb.Entry](&entries[i])
	return position{num(e.Index), num(e.Term)}
}

func lastEntry[E raftpb.Entry | *raftpb.Entry](entries []E) position {
	if len(entries) == 0 {
		return position{}
	}
	return entryAt(entries, len(entries)-1)
}

func snapshotEnd(s *raftpb.Snapshot) position {
	meta := ref[raftpb.SnapshotMetadata](&s.Metadata)
	return position{num(meta.Index), num(meta.Term)}
}

type hardState struct{ term, vote, commit uint64 }

func hardStateOf(hs *raftpb.HardState) hardState {
	return hardState{num(hs.Term), num(hs.Vote), num(hs.Commit)}
}

func (h hardState) addTo(b *sink.Batch) *sink.Batch {
	return b.Num("term", h.term).ID("vote", h.vote).Num("commit", h.commit)
}

func header(m *raftpb.Message) sink.Message {
	h := sink.Message{
		Type: ref[raftpb.MessageType](&m.Type).String(), From: num(m.From), To: num(m.To), Term: num(m.Term),
		Index: num(m.Index), LogTerm: num(m.LogTerm), Entries: uint64(len(m.Entries)), Commit: num(m.Commit),
		Reject: *ref[bool](&m.Reject), HasHint: true, Hint: num(m.RejectHint),
	}
	if h.Type == "MsgSnap" && m.Snapshot != nil {
		h.Index = snapshotEnd(m.Snapshot).index
	}
	return h
}

func members(cs *raftpb.ConfState) sink.Members {
	return sink.Members{Voters: cs.Voters, Outgoing: cs.VotersOutgoing, Learners: cs.Learners, LearnersNext: cs.LearnersNext}
}
