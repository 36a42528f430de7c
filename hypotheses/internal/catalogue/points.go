package catalogue

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Hypothesis is one place at which a proposal can die.
type Hypothesis struct {
	ID     string // H1 to H5, or empty
	Name   string
	Title  string
	Doc    string
	Needs  []raftdiag.Kind // kinds of events without which it cannot be decided
	Lines  []string        // the same in the words of a log
	Gates  []timeline.Gate // the gates before which a proposal stops
	Remedy string
	Ask    string
}

// Points lists the failure points in the order of the gates.
var Points = []*Hypothesis{
	ProposalDropped, NoLeader, NoBroadcast, NoDelivery, NoResponse, NoQuorum, NoCommitAdvance, ApplyStalled,
}

// PointAt returns the failure point of a proposal that stops before gate g, from Sent on.
func PointAt(g timeline.Gate) *Hypothesis {
	for _, h := range []*Hypothesis{NoBroadcast, NoDelivery, NoResponse, NoQuorum, NoCommitAdvance, ApplyStalled} {
		for _, own := range h.Gates {
			if own == g {
				return h
			}
		}
	}
	return nil
}

// ProposalDropped is the failure point at which the proposal is refused or lost before it gets an index.
var ProposalDropped = &Hypothesis{
	Name:  "proposal-dropped",
	Title: "the proposal is refused or lost before it gets an index",
	Doc: "A node takes a proposal and it does not become an entry of the leader's log: the node does not forward it, the forwarded MsgProp does not arrive, or the leader refuses it. " +
		"Proposals that are refused because nobody leads belong to no-leader; those refused because the uncommitted log is full belong to what keeps it from committing.",
	Needs:  []raftdiag.Kind{raftdiag.Proposing, raftdiag.ProposalDropped},
	Lines:  []string{"the proposal where it is made (Proposing entry of N bytes, Proposed entry at index N)", "its refusal, with the reason", "MsgProp, sent and received"},
	Gates:  []timeline.Gate{timeline.Forwarded, timeline.Proposed},
	Remedy: "Propose on the leader, and let the client retry: Raft does not resend a proposal.",
	Ask:    "log proposals with their outcome, and MsgProp on both sides",
}

// NoLeader is the failure point at which there is no leader, so nothing can be proposed.
var NoLeader = &Hypothesis{
	Name:  "no-leader",
	Title: "there is no leader, so nothing can be proposed",
	Doc: "So many voters know no leader, campaign after campaign, that none can exist. One node that is cut off and campaigns alone is not this: the others have a leader. " +
		"A leader that steps down over a stuck entry is a consequence of that entry's failure point.",
	Needs:  []raftdiag.Kind{raftdiag.State, raftdiag.Sent},
	Lines:  []string{"role, term and leader of every node (HAS_READY ...: raft_state=, term=, leader=)", "MsgVote and MsgVoteResp, sent and received", "the voters"},
	Gates:  []timeline.Gate{timeline.Proposed},
	Remedy: "Find out who campaigned, who refused and why, and who could have won.",
	Ask:    "log role, term and leader with every Ready, and vote messages both ways, on a majority of the voters",
}

// NoBroadcast is the failure point at which the leader does not send its appends.
var NoBroadcast = &Hypothesis{
	ID:    "H1",
	Name:  "no-broadcast",
	Title: "the leader does not send its appends",
	Doc: "The leader holds the entry and no MsgApp that carries it leaves for the followers that a quorum needs. " +
		"Heartbeats may go on. A raised next proves nothing: in Replicate it rises when the message is made.",
	Needs:  []raftdiag.Kind{raftdiag.Sent},
	Lines:  []string{"the leader's outgoing MsgApp (Outgoing messages ..., Message i: type=MsgAppend)", "Progress rows with matched, next_idx, state and paused", "EXTRACTING with immediate_msgs and entries"},
	Gates:  []timeline.Gate{timeline.Sent},
	Remedy: "Look at the leader between its log and its transport.",
	Ask:    "log the leader's outgoing messages and its Progress rows",
}

