package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
)

// readOVSAddresses reads the addresses in a line: one that other servers dial, and that
// from which a connection came, which ties lines about it to one another.
func readOVSAddresses(l *line) bool {
	for i, c := range l.captures {
		if c.Name == "conn" { // behind an unknown prefix, the hole takes the head of the line too
			l.captures[i].Value = c.Value[bytes.LastIndexByte(c.Value, '|')+1:]
		}
	}
	for _, name := range [...]string{"addr", "conn"} {
		if w := l.get(name); w != nil && l.ev.Symptom.Sign == raftdiag.NamesPeer || name == "addr" {
			l.fill("peer", withoutTransport(w))
		}
	}
	return true
}
