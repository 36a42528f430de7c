package replay

import "github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"

// Rules lists every rule, by part.
var Rules = []*Rule{
	doubleVote, staleLogVote, voteRefused,
	noNewTerm, wrongLastEntry, minorityLeader, twoLeaders, noVoteRequest, winUnused,
	termLowered, oldTermKept, unelectedLeader, termIgnored, needlessStepDown,
	noCampaign, needlessElection, leaderCampaigns, hastyCampaign, splitVotes,
	wrongIndex, commandRefused,
	wrongPrevTerm, sentBeyondLog, wrongLeaderCommit, noHeartbeat, silentLeader, entriesWithheld, commitWithheld,
	noResponse,
	oldTermAccepted, wrongReplyTerm, mismatchAccepted, matchRejected, wrongLog, entriesDuplicated, entriesDropped, conflictKept,
	logBeyondLeader,
	needlessTruncation, committedTruncated, commitUnconfirmed, commitLowered, commitNotLearned,
	noBackOff, slowBackOff,
	commitWithoutMajority, commitUnacknowledged, oldTermCommitted, committedConflict, noCommit,
	applyUncommitted, applyGap, applyOutOfOrder, applyAgain, commandsDiffer, noApply,
	snapshotBackwards, wrongSnapshot, noInstall,
	termNotSaved, voteNotSaved, logNotSaved, termForgotten, voteForgotten, logLost,
	panicked,
}

// The RequestVote handler.
var (
	doubleVote = &Rule{Name: "double-vote", Part: votePart, IsMust: true, IsUnsafe: true, needs: coversVote | coversTerm,
		violation: "double-vote", cause: "double-vote",
		Title: "vote at most once per term", Paper: "figure 2, RequestVote",
		says:  "{Node} voted for {rival} and for {sender} in term {request.term}.",
		proof: "the first vote",
		Step:  "Grant a vote only if votedFor is empty or names this candidate, and reset votedFor only when the term increases"}
	staleLogVote = &Rule{Name: "stale-log-vote", Part: votePart, IsMust: true, IsUnsafe: true,
		violation: "stale-log-vote", cause: "stale-log-vote",
		Title: "vote only for a log that is at least as up to date", Paper: "section 5.4.1",
		says:  "{Node} voted for {sender}, whose request said that its log {got.ends}, although {its} own log {want.ends}.",
		proof: "the voter's log",
		Step:  "Compare lastLogTerm, then lastLogIndex, with the voter's own last entry before every vote, also for a higher term"}
	voteRefused = &Rule{Name: "vote-refused", Part: votePart, needs: coversElections | coversVote,
		stalls: noLeader, point: catalogue.NoLeader, cause: "election-storm",
		Title: "grant an unused vote to an up-to-date candidate", Paper: "figure 2, RequestVote",
		says: "{Node} refused to vote for {sender} in term {request.term}, although {its} vote was unused and the candidate's log was" +
			" up to date.",
		proof: "the voter's log",
		Step: "Reset votedFor when the term increases, and grant the vote if the candidate's log is at least as up to date, equal " +
			"logs included"}
)

