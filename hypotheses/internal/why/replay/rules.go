package replay

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/rule"
)

// paperRules lists every rule, by part.
var paperRules = []*paperRule{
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
	doubleVote = &paperRule{
		Rule: rule.Rule{
			Name: causes.DoubleVote, Part: votePart, Cause: causes.DoubleVote, IsMust: true, IsUnsafe: true,
			Title: "vote at most once per term",
			Says:  "{Node} voted for {rival} and for {sender} in term {request.term}",
			Step:  "Grant a vote only if votedFor is empty or names this candidate, and reset votedFor only when the term increases",
			Paper: "figure 2, RequestVote",
		},
		proof: "the first vote", needs: coversVote | coversTerm, violation: causes.DoubleVote,
	}

	staleLogVote = &paperRule{
		Rule: rule.Rule{
			Name: causes.StaleLogVote, Part: votePart, Cause: causes.StaleLogVote, IsMust: true, IsUnsafe: true,
			Title: "vote only for a log that is at least as up to date",
			Says:  "{Node} voted for {sender}, whose request said that its log {got.ends}, although {its|their} own log {want.ends}",
			Step:  "Compare lastLogTerm, then lastLogIndex, with the voter's own last entry before every vote, also for a higher term",
			Paper: "section 5.4.1",
		},
		proof: "the voter's log", violation: causes.StaleLogVote,
	}

	voteRefused = &paperRule{
		Rule: rule.Rule{
			Name: "vote-refused", Part: votePart, Cause: causes.ElectionStorm,
			Title: "grant an unused vote to an up-to-date candidate",
			Says: "{Node} refused to vote for {sender} in term {request.term}, although {its|their} vote was unused and the " +
				"candidate's log was up to date",
			Step: "Reset votedFor when the term increases, and grant the vote if the candidate's log is at least as up to date, " +
				"equal logs included",
			Paper: "figure 2, RequestVote",
		},
		proof: "the voter's log", needs: coversElections | coversVote,
		stalls: noLeader, point: catalogue.NoLeader,
	}
)

// Candidates.
var (
	noNewTerm = &paperRule{
		Rule: rule.Rule{
			Name: "no-new-term", Part: campaignPart, IsMust: true,
			Title: "campaign in a new term",
			Says:  "{Node} asked for votes in term {term} without starting an election for it",
			Step:  "Increment currentTerm, vote for yourself and build the RequestVote arguments in one critical section",
			Paper: "figure 2, rules for candidates",
		},
		proof: "how it entered that term", needs: coversTerm | coversVote,
		stalls: noLeader, point: catalogue.NoLeader,
	}

	wrongLastEntry = &paperRule{
		Rule: rule.Rule{
			Name: "wrong-last-entry", Part: campaignPart, Cause: causes.ElectionStorm, IsMust: true,
			Title: "ask for votes with the true last entry",
			Says:  "{Node} asked for votes with lastLogIndex {got.index} and lastLogTerm {got.term}, but {its|their} log {want.ends}",
			Step:  "Set lastLogIndex and lastLogTerm from the last entry of the log, or from the snapshot if no entry follows it",
			Paper: "figure 2, RequestVote",
		},
		proof: "the candidate's log", needs: coversLog,
		stalls: noLeader, point: catalogue.NoLeader,
	}

	minorityLeader = &paperRule{
		Rule: rule.Rule{
			Name: "leader-without-majority", Part: campaignPart, IsMust: true,
			Title: "lead only with votes from a majority",
			Says:  "{Node} acted as the leader of term {got.term} with {count} of {total} votes",
			Step:  "Count only granted votes of the current term, once per voter, and require more than half of all voters",
			Paper: "figure 2, rules for candidates",
		},
		proof: "its campaign", needs: coversElections,
		stalls: stuckWrite,
	}

	twoLeaders = &paperRule{
		Rule: rule.Rule{
			Name: causes.TwoLeaders, Part: campaignPart, Cause: causes.TwoLeaders, IsMust: true, IsUnsafe: true,
			Title: "elect at most one leader per term",
			Says:  "{Node} acted as the leader of term {got.term}, as {rival} did",
			Step:  "Check how votes are counted, and that a node is still the leader of its term when it builds a request",
			Paper: "figure 3, Election Safety",
		},
		proof: "the other leader", violation: causes.TwoLeaders,
	}

	noVoteRequest = &paperRule{
		Rule: rule.Rule{
			Name: "no-vote-request", Part: campaignPart,
			Title: "ask every voter",
			Says:  "{Node} started an election for term {term} and sent no RequestVote to {peer}{elapsed}",
			Step:  "Send RequestVote to all other voters in parallel, without waiting for a response or holding the lock",
			Paper: "figure 2, rules for candidates",
		},
		stalls: noLeader, point: catalogue.NoLeader, isRacy: true, isOmission: true,
	}

	winUnused = &paperRule{
		Rule: rule.Rule{
			Name: "win-unused", Part: campaignPart, Cause: causes.VotesNotCounted,
			Title: "lead once a majority has voted",
			Says:  "{Node} had {count} of {total} votes in term {term} and did not act as the leader",
			Step:  "Count the candidate's own vote, become the leader as soon as a majority has voted, and send heartbeats at once",
			Paper: "figure 2, rules for candidates",
		},
		proof:  "its campaign",
		stalls: noLeader | unstableLeaders, point: catalogue.NoLeader,
	}
)

