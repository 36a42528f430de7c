package item

import (
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Facts is a set of the things that a log can show. If a documented statement shows one, no other line of the program supplies it.
type Facts uint32

// The facts. Appends include heartbeats and snapshots.
const (
	SentAppends Facts = 1 << iota
	SentResponses
	SentVoteRequests
	SentVotes
	SentOthers // such as forwarded proposals
	ReceivedAppends
	ReceivedResponses
	ReceivedVoteRequests
	ReceivedVotes
	ReceivedOthers

	Starts
	Stops
	Proposals
	Results // of proposals
	FailedProposals
	Matches
	Commits
	CommitIndexes // also those in messages
	Applies
	Roles
	FailedSends
	Members

	SentMessages     = ReceivedAppends - 1
	ReceivedMessages = SentMessages * ReceivedAppends
	Messages         = SentMessages | ReceivedMessages
)

// FactOf returns the main fact that an event shows, or 0. A message without a direction may be either of two.
func FactOf(e *model.Event) Facts {
	switch e.Kind {
	case model.Sent, model.HandedOver:
		return factOfSent(e.Type)
	case model.Received:
		return factOfSent(e.Type) * ReceivedAppends
	case model.NoKind:
		return factOfSent(e.Type) | factOfSent(e.Type)*ReceivedAppends
	case model.Booted:
		return Starts
	case model.Stopped:
		return Stops
	case model.Proposing, model.Proposed:
		return Proposals
	case model.Replied:
		if e.Has(model.HasText) {
			return FailedProposals
		}
		return Results
	case model.ProposalDropped, model.ProposalTimedOut:
		return FailedProposals
	case model.ProgressRow:
		return Matches
	case model.Committed, model.EntryCommitted:
		return Commits
	case model.Applied:
		return Applies
	case model.State, model.RoleChanged:
		return Roles
	case model.SendFailed:
		return FailedSends
	case model.ConfigChanged:
		return Members
	}
	return 0
}

func factOfSent(t model.MessageType) Facts {
	switch t {
	case model.MsgApp, model.MsgHeartbeat, model.MsgSnap:
		return SentAppends
	case model.MsgAppResp, model.MsgHeartbeatResp:
		return SentResponses
	case model.MsgVote, model.MsgPreVote:
		return SentVoteRequests
	case model.MsgVoteResp, model.MsgPreVoteResp:
		return SentVotes
	}
	return SentOthers
}

// StatedBy returns the facts that a program logs if it logs the documented statement of e. isOfLibrary says that it logs a
// raftpb.Message, and so every type.
func StatedBy(e *model.Event, isOfLibrary bool) Facts {
	facts := FactOf(e)
	switch {
	case isOfLibrary && e.Kind == model.Sent:
		facts = SentMessages
	case isOfLibrary:
		facts = ReceivedMessages
	}

	if isAtLibrary := e.Kind == model.Created || e.Kind == model.Stepped; e.Has(model.HasCommit) && !isAtLibrary {
		facts |= CommitIndexes
	}
	return facts
}

// Repeats reports whether a guessed event shows a fact that the statements show.
func (s *Shape) Repeats(e *model.Event, stated Facts) bool {
	fact := FactOf(e)
	switch {
	case s.IsDocumented, s.IsMapped, s.IsVariant && s.IsMessage:
		return false
	case s.IsFailure:
		fact = FailedSends
	case fact == Commits && !s.IsVariant:
		fact = CommitIndexes
	}
	return fact != 0 && stated&fact == fact
}

// NodesOf yields the nodes that an event names.
func NodesOf(e *model.Event) iter.Seq[model.NodeID] {
	return func(yield func(model.NodeID) bool) {
		nodes := []model.NodeID{e.Node, e.From, e.To, e.Peer, e.Lead, e.Vote}
		if e.Config != nil {
			nodes = slices.Concat(nodes, e.Config.Voters, e.Config.VotersOutgoing, e.Config.Learners)
		}

		for _, n := range nodes {
			if n != 0 && !yield(n) {
				return
			}
		}
	}
}

// NeedsVerification reports whether a guessed event counts beside statements only if those bear it out. No count can verify an
// error, a start or a stop.
func (s *Shape) NeedsVerification(e *model.Event) bool {
	if s.IsDocumented || s.IsMapped || s.IsVariant {
		return false
	}

	switch e.Kind {
	case model.Proposing, model.Proposed, model.Waiting, model.ProgressRow, model.State, model.LogRow,
		model.Committed, model.EntryCommitted, model.Applied:
		return true
	}
	return s.IsMessage && !s.IsFailure
}
