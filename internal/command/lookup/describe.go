package lookup

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// signSentences describe the lines that raise no condition. A sign's own documentation is written for authors of packs.
var signSentences = map[model.Sign]string{
	model.StartedUp:         "The process, or one of its Raft groups, has started.",
	model.Serving:           "The process is ready to serve clients.",
	model.NamesItself:       "The node reports its own name, ID or address.",
	model.NamesPeer:         "The node reports a peer's name, ID or address.",
	model.TellsSettings:     "The node reports its configuration.",
	model.RoleTaken:         "The node has changed its Raft role.",
	model.LeaderKnown:       "The node has learned which member is the leader.",
	model.VoteGranted:       "The node has voted for a candidate.",
	model.VoteGot:           "The candidate has received a vote.",
	model.HigherTermSeen:    "The node has received a message with a higher term.",
	model.LowerTermIgnored:  "The node has ignored a message from an older term.",
	model.TransferBegun:     "A leadership transfer has started.",
	model.TransferDone:      "A leadership transfer has completed.",
	model.TransferFailed:    "A leadership transfer has failed.",
	model.LinkUp:            "A connection with a peer is working.",
	model.QuotaCleared:      "The space alarm has been cleared.",
	model.LogRecovered:      "The node has loaded its Raft log from disk.",
	model.MemberAdded:       "A member has been added to the cluster.",
	model.MemberRemoved:     "A member has been removed from the cluster.",
	model.MemberPromoted:    "A learner has been promoted to a voter.",
	model.Membership:        "The node reports the current membership.",
	model.MembershipRefused: "A membership change was rejected or has failed.",
	model.SnapshotMade:      "The node has created a snapshot.",
	model.SnapshotSent:      "The leader is sending a snapshot to a follower, or has sent one.",
	model.SnapshotArrived:   "The node is receiving a snapshot from the leader.",
	model.LogConflict:       "The leader's entries replace uncommitted entries in this node's log.",
	model.Maintenance:       "A backup, a defragmentation or an upgrade has finished.",
}

// describeEvent returns the meaning of a line for which no pack has a sentence.
func describeEvent(e *model.Event) string {
	doc := e.Kind.Info().Doc
	if e.Symptom != nil && e.Kind == model.SymptomSeen {
		if sentence, ok := signSentences[e.Symptom.Sign]; ok {
			return sentence
		}
		doc = e.Symptom.Sign.Info().Doc
	}

	if e.Symptom != nil && e.Symptom.Sign == model.NoiseLine || doc == "" {
		return "This is a routine message."
	}

	doc, _, _ = strings.Cut(doc, ";")
	doc, _, _ = strings.Cut(doc, ":")
	return makeSentence(capitalize(doc))
}

// makeSentence ends a clause with a full stop. It keeps the first letter, which may be that of a name such as etcd.
func makeSentence(clause string) string {
	if clause == "" || strings.ContainsAny(clause[len(clause)-1:], ".?!") {
		return clause
	}
	return clause + "."
}
