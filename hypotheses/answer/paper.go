package answer

import "github.com/raftdiag/raftdiag/model"

// IsHandWritten reports whether a group, which may be nil, was checked against the Raft paper, whose words its author knows.
func IsHandWritten(g *model.Group) bool {
	return g != nil && g.Replay != nil && g.Replay.Contract == "" && g.Library == model.UnknownSystem
}