// Candidates.
var (
	noNewTerm = &Rule{Name: "no-new-term", Part: campaignPart, IsMust: true, needs: coversTerm | coversVote,
		stalls: noLeader, point: catalogue.NoLeader,
		Title: "campaign in a new term", Paper: "figure 2, rules for candidates",
		says:  "{Node} asked for votes in term {term} without starting an election for it.",
		proof: "how it entered that term",
		Step:  "Increment currentTerm, vote for yourself and build the RequestVote arguments in one critical section"}
	wrongLastEntry = &Rule{Name: "wrong-last-entry", Part: campaignPart, IsMust: true, needs: coversLog,
		stalls: noLeader, point: catalogue.NoLeader, cause: "election-storm",
		Title: "ask for votes with the true last entry", Paper: "figure 2, RequestVote",
		says:  "{Node} asked for votes with lastLogIndex {got.index} and lastLogTerm {got.term}, but {its} log {want.ends}.",
		proof: "the candidate's log",
		Step:  "Set lastLogIndex and lastLogTerm from the last entry of the log, or from the snapshot if no entry follows it"}
	minorityLeader = &Rule{Name: "leader-without-majority", Part: campaignPart, IsMust: true, needs: coversElections,
		stalls: stuckWrite,
		Title:  "lead only with votes from a majority", Paper: "figure 2, rules for candidates",
		says:  "{Node} acted as the leader of term {got.term} with {count} of {total} votes.",
		proof: "its campaign",
		Step:  "Count only granted votes of the current term, once per voter, and require more than half of all voters"}
	twoLeaders = &Rule{Name: "two-leaders", Part: campaignPart, IsMust: true, IsUnsafe: true,
		violation: "two-leaders", cause: "two-leaders",
		Title: "elect at most one leader per term", Paper: "figure 3, Election Safety",
		says:  "{Node} acted as the leader of term {got.term}, as {rival} did.",
		proof: "the other leader",
		Step:  "Check how votes are counted, and that a node is still the leader of its term when it builds a request"}
	noVoteRequest = &Rule{Name: "no-vote-request", Part: campaignPart,
		isRacy: true, isOmission: true, stalls: noLeader, point: catalogue.NoLeader,
		Title: "ask every voter", Paper: "figure 2, rules for candidates",
		says: "{Node} started an election for term {term} and sent no RequestVote to {peer}{elapsed}.",
		Step: "Send RequestVote to all other voters in parallel, without waiting for a response or holding the lock"}
	winUnused = &Rule{Name: "win-unused", Part: campaignPart,
		stalls: noLeader | unstableLeaders, point: catalogue.NoLeader, cause: "votes-not-counted",
		Title: "lead once a majority has voted", Paper: "figure 2, rules for candidates",
		says:  "{Node} had {count} of {total} votes in term {term} and did not act as the leader.",
		proof: "its campaign",
		Step:  "Count the candidate's own vote, become the leader as soon as a majority has voted, and send heartbeats at once"}
)

// Terms, on all servers.
var (
	termLowered = &Rule{Name: "term-lowered", Part: stepDownPart, IsMust: true, needs: coversTerm,
		stalls: noLeader, cause: "term-regressed",
		Title: "never lower the term", Paper: "figure 2, persistent state",
		says:  "{Node} lowered {its} term from {want.term} to {got.term}.",
		proof: "the higher term",
		Step:  "Assign currentTerm only if the message's term is greater"}
	oldTermKept = &Rule{Name: "old-term-kept", Part: stepDownPart, IsMust: true, needs: coversTerm,
		stalls: noLeader, cause: "term-mismatch",
		Title: "adopt the higher term of a request", Paper: "figure 2, rules for all servers",
		says:  "{Node} kept using term {got.term} after seeing term {want.term}.",
		proof: "the higher term",
		Step:  "On any message with a higher term, set currentTerm and become a follower, also on a node that is a follower already"}
	unelectedLeader = &Rule{Name: "unelected-leader", Part: stepDownPart, IsMust: true, needs: coversElections,
		stalls: stuckWrite,
		Title:  "stop leading when the term changes", Paper: "figure 2, rules for all servers",
		says:  "{Node} acted as the leader of term {got.term} without campaigning for it.",
		proof: "how it entered that term",
		Step: "Become a follower whenever the term changes, and check the role under the lock before taking a command or building a " +
			"request"}
	termIgnored = &Rule{Name: "term-ignored", Part: stepDownPart,
		stalls: noLeader | stuckWrite, cause: "term-mismatch",
		Title: "adopt the higher term of a response", Paper: "figure 2, rules for all servers",
		says:  "{Node} got a response with the higher term {want.term} and did not step down.",
		proof: "the higher term",
		Step:  "Compare the term of every response with currentTerm before anything else, and step down if it is higher"}
	needlessStepDown = &Rule{Name: "needless-step-down", Part: stepDownPart, needs: coversTerm,
		isRacy: true, stalls: noLeader | unstableLeaders, point: catalogue.NoLeader, cause: "leader-flapping",
		Title: "step down only for a higher term", Paper: "figure 4",
		says:  "{Leader} became a follower in term {term} without seeing a higher term.",
		proof: "it leads",
		Step:  "Step down only if a message's term is greater than currentTerm, and do not send AppendEntries to the leader itself"}
)