// Terms, on all servers.
var (
	termLowered = &paperRule{
		Rule: rule.Rule{
			Name: "term-lowered", Part: stepDownPart, Cause: causes.TermRegressed, IsMust: true,
			Title: "never lower the term",
			Says:  "{Node} lowered {its|their} term from {want.term} to {got.term}",
			Step:  "Assign currentTerm only if the message's term is greater",
			Paper: "figure 2, persistent state",
		},
		proof: "the higher term", needs: coversTerm,
		stalls: noLeader,
	}

	oldTermKept = &paperRule{
		Rule: rule.Rule{
			Name: "old-term-kept", Part: stepDownPart, Cause: causes.TermMismatch, IsMust: true,
			Title: "adopt the higher term of a request",
			Says:  "{Node} kept using term {got.term} after seeing term {want.term}",
			Step:  "On any message with a higher term, set currentTerm and become a follower, also on a node that is a follower already",
			Paper: "figure 2, rules for all servers",
		},
		proof: "the higher term", needs: coversTerm,
		stalls: noLeader,
	}

	unelectedLeader = &paperRule{
		Rule: rule.Rule{
			Name: "unelected-leader", Part: stepDownPart, IsMust: true,
			Title: "stop leading when the term changes",
			Says:  "{Node} acted as the leader of term {got.term} without campaigning for it",
			Step: "Become a follower whenever the term changes, and check the role under the lock before taking a command or building " +
				"a request",
			Paper: "figure 2, rules for all servers",
		},
		proof: "how it entered that term", needs: coversElections,
		stalls: stuckWrite,
	}

	termIgnored = &paperRule{
		Rule: rule.Rule{
			Name: "term-ignored", Part: stepDownPart, Cause: causes.TermMismatch,
			Title: "adopt the higher term of a response",
			Says:  "{Node} got a response with the higher term {want.term} and did not step down",
			Step:  "Compare the term of every response with currentTerm before anything else, and step down if it is higher",
			Paper: "figure 2, rules for all servers",
		},
		proof:  "the higher term",
		stalls: noLeader | stuckWrite,
	}

	needlessStepDown = &paperRule{
		Rule: rule.Rule{
			Name: "needless-step-down", Part: stepDownPart, Cause: causes.LeaderFlapping,
			Title: "step down only for a higher term",
			Says:  "{Leader} became a follower in term {term} without seeing a higher term",
			Step:  "Step down only if a message's term is greater than currentTerm, and do not send AppendEntries to the leader itself",
			Paper: "figure 4",
		},
		proof: "it leads", needs: coversTerm,
		stalls: noLeader | unstableLeaders, point: catalogue.NoLeader, isRacy: true,
	}
)

