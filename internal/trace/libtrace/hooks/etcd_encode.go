//go:build ignore

package hooks

import (
	"strconv"
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"
)

// offer encodes a Ready before the program gets it and may change it.
func (t *raftdiagTracer) offer(rd *Ready) {
	t.follower.offer(rd)

	w := raftdiagWork{}
	b := t.appendMessages(t.offered.fields[:0], rd.Messages, &w)

	if !IsEmptySnap(rd.Snapshot) {
		b = b.key("snapshot").snapshot(rd.Snapshot)
		w.lastIndex = rd.Snapshot.GetMetadata().GetIndex()
	}
	if n := len(rd.Entries); n > 0 {
		b = b.key("entries").entries(rd.Entries)
		w.lastIndex = rd.Entries[n-1].GetIndex()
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

// appendMessages writes the two lists that raft-rs has: the messages that may be sent at once, and those that wait for the disk.
func (t *raftdiagTracer) appendMessages(b raftdiagJSON, messages []*pb.Message, w *raftdiagWork) raftdiagJSON {
	b = b.key("messages").raw("[")
	var persisted raftdiagJSON
	for _, m := range messages {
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
	return b
}

func (t *raftdiagTracer) appendProgress(b raftdiagJSON) raftdiagJSON {
	r := t.r
	all := r.trk.Progress
	ids := make([]uint64, 0, 8) // most clusters need no allocation
	for id := range all {
		ids = append(ids, id)
	}
	raftdiagSort(ids)

	isProbing := false
	b = b.key("progress").raw("[")
	for _, id := range ids {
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

// raftdiagSort sorts by insertion. The lists are short, and package sort would allocate for each Ready.
func raftdiagSort(ids []uint64) {
	for i := 1; i < len(ids); i++ {
		for j := i; j > 0 && ids[j] < ids[j-1]; j-- {
			ids[j], ids[j-1] = ids[j-1], ids[j]
		}
	}
}

// raftdiagAbsent stands for the fields that only raft-rs has: the context of an entry, and the commit term of a message.
const raftdiagAbsent = 0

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
		b = b.tuple(e.GetIndex(), e.GetTerm(), uint64(e.GetType()), raftdiagHash(e.GetData()), raftdiagAbsent)
	}
	return b.raw("]")
}

func (b raftdiagJSON) conf(cs *pb.ConfState) raftdiagJSON {
	b = b.comma().raw("[")
	for _, ids := range [][]uint64{cs.GetVoters(), cs.GetLearners(), cs.GetVotersOutgoing()} {
		ids = append([]uint64(nil), ids...) // the library may still use them
		raftdiagSort(ids)
		b = b.tuple(ids...)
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

// message writes a calltrace.Message.
func (b raftdiagJSON) message(m *pb.Message) raftdiagJSON {
	b = b.raw("[").name(raftdiagTypeOf(m), "").items(m.GetFrom(), m.GetTo(), m.GetTerm())
	b = b.items(m.GetLogTerm(), m.GetIndex(), m.GetCommit(), raftdiagAbsent)
	b = b.boolean(m.GetReject()).items(m.GetRejectHint())
	b = b.items(raftdiagHash(m.GetContext())).entries(m.GetEntries())

	if m.GetType() != pb.MsgSnap {
		return b.raw(",null]")
	}
	return b.snapshot(m.GetSnapshot()).raw("]")
}