// NoDelivery is the failure point at which appends or their responses are sent and do not arrive.
var NoDelivery = &Hypothesis{
	ID:    "H3",
	Name:  "no-delivery",
	Title: "appends or their responses are sent and do not arrive",
	Doc: "The leader's MsgApp leaves and does not arrive, or the follower's MsgAppResp leaves and does not arrive. " +
		"The gate in the report tells the direction: received for requests, heard for responses.",
	Needs:  []raftdiag.Kind{raftdiag.Sent, raftdiag.Received},
	Lines:  []string{"outgoing messages on the sender", "received messages on the receiver", "the transport's errors (Failed to send message to peer ...)"},
	Gates:  []timeline.Gate{timeline.Received, timeline.Heard},
	Remedy: "Repair the link in the direction that the report names.",
	Ask:    "log received messages on the receiver, and the transport's errors on the sender",
}

// NoResponse is the failure point at which followers receive appends and do not respond.
var NoResponse = &Hypothesis{
	ID:    "H2",
	Name:  "no-response",
	Title: "followers receive appends and do not respond",
	Doc: "The follower's log shows the MsgApp arrive, goes on, and shows no MsgAppResp to it, neither accept nor reject. " +
		"From the leader's log alone this looks like a lost answer.",
	Needs:  []raftdiag.Kind{raftdiag.Received, raftdiag.Sent},
	Lines:  []string{"the follower's received messages", "the follower's outgoing messages (persisted messages too)", "the follower's last_index"},
	Gates:  []timeline.Gate{timeline.Answered},
	Remedy: "Look at the follower between the receipt and its own transport.",
	Ask:    "log the follower's outgoing messages, and its Ready loop",
}

// NoQuorum is the failure point at which responses arrive, and no majority has the entry.
var NoQuorum = &Hypothesis{
	ID:    "H4",
	Name:  "no-quorum",
	Title: "responses arrive, and no majority has the entry",
	Doc: "The leader hears answers and match does not cover the entry on a majority of the voters: rejections, answers that cover less, progress that is not kept, " +
		"or so many voters down that no majority can form. Voters are counted by the configuration; learners do not count.",
	Needs:  []raftdiag.Kind{raftdiag.Received, raftdiag.ProgressRow},
	Lines:  []string{"received MsgAppResp on the leader, with index and reject", "Progress rows with matched", "the voters (ConfState, newRaft, switched to configuration)"},
	Gates:  []timeline.Gate{timeline.Matched},
	Remedy: "Bring a majority to match: see the causes.",
	Ask:    "log the voters, and the index and reject of received MsgAppResp",
}

// NoCommitAdvance is the failure point at which a majority has the entry, and the commit index does not advance.
var NoCommitAdvance = &Hypothesis{
	ID:    "H5",
	Name:  "no-commit-advance",
	Title: "a majority has the entry, and the commit index does not advance",
	Doc: "Match covers an entry of the leader's own term on a majority of the voters, and the leader's commit stays below it. " +
		"An entry of an older term waits legally; that is a note, not this.",
	Needs:  []raftdiag.Kind{raftdiag.ProgressRow, raftdiag.LogRow},
	Lines:  []string{"Progress rows with matched, the leader's own too", "the leader's last_index and commit", "the voters"},
	Gates:  []timeline.Gate{timeline.Committed},
	Remedy: "Look at what the leader counts: its own match, the size of its quorum, and what it persists.",
	Ask:    "log the voters, the leader's own Progress row, its last_index and its commit",
}

// ApplyStalled is the failure point at which entries are committed and not applied.
var ApplyStalled = &Hypothesis{
	Name:  "apply-stalled",
	Title: "entries are committed and not applied",
	Doc: "Commit covers the entry and the state machine does not apply it, or applies it and does not tell the client that waits. " +
		"On the leader, or where the client waits, it is a fault; on another node it costs no write.",
	Needs:  []raftdiag.Kind{raftdiag.LogRow, raftdiag.Applied},
	Lines:  []string{"applied beside commit (Raft log ...: committed=, applied=)", "what the state machine applied, and the reply to the client"},
	Gates:  []timeline.Gate{timeline.Applied},
	Remedy: "Look at the state machine and at what wakes the waiting client.",
	Ask:    "log the applied index of the state machine, and the replies to clients",
}