// The election timer.
var (
	noCampaign = &paperRule{
		Rule: rule.Rule{
			Name: "no-campaign", Part: timerPart, Cause: causes.NoTick,
			Title: "campaign when there is no leader",
			Says:  "{Node} heard from no leader{elapsed} and started no election",
			Step: "Check that the election timer runs on followers and candidates, and that only a granted vote, " +
				"a current leader or a new election resets it",
			Paper: "figure 2, rules for followers",
		},
		stalls: noLeader, point: catalogue.NoLeader, isOmission: true,
	}

	needlessElection = &paperRule{
		Rule: rule.Rule{
			Name: causes.NeedlessElection, Part: timerPart, Cause: causes.NeedlessElection,
			Title: "do not campaign right after a valid request",
			Says:  "{Node} started an election {delay} after {response} {sender}",
			Step: "Reset the election timer when granting a vote, and on every AppendEntries from the current leader, " +
				"even one that is rejected",
			Paper: "figure 2, rules for followers",
		},
		needs:  coversClock,
		stalls: unstableLeaders, point: catalogue.NoLeader, isRacy: true,
	}

	leaderCampaigns = &paperRule{
		Rule: rule.Rule{
			Name: "leader-campaigns", Part: timerPart, Cause: causes.LeaderFlapping,
			Title: "do not campaign as the leader",
			Says:  "{Node} led term {term} and started an election without seeing a higher term",
			Step:  "Ignore the election timer while leading, and step down only for a higher term",
			Paper: "figure 2, rules for leaders",
		},
		proof:  "it leads",
		stalls: unstableLeaders, point: catalogue.NoLeader, isRacy: true,
	}

	hastyCampaign = &paperRule{
		Rule: rule.Rule{
			Name: "hasty-campaign", Part: timerPart, Cause: causes.ElectionStorm,
			Title: "wait for the votes before campaigning again",
			Says:  "{Node} started another election {delay} after the previous one",
			Step:  "Reset the election timer when starting an election",
			Paper: "figure 2, rules for candidates",
		},
		proof: "the previous election", needs: coversClock,
		stalls: noLeader, point: catalogue.NoLeader, isRacy: true,
	}

	splitVotes = &paperRule{
		Rule: rule.Rule{
			Name: "repeated-split-vote", Part: timerPart, Cause: causes.SplitVote,
			Title: "do not split the vote repeatedly",
			Says:  "Candidates timed out together and split the vote in {count} consecutive terms",
			Step:  "Draw a new random election timeout for each election, with a different seed on each node",
			Paper: "section 5.2",
		},
		needs:  coversClock,
		stalls: noLeader, point: catalogue.NoLeader, isOmission: true,
	}
)

// Client commands.
var (
	wrongIndex = &paperRule{
		Rule: rule.Rule{
			Name: "wrong-index", Part: proposePart, IsMust: true,
			Title: "return the index of the new entry",
			Says:  "{Leader} returned index {got.index} for a new command, but {its|their} log {want.ends}",
			Step:  "Append the command with the current term, and return the index of that entry",
			Paper: "figure 2, rules for leaders",
		},
		proof: "the leader's log", needs: coversLog | coversProposals,
		stalls: stuckWrite,
	}

	commandRefused = &paperRule{
		Rule: rule.Rule{
			Name: "command-refused", Part: proposePart,
			Title: "take commands while leading",
			Says:  "{Leader} refused a command in term {term}",
			Step:  "Accept commands whenever the role is leader, and check what else changes the role",
			Paper: "figure 2, rules for leaders",
		},
		proof: "it leads", needs: coversProposals,
		stalls: unstableLeaders | stuckWrite, point: catalogue.ProposalDropped, isRacy: true,
	}
)

