package stage

import "github.com/raftdiag/raftdiag"

// All has the statements in the order of the manual.
var All = []*Stage{
	Starting, Sending, Received, Proposing, Progress, Committed,
	Proposed, ProposalDone, ProposalFailed, Applied, RoleChanged, SendFailed, MembershipChanged, Stopping,
}

// The statements that decide H1 to H5.
var (
	Starting = &Stage{
		Text: "starting node", Level: Where, Kind: raftdiag.Booted, IsLoose: true,
		Keys:  []Key{Term, LastIndex, Voters, Learners},
		Where: "once, after the stored state is loaded",
		Adds:  "restarts, and the size of the quorum",
	}
	Sending = &Stage{
		Text: "sending message", Level: Where, Kind: raftdiag.Sent,
		Keys: []Key{Peer, MessageType, Term}, Defining: []Key{MessageType},
		Where: "just before the transport; for a reply, where the handler returns it",
		Adds:  "H1 and H2: what each node sends",
	}
	Received = &Stage{
		Text: "received message", Level: Where, Kind: raftdiag.Received,
		Keys: []Key{Peer, MessageType, Term}, Defining: []Key{MessageType},
		Where: "first thing in the handler; for a reply, where the call returns",
		Adds:  "H3: what arrives",
	}
	Proposing = &Stage{
		Text: "proposing", Level: Where, Kind: raftdiag.Proposing,
		Where: "where a client's write arrives",
		Adds:  "H1, which otherwise looks like an idle cluster",
	}
	Progress = &Stage{
		Text: "progress", Level: Where, Kind: raftdiag.ProgressRow,
		Keys: []Key{Peer, Match, Next}, Defining: []Key{Peer, Match},
		Where: "on the leader, after each reply to an append",
		Adds:  "the difference between H4 and H5",
	}
	Committed = &Stage{
		Text: "committed", Level: Where, Kind: raftdiag.Committed,
		Keys: []Key{Commit}, Defining: []Key{Commit},
		Where: "on every node, where its commit index changes",
		Adds:  "commits that no later message carries",
	}
)

// The statements that narrow down the bug.
var (
	Proposed = &Stage{
		Text: "proposed", Level: Why, Kind: raftdiag.Proposed,
		Keys: []Key{Index, Term}, Defining: []Key{Index},
		Where: "where the leader has appended the write",
		Adds:  "the entry of each write",
	}
	ProposalDone = &Stage{
		Text: "proposal done", Level: Why, Kind: raftdiag.Replied, IsLoose: true,
		Keys:  []Key{Index},
		Where: "where the client gets its result",
		Adds:  "clients that still wait",
	}
	ProposalFailed = &Stage{
		Text: "proposal failed", Level: Why, Kind: raftdiag.ProposalDropped,
		Keys:  []Key{Index, Error},
		Where: "where the client gets an error, or its wait times out",
		Adds:  "writes that are refused or time out",
	}
	Applied = &Stage{
		Text: "applied", Level: Why, Kind: raftdiag.Applied, IsLoose: true,
		Keys: []Key{Index}, Defining: []Key{Index},
		Where: "after an entry, a batch or a snapshot is applied",
		Adds:  "a state machine that stalls",
	}
	RoleChanged = &Stage{
		Text: "role changed", Level: Why, Kind: raftdiag.RoleChanged, IsLoose: true,
		Keys: []Key{Role, Term}, Defining: []Key{Role},
		Where: "once the role and the term are both set",
		Adds:  "elections, and leaders that step down",
	}
	SendFailed = &Stage{
		Text: "send failed", Level: Why, Kind: raftdiag.SendFailed,
		Keys:  []Key{Peer, MessageType, Error},
		Where: "where a call or a write to a peer fails",
		Adds:  "the cause of H3, and peers that are down",
	}
	MembershipChanged = &Stage{
		Text: "membership changed", Level: Why, Kind: raftdiag.ConfigChanged, IsLoose: true,
		Keys: []Key{Voters, Learners}, Defining: []Key{Voters},
		Where: "where a configuration takes effect",
		Adds:  "the quorum after members join or leave",
	}
	Stopping = &Stage{
		Text: "stopping node", Level: Why, Kind: raftdiag.Stopped,
		Where: "at a clean shutdown",
		Adds:  "the difference between a shutdown and a crash",
	}
)

// Types has the types of message in the order of the manual.
var Types = []*Type{
	{"AppendEntries", raftdiag.MsgApp, []Key{PrevLogIndex, PrevLogTerm, Entries, Commit}},
	{"AppendEntriesReply", raftdiag.MsgAppResp, []Key{Success, Match}},
	{"RequestVote", raftdiag.MsgVote, []Key{LastLogIndex, LastLogTerm}},
	{"RequestVoteReply", raftdiag.MsgVoteResp, []Key{Granted}},
	{"PreVote", raftdiag.MsgPreVote, []Key{LastLogIndex, LastLogTerm}},
	{"PreVoteReply", raftdiag.MsgPreVoteResp, []Key{Granted}},
	{"InstallSnapshot", raftdiag.MsgSnap, []Key{LastIncludedIndex, LastIncludedTerm}},
	{"InstallSnapshotReply", raftdiag.MsgAppResp, nil}, // as in etcd's raft, which has no type for it
	{"Heartbeat", raftdiag.MsgHeartbeat, nil},
	{"HeartbeatReply", raftdiag.MsgHeartbeatResp, nil},
}

var keys = [NumKeys]struct {
	name string
	form Form
}{
	Node:              {"node", NodeID},
	Group:             {"group", AnyText},
	Peer:              {"peer", NodeID},
	MessageType:       {"type", TypeName},
	Raft:              {"raft", LibraryMessage},
	Term:              {"term", TermNumber},
	PrevLogIndex:      {"prev_log_index", LogIndex},
	PrevLogTerm:       {"prev_log_term", TermNumber},
	Entries:           {"entries", Count},
	Commit:            {"commit", LogIndex},
	Success:           {"success", Flag},
	Match:             {"match", LogIndex},
	Next:              {"next", LogIndex},
	LastLogIndex:      {"last_log_index", LogIndex},
	LastLogTerm:       {"last_log_term", TermNumber},
	Granted:           {"granted", Flag},
	LastIncludedIndex: {"last_included_index", LogIndex},
	LastIncludedTerm:  {"last_included_term", TermNumber},
	LastIndex:         {"last_index", LogIndex},
	Voters:            {"voters", NodeList},
	Learners:          {"learners", NodeList},
	Index:             {"index", LogIndex},
	Role:              {"role", RoleName},
	Error:             {"error", AnyText},
}

var forms = [...]string{
	AnyText:        "a text",
	NodeID:         "a number, or a name without spaces",
	NodeList:       "a list of nodes, such as [1,2,3]",
	TermNumber:     "a term",
	LogIndex:       "a log index",
	Count:          "a count",
	Flag:           "true or false",
	TypeName:       "a type of message, such as AppendEntries",
	RoleName:       "leader, candidate or follower",
	LibraryMessage: "a raftpb.Message, or the text of raft.DescribeMessage",
}
