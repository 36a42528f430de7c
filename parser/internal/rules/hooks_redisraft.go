package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readRedisMessage makes an event of a message:
//
//	1 --> 2, sent appendentries_req lead:1, id:901, t:3, pli:41, plt:3, lc:41 ent:1
func readRedisMessage(kind model.Kind) hook {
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

		m := model.Event{Kind: kind, Time: e.Time, Writer: e.Writer, Group: e.Group, Node: model.NodeID(self)}
		m.From, m.To = model.NodeID(self), model.NodeID(peer)
		if kind == model.Received {
			m.From, m.To = m.To, m.From
		}

		m.Set = model.HasFrom | model.HasTo
		value := func(key string) (uint64, bool) {
			for _, w := range bytes.FieldsFunc([]byte(e.Text), func(r rune) bool { return r == ' ' || r == ',' }) {
				if v, ok := bytes.CutPrefix(w, []byte(key)); ok {
					n, ok := ascii.ParseUint(v)
					return n, ok
				}
			}
			return 0, false
		}

		take := func(key string, bit model.Field, to *uint64) bool {
			n, ok := value(key)
			if ok {
				*to, m.Set = n, m.Set|bit
			}
			return ok
		}

		if !take("t:", model.HasTerm, (*uint64)(&m.Term)) {
			return true
		}

		ok = true
		switch e.Symptom.What {
		case "appendentries_req":
			m.Type = model.MsgApp
			hasPrev := take("pli:", model.HasIndex, (*uint64)(&m.Index)) && take("plt:", model.HasLogTerm, (*uint64)(&m.LogTerm))
			ok = hasPrev && take("lc:", model.HasCommit, (*uint64)(&m.Commit)) && take("ent:", model.HasEntries, &m.Entries)
		case "appendentries_resp":
			m.Type = model.MsgAppResp
			success, known := value("s:")
			m.Reject = success == 0
			m.Set |= model.HasReject
			if m.Reject {
				ok = known && take("ci:", model.HasHint, (*uint64)(&m.Hint))
			} else {
				ok = known && take("ci:", model.HasIndex, (*uint64)(&m.Index))
			}
		case "requestvote_req":
			m.Type = model.MsgVote
			if pre, _ := value("pv:"); pre == 1 {
				m.Type = model.MsgPreVote
			}
			ok = take("lli:", model.HasIndex, (*uint64)(&m.Index)) && take("llt:", model.HasLogTerm, (*uint64)(&m.LogTerm))
		case "requestvote_resp":
			m.Type = model.MsgVoteResp
			if pre, _ := value("pv:"); pre == 1 {
				m.Type = model.MsgPreVoteResp
			}
			granted, known := value("vg:")
			m.Reject, ok = granted == 0, known
			m.Set |= model.HasReject
		case "snapshot_req":
			m.Type = model.MsgSnap
			ok = take("si:", model.HasSnapshot, (*uint64)(&m.Snapshot))
		default:
			return true
		}

		if !ok {
			return true
		}

		m.Set |= model.HasType
		*e = m
		return true
	}
}
