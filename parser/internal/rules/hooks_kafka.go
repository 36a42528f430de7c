package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readKafkaState reads epoch= and leader= out of a state. What follows " from "
// is the state before.
func readKafkaState(l *line) bool {
	text, _, _ := bytes.Cut([]byte(l.Msg), []byte(") from "))
	l.ev.Set &^= raftdiag.HasText
	number := func(hole string, keys ...string) {
		for _, key := range keys {
			if at := bytes.Index(text, []byte(key)); at > 0 && !ascii.IsLetter(text[at-1]) {
				if _, w := ascii.ReadUint(text[at+len(key):]); w > 0 {
					l.fill(hole, text[at+len(key):at+len(key)+w])
					return
				}
			}
		}
	}
	number("term", "epoch=")
	if _, after, ok := bytes.Cut(text, []byte("electionTimeoutMs=")); ok { // randomised for this election
		if _, w := ascii.ReadUint(after); w > 0 {
			l.fill("election", append(bytes.Clone(after[:w]), "ms"...))
		}
	}
	if l.ev.Has(raftdiag.HasRole) && l.ev.Role == raftdiag.Follower {
		number("peer", "leader=", "leaderId=")
	}
	return true
}

// readKafkaCandidate reads who asked for a vote.
func readKafkaCandidate(l *line) bool {
	text := []byte(l.ev.Text)
	for _, f := range [...]struct{ key, hole string }{{"candidateId=", "peer"}, {"replicaId=", "peer"}, {"id=", "peer"},
		{"lastOffset=", "index"}, {"lastOffsetEpoch=", "logterm"}} {
		if f.hole == "peer" && len(l.ev.Symptom.Peer) > 0 {
			continue
		}
		if at := bytes.Index(text, []byte(f.key)); at >= 0 {
			if _, w := ascii.ReadUint(text[at+len(f.key):]); w > 0 {
				l.fill(f.hole, text[at+len(f.key):at+len(f.key)+w])
			}
		}
	}
	l.replaceText(l.get("err"))
	l.ev.Symptom.Trouble = raftdiag.NoTrouble
	return true
}

// readKafkaAddress spells host/10.0.0.2:9093 as host:9093.
func readKafkaAddress(l *line) bool {
	text := []byte(l.ev.Text)
	if host, rest, ok := bytes.Cut(text, []byte("/")); ok && len(host) > 0 {
		if colon := bytes.LastIndexByte(rest, ':'); colon >= 0 {
			text = append(bytes.Clone(host), rest[colon:]...)
		}
	}
	l.fill("peer", bytes.TrimLeft(text, "/"))
	l.ev.Set &^= raftdiag.HasText
	return true
}
