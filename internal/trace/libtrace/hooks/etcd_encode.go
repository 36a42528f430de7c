//go:build ignore

package hooks

import (
	"sort"
	"strconv"
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"
)

// offer encodes a Ready before the program gets it and may change it.
func (t *raftdiagTracer) offer(rd *Ready) {
	t.follower.offer(rd)

	w := raftdiagWork{}
	b := t.offered.fields[:0].key("messages").raw("[")
	var persisted raftdiagJSON
	for _, m := range rd.Messages {
		switch raftdiagTypeOf(m) {
		case "MsgStorageApply":
		case "MsgStorageAppend":
			for _, response := range m.GetResponses() {
				if response.GetTo() != t.id {
					persisted = persisted.comma().message(response)
				} else if t.opOf(response) == "persisted" {
					w.response = &[3]uint64{response.GetTerm(), response.GetIndex(), response.GetLogTerm()}
				}
			}
		case "MsgAppResp", "MsgVoteResp", "MsgPreVoteResp": // these must wait until the Ready is durable
			persisted = persisted.comma().message(m)
		default:
			b = b.comma().message(m)
		}
	}
	b = b.raw("]")
	if persisted != nil {
		b = append(b.key("persisted_messages").raw("["), persisted...).raw("]")
	}
	if !IsEmptySnap(rd.Snapshot) {
		b, w.last = b.key("snapshot").snapshot(rd.Snapshot), rd.Snapshot.GetMetadata().GetIndex()
	}
	if n := len(rd.Entries); n > 0 {
		b, w.last = b.key("entries").entries(rd.Entries), rd.Entries[n-1].GetIndex()
	}
	if len(rd.CommittedEntries) > 0 {
		b = b.key("committed_entries").entries(rd.CommittedEntries)
	}
	if h := rd.HardState; !IsEmptyHardState(h) {
		b = b.key("hard_state").tuple(h.GetTerm(), h.GetVote(), h.GetCommit())
	}
	if len(rd.ReadStates) > 0 {
		b = b.key("read_states").raw("[")
		for _, s := range rd.ReadStates {
			b = b.items(s.Index)
		}
		b = b.raw("]")
	}
	if t.r.state == StateLeader {
		b = t.appendProgress(b)
	}
	w.fields = b
	t.offered = w
}

func (t *raftdiagTracer) appendProgress(b raftdiagJSON) raftdiagJSON {
	r := t.r
	all, isProbing := r.trk.Progress, false
	var ids []uint64
	for id := range all {
		ids = append(ids, id)
	}

	b = b.key("progress").raw("[")
	for _, id := range raftdiagSorted(ids) {
		p := all[id]
		state := strings.TrimPrefix(p.State.String(), "Progress")
		isProbing = isProbing || state == "StateProbe" && id != t.id
		b = b.comma().raw("[").items(id, p.Match, p.Next).name(state, "State").boolean(p.IsPaused()).raw("]")
	}

	b = b.raw("]")
	if isProbing { // the peer may need compacted entries
		if first, _, _, ok := t.readLog(0); ok {
			b = b.num("first", first)
		}
	}
	return b
}

func raftdiagTypeOf(m *pb.Message) string { return pb.MessageType_name[int32(m.GetType())] }

func raftdiagSorted(ids []uint64) []uint64 {
	ids = append([]uint64(nil), ids...)
	sort.Slice(ids, func(i, j int) bool { return ids[i] < ids[j] })
	return ids
}

func (b raftdiagJSON) items(numbers ...uint64) raftdiagJSON {
	for _, n := range numbers {
		b = b.comma().uint(n)
	}
	return b
}

func (b raftdiagJSON) tuple(numbers ...uint64) raftdiagJSON {
	return b.comma().raw("[").items(numbers...).raw("]")
}
func (b raftdiagJSON) boolean(v bool) raftdiagJSON { return strconv.AppendBool(b.comma(), v) }

func (b raftdiagJSON) name(s, prefix string) raftdiagJSON {
	return b.comma().raw(`"`).raw(strings.TrimPrefix(s, prefix)).raw(`"`)
}

func (b raftdiagJSON) entries(entries []*pb.Entry) raftdiagJSON {
	b = b.comma().raw("[")
	for _, e := range entries {
		b = b.tuple(e.GetIndex(), e.GetTerm(), uint64(e.GetType()), raftdiagHash(e.GetData()), 0)
	}
	return b.raw("]")
}

func (b raftdiagJSON) conf(cs *pb.ConfState) raftdiagJSON {
	b = b.comma().raw("[")
	for _, ids := range [][]uint64{cs.GetVoters(), cs.GetLearners(), cs.GetVotersOutgoing()} {
		b = b.tuple(raftdiagSorted(ids)...)
	}
	return b.raw("]")
}

// snapshot takes a value or a pointer, as the versions of the library do.
func (b raftdiagJSON) snapshot(v interface{}) raftdiagJSON {
	s, isPointer := v.(*pb.Snapshot)
	if !isPointer {
		value := v.(pb.Snapshot)
		s = &value
	}
	if s == nil || s.GetMetadata().GetIndex() == 0 {
		return b.comma().raw("null")
	}

	meta, data := s.GetMetadata(), s.GetData()
	b = b.comma().raw("[").items(meta.GetIndex(), meta.GetTerm()).conf(meta.GetConfState())
	return b.items(uint64(len(data)), raftdiagHash(data)).raw("]")
}

func (b raftdiagJSON) message(m *pb.Message) raftdiagJSON {
	b = b.raw("[").name(raftdiagTypeOf(m), "").items(m.GetFrom(), m.GetTo(), m.GetTerm(), m.GetLogTerm(), m.GetIndex(), m.GetCommit(), 0)
	b = b.boolean(m.GetReject()).items(m.GetRejectHint(), raftdiagHash(m.GetContext())).entries(m.GetEntries())
	if m.GetType() != pb.MsgSnap {
		return b.raw(",null]")
	}
	return b.snapshot(m.GetSnapshot()).raw("]")
}
