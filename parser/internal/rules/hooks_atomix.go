package rules

import (
	"bytes"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// isOfAtomix accepts a line only if it has a RaftServer prefix or an Atomix logger.
func isOfAtomix(l *line) bool {
	return ascii.HasPrefix(l.Msg, "RaftServer{") || bytes.Contains(l.Logger, []byte("atomix"))
}