// The election timer.
var (
	noCampaign = &Rule{Name: "no-campaign", Part: timerPart,
		isOmission: true, stalls: noLeader, point: catalogue.NoLeader, cause: "no-tick",
		Title: "campaign when there is no leader", Paper: "figure 2, rules for followers",
		says: "{Node} heard from no leader{elapsed} and started no election.",
		Step: "Check that the election timer runs on followers and candidates, and that only a granted vote, a current leader or a " +
			"new election resets it"}
	needlessElection = &Rule{Name: "needless-election", Part: timerPart, needs: coversClock,
		isRacy: true, stalls: unstableLeaders, point: catalogue.NoLeader, cause: "needless-election",
		Title: "do not campaign right after a valid request", Paper: "figure 2, rules for followers",
		says: "{Node} started an election {delay} after {response} {sender}.",
		Step: "Reset the election timer when granting a vote, and on every AppendEntries from the current leader, even one that is " +
			"rejected"}
	leaderCampaigns = &Rule{Name: "leader-campaigns", Part: timerPart,
		isRacy: true, stalls: unstableLeaders, point: catalogue.NoLeader, cause: "leader-flapping",
		Title: "do not campaign as the leader", Paper: "figure 2, rules for leaders",
		says:  "{Node} led term {term} and started an election without seeing a higher term.",
		proof: "it leads",
		Step:  "Ignore the election timer while leading, and step down only for a higher term"}
	hastyCampaign = &Rule{Name: "hasty-campaign", Part: timerPart, needs: coversClock,
		isRacy: true, stalls: noLeader, point: catalogue.NoLeader, cause: "election-storm",
		Title: "wait for the votes before campaigning again", Paper: "figure 2, rules for candidates",
		says:  "{Node} started another election {delay} after the previous one.",
		proof: "the previous election",
		Step:  "Reset the election timer when starting an election"}
	splitVotes = &Rule{Name: "repeated-split-vote", Part: timerPart, needs: coversClock,
		isOmission: true, stalls: noLeader, point: catalogue.NoLeader, cause: "split-vote",
		Title: "do not split the vote repeatedly", Paper: "section 5.2",
		says: "Candidates timed out together and split the vote in {count} consecutive terms.",
		Step: "Draw a new random election timeout for each election, with a different seed on each node"}
)

// Client commands.
var (
	wrongIndex = &Rule{Name: "wrong-index", Part: proposePart, IsMust: true, needs: coversLog | coversProposals,
		stalls: stuckWrite,
		Title:  "return the index of the new entry", Paper: "figure 2, rules for leaders",
		says:  "{Leader} returned index {got.index} for a new command, but {its} log {want.ends}.",
		proof: "the leader's log",
		Step:  "Append the command with the current term, and return the index of that entry"}
	commandRefused = &Rule{Name: "command-refused", Part: proposePart, needs: coversProposals,
		isRacy: true, stalls: unstableLeaders | stuckWrite, point: catalogue.ProposalDropped,
		Title: "take commands while leading", Paper: "figure 2, rules for leaders",
		says:  "{Leader} refused a command in term {term}.",
		proof: "it leads",
		Step:  "Accept commands whenever the role is leader, and check what else changes the role"}
)

