package answer

import (
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
)

// NameMessage returns what the program of a group, which may be nil, calls a message type.
func NameMessage(g *model.Group, t model.MessageType) string { return msgname.OfGroup(g).Of(t) }

// NameLine is [NameMessage] for the message of one line, which may say that it responds to a snapshot.
func NameLine(g *model.Group, t model.MessageType, isOfSnapshot bool) string {
	if isOfSnapshot {
		return "InstallSnapshotReply"
	}
	return NameMessage(g, t)
}

// UsesPaperNames reports whether the program of a group names its messages as the Raft paper does.
func UsesPaperNames(g *model.Group) bool {
	return msgname.OfGroup(g).AreOfPaper()
}

// MessageNames are what a program calls the messages that replicate its log.
type MessageNames struct{ Append, Response, Responses, Snapshot string }

// NameMessages returns the names that [NameMessage] gives those messages.
func NameMessages(g *model.Group) MessageNames {
	response := NameMessage(g, model.MsgAppResp)
	names := MessageNames{NameMessage(g, model.MsgApp), response, response, NameMessage(g, model.MsgSnap)}
	if strings.HasSuffix(response, " reply") {
		names.Responses = "replies"
	}
	return names
}
