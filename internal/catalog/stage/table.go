package stage

import "github.com/raftdiag/raftdiag/model"

// All has the statements in the order of the manual.
var All = []*Stage{
	Starting, Sending, Received, Proposing, Progress, Committed,
	Proposed, ProposalDone, ProposalFailed, Applied, RoleChanged, SendFailed, MembershipChanged, Stopping,
	Created, Stepped,
}

// The statements that decide H1 to H5.
var (
	Starting = &Stage{
		Text: "starting node", Level: Where, Kind: model.Booted, IsLoose: true,
		Keys:  []Key{Term, LastIndex, Voters, Learners},
		Where: "once, after the stored state is loaded",
		Adds:  "restarts, and the size of the quorum",
	}
	Sending = &Stage{
		Text: "sending message", Level: Where, Kind: model.Sent,
		Keys: []Key{Peer, MessageType, Term}, Defining: []Key{MessageType},
		Where: "just before the transport; for a reply, where the handler returns it",
		Adds:  "H1 and H2: what each node sends",
	}
	Received = &Stage{
		Text: "received message", Level: Where, Kind: model.Received,
		Keys: []Key{Peer, MessageType, Term}, Defining: []Key{MessageType},
		Where: "first thing in the handler; for a reply, where the call returns",
		Adds:  "H3: what arrives",
	}
	Proposing = &Stage{
		Text: "proposing", Level: Where, Kind: model.Proposing,
		Where: "where a client's write arrives",
		Adds:  "H1, which otherwise looks like an idle cluster",
	}
	Progress = &Stage{
		Text: "progress", Level: Where, Kind: model.ProgressRow,
		Keys: []Key{Peer, Match, Next}, Defining: []Key{Peer, Match},
		Optional: []Key{State, Paused, RecentActive, Inflight, PendingSnapshot},
		Where:    "on the leader, after each reply to an append",
		Adds:     "the difference between H4 and H5",
	}
	Committed = &Stage{
		Text: "committed", Level: Where, Kind: model.Committed,
		Keys: []Key{Commit}, Defining: []Key{Commit},
		Where: "on every node, where its commit index changes",
		Adds:  "commits that no later message carries",
	}
)

// The statements that narrow down the bug.
var (
	Proposed = &Stage{
		Text: "proposed", Level: Why, Kind: model.Proposed,
		Keys: []Key{Index, Term}, Defining: []Key{Index},
		Where: "where the leader has appended the write",
		Adds:  "the entry of each write",
	}
	ProposalDone = &Stage{
		Text: "proposal done", Level: Why, Kind: model.Replied, IsLoose: true,
		Keys:  []Key{Index},
		Where: "where the client gets its result",
		Adds:  "clients that still wait",
	}
	ProposalFailed = &Stage{
		Text: "proposal failed", Level: Why, Kind: model.ProposalDropped,
		Keys:  []Key{Index, Error},
		Where: "where the client gets an error, or its wait times out",
		Adds:  "writes that are refused or time out",
	}
	Applied = &Stage{
		Text: "applied", Level: Why, Kind: model.Applied, IsLoose: true,
		Keys: []Key{Index}, Defining: []Key{Index}, Optional: []Key{EntryTerm, Hash},
		Where: "after an entry, a batch or a snapshot is applied",
		Adds:  "a state machine that stalls",
	}
	RoleChanged = &Stage{
		Text: "role changed", Level: Why, Kind: model.RoleChanged, IsLoose: true,
		Keys: []Key{Role, Term}, Defining: []Key{Role},
		Where: "once the role and the term are both set",
		Adds:  "elections, and leaders that step down",
	}
	SendFailed = &Stage{
		Text: "send failed", Level: Why, Kind: model.SendFailed,
		Keys:  []Key{Peer, MessageType, Error},
		Where: "where a call or a write to a peer fails",
		Adds:  "the cause of H3, and peers that are down",
	}
	MembershipChanged = &Stage{
		Text: "membership changed", Level: Why, Kind: model.ConfigChanged, IsLoose: true,
		Keys: []Key{Voters, Learners}, Defining: []Key{Voters}, Optional: []Key{OutgoingVoters},
		Where: "where a configuration takes effect",
		Adds:  "the quorum after members join or leave",
	}
	Stopping = &Stage{
		Text: "stopping node", Level: Why, Kind: model.Stopped,
		Where: "at a clean shutdown",
		Adds:  "the difference between a shutdown and a crash",
	}
)