// The leader's requests.
var (
	wrongPrevTerm = &Rule{Name: "wrong-prev-term", Part: sendPart, IsMust: true, needs: coversLog,
		stalls: stuckWrite, point: catalogue.NoQuorum, cause: "rejected",
		Title: "send the term of the entry at prevLogIndex", Paper: "figure 2, AppendEntries",
		says:  "{Leader} sent prevLogTerm {got.term} for prevLogIndex {got.index}, where {its} log has term {want.term}.",
		proof: "the leader's log",
		Step:  "Set prevLogIndex to nextIndex - 1, and prevLogTerm to the term of that entry"}
	sentBeyondLog = &Rule{Name: "sent-beyond-log", Part: sendPart, IsMust: true, needs: coversLog,
		stalls: stuckWrite,
		Title:  "send only entries of the leader's log", Paper: "figure 2, AppendEntries",
		says:  "{Leader} sent {peer} a request that reaches index {got.index}, but {its} log {want.ends}.",
		proof: "the leader's log",
		Step:  "Keep nextIndex at most one past the last index, and send the entries from prevLogIndex + 1 on"}
	wrongLeaderCommit = &Rule{Name: "wrong-leader-commit", Part: sendPart, IsMust: true, needs: coversCommit | coversLog,
		Title: "send the leader's own commit index", Paper: "figure 2, AppendEntries",
		says:  "{Leader} sent leaderCommit {got.index} while {its} commit index was {want.index}.",
		proof: "its last commit",
		Step:  "Set leaderCommit to commitIndex"}
	noHeartbeat = &Rule{Name: "no-heartbeat", Part: sendPart,
		isOmission: true, stalls: unstableLeaders | stuckWrite, point: catalogue.NoBroadcast, cause: "leader-stalled",
		Title: "send heartbeats to every follower", Paper: "figure 2, rules for leaders",
		says: "{Leader} sent nothing to {peer}{elapsed}.",
		Step: "Send AppendEntries to every follower at a fixed interval, whether or not earlier calls have returned"}
	silentLeader = &Rule{Name: "late-heartbeat", Part: sendPart,
		isRacy: true, isOmission: true, stalls: unstableLeaders, point: catalogue.NoBroadcast, cause: "leader-stalled",
		Title: "send heartbeats before followers time out", Paper: "section 5.6",
		says:  "{Leader} sent nothing to {peer}{elapsed}{outstanding}, and {peer} started an election.",
		proof: "the election",
		Step: "Send heartbeats well within the election timeout, and never wait for one follower's response before sending to the " +
			"others"}
	entriesWithheld = &Rule{Name: "entries-withheld", Part: sendPart, needs: coversEntries,
		stalls: stuckWrite, point: catalogue.NoBroadcast,
		Title: "send a follower the entries that it lacks", Paper: "figure 2, rules for leaders",
		says:  "{Leader} did not send entry {want.index} to {peer}, which accepted {count} requests without it.",
		proof: "the latest response",
		Step:  "Send the entries from nextIndex on, or the snapshot if they are compacted, and advance nextIndex after each success"}
	commitWithheld = &Rule{Name: "commit-withheld", Part: sendPart, needs: coversCommit | coversEntries,
		stalls: stuckWrite, point: catalogue.ApplyStalled, cause: "follower-lagging",
		Title: "tell followers the commit index", Paper: "figure 2, AppendEntries",
		says:  "{Leader} did not confirm {its} commit index {want.index} to {peer} in {count} requests.",
		proof: "the latest response",
		Step:  "Set leaderCommit and prevLogIndex in every AppendEntries, heartbeats included"}
)

// All handlers.
var (
	noResponse = &Rule{Name: "request-unanswered", Part: lockPart,
		stalls: noLeader | unstableLeaders | stuckWrite, point: catalogue.NoResponse, cause: "loop-stalled",
		Title: "respond to each request", Paper: "figure 2, rules for followers",
		says: "{Node} received {request} from {sender} and sent no response{elapsed}.",
		Step: "Look for a return without an unlock, a second lock, or a channel send or RPC while the lock is held"}
)

