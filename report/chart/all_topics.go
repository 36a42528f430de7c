package chart

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Topics are a set of categories of events: a lost append is both a replication event and an error.
type Topics uint8

// The topics, in the order of [TopicNames].
const (
	ofElections Topics = 1 << iota
	ofReplication
	ofCommits
	ofErrors
	ofNodes
)

// TopicNames lists the names that TopicByName knows.
func TopicNames() []string {
	return []string{"elections", "replication", "commits", "errors", "nodes"}
}

// TopicByName finds a topic by its name.
func TopicByName(name string) (Topics, bool) {
	if name == "trouble" { // the former name of errors
		return ofErrors, true
	}
	k := slices.Index(TopicNames(), name)
	return 1 << max(k, 0), k >= 0
}

// topicsOfKinds has the kinds that are not just about replication.
var topicsOfKinds = map[model.Kind]Topics{
	model.RoleChanged: ofElections, model.State: ofElections | ofCommits, model.HardStateSaved: ofElections | ofCommits,
	model.Committed: ofCommits, model.EntryCommitted: ofCommits, model.Applied: ofCommits, model.Replied: ofCommits,
	model.ProposalTimedOut: ofCommits | ofErrors, model.ApplyFailed: ofCommits | ofErrors,
	model.Booted: ofNodes, model.Stopped: ofNodes, model.ConfigChanged: ofNodes, model.Injected: ofNodes,
	model.Panicked: ofNodes | ofErrors, model.Misconfigured: ofNodes | ofErrors,
	model.ProposalDropped: ofReplication | ofErrors, model.StorageFailed: ofReplication | ofErrors,
	model.SendFailed: ofReplication | ofErrors, model.StepFailed: ofReplication | ofErrors,
	model.Slow: ofErrors, model.Garbled: ofErrors, model.RuleBroken: ofErrors,
}

func topicsOfRow(r *row) Topics {
	e := &r.event
	topics := cmp.Or(topicsOfKinds[e.Kind], ofReplication)
	if isVote(e) || e.Type == model.MsgTimeoutNow || e.Type == model.MsgTransferLeader {
		topics = topics&ofErrors | ofElections
	}
	if r.IsLost || r.isNotSent {
		topics |= ofErrors
	}
	return topics
}

// signTopics gives the topics of signs beyond those implied by their Mood.
var signTopics = map[model.Sign]Topics{
	model.QuorumLost: ofElections, model.NoLeaderKnown: ofElections, model.TransferFailed: ofElections,
	model.ContactLost: ofReplication, model.SendDropped: ofReplication, model.AppendSlow: ofReplication,
	model.EntriesLost: ofReplication, model.LogRecovered: ofReplication,
	model.AppendRefused: ofReplication, model.LogConflict: ofReplication,
	model.SnapshotMade: ofReplication, model.SnapshotSent: ofReplication, model.SnapshotSendFailed: ofReplication,
	model.SnapshotArrived: ofReplication, model.SnapshotApplied: ofReplication,
	model.ApplySlow: ofCommits, model.ApplyBroken: ofCommits, model.ApplyBehind: ofCommits,
	model.CommitStuck: ofCommits, model.RequestFailed: ofCommits,
	model.Died: ofNodes, model.SelfRemoved: ofNodes, model.MembershipRefused: ofNodes,
	model.JoinFailed: ofNodes, model.IDConflict: ofNodes,
}

func topicsOfSaying(s *model.Saying) Topics {
	var t Topics
	if s.Event.Symptom != nil {
		t = signTopics[s.Event.Symptom.Sign]
	}

	switch s.Mood {
	case model.Ruling:
		t |= ofElections
	case model.Ailing:
		t |= ofErrors
	}
	return cmp.Or(t, ofNodes)
}