// The leader's requests.
var (
	wrongPrevTerm = &paperRule{
		Rule: rule.Rule{
			Name: "wrong-prev-term", Part: sendPart, Cause: causes.Rejected, IsMust: true,
			Title: "send the term of the entry at prevLogIndex",
			Says:  "{Leader} sent prevLogTerm {got.term} for prevLogIndex {got.index}, where {its|their} log has term {want.term}",
			Step:  "Set prevLogIndex to nextIndex - 1, and prevLogTerm to the term of that entry",
			Paper: "figure 2, AppendEntries",
		},
		proof: "the leader's log", needs: coversLog,
		stalls: stuckWrite, point: catalogue.NoQuorum,
	}

	sentBeyondLog = &paperRule{
		Rule: rule.Rule{
			Name: "sent-beyond-log", Part: sendPart, IsMust: true,
			Title: "send only entries of the leader's log",
			Says:  "{Leader} sent {peer} a request that reaches index {got.index}, but {its|their} log {want.ends}",
			Step:  "Keep nextIndex at most one past the last index, and send the entries from prevLogIndex + 1 on",
			Paper: "figure 2, AppendEntries",
		},
		proof: "the leader's log", needs: coversLog,
		stalls: stuckWrite,
	}

	wrongLeaderCommit = &paperRule{
		Rule: rule.Rule{
			Name: "wrong-leader-commit", Part: sendPart, IsMust: true,
			Title: "send the leader's own commit index",
			Says:  "{Leader} sent leaderCommit {got.index} while {its|their} commit index was {want.index}",
			Step:  "Set leaderCommit to commitIndex",
			Paper: "figure 2, AppendEntries",
		},
		proof: "its last commit", needs: coversCommit | coversLog,
	}

	noHeartbeat = &paperRule{
		Rule: rule.Rule{
			Name: "no-heartbeat", Part: sendPart, Cause: causes.LeaderStalled,
			Title: "send heartbeats to every follower",
			Says:  "{Leader} sent nothing to {peer}{elapsed}",
			Step:  "Send AppendEntries to every follower at a fixed interval, whether or not earlier calls have returned",
			Paper: "figure 2, rules for leaders",
		},
		stalls: unstableLeaders | stuckWrite, point: catalogue.NoBroadcast, isOmission: true,
	}

	silentLeader = &paperRule{
		Rule: rule.Rule{
			Name: "late-heartbeat", Part: sendPart, Cause: causes.LeaderStalled,
			Title: "send heartbeats before followers time out",
			Says:  "{Leader} sent nothing to {peer}{elapsed}{outstanding}, and {peer} started an election",
			Step: "Send heartbeats well within the election timeout, and never wait for one follower's response before sending to the " +
				"others",
			Paper: "section 5.6",
		},
		proof:  "the election",
		stalls: unstableLeaders, point: catalogue.NoBroadcast, isRacy: true, isOmission: true,
	}

	entriesWithheld = &paperRule{
		Rule: rule.Rule{
			Name: "entries-withheld", Part: sendPart,
			Title: "send a follower the entries that it lacks",
			Says:  "{Leader} did not send entry {want.index} to {peer}, which answered {count} requests without it",
			Step:  "Send the entries from nextIndex on, or the snapshot if they are compacted, and advance nextIndex after each success",
			Paper: "figure 2, rules for leaders",
		},
		proof: "the latest response", needs: coversEntries,
		stalls: stuckWrite, point: catalogue.NoBroadcast,
	}

	commitWithheld = &paperRule{
		Rule: rule.Rule{
			Name: "commit-withheld", Part: sendPart, Cause: causes.FollowerLagging,
			Title: "tell followers the commit index",
			Says:  "{Leader} did not confirm {its|their} commit index {want.index} to {peer} in {count} requests",
			Step:  "Set leaderCommit and prevLogIndex in every AppendEntries, heartbeats included",
			Paper: "figure 2, AppendEntries",
		},
		proof: "the latest response", needs: coversCommit | coversEntries,
		stalls: stuckWrite, point: catalogue.ApplyStalled,
	}
)

// All handlers.
var (
	noResponse = &paperRule{
		Rule: rule.Rule{
			Name: "request-unanswered", Part: lockPart, Cause: causes.LoopStalled,
			Title: "respond to each request",
			Says:  "{Node} received {request} from {sender} and sent no response{elapsed}",
			Step:  "Look for a return without an unlock, a second lock, or a channel send or RPC while the lock is held",
			Paper: "figure 2, rules for followers",
		},
		stalls: noLeader | unstableLeaders | stuckWrite, point: catalogue.NoResponse,
	}
)