// The AppendEntries handler.
var (
	oldTermAccepted = &Rule{Name: "old-term-accepted", Part: appendPart, IsMust: true,
		stalls: stuckWrite, cause: "term-mismatch",
		Title: "reject a request of an earlier term", Paper: "section 5.1",
		says:  "{Node} accepted {request} of term {request.term} after seeing term {want.term}.",
		proof: "the higher term",
		Step:  "Reject a request whose term is below currentTerm before changing any state"}
	wrongReplyTerm = &Rule{Name: "wrong-reply-term", Part: appendPart,
		stalls: noLeader | stuckWrite,
		Title:  "respond with the current term", Paper: "figure 2, AppendEntries and RequestVote",
		says:  "{Node} responded to {request} with term {got.term} after seeing term {want.term}.",
		proof: "the current term",
		Step:  "Set the response's term to currentTerm on every return path"}
	mismatchAccepted = &Rule{Name: "mismatch-accepted", Part: appendPart, IsMust: true, needs: coversLog,
		stalls: stuckWrite,
		Title:  "reject an append that does not match the log", Paper: "figure 2, AppendEntries",
		says:  "{Node} accepted prevLogIndex {got.index} with prevLogTerm {got.term}, which {its} log lacks: it {want.ends}.",
		proof: "the follower's log",
		Step:  "Reject AppendEntries, heartbeats included, unless the log has an entry at prevLogIndex with prevLogTerm"}
	matchRejected = &Rule{Name: "match-rejected", Part: appendPart, needs: coversLog,
		stalls: stuckWrite, point: catalogue.NoQuorum, cause: "rejected",
		Title: "accept an append that matches the log", Paper: "figure 2, AppendEntries",
		says:  "{Node} rejected prevLogIndex {got.index} with prevLogTerm {got.term}, which matches {its} log.",
		proof: "the follower's log",
		Step:  "Check the bounds of the consistency check at both ends of the log, and that success is set"}
	wrongLog = &Rule{Name: "wrong-log", Part: appendPart, IsMust: true, needs: coversLog,
		stalls: stuckWrite,
		Title:  "change the log only as the request prescribes", Paper: "figure 2, AppendEntries, and figure 13",
		says: "{Node} left a log that {got.ends}, where the correct log {want.ends}.",
		Step: "Delete entries only from the first conflict on, append those that are missing, and keep the indexes intact when " +
			"compacting"}
	logBeyondLeader = &Rule{Name: "log-beyond-leader", Part: appendPart, IsMust: true,
		stalls: stuckWrite,
		Title:  "store each entry at the leader's index", Paper: "figure 2, AppendEntries",
		says: "{Node} left a log that {got.ends}, although the log of its leader {want.ends}.",
		Step: "Store the entries directly after prevLogIndex, and skip those that the log already has"}
	entriesDuplicated = &Rule{Name: "entries-duplicated", Part: appendPart, IsMust: true, needs: coversLog,
		stalls: stuckWrite,
		Title:  "append only entries that are not in the log", Paper: "figure 2, AppendEntries",
		says: "{Node} appended entries that {it} already had: after accepting prevLogIndex {request.prev} with {entries}, {its} log " +
			"ends at {got.index}, not {want.index}.",
		Step: "Skip the entries of a request that are already in the log, because requests are resent"}
	entriesDropped = &Rule{Name: "entries-not-appended", Part: appendPart, IsMust: true, needs: coversLog,
		stalls: stuckWrite,
		Title:  "append the entries that are acknowledged", Paper: "figure 2, AppendEntries",
		says: "{Node} acknowledged entry {want.index} of term {want.term}, but {its} unchanged log {got.ends}.",
		Step: "Report success only after replacing conflicting entries and appending the new ones"}
	conflictKept = &Rule{Name: "conflict-kept", Part: appendPart, IsMust: true, needs: coversLog | coversCommit,
		stalls: stuckWrite,
		Title:  "replace conflicting entries", Paper: "figure 2, AppendEntries",
		says:  "{Node} committed entry {got.index} with term {got.term}, where the leader had sent term {want.term}.",
		proof: "the follower's log",
		Step:  "If an entry has the same index as a new one and another term, delete it and all that follow"}
	needlessTruncation = &Rule{Name: "needless-truncation", Part: appendPart, IsMust: true, needs: coversLog,
		Title: "truncate only at a conflict", Paper: "figure 2, AppendEntries",
		says: "{Node} truncated {its} log from index {want.index} to {got.index} without a conflict.",
		Step: "Truncate only at an entry whose term conflicts: a delayed request may end before the log does"}
	committedTruncated = &Rule{Name: "committed-truncated", Part: appendPart, IsMust: true, IsUnsafe: true, needs: coversLog | coversCommit,
		violation: "committed-truncated", cause: "committed-truncated",
		Title: "never remove a committed entry", Paper: "figure 2, AppendEntries",
		says:  "{Node} removed the committed entry {got.index} from {its} log.",
		proof: "it is committed",
		Step:  "Truncate only at an entry whose term conflicts, and check how a leader without this entry was elected"}
	commitUnconfirmed = &Rule{Name: "commit-unconfirmed", Part: appendPart, IsMust: true, needs: coversCommit | coversLog,
		Title: "commit at most what the leader confirmed", Paper: "figure 2, AppendEntries",
		says: "{Node} committed entry {got.index}, but a leader had confirmed {its} log only up to {want.index}.",
		Step: "On a follower, set commitIndex to min(leaderCommit, index of the last new entry), and only after the consistency check" +
			" passes"}
	commitLowered = &Rule{Name: "commit-lowered", Part: appendPart, IsMust: true, needs: coversCommit,
		cause: "commit-regressed",
		Title: "never lower the commit index", Paper: "figure 2, volatile state",
		says:  "{Node} lowered {its} commit index from {want.index} to {got.index}.",
		proof: "the higher index",
		Step:  "Assign commitIndex only if the new value is greater"}
	commitNotLearned = &Rule{Name: "commit-not-learned", Part: appendPart, needs: coversCommit,
		isOmission: true, stalls: stuckWrite, point: catalogue.ApplyStalled, cause: "follower-lagging",
		Title: "learn the commit index from the leader", Paper: "figure 2, AppendEntries",
		says:  "{Node} kept commit index {got.index} through {count} requests after the leader had committed {want.index}.",
		proof: "the latest response",
		Step:  "If leaderCommit > commitIndex, set commitIndex to min(leaderCommit, index of the last new entry), on heartbeats too"}
)