// The statements that set a library apart from the program that uses it.
var (
	Created = &Stage{
		Text: "created message", Level: OnLibrary, Kind: model.Created,
		Keys: []Key{Peer, MessageType, Term}, Defining: []Key{MessageType},
		Where: "for each message of a Ready, before any filter or queue",
		Adds:  "whether the library or the program holds a message back (H1, H2)",
	}
	Stepped = &Stage{
		Text: "stepped message", Level: OnLibrary, Kind: model.Stepped, IsLoose: true,
		Keys: []Key{Peer, MessageType, Term}, Defining: []Key{MessageType}, Optional: []Key{Error},
		Where: "after Step has returned, with its error if any",
		Adds:  "whether the program passes a message to the library (H2, H4)",
	}
)

// Types has the types of message in the order of the manual.
var Types = []*Type{
	{Name: "AppendEntries", Message: model.MsgApp, Keys: []Key{PrevLogIndex, PrevLogTerm, Entries, Commit}},
	{Name: "AppendEntriesReply", Message: model.MsgAppResp, Keys: []Key{Success, Match}},
	{Name: "RequestVote", Message: model.MsgVote, Keys: []Key{LastLogIndex, LastLogTerm}},
	{Name: "RequestVoteReply", Message: model.MsgVoteResp, Keys: []Key{Granted}},
	{Name: "PreVote", Message: model.MsgPreVote, Keys: []Key{LastLogIndex, LastLogTerm}},
	{Name: "PreVoteReply", Message: model.MsgPreVoteResp, Keys: []Key{Granted}},
	{Name: "InstallSnapshot", Message: model.MsgSnap, Keys: []Key{LastIncludedIndex, LastIncludedTerm}, Optional: []Key{Done}},
	{Name: "InstallSnapshotReply", Message: model.MsgAppResp, OfSnapshot: true}, // as in etcd's raft, which has no type for it
	{Name: "Heartbeat", Message: model.MsgHeartbeat},
	{Name: "HeartbeatReply", Message: model.MsgHeartbeatResp},
	{Name: "TimeoutNow", Message: model.MsgTimeoutNow},
}

// Additions has the optional additions in the order of the manual. Logs without them keep their meaning.
var Additions = []Addition{
	{Applied.Text, "entry_term, the term of the entry at index; and hash, any checksum of that entry's command as stored, " +
		"left out for a snapshot", "nodes that apply different entries at one index"},
	{"InstallSnapshot", "done, which is false for each chunk but the last", "a transfer in progress"},
	{"TimeoutNow", "this type of message, at both ends", "a leadership transfer"},
	{MembershipChanged.Text, "outgoing_voters, the old voters while both sets must agree", "a joint configuration"},
	{Progress.Text, "a line with the leader as its own peer, and its last stored index as match", "a leader whose own disk lags"},
	{Progress.Text, "state, paused, recent_active, inflight and pending_snapshot, as a library has them", "why the library sends nothing"},
}

// HashNote is what an author must know before logging the key Hash.
const HashNote = "Use the same checksum on all nodes, such as CRC-32, and none that is seeded for each process. " +
	"A short secret can be guessed from its hash, and reports quote hashes: if commands hold secrets, use an HMAC or leave hash out."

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
	EntryTerm:         {"entry_term", TermNumber},
	Hash:              {"hash", Checksum},
	Done:              {"done", Flag},
	OutgoingVoters:    {"outgoing_voters", NodeList},
	State:             {"state", ProgressState},
	Paused:            {"paused", Flag},
	RecentActive:      {"recent_active", Flag},
	Inflight:          {"inflight", Count},
	PendingSnapshot:   {"pending_snapshot", LogIndex},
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
	LibraryMessage: "a message of etcd's raft or raft-rs, or the text of raft.DescribeMessage",
	Checksum:       "a number or a text; 0 is not compared",
	ProgressState:  "Probe, Replicate or Snapshot",
}