// The AppendEntries handler.
var (
	oldTermAccepted = &paperRule{
		Rule: rule.Rule{
			Name: "old-term-accepted", Part: appendPart, Cause: causes.TermMismatch, IsMust: true,
			Title: "reject a request of an earlier term",
			Says:  "{Node} accepted {request} of term {request.term} after seeing term {want.term}",
			Step:  "Reject a request whose term is below currentTerm before changing any state",
			Paper: "section 5.1",
		},
		proof:  "the higher term",
		stalls: stuckWrite,
	}

	wrongReplyTerm = &paperRule{
		Rule: rule.Rule{
			Name: "wrong-reply-term", Part: appendPart,
			Title: "respond with the current term",
			Says:  "{Node} responded to {request} with term {got.term} after seeing term {want.term}",
			Step:  "Set the response's term to currentTerm on every return path",
			Paper: "figure 2, AppendEntries and RequestVote",
		},
		proof:  "the current term",
		stalls: noLeader | stuckWrite,
	}

	mismatchAccepted = &paperRule{
		Rule: rule.Rule{
			Name: "mismatch-accepted", Part: appendPart, IsMust: true,
			Title: "reject an append that does not match the log",
			Says:  "{Node} accepted prevLogIndex {got.index} with prevLogTerm {got.term}, which {its|their} log lacks: it {want.ends}",
			Step:  "Reject AppendEntries, heartbeats included, unless the log has an entry at prevLogIndex with prevLogTerm",
			Paper: "figure 2, AppendEntries",
		},
		proof: "the follower's log", needs: coversLog,
		stalls: stuckWrite,
	}

	matchRejected = &paperRule{
		Rule: rule.Rule{
			Name: "match-rejected", Part: appendPart, Cause: causes.Rejected,
			Title: "accept an append that matches the log",
			Says:  "{Node} rejected prevLogIndex {got.index} with prevLogTerm {got.term}, which matches {its|their} log",
			Step:  "Check the bounds of the consistency check at both ends of the log, and that success is set",
			Paper: "figure 2, AppendEntries",
		},
		proof: "the follower's log", needs: coversLog,
		stalls: stuckWrite, point: catalogue.NoQuorum,
	}

	wrongLog = &paperRule{
		Rule: rule.Rule{
			Name: "wrong-log", Part: appendPart, IsMust: true,
			Title: "change the log only as the request prescribes",
			Says:  "{Node} left a log that {got.ends}, where the correct log {want.ends}",
			Step: "Delete entries only from the first conflict on, append those that are missing, " +
				"and keep the indexes intact when compacting",
			Paper: "figure 2, AppendEntries, and figure 13",
		},
		needs:  coversLog,
		stalls: stuckWrite,
	}

	logBeyondLeader = &paperRule{
		Rule: rule.Rule{
			Name: "log-beyond-leader", Part: appendPart, IsMust: true,
			Title: "store each entry at the leader's index",
			Says:  "{Node} left a log that {got.ends}, although the log of its leader {want.ends}",
			Step:  "Store the entries directly after prevLogIndex, and skip those that the log already has",
			Paper: "figure 2, AppendEntries",
		},
		stalls: stuckWrite,
	}

	entriesDuplicated = &paperRule{
		Rule: rule.Rule{
			Name: "entries-duplicated", Part: appendPart, IsMust: true,
			Title: "append only entries that are not in the log",
			Says: "{Node} appended entries that {it|they} already had: after accepting prevLogIndex {request.prev} with {entries}, " +
				"{its|their} log ends at {got.index}, not {want.index}",
			Step:  "Skip the entries of a request that are already in the log, because requests are resent",
			Paper: "figure 2, AppendEntries",
		},
		needs:  coversLog,
		stalls: stuckWrite,
	}

	entriesDropped = &paperRule{
		Rule: rule.Rule{
			Name: "entries-not-appended", Part: appendPart, IsMust: true,
			Title: "append the entries that are acknowledged",
			Says:  "{Node} acknowledged entry {want.index} of term {want.term}, but {its|their} unchanged log {got.ends}",
			Step:  "Report success only after replacing conflicting entries and appending the new ones",
			Paper: "figure 2, AppendEntries",
		},
		needs:  coversLog,
		stalls: stuckWrite,
	}

	conflictKept = &paperRule{
		Rule: rule.Rule{
			Name: "conflict-kept", Part: appendPart, IsMust: true,
			Title: "replace conflicting entries",
			Says:  "{Node} committed entry {got.index} with term {got.term}, where the leader had sent term {want.term}",
			Step:  "If an entry has the same index as a new one and another term, delete it and all that follow",
			Paper: "figure 2, AppendEntries",
		},
		proof: "the follower's log", needs: coversLog | coversCommit,
		stalls: stuckWrite,
	}

	needlessTruncation = &paperRule{
		Rule: rule.Rule{
			Name: "needless-truncation", Part: appendPart, IsMust: true,
			Title: "truncate only at a conflict",
			Says:  "{Node} truncated {its|their} log from index {want.index} to {got.index} without a conflict",
			Step:  "Truncate only at an entry whose term conflicts: a delayed request may end before the log does",
			Paper: "figure 2, AppendEntries",
		},
		needs: coversLog,
	}

	committedTruncated = &paperRule{
		Rule: rule.Rule{
			Name: causes.CommittedTruncated, Part: appendPart, Cause: causes.CommittedTruncated, IsMust: true, IsUnsafe: true,
			Title: "never remove a committed entry",
			Says:  "{Node} removed the committed entry {got.index} from {its|their} log",
			Step:  "Truncate only at an entry whose term conflicts, and check how a leader without this entry was elected",
			Paper: "figure 2, AppendEntries",
		},
		proof: "it is committed", needs: coversLog | coversCommit, violation: causes.CommittedTruncated,
	}

	commitUnconfirmed = &paperRule{
		Rule: rule.Rule{
			Name: "commit-unconfirmed", Part: appendPart, IsMust: true,
			Title: "commit at most what the leader confirmed",
			Says:  "{Node} committed entry {got.index}, but a leader had confirmed {its|their} log only up to {want.index}",
			Step: "On a follower, set commitIndex to min(leaderCommit, index of the last new entry), " +
				"and only after the consistency check passes",
			Paper: "figure 2, AppendEntries",
		},
		needs: coversCommit | coversLog,
	}

	commitLowered = &paperRule{
		Rule: rule.Rule{
			Name: "commit-lowered", Part: appendPart, Cause: causes.CommitRegressed, IsMust: true,
			Title: "never lower the commit index",
			Says:  "{Node} lowered {its|their} commit index from {want.index} to {got.index}",
			Step:  "Assign commitIndex only if the new value is greater",
			Paper: "figure 2, volatile state",
		},
		proof: "the higher index", needs: coversCommit,
	}

	commitNotLearned = &paperRule{
		Rule: rule.Rule{
			Name: "commit-not-learned", Part: appendPart, Cause: causes.FollowerLagging,
			Title: "learn the commit index from the leader",
			Says:  "{Node} kept commit index {got.index} through {count} requests after the leader had committed {want.index}",
			Step:  "If leaderCommit > commitIndex, set commitIndex to min(leaderCommit, index of the last new entry), on heartbeats too",
			Paper: "figure 2, AppendEntries",
		},
		proof: "the latest response", needs: coversCommit,
		stalls: stuckWrite, point: catalogue.ApplyStalled, isOmission: true,
	}
)

