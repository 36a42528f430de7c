package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readRedisMessage makes an event of a message:
//
//	1 --> 2, sent appendentries_req lead:1, id:901, t:3, pli:41, plt:3, lc:41 ent:1
func readRedisMessage(kind raftdiag.Kind) hook {
	return func(l *line) bool {
		e := l.ev
		if len(e.Symptom.Self) == 0 || len(e.Symptom.Peer) == 0 {
			return true
		}

		self, ok := ascii.ParseUint([]byte(e.Symptom.Self[0]))
		peer, ok2 := ascii.ParseUint([]byte(e.Symptom.Peer[0]))
		if !ok || !ok2 || min(self, peer) == 0 {
			return true
		}

		m := raftdiag.Event{Kind: kind, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: raftdiag.NodeID(self)}
		m.From, m.To = raftdiag.NodeID(self), raftdiag.NodeID(peer)
		if kind == raftdiag.Received {
			m.From, m.To = m.To, m.From
		}

		m.Set = raftdiag.HasFrom | raftdiag.HasTo
		value := func(key string) (uint64, bool) {
			for _, w := range bytes.FieldsFunc([]byte(e.Text), func(r rune) bool { return r == ' ' || r == ',' }) {
				if v, ok := bytes.CutPrefix(w, []byte(key)); ok {
					n, ok := ascii.ParseUint(v)
					return n, ok
				}
			}
			return 0, false
		}

		take := func(key string, bit raftdiag.Field, to *uint64) bool {
			n, ok := value(key)
			if ok {
				*to, m.Set = n, m.Set|bit
			}
			return ok
		}

		if !take("t:", raftdiag.HasTerm, (*uint64)(&m.Term)) {
			return true
		}

		ok = true
		switch e.Symptom.What {
		case "appendentries_req":
			m.Type = raftdiag.MsgApp
			hasPrev := take("pli:", raftdiag.HasIndex, (*uint64)(&m.Index)) && take("plt:", raftdiag.HasLogTerm, (*uint64)(&m.LogTerm))
			ok = hasPrev && take("lc:", raftdiag.HasCommit, (*uint64)(&m.Commit)) && take("ent:", raftdiag.HasEntries, &m.Entries)
		case "appendentries_resp":
			m.Type = raftdiag.MsgAppResp
			success, known := value("s:")
			m.Reject = success == 0
			m.Set |= raftdiag.HasReject
			if m.Reject {
				ok = known && take("ci:", raftdiag.HasHint, (*uint64)(&m.Hint))
			} else {
				ok = known && take("ci:", raftdiag.HasIndex, (*uint64)(&m.Index))
			}
		case "requestvote_req":
			m.Type = raftdiag.MsgVote
			if pre, _ := value("pv:"); pre == 1 {
				m.Type = raftdiag.MsgPreVote
			}
			ok = take("lli:", raftdiag.HasIndex, (*uint64)(&m.Index)) && take("llt:", raftdiag.HasLogTerm, (*uint64)(&m.LogTerm))
		case "requestvote_resp":
			m.Type = raftdiag.MsgVoteResp
			if pre, _ := value("pv:"); pre == 1 {
				m.Type = raftdiag.MsgPreVoteResp
			}
			granted, known := value("vg:")
			m.Reject, ok = granted == 0, known
			m.Set |= raftdiag.HasReject
		case "snapshot_req":
			m.Type = raftdiag.MsgSnap
			ok = take("si:", raftdiag.HasSnapshot, (*uint64)(&m.Snapshot))
		default:
			return true
		}

		if !ok {
			return true
		}

		m.Set |= raftdiag.HasType
		*e = m
		return true
	}
}