// nextIndex and matchIndex.
var (
	noBackOff = &Rule{Name: "no-back-off", Part: progressPart, needs: coversEntries,
		stalls: stuckWrite, point: catalogue.NoQuorum, cause: "rejected",
		Title: "back off after a rejection", Paper: "figure 2, rules for leaders",
		says:  "{Leader} got {count} rejections from {peer} and did not get past prevLogIndex {got.index}.",
		proof: "the latest rejection",
		Step: "After a rejection, lower nextIndex and retry from there, or send the snapshot if that entry is compacted. Check the " +
			"follower's conflict hint too"}
	slowBackOff = &Rule{Name: "slow-back-off", Part: progressPart, needs: coversEntries,
		stalls: stuckWrite, point: catalogue.NoQuorum, cause: "rejected",
		Title: "back off fast enough to finish", Paper: "section 5.3",
		says:  "{Leader} searched{elapsed} for an entry that {peer} has, over {count} rejections.",
		proof: "the latest rejection",
		Step:  "Retry at once after a rejection, and skip a whole conflicting term at a time"}
)

// The leader's commit rule.
var (
	commitWithoutMajority = &Rule{Name: "commit-without-majority", Part: commitPart, IsMust: true, IsUnsafe: true,
		needs:     coversCommit | coversEntries,
		violation: "minority-commit",
		Title:     "commit only what a majority has", Paper: "figure 2, rules for leaders",
		says:  "{Leader} committed entry {got.index} {copies}.",
		proof: "the last copy made",
		Step:  "Commit index N only if matchIndex >= N on a majority, counting the leader once"}
	commitUnacknowledged = &Rule{Name: "commit-unacknowledged", Part: commitPart, IsMust: true, needs: coversCommit | coversEntries,
		Title: "commit only what a majority has acknowledged", Paper: "figure 2, rules for leaders",
		says:  "{Leader} committed entry {got.index} when {count} of {total} voters had acknowledged it.",
		proof: "the last copy known to it",
		Step:  "Reset matchIndex after an election, and set it to prevLogIndex + len(entries) of the request that succeeded"}
	oldTermCommitted = &Rule{Name: "old-term-committed", Part: commitPart, IsMust: true, needs: coversCommit | coversEntries,
		violation: "old-term-committed", cause: "old-term-committed",
		Title: "count copies only for an entry of the current term", Paper: "section 5.4.2",
		says:  "{Leader} committed entry {got.index} of term {got.term} in term {term} by counting its copies.",
		proof: "it leads",
		Step:  "Commit index N only if log[N].term equals currentTerm"}
	committedConflict = &Rule{Name: "committed-conflict", Part: commitPart, IsMust: true, IsUnsafe: true, needs: coversCommit,
		violation: "committed-conflict", cause: "committed-conflict",
		Title: "commit the same entry everywhere", Paper: "figure 3, State Machine Safety",
		says:  "{Node} committed entry {got.index} with term {got.term}, after {rival} had committed it with term {want.term}.",
		proof: "the other commit",
		Step:  "Check the leader's commit rule, the follower's consistency check and its handling of conflicts"}
	noCommit = &Rule{Name: "no-commit", Part: commitPart, needs: coversCommit | coversEntries,
		isOmission: true, stalls: stuckWrite, point: catalogue.NoCommitAdvance,
		Title: "commit what a majority has", Paper: "figure 2, rules for leaders",
		says:  "{Leader} did not commit entry {want.index}{elapsed}, although {count} of {total} voters had it.",
		proof: "its last commit",
		Step: "Update matchIndex after each success, then commit the highest N of the current term that a majority has, counting the " +
			"leader"}
)