// nextIndex and matchIndex.
var (
	noBackOff = &paperRule{
		Rule: rule.Rule{
			Name: "no-back-off", Part: progressPart, Cause: causes.Rejected,
			Title: "back off after a rejection",
			Says:  "{Leader} got {count} rejections from {peer} and did not get past prevLogIndex {got.index}",
			Step: "After a rejection, lower nextIndex and retry from there, or send the snapshot if that entry is compacted. " +
				"Check the follower's conflict hint too",
			Paper: "figure 2, rules for leaders",
		},
		proof: "the latest rejection", needs: coversEntries,
		stalls: stuckWrite, point: catalogue.NoQuorum,
	}

	slowBackOff = &paperRule{
		Rule: rule.Rule{
			Name: "slow-back-off", Part: progressPart, Cause: causes.Rejected,
			Title: "back off fast enough to finish",
			Says:  "{Leader} searched{elapsed} for an entry that {peer} has, over {count} rejections",
			Step:  "Retry at once after a rejection, and skip a whole conflicting term at a time",
			Paper: "section 5.3",
		},
		proof: "the latest rejection", needs: coversEntries,
		stalls: stuckWrite, point: catalogue.NoQuorum,
	}
)

// The leader's commit rule.
var (
	commitWithoutMajority = &paperRule{
		Rule: rule.Rule{
			Name: "commit-without-majority", Part: commitPart, IsMust: true, IsUnsafe: true,
			Title: "commit only what a majority has",
			Says:  "{Leader} committed entry {got.index} {copies}",
			Step:  "Commit index N only if matchIndex >= N on a majority, counting the leader once",
			Paper: "figure 2, rules for leaders",
		},
		proof: "the last copy made", needs: coversCommit | coversEntries, violation: causes.MinorityCommit,
	}

	commitUnacknowledged = &paperRule{
		Rule: rule.Rule{
			Name: "commit-unacknowledged", Part: commitPart, IsMust: true,
			Title: "commit only what a majority has acknowledged",
			Says:  "{Leader} committed entry {got.index} when {count} of {total} voters had acknowledged it",
			Step:  "Reset matchIndex after an election, and set it to prevLogIndex + len(entries) of the request that succeeded",
			Paper: "figure 2, rules for leaders",
		},
		proof: "the last copy known to it", needs: coversCommit | coversEntries,
	}

	oldTermCommitted = &paperRule{
		Rule: rule.Rule{
			Name: causes.OldTermCommitted, Part: commitPart, Cause: causes.OldTermCommitted, IsMust: true,
			Title: "count copies only for an entry of the current term",
			Says:  "{Leader} committed entry {got.index} of term {got.term} in term {term} by counting its copies",
			Step:  "Commit index N only if log[N].term equals currentTerm",
			Paper: "section 5.4.2",
		},
		proof: "it leads", needs: coversCommit | coversEntries, violation: causes.OldTermCommitted,
	}

	committedConflict = &paperRule{
		Rule: rule.Rule{
			Name: causes.CommittedConflict, Part: commitPart, Cause: causes.CommittedConflict, IsMust: true, IsUnsafe: true,
			Title: "commit the same entry everywhere",
			Says:  "{Node} committed entry {got.index} with term {got.term}, after {rival.subject} had committed it with term {want.term}",
			Step:  "Check the leader's commit rule, the follower's consistency check and its handling of conflicts",
			Paper: "figure 3, State Machine Safety",
		},
		proof: "the other commit", needs: coversCommit, violation: causes.CommittedConflict,
	}

	noCommit = &paperRule{
		Rule: rule.Rule{
			Name: "no-commit", Part: commitPart,
			Title: "commit what a majority has",
			Says:  "{Leader} did not commit entry {want.index}{elapsed}, although {count} of {total} voters had it",
			Step: "Update matchIndex after each success, then commit the highest N of the current term that a majority has, " +
				"counting the leader",
			Paper: "figure 2, rules for leaders",
		},
		proof: "its last commit", needs: coversCommit | coversEntries,
		stalls: stuckWrite, point: catalogue.NoCommitAdvance, isOmission: true,
	}
)

