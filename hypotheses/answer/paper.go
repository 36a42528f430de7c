package answer

import (
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
)

// IsHandWritten reports whether a group, which may be nil, was checked against the Raft paper, whose words its author knows.
func IsHandWritten(g *model.Group) bool {
	return msgname.OfGroup(g).IsHandWritten
}
