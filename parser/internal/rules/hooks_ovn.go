package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
)

// readOVSAddresses reads a peer's listening address, and the source address of its connection, which links the lines about
// that connection.
func readOVSAddresses(l *line) bool {
	for i, c := range l.captures {
		if c.Name == "conn" { // after an unknown prefix, the capture includes the log header
			l.captures[i].Value = c.Value[bytes.LastIndexByte(c.Value, '|')+1:]
		}
	}

	for _, name := range [...]string{"addr", "conn"} {
		if w := l.get(name); w != nil && l.ev.Symptom.Sign == model.NamesPeer || name == "addr" {
			l.fill("peer", withoutTransport(w))
		}
	}
	return true
}