// The apply loop.
var (
	applyUncommitted = &paperRule{
		Rule: rule.Rule{
			Name: "apply-uncommitted", Part: applyPart, Cause: causes.AppliedAhead, IsMust: true,
			Title: "apply only committed entries",
			Says:  "{Node} applied entry {got.index} while {its|their} commit index was {want.index}",
			Step:  "Apply entries only up to commitIndex",
			Paper: "figure 2, rules for all servers",
		},
		proof: "its last commit", needs: coversApply | coversCommit,
		stalls: stuckWrite,
	}

	applyGap = &paperRule{
		Rule: rule.Rule{
			Name: "apply-gap", Part: applyPart, Cause: causes.AppliedOutOfOrder, IsMust: true, IsUnsafe: true,
			Title: "apply every entry",
			Says:  "{Node} applied entry {got.index} without applying entry {want.index} first",
			Step:  "Apply each entry from lastApplied + 1 to commitIndex, from one goroutine",
			Paper: "figure 2, rules for all servers",
		},
		proof: "the previous apply", needs: coversApply, violation: causes.AppliedOutOfOrder,
		stalls: stuckWrite,
	}

	applyOutOfOrder = &paperRule{
		Rule: rule.Rule{
			Name: "apply-out-of-order", Part: applyPart, Cause: causes.AppliedOutOfOrder, IsMust: true, IsUnsafe: true,
			Title: "apply in order",
			Says:  "{Node} applied entry {got.index} only after entry {want.index}",
			Step:  "Apply entries and snapshots from one goroutine, in the order of the log",
			Paper: "figure 2, rules for all servers",
		},
		proof: "the previous apply", needs: coversApply, violation: causes.AppliedOutOfOrder,
	}

	applyAgain = &paperRule{
		Rule: rule.Rule{
			Name: "apply-again", Part: applyPart, IsMust: true,
			Title: "apply each entry once",
			Says:  "{Node} applied entry {got.index} when {it|they} had already applied up to {want.index}",
			Step:  "Start at lastApplied + 1, advance lastApplied with each entry or snapshot, and never lower it",
			Paper: "figure 2, rules for all servers",
		},
		proof: "the previous apply", needs: coversApply,
	}

	commandsDiffer = &paperRule{
		Rule: rule.Rule{
			Name: "commands-differ", Part: applyPart, Cause: causes.CommittedConflict, IsMust: true, IsUnsafe: true,
			Title: "apply the same command everywhere",
			Says:  "{Node} applied another command at index {got.index} than {rival} did",
			Step:  "Check that conflicting entries are replaced, which entry is read for an index, and that requests copy their entries",
			Paper: "figure 3, State Machine Safety",
		},
		proof: "the other command", needs: coversApply, violation: causes.CommittedConflict,
	}

	noApply = &paperRule{
		Rule: rule.Rule{
			Name: "no-apply", Part: applyPart, Cause: causes.StateMachineBlocked,
			Title: "apply what is committed",
			Says:  "{Node} committed entry {want.index} and did not apply it{elapsed}",
			Step: "Check that the apply loop runs, that every change of commitIndex wakes it, " +
				"and that it does not block with the lock held",
			Paper: "figure 2, rules for all servers",
		},
		proof: "the commit", needs: coversApply | coversCommit,
		stalls: stuckWrite, point: catalogue.ApplyStalled, isOmission: true,
	}
)

