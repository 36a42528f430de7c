package answer

import (
	"regexp"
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

func uses(g *model.Group, library model.System) bool {
	return g != nil && (g.Library == library || deref(g.Replay).Contract == string(library))
}

// UsesPaperNames reports whether the program of a group names its messages as the Raft paper does.
func UsesPaperNames(g *model.Group) bool {
	return msgname.OfGroup(g).AreOfPaper()
}

var messageType = regexp.MustCompile(`\bMsg[A-Za-z]+`)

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

func spellAll(texts []string, g *model.Group) []string {
	spelled := make([]string, len(texts))
	for i, text := range texts {
		spelled[i] = spell(text, g)
	}
	return spelled
}

func spellSteps(steps []model.AnswerStep, g *model.Group) []model.AnswerStep {
	spelled := make([]model.AnswerStep, len(steps))
	for i, step := range steps {
		step.Says, step.Run, step.IsFromQuote = spell(step.Says, g), orEmpty(step.Run), false
		spelled[i] = step
	}
	return spelled
}

// spell gives the message types in a sentence the names of the group's library. The judges of logs use those of etcd's raft.
func spell(text string, g *model.Group) string {
	// The first test is only for speed: a report may have thousands of groups.
	if !strings.Contains(text, "Msg") || !uses(g, model.RaftRs) && !UsesPaperNames(g) {
		return text
	}

	return messageType.ReplaceAllStringFunc(text, func(name string) string {
		if t, ok := model.MessageTypeByName(name); ok && name == t.String() {
			return NameMessage(g, t)
		}
		return name
	})
}