// The apply loop.
var (
	applyUncommitted = &Rule{Name: "apply-uncommitted", Part: applyPart, IsMust: true, needs: coversApply | coversCommit,
		stalls: stuckWrite, cause: "applied-ahead",
		Title: "apply only committed entries", Paper: "figure 2, rules for all servers",
		says:  "{Node} applied entry {got.index} while {its} commit index was {want.index}.",
		proof: "its last commit",
		Step:  "Apply entries only up to commitIndex"}
	applyGap = &Rule{Name: "apply-gap", Part: applyPart, IsMust: true, IsUnsafe: true, needs: coversApply,
		violation: "applied-out-of-order", cause: "applied-out-of-order", stalls: stuckWrite,
		Title: "apply every entry", Paper: "figure 2, rules for all servers",
		says:  "{Node} applied entry {got.index} without applying entry {want.index} first.",
		proof: "the previous apply",
		Step:  "Apply each entry from lastApplied + 1 to commitIndex, from one goroutine"}
	applyOutOfOrder = &Rule{Name: "apply-out-of-order", Part: applyPart, IsMust: true, IsUnsafe: true, needs: coversApply,
		violation: "applied-out-of-order", cause: "applied-out-of-order",
		Title: "apply in order", Paper: "figure 2, rules for all servers",
		says:  "{Node} applied entry {got.index} only after entry {want.index}.",
		proof: "the previous apply",
		Step:  "Apply entries and snapshots from one goroutine, in the order of the log"}
	applyAgain = &Rule{Name: "apply-again", Part: applyPart, IsMust: true, needs: coversApply,
		Title: "apply each entry once", Paper: "figure 2, rules for all servers",
		says:  "{Node} applied entry {got.index} when {it} had already applied up to {want.index}.",
		proof: "the previous apply",
		Step:  "Start at lastApplied + 1, advance lastApplied with each entry or snapshot, and never lower it"}
	commandsDiffer = &Rule{Name: "commands-differ", Part: applyPart, IsMust: true, IsUnsafe: true, needs: coversApply,
		violation: "committed-conflict", cause: "committed-conflict",
		Title: "apply the same command everywhere", Paper: "figure 3, State Machine Safety",
		says:  "{Node} applied another command at index {got.index} than {rival} did.",
		proof: "the other command",
		Step:  "Check that conflicting entries are replaced, which entry is read for an index, and that requests copy their entries"}
	noApply = &Rule{Name: "no-apply", Part: applyPart, needs: coversApply | coversCommit,
		isOmission: true, stalls: stuckWrite, point: catalogue.ApplyStalled, cause: "state-machine-blocked",
		Title: "apply what is committed", Paper: "figure 2, rules for all servers",
		says:  "{Node} committed entry {want.index} and did not apply it{elapsed}.",
		proof: "the commit",
		Step: "Check that the apply loop runs, that every change of commitIndex wakes it, and that it does not block with the lock " +
			"held"}
)

