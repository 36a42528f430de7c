package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// readRedpandaPeer reads {id: 0, revision: 7} out of the text: the other node.
func readRedpandaPeer(l *line) bool {
	for _, c := range l.captures {
		if c.Name != "text" {
			continue
		}
		word := c.Value
		if _, rest, ok := bytes.Cut(word, []byte("id: ")); ok {
			word = bytes.TrimPrefix(rest, []byte("{")) // {0} up to Redpanda 22
		}
		if _, n := ascii.ReadUint(word); n > 0 {
			l.fill("peer", word[:n])
		}
	}

	l.replaceText(l.get("err"))
	return true
}
