package rules

import (
	"bytes"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// readDLedgerVote reads a vote response. A node's response to itself is noise.
func readDLedgerVote(l *line) bool {
	v := gjson.ParseBytes(l.get("vote"))
	if v.Get("remoteId").String() == v.Get("localId").String() {
		l.ev.Symptom.Sign = model.NoiseLine
		return true
	}

	l.fill("peer", []byte(v.Get("remoteId").String()))
	l.fill("term", []byte(v.Get("term").Raw))
	l.ev.Group = l.p.Names.String([]byte(v.Get("group").String()))
	if result := v.Get("voteResult").String(); result != "ACCEPT" {
		l.ev.Symptom.Sign = model.VoteDenied
		l.fill("text", []byte(result))
	}
	return true
}

// readDLedgerInfo reads group=orders,term=9,code=200,local=n1,remote=n2,leader=n1.
func readDLedgerInfo(l *line) bool {
	for w := range bytes.SplitSeq(l.get("info"), []byte(",")) {
		key, value, _ := bytes.Cut(w, []byte("="))
		if string(value) == "null" {
			continue
		}
		switch string(key) {
		case "group":
			l.ev.Group = l.p.Names.String(value)
		case "local":
			l.fill("self", value)
		case "remote":
			l.fill("peer", value)
		}
	}
	return true
}