// The InstallSnapshot handler.
var (
	snapshotBackwards = &Rule{Name: "snapshot-backwards", Part: snapshotPart, IsMust: true, needs: coversApply,
		stalls: stuckWrite,
		Title:  "never move the state machine backwards", Paper: "figure 13",
		says:  "{Node} went back to index {got.index} after a snapshot arrived, having applied up to {want.index}.",
		proof: "the previous apply",
		Step:  "Ignore a snapshot that is not newer than lastApplied, and set lastApplied and commitIndex when installing one"}
	wrongSnapshot = &Rule{Name: "wrong-snapshot", Part: snapshotPart, IsMust: true, needs: coversApply,
		stalls: stuckWrite,
		Title:  "apply the snapshot that was received", Paper: "figure 13",
		says: "{Node} applied a snapshot at index {got.index}, but the newest that {it} received ends at {want.index}.",
		Step: "Pass the request's lastIncludedIndex, lastIncludedTerm and data to the state machine"}
	noInstall = &Rule{Name: "snapshot-not-installed", Part: snapshotPart, needs: coversApply,
		isOmission: true, stalls: stuckWrite, point: catalogue.NoQuorum,
		Title: "install a newer snapshot", Paper: "figure 13",
		says: "{Node} received a snapshot at index {want.index} and did not install it{elapsed}.",
		Step: "If the snapshot is ahead of commitIndex, replace the log up to it and pass it to the state machine"}
)

// Stable storage.
var (
	termNotSaved = &Rule{Name: "term-not-saved", Part: persistPart, IsMust: true, needs: coversTerm,
		Title: "save the term before responding", Paper: "figure 2, persistent state",
		says:  "{Node} responded in term {term} without saving that term.",
		proof: "the last saved term",
		Step:  "Save currentTerm whenever it changes, before responding"}
	voteNotSaved = &Rule{Name: "vote-not-saved", Part: persistPart, IsMust: true, needs: coversVote,
		Title: "save the vote before sending it", Paper: "figure 2, persistent state",
		says:  "{Node} voted in term {term} without saving the vote.",
		proof: "the last saved vote",
		Step:  "Save votedFor whenever it changes, before responding or asking for votes"}
	logNotSaved = &Rule{Name: "log-not-saved", Part: persistPart, IsMust: true,
		Title: "save entries before acknowledging them", Paper: "figure 2, persistent state",
		says:  "{Node} accepted entry {got.index} without saving it.",
		proof: "the last line about its log",
		Step:  "Append the entries and save the log before responding"}
	termForgotten = &Rule{Name: "term-forgotten", Part: persistPart, IsMust: true, IsUnsafe: true, needs: coversTerm,
		violation: "term-regressed", cause: "term-regressed",
		Title: "restart with the saved term", Paper: "figure 2, persistent state",
		says:  "{Node} restarted in term {got.term} after reaching term {want.term}.",
		proof: "before the restart",
		Step:  "Save currentTerm, votedFor and the log whenever they change, and restore all three at startup"}
	voteForgotten = &Rule{Name: "vote-forgotten", Part: persistPart, IsMust: true, IsUnsafe: true, needs: coversVote,
		violation: "vote-forgotten", cause: "vote-forgotten",
		Title: "restart with the saved vote", Paper: "figure 2, persistent state",
		says:  "{Node} restarted in term {term} without {its} vote for {rival}.",
		proof: "the vote",
		Step:  "Save votedFor with currentTerm, and do not reset it after restoring it"}
	logLost = &Rule{Name: "log-lost", Part: persistPart, IsMust: true, needs: coversLog,
		violation: "log-lost", cause: "log-lost",
		Title: "restart with the saved log", Paper: "figure 2, persistent state",
		says:  "{Node} restarted with a log that {got.ends}. Before that, {its} last index was {want.index}.",
		proof: "before the restart",
		Step: "Save currentTerm, votedFor, the log and the snapshot's index and term whenever they change, and restore them at " +
			"startup"}
)

// The process.
var (
	panicked = &Rule{Name: "panic", Part: panicPart, IsMust: true,
		Title: "do not panic",
		Step: "Read the code at the top frame of the panic. For an index out of range, check nextIndex, prevLogIndex and the snapshot" +
			" offset"}
)
