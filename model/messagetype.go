package model

import "strconv"

// A MessageType is the type of a Raft message, numbered as in raftpb and
// eraftpb.
type MessageType uint8

// The message types of raftpb; eraftpb has the same numbers up to 18.
const (
	MsgHup MessageType = iota
	MsgBeat
	MsgProp
	MsgApp
	MsgAppResp
	MsgVote
	MsgVoteResp
	MsgSnap
	MsgHeartbeat
	MsgHeartbeatResp
	MsgUnreachable
	MsgSnapStatus
	MsgCheckQuorum
	MsgTransferLeader
	MsgTimeoutNow
	MsgReadIndex
	MsgReadIndexResp
	MsgPreVote
	MsgPreVoteResp
	MsgStorageAppend
	MsgStorageAppendResp
	MsgStorageApply
	MsgStorageApplyResp
	MsgForgetLeader
	numMessageTypes
)

var messageNames = [numMessageTypes]string{
	"MsgHup", "MsgBeat", "MsgProp", "MsgApp", "MsgAppResp", "MsgVote", "MsgVoteResp", "MsgSnap",
	"MsgHeartbeat", "MsgHeartbeatResp", "MsgUnreachable", "MsgSnapStatus", "MsgCheckQuorum",
	"MsgTransferLeader", "MsgTimeoutNow", "MsgReadIndex", "MsgReadIndexResp", "MsgPreVote",
	"MsgPreVoteResp", "MsgStorageAppend", "MsgStorageAppendResp", "MsgStorageApply",
	"MsgStorageApplyResp", "MsgForgetLeader",
}

// messageAliases are raft-rs's names where they differ.
var messageAliases = map[string]MessageType{
	"MsgPropose": MsgProp, "MsgAppend": MsgApp, "MsgAppendResponse": MsgAppResp,
	"MsgRequestVote": MsgVote, "MsgRequestVoteResponse": MsgVoteResp, "MsgSnapshot": MsgSnap,
	"MsgHeartbeatResponse": MsgHeartbeatResp, "MsgRequestPreVote": MsgPreVote,
	"MsgRequestPreVoteResponse": MsgPreVoteResp,
}

var messageByName = func() map[string]MessageType {
	m := make(map[string]MessageType, 2*len(messageNames))
	for i, n := range messageNames {
		m[n] = MessageType(i)
	}
	for n, t := range messageAliases {
		m[n] = t
	}
	return m
}()

// String is the type's name in raftpb; an unknown number stays a number.
func (t MessageType) String() string {
	if t < numMessageTypes {
		return messageNames[t]
	}
	return strconv.Itoa(int(t))
}

// MessageTypeByName reads a type by its name in raftpb or eraftpb, or by its
// number.
func MessageTypeByName(s string) (MessageType, bool) {
	switch s { // nearly all messages are of these types, and this is faster than the map
	case "MsgApp":
		return MsgApp, true
	case "MsgAppResp":
		return MsgAppResp, true
	case "MsgHeartbeat":
		return MsgHeartbeat, true
	case "MsgHeartbeatResp":
		return MsgHeartbeatResp, true
	case "MsgProp":
		return MsgProp, true
	}

	if t, ok := messageByName[s]; ok {
		return t, true
	}
	n, err := strconv.ParseUint(s, 10, 8)
	return MessageType(n), err == nil
}

// IsResponse reports whether the type is the response to another message.
func (t MessageType) IsResponse() bool {
	switch t {
	case MsgAppResp, MsgVoteResp, MsgHeartbeatResp, MsgPreVoteResp, MsgReadIndexResp,
		MsgStorageAppendResp, MsgStorageApplyResp:
		return true
	}
	return false
}

// IsNetwork reports whether the type travels between nodes and carries its sender's own term and ID. A forwarded MsgProp
// does not.
func (t MessageType) IsNetwork() bool {
	switch t {
	case MsgApp, MsgAppResp, MsgVote, MsgVoteResp, MsgSnap, MsgHeartbeat, MsgHeartbeatResp, MsgPreVote, MsgPreVoteResp:
		return true
	}
	return false
}
