package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// isOfAtomix demands that a line without a server in front is of the library.
func isOfAtomix(l *line) bool {
	return ascii.HasPrefix(l.Msg, "RaftServer{") || bytes.Contains(l.Logger, []byte("atomix"))
}
