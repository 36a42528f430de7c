package main

import "github.com/raftdiag/raftdiag/model"

// ownInHandler runs a statement between the arrival of a request and its handling. m is its header if it is an append, else zero.
func ownInHandler(statement string) []edit {
	const received = "r.trace.Received(int(from), args.header())"
	return replace("rpc.go", received, received+"\nm, _ := args.header().(rafttrace.AppendEntries)\n"+statement)
}

var ownBugs = []run{
	// No leader.
	{name: "own-no-tick", why: "The tick loop is never started.",
		edits: replace("main.go", "go r.tickLoop()", ""),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "own-votes-not-requested", why: "A candidate never sends RequestVote.",
		edits: replace("election.go", "if id != r.id {", "if id == 0 {"),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "own-votes-refused", why: "The vote condition is inverted, so a node that has not voted refuses.",
		edits: replace("election.go", "r.VotedFor != 0 && r.VotedFor != args.From", "r.VotedFor != args.From"),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "own-votes-not-counted", why: "A candidate needs more votes than there are members.",
		edits: replace("election.go", "votes == r.quorum()", "votes > len(r.members)"),
		shows: leaderless, truth: down("no-leader", "all")},
	{name: "own-alone", why: "Each node starts with itself as the only member.",
		edits: replace("main.go", "Members: cfg.Peers}", "Members: map[uint64]string{cfg.ID: cfg.Peers[cfg.ID]}}"),
		shows: []check{allLead}, truth: down("no-leader", "all").or(model.Impaired)},
	{name: "own-timer-not-reset", why: "AppendEntries does not reset the election timer, so followers depose each leader.", scenario: long,
		edits: replace("replication.go", "r.resetElectionTimer()", ""),
		shows: []check{manyElections}, truth: impaired("no-leader", "all").or(model.Down)},

	// H1.
	{name: "own-no-entries", why: "The leader sends heartbeats and leaves the entries out.",
		edits: before("replication.go", "args := AppendArgs{", "entries = nil"),
		shows: stuckAtBoot, truth: down("no-broadcast", "leader")},
	{name: "own-no-entries-late", why: "After index 12 the leader sends heartbeats and leaves the entries out.", scenario: long,
		edits: before("replication.go", "args := AppendArgs{", "if prev.Index >= 12 { entries = nil }"),
		shows: stuckLater, truth: down("no-broadcast", "leader")},
	{name: "own-no-broadcast", why: "A leader never sends AppendEntries, so each is deposed in turn.",
		edits: replace("replication.go", "r.sendAppend(id)", ""),
		shows: []check{manyElections, neverWrites}, truth: down("no-broadcast", "all")},
	{name: "own-no-entries-to-one", why: "The leader sends node 3 only heartbeats.",
		edits: before("replication.go", "args := AppendArgs{", "if id == 3 { entries = nil }"),
		shows: thirdBehind, truth: impaired("no-broadcast", "leader 3")},

	// H2.
	{name: "own-handler-blocks", why: "The handler blocks on requests that have entries, after it has reset the election timer.",
		edits: ownInHandler("if m.Entries > 0 { r.mu.Lock(); r.resetElectionTimer(); r.mu.Unlock(); select {} }"),
		shows: stuckAtBoot, truth: down("no-response", "followers")},
	{name: "own-handler-blocks-late", why: "After index 12 the handler blocks on requests that have entries.", scenario: long,
		edits: ownInHandler("if m.Entries > 0 && m.PrevLogIndex >= 12 { r.mu.Lock(); r.resetElectionTimer(); r.mu.Unlock(); select {} }"),
		shows: stuckLater, truth: down("no-response", "followers")},
	{name: "own-deadlock-on-one", why: "Node 3 takes its lock a second time in AppendEntries.",
		edits: before("replication.go", "r.resetElectionTimer()", "if r.id == 3 { r.mu.Lock() }"),
		shows: thirdBehind, truth: impaired("no-response", "3")},

	// H3.
	{name: "own-rpc-name", why: "The name of the AppendEntries method is misspelt in the call.",
		edits: replace("replication.go", `"Raft.AppendEntries"`, `"Raft.AppendEntry"`),
		shows: []check{manyElections, neverWrites}, truth: down("no-delivery", "all")},
	{name: "own-append-lost-late", why: "After index 12 the transport silently discards AppendEntries.", scenario: long,
		edits: before("rpc.go", "var reply Reply", "if a, ok := args.(AppendArgs); ok && a.PrevIndex >= 12 { return }"),
		shows: []check{stopsWriting}, truth: down("no-delivery", "all")},
	{name: "own-reply-lost", why: "The transport silently discards the responses to AppendEntries.",
		edits: before("rpc.go", "r.trace.Received(int(to),", "if _, ok := args.(AppendArgs); ok { return }"),
		shows: stuckAtBoot, truth: down("no-delivery", "all")},

	// H4.
	{name: "own-prev-term", why: "AppendEntries has the leader's term in place of the previous entry's, so followers reject it.",
		edits: append(replace("replication.go", "PrevTerm: prev.Term", "PrevTerm: r.Term"),
			replace("replication.go", "args.PrevIndex > r.Log[0].Index &&", "args.PrevIndex >= r.Log[0].Index &&")...),
		shows: stuckAtBoot, truth: down("no-quorum", "all")},
	{name: "own-prev-index", why: "The follower's consistency check has >= for >, so it rejects an append at the end of its log.",
		edits: replace("replication.go", "args.PrevIndex > r.last().Index", "args.PrevIndex >= r.last().Index"),
		shows: stuckAtBoot, truth: down("no-quorum", "followers").mayName("leader")},
	{name: "own-no-backoff", why: "The leader does not lower nextIndex after a rejection, and a new member's log is empty.",
		scenario: addMember,
		edits:    replace("replication.go", "r.next[id] = max(r.match[id]+1, min(prev.Index, reply.LastIndex+1))", ""),
		shows:    joinerBehind, truth: impaired("no-quorum", "leader 4")},
	{name: "own-match-not-updated", why: "The leader ignores successful responses, so matchIndex stays at 0.",
		edits: replace("replication.go", "r.matched(id, prev.Index+uint64(len(entries)))", ""),
		shows: stuckAtBoot, truth: down("no-quorum no-commit-advance", "leader")},

	// H5.
	{name: "own-quorum-too-large", why: "The commit rule needs more copies than there are members.",
		edits: replace("replication.go", "copies >= r.quorum()", "copies > len(r.members)"),
		shows: stuckAtBoot, truth: down("no-commit-advance", "leader")},
	{name: "own-commit-term", why: "The commit rule takes entries of earlier terms instead of the current one.",
		edits: replace("replication.go", "r.entry(index).Term == r.Term", "r.entry(index).Term < r.Term"),
		shows: stuckAtBoot, truth: down("no-commit-advance", "leader")},
	{name: "own-commit-stops-late", why: "The commit index is not advanced beyond 12.", scenario: long,
		edits: replace("replication.go", "copies >= r.quorum()", "copies >= r.quorum() && index <= 12"),
		shows: stuckLater, truth: down("no-commit-advance", "leader")},
	{name: "own-commit-off-by-one", why: "The commit rule has > for >=, which shows when a follower stops.", scenario: loseFollower,
		edits: replace("replication.go", "copies >= r.quorum()", "copies > r.quorum()"),
		shows: stuckLater, truth: down("no-commit-advance", "leader")},

	// Stalled apply.
	{name: "own-no-applier", why: "The apply loop is never started.",
		edits: replace("main.go", "go r.applyLoop()", ""),
		shows: []check{oneElection, commitAdvances, neverWrites}, truth: down("apply-stalled", "all")},
	{name: "own-no-signal-late", why: "After index 12 the apply loop is not woken.", scenario: long,
		edits: replace("replication.go", "r.committed.Signal()", "if r.commit <= 12 { r.committed.Signal() }"),
		shows: []check{oneElection, commitAdvances, stopsWriting}, truth: down("apply-stalled", "all")},
	{name: "own-follower-commit", why: "Followers ignore leaderCommit.",
		edits: replace("replication.go", "r.commitTo(min(args.Commit, args.PrevIndex+uint64(len(args.Entries))))", ""),
		shows: []check{oneElection, behind("followers")}, truth: impaired("apply-stalled", "followers")},
	{name: "own-commit-not-sent", why: "AppendEntries does not carry the leader's commit index.",
		edits: replace("replication.go", "Commit: r.commit, ", ""),
		shows: []check{oneElection, behind("followers")}, truth: impaired("apply-stalled no-broadcast", "leader followers")},

	// Snapshots.
	{name: "own-snapshot-not-sent", why: "The leader sends a follower nothing but heartbeats once the entries it needs are compacted.",
		scenario: catchUp,
		edits: replace("replication.go", "r.sendSnapshot(id)", `r.call(id, "Raft.AppendEntries",
			AppendArgs{From: r.id, Term: r.Term, Commit: r.commit}, func(Reply) {})`),
		shows: noCatchUp, truth: impaired("no-broadcast", "leader stopped")},
	{name: "own-snapshot-reply-ignored", why: "The leader ignores the response to InstallSnapshot, and sends snapshots for ever.",
		scenario: catchUp,
		edits:    replace("snapshot.go", "r.matched(id, args.Last.Index)", ""),
		shows:    noCatchUp, truth: impaired("no-quorum no-broadcast", "leader stopped")},
	{name: "own-snapshot-not-installed", why: "The follower rejects a snapshot that is ahead of its log.", scenario: catchUp,
		edits: before("snapshot.go", "r.Snapshot, r.Log = args.Values", "if index > r.last().Index { return false }"),
		shows: noCatchUp, truth: impaired("no-quorum", "stopped").mayName("leader")},

	// Membership.
	{name: "own-member-no-address", why: "The new member is added without its port.", scenario: addMember,
		edits: replace("apply.go", "members[id] = addr", `members[id] = addr[:len("127.0.0.1")]`),
		shows: joinerBehind, truth: impaired("no-delivery", "leader 4")},
	{name: "own-member-skipped", why: "The leader replicates to the first three members only.", scenario: addMember,
		edits: replace("replication.go", "if id == r.id {", "if id == r.id || id > 3 {"),
		shows: joinerBehind, truth: impaired("no-broadcast", "leader 4")},
}
