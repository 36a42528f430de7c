package item

import (
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag"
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
func FactOf(e *raftdiag.Event) Facts {
	switch e.Kind {
	case raftdiag.Sent, raftdiag.HandedOver:
		return factOfSent(e.Type)
	case raftdiag.Received:
		return factOfSent(e.Type) * ReceivedAppends
	case raftdiag.NoKind:
		return factOfSent(e.Type) | factOfSent(e.Type)*ReceivedAppends
	case raftdiag.Booted:
		return Starts
	case raftdiag.Stopped:
		return Stops
	case raftdiag.Proposing, raftdiag.Proposed:
		return Proposals
	case raftdiag.Replied:
		if e.Has(raftdiag.HasText) {
			return FailedProposals
		}
		return Results
	case raftdiag.ProposalDropped, raftdiag.ProposalTimedOut:
		return FailedProposals
	case raftdiag.ProgressRow:
		return Matches
	case raftdiag.Committed, raftdiag.EntryCommitted:
		return Commits
	case raftdiag.Applied:
		return Applies
	case raftdiag.State, raftdiag.RoleChanged:
		return Roles
	case raftdiag.SendFailed:
		return FailedSends
	case raftdiag.ConfigChanged:
		return Members
	}
	return 0
}

func factOfSent(t raftdiag.MessageType) Facts {
	switch t {
	case raftdiag.MsgApp, raftdiag.MsgHeartbeat, raftdiag.MsgSnap:
		return SentAppends
	case raftdiag.MsgAppResp, raftdiag.MsgHeartbeatResp:
		return SentResponses
	case raftdiag.MsgVote, raftdiag.MsgPreVote:
		return SentVoteRequests
	case raftdiag.MsgVoteResp, raftdiag.MsgPreVoteResp:
		return SentVotes
	}
	return SentOthers
}

// StatedBy returns the facts that a program logs if it logs the documented statement of e. isOfLibrary says that it logs a
// raftpb.Message, and so every type.
func StatedBy(e *raftdiag.Event, isOfLibrary bool) Facts {
	facts := FactOf(e)
	switch {
	case isOfLibrary && e.Kind == raftdiag.Sent:
		facts = SentMessages
	case isOfLibrary:
		facts = ReceivedMessages
	}

	if e.Has(raftdiag.HasCommit) {
		facts |= CommitIndexes
	}
	return facts
}

// Repeats reports whether a guessed event shows a fact that the statements show.
func (s *Shape) Repeats(e *raftdiag.Event, stated Facts) bool {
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
func NodesOf(e *raftdiag.Event) iter.Seq[raftdiag.NodeID] {
	return func(yield func(raftdiag.NodeID) bool) {
		nodes := []raftdiag.NodeID{e.Node, e.From, e.To, e.Peer, e.Lead, e.Vote}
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
func (s *Shape) NeedsVerification(e *raftdiag.Event) bool {
	if s.IsDocumented || s.IsMapped || s.IsVariant {
		return false
	}

	switch e.Kind {
	case raftdiag.Proposing, raftdiag.Proposed, raftdiag.Waiting, raftdiag.ProgressRow, raftdiag.State, raftdiag.LogRow,
		raftdiag.Committed, raftdiag.EntryCommitted, raftdiag.Applied:
		return true
	}
	return s.IsMessage && !s.IsFailure
}