// The InstallSnapshot handler.
var (
	snapshotBackwards = &paperRule{
		Rule: rule.Rule{
			Name: "snapshot-backwards", Part: snapshotPart, IsMust: true,
			Title: "never move the state machine backwards",
			Says:  "{Node} went back to index {got.index} after a snapshot arrived, having applied up to {want.index}",
			Step:  "Ignore a snapshot that is not newer than lastApplied, and set lastApplied and commitIndex when installing one",
			Paper: "figure 13",
		},
		proof: "the previous apply", needs: coversApply,
		stalls: stuckWrite,
	}

	wrongSnapshot = &paperRule{
		Rule: rule.Rule{
			Name: "wrong-snapshot", Part: snapshotPart, IsMust: true,
			Title: "apply the snapshot that was received",
			Says:  "{Node} applied a snapshot at index {got.index}, but the newest that {it|they} received ends at {want.index}",
			Step:  "Pass the request's lastIncludedIndex, lastIncludedTerm and data to the state machine",
			Paper: "figure 13",
		},
		needs:  coversApply,
		stalls: stuckWrite,
	}

	noInstall = &paperRule{
		Rule: rule.Rule{
			Name: "snapshot-not-installed", Part: snapshotPart,
			Title: "install a newer snapshot",
			Says:  "{Node} received a snapshot at index {want.index} and did not install it{elapsed}",
			Step:  "If the snapshot is ahead of commitIndex, replace the log up to it and pass it to the state machine",
			Paper: "figure 13",
		},
		needs:  coversApply,
		stalls: stuckWrite, point: catalogue.NoQuorum, isOmission: true,
	}
)

// Stable storage.
var (
	termNotSaved = &paperRule{
		Rule: rule.Rule{
			Name: "term-not-saved", Part: persistPart, IsMust: true,
			Title: "save the term before responding",
			Says:  "{Node} responded in term {term} without saving that term",
			Step:  "Save currentTerm whenever it changes, before responding",
			Paper: "figure 2, persistent state",
		},
		proof: "the last saved term", needs: coversTerm,
	}

	voteNotSaved = &paperRule{
		Rule: rule.Rule{
			Name: "vote-not-saved", Part: persistPart, IsMust: true,
			Title: "save the vote before sending it",
			Says:  "{Node} voted in term {term} without saving the vote",
			Step:  "Save votedFor whenever it changes, before responding or asking for votes",
			Paper: "figure 2, persistent state",
		},
		proof: "the last saved vote", needs: coversVote,
	}

	logNotSaved = &paperRule{
		Rule: rule.Rule{
			Name: "log-not-saved", Part: persistPart, IsMust: true,
			Title: "save entries before acknowledging them",
			Says:  "{Node} accepted entry {got.index} without saving it",
			Step:  "Append the entries and save the log before responding",
			Paper: "figure 2, persistent state",
		},
		proof: "the last line about its log",
	}

	termForgotten = &paperRule{
		Rule: rule.Rule{
			Name: "term-forgotten", Part: persistPart, Cause: causes.TermRegressed, IsMust: true, IsUnsafe: true,
			Title: "restart with the saved term",
			Says:  "{Node} restarted in term {got.term} after reaching term {want.term}",
			Step:  "Save currentTerm, votedFor and the log whenever they change, and restore all three at startup",
			Paper: "figure 2, persistent state",
		},
		proof: "before the restart", needs: coversTerm, violation: causes.TermRegressed,
	}

	voteForgotten = &paperRule{
		Rule: rule.Rule{
			Name: causes.VoteForgotten, Part: persistPart, Cause: causes.VoteForgotten, IsMust: true, IsUnsafe: true,
			Title: "restart with the saved vote",
			Says:  "{Node} restarted in term {term} without {its|their} vote for {rival}",
			Step:  "Save votedFor with currentTerm, and do not reset it after restoring it",
			Paper: "figure 2, persistent state",
		},
		proof: "the vote", needs: coversVote, violation: causes.VoteForgotten,
	}

	logLost = &paperRule{
		Rule: rule.Rule{
			Name: causes.LogLost, Part: persistPart, Cause: causes.LogLost, IsMust: true,
			Title: "restart with the saved log",
			Says:  "{Node} restarted with a log that {got.ends}. Before that, {its|their} last index was {want.index}",
			Step: "Save currentTerm, votedFor, the log and the snapshot's index and term whenever they change, " +
				"and restore them at startup",
			Paper: "figure 2, persistent state",
		},
		proof: "before the restart", needs: coversLog, violation: causes.LogLost,
	}
)

// The process.
var (
	panicked = &paperRule{
		Rule: rule.Rule{
			Name: "panic", Part: panicPart, IsMust: true,
			Title: "do not panic",
			Step: "Read the code at the top frame of the panic. For an index out of range, check nextIndex, " +
				"prevLogIndex and the snapshot offset",
		},
	}
)
