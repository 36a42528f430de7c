package rules

import (
	"bytes"
	"slices"
	"strings"
)

// readNebulaCandidate reads the address of the node that asks for votes.
func readNebulaCandidate(l *line) bool {
	l.fill("self", bytes.Join([][]byte{bytes.TrimRight(l.get("ip"), ","), l.get("port")}, []byte(":")))
	return true
}

// readNebulaGroup names the group by its space and part, and takes the quotes off a peer: "10.7.0.5":9780.
func readNebulaGroup(l *line) bool {
	l.ev.Group = l.p.Names.String(slices.Concat([]byte("space-"), l.get("space"), []byte("-part-"), l.get("part")))
	for i, w := range l.ev.Symptom.Peer {
		l.ev.Symptom.Peer[i] = strings.ReplaceAll(w, `"`, "")
	}
	return true
}
