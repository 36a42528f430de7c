package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// isOfAtomix demands that a line without a server in front is of the library.
func isOfAtomix(l *line) bool {
	return ascii.HasPrefix(l.msg, "RaftServer{") || bytes.Contains(l.logger, []byte("atomix"))
}

// readAtomixLeader reads the leader that was not heard, if it was known.
func readAtomixLeader(l *line) bool {
	leader := l.get("leader")
	if _, rest, ok := bytes.Cut(leader, []byte("{id=")); ok {
		leader, _, _ = bytes.Cut(rest, []byte(","))
	}
	if bytes.IndexByte(leader, ' ') < 0 && string(leader) != "null" {
		l.fill("peer", leader)
	}
	return true
}
