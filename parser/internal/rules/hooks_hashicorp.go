package rules

import (
	"bytes"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readHashicorpNodes extracts node identifiers from the fields and captures.
func readHashicorpNodes(l *line) bool {
	for _, f := range l.Fields {
		switch string(f.Key) {
		case "follower", "node":
			l.readOwnAddress(f.Value)
		case "leader":
			if ascii.HasPrefix(f.Value, "Node at ") {
				l.readOwnAddress(f.Value)
			} else if l.ev.Symptom.Sign == model.RoleTaken { // 1.1 and 1.2
				l.readServer(f.Value)
			}
		case "peer", "target":
			l.readServer(f.Value)
		case "server-id", "server-addr", "address", "last-leader-id", "last-leader-addr", "last-leader":
			l.fill("peer", f.Value)
		case "leader-id", "leader-address":
			if l.ev.Symptom.Sign == model.RoleTaken {
				l.fill("peer", f.Value)
			}
		case "servers":
			l.readServers(f.Value)
		}
	}

	for _, c := range l.captures {
		switch c.Name {
		case "server":
			l.readServer(c.Value)
		case "servers":
			l.readServers(c.Value)
		}
	}

	// Put the ID before the address, since it is the better identifier.
	if y := l.ev.Symptom; len(y.Peer) == 2 && strings.Contains(y.Peer[0], ":") && !strings.Contains(y.Peer[1], ":") {
		y.Peer[0], y.Peer[1] = y.Peer[1], y.Peer[0]
	}
	return true
}

// readOwnAddress reads "Node at 10.0.0.1:8300 [Follower]".
func (l *line) readOwnAddress(s []byte) {
	if rest, ok := bytes.CutPrefix(s, []byte("Node at ")); ok {
		addr, _, _ := bytes.Cut(rest, []byte(" "))
		l.fill("self", addr)
	}
}

// readServer reads a server as a Go struct, as JSON, or as a single identifier:
//
//	{Voter n2 10.0.0.2:8300}
//	{"Suffrage":0,"ID":"n2","Address":"10.0.0.2:8300"}
func (l *line) readServer(s []byte) {
	if len(s) == 0 || s[0] != '{' {
		l.fill("peer", s)
		return
	}

	if len(s) > 1 && s[1] == '"' {
		v := gjson.ParseBytes(s)
		l.fill("peer", []byte(v.Get("ID").String()))
		l.fill("peer", []byte(v.Get("Address").String()))
		return
	}

	for i, w := range bytes.Fields(bytes.Trim(s, "{}")) {
		if i > 0 { // skip Voter, Nonvoter or Staging
			l.fill("peer", w)
		}
	}
}

// readServers reads a configuration:
//
//	[{Suffrage:Voter ID:n1 Address:10.0.0.1:8300} {Suffrage:Nonvoter ID:n2 Address:10.0.0.2:8300}]
func (l *line) readServers(s []byte) {
	for len(s) > 0 {
		open := bytes.IndexByte(s, '{')
		if open < 0 {
			return
		}

		s = s[open+1:]
		end := bytes.IndexByte(s, '}')
		if end < 0 {
			return
		}

		var id, addr []byte
		learner := false
		words := bytes.Fields(s[:end])
		if len(words) == 3 && !ascii.HasPrefix(words[0], "Suffrage:") { // {Voter n1 10.0.0.1:8300}
			id, addr, learner = words[1], words[2], string(words[0]) != "Voter"
		}

		for _, w := range words {
			switch {
			case ascii.HasPrefix(w, "ID:"):
				id = w[len("ID:"):]
			case ascii.HasPrefix(w, "Address:"):
				addr = w[len("Address:"):]
			case ascii.HasPrefix(w, "Suffrage:"):
				learner = string(w) != "Suffrage:Voter"
			}
		}

		l.member(learner, id, addr)
		s = s[end+1:]
	}
}

// readOldPeers reads the addresses of all members.
func readOldPeers(l *line) bool {
	for w := range bytes.FieldsSeq(l.get("peers")) {
		l.member(false, w)
	}
	return true
}
