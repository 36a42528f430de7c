// Package msgname says what a program calls each type of message. A sentence gets that name when it is made.
package msgname

import (
	"cmp"

	"github.com/raftdiag/raftdiag/model"
)

// Names are those of one program. The zero value has those of etcd's raft.
type Names struct {
	Own           map[string]string // see model.Group.MessageNames
	Library       model.System
	IsHandWritten bool
}

// OfGroup returns the names of a group's program. g may be nil.
func OfGroup(g *model.Group) Names {
	if g == nil {
		return Names{}
	}

	names := Names{Own: g.MessageNames, Library: g.Library}
	if g.Replay != nil {
		names.Library = cmp.Or(model.System(g.Replay.Contract), g.Library)
		names.IsHandWritten = names.Library == model.UnknownSystem
	}
	return names
}

// Of returns the program's own name for a type if its logs have one, and otherwise that of its library or of the Raft paper.
func (n Names) Of(t model.MessageType) string {
	switch {
	case n.Own[t.String()] != "":
		return n.Own[t.String()]
	case n.AreOfPaper():
		return cmp.Or(inPaper[t], t.String())
	case n.Library == model.RaftRs:
		return cmp.Or(inRaftRs[t], t.String())
	}
	return t.String()
}

// AreOfPaper reports whether the program names its messages as the Raft paper does.
func (n Names) AreOfPaper() bool {
	return n.IsHandWritten || n.Own != nil || n.Library == model.HashicorpRaft || n.Library == "openraft"
}

var inPaper = map[model.MessageType]string{
	model.MsgApp:           "AppendEntries",
	model.MsgAppResp:       "AppendEntries reply",
	model.MsgVote:          "RequestVote",
	model.MsgVoteResp:      "RequestVote reply",
	model.MsgPreVote:       "PreVote",
	model.MsgPreVoteResp:   "PreVote reply",
	model.MsgSnap:          "InstallSnapshot",
	model.MsgHeartbeat:     "heartbeat",
	model.MsgHeartbeatResp: "heartbeat reply",
	model.MsgProp:          "proposal",
	model.MsgTimeoutNow:    "TimeoutNow",
}

// inRaftRs has the types that raft-rs spells differently from etcd's raft.
var inRaftRs = map[model.MessageType]string{
	model.MsgApp:           "MsgAppend",
	model.MsgAppResp:       "MsgAppendResponse",
	model.MsgVote:          "MsgRequestVote",
	model.MsgVoteResp:      "MsgRequestVoteResponse",
	model.MsgPreVote:       "MsgRequestPreVote",
	model.MsgPreVoteResp:   "MsgRequestPreVoteResponse",
	model.MsgSnap:          "MsgSnapshot",
	model.MsgHeartbeatResp: "MsgHeartbeatResponse",
	model.MsgProp:          "MsgPropose",
}
