package answer

import "github.com/raftdiag/raftdiag"

// IsHandWritten reports whether a group, which may be nil, was checked against the Raft paper, whose words its author knows.
func IsHandWritten(g *raftdiag.Group) bool {
	return g != nil && g.Replay != nil && g.Replay.Contract == "" && g.Library == raftdiag.UnknownSystem
}

// MessageNames are what a program calls the messages that replicate its log.
type MessageNames struct{ Append, Response, Responses, Snapshot string }

// NameMessages returns the paper's names for a hand-written Raft, and otherwise those of etcd's raft.
func NameMessages(g *raftdiag.Group) MessageNames {
	if IsHandWritten(g) {
		return MessageNames{"AppendEntries", "AppendEntries reply", "replies", "InstallSnapshot"}
	}
	return MessageNames{"MsgApp", "MsgAppResp", "MsgAppResp", "MsgSnap"}
}
