package messages

import "github.com/raftdiag/raftdiag/hypotheses/internal/check"

// A messageCheck examines one life of one group. gateSteps in judge.go has the order of the checks, and the rules by which
// their results affect each other.
type Check = check.Check[*Input, *Result]

// Impossible states. One counts only if no restart can have occurred between the lines that show it.
var (
	TwoLeaders = &Check{Name: "two-leaders", Run: (*Input).findTwoLeaders,
		Doc: "Two nodes with overlapping voter sets lead the same term."}
	OneNodeGroups = &Check{Name: "one-node-groups", Run: (*Input).findOneNodeGroups,
		Doc: "Two nodes lead the same term, and neither knows of the other."}
	TwoLeadersHeard = &Check{Name: "two-leaders-heard", Run: (*Input).findTwoLeadersHeard,
		Doc: "A node receives messages from two leaders in the same term."}
	CommittedConflict = &Check{Name: "committed-conflict", Run: (*Input).findCommittedConflicts,
		Doc: "The same index is committed with two different terms."}
	DoubleVote = &Check{Name: "double-vote", Run: (*Input).findDoubleVotes,
		Doc: "A node votes for two candidates in the same term."}
	VoteAfterOwn = &Check{Name: "vote-after-own", Run: eachLane((*Input).findVoteAfterOwn),
		Doc: "A candidate votes for itself and for another in one term."}
	StaleLogVote = &Check{Name: "stale-log-vote", Run: eachLane((*Input).findStaleLogVotes),
		Doc: "A node votes for a candidate whose log is less up to date than its own."}
	ForgottenVote = &Check{Name: "forgotten-vote", Run: eachLane((*Input).findForgottenVote),
		Doc: "A node restarts in the term in which it voted, without the vote."}
	ForgottenTerm = &Check{Name: "forgotten-term", Run: eachLane((*Input).findForgottenTerm),
		Doc: "After a restart a node sends messages of a lower term than before."}
	CommittedTruncation = &Check{Name: "committed-truncation", Run: eachLane((*Input).findCommittedTruncation),
		Doc: "A running node removes a committed entry from its log."}
	OldTermCommit = &Check{Name: "old-term-commit", Run: (*Input).findOldTermCommits,
		Doc: "A leader commits an entry from an earlier term by counting replicas."}
	Regression = &Check{Name: "regression", Run: eachLane((*Input).findRegressions),
		Doc: "A term, commit index or last index decreases without a restart."}
	NextBelowMatch = &Check{Name: "next-below-match", Run: eachLane((*Input).findNextBelowMatch),
		Doc: "A Progress row has next at or below match."}
	BrokenLogRow = &Check{Name: "broken-log-row", Run: eachLane((*Input).findBrokenLogRows),
		Doc: "The applied index exceeds the commit index, or a log ends below its commit index or a peer's match index."}
	OwnMatchBehind = &Check{Name: "own-match-behind", Run: eachLane((*Input).findOwnMatchBehind),
		Doc: "A leader's own match index lags behind what it has persisted."}
	StrayMessage = &Check{Name: "stray-message", Run: eachLane((*Input).findStrayMessages),
		Doc: "A node receives a message addressed to another node, or sent from its own ID."}
	LossAtRestart = &Check{Name: "loss-at-restart", Run: eachLane((*Input).findLosses),
		Doc: "A node has lost entries or a term that it had acknowledged."}
	HardStateLost = &Check{Name: "hardstate-lost", Run: eachLane((*Input).findLostHardState),
		Doc: "A node restarts with its log but without its term."}
	RetractedAccept = &Check{Name: "retracted-accept", Run: eachLane((*Input).findRetractedAccept),
		Doc: "A node rejects an entry that it accepted in the same term."}
	ReportedViolation = &Check{Name: "reported-violation", Run: eachLane((*Input).findReportedViolations),
		Doc: "The program's own check reports a violated invariant."}
	NextZero = &Check{Name: "next-zero", Run: eachLane((*Input).findNextZero),
		Doc: "A leader sets a follower's next index to 0."}
	StaleMatch = &Check{Name: "stale-match", Run: eachLane((*Input).findStaleMatch),
		Doc: "A leader updates a match index from a response of an earlier term."}
	AppliedOutOfOrder = &Check{Name: "applied-out-of-order", Run: eachLane((*Input).findAppliedOutOfOrder),
		Doc: "An entry is applied before an earlier one."}
)

// Blocked or delayed writes.
var (
	StalledEntry = &Check{Name: "stalled-entry", Run: (*Input).findStalls,
		Doc: "A leader's entry does not commit in time."}
	OrphanEntry = &Check{Name: "orphan-entry", Run: (*Input).findOrphanStalls,
		Doc: "Followers hold an entry that does not commit, and the leader's log is missing."}
	FrozenLoop = &Check{Name: "frozen-loop", Run: (*Input).findFrozenLoops,
		Doc: "A leader's Raft loop is idle while proposals arrive."}
	AppendNotSent = &Check{Name: "append-not-sent", Run: (*Input).findUnsent,
		Doc: "A leader accepts proposals but sends no append."}
	EndlessVotes = &Check{Name: "endless-votes", Run: (*Input).findEndlessVotes, Fallback: true,
		Doc: "Vote requests arrive in term after term, with no message from a leader."}
	LeaderlessEnd = &Check{Name: "leaderless-end", Run: (*Input).findLeaderlessEnd,
		Doc: "So many logs end without a leader that there may be none."}
	IdleVoters = &Check{Name: "idle-voters", Run: (*Input).findIdleVoters,
		Doc: "No node has campaigned since it started."}
	LongElection = &Check{Name: "long-election", Run: (*Input).findLongElections,
		Doc: "A quorum campaigned many times before a leader was elected."}
	DisruptiveNode = &Check{Name: "disruptive-node", Run: (*Input).findDisruptiveNodes,
		Doc: "A node repeatedly deposes leaders but never becomes leader."}
	FlappingLeader = &Check{Name: "flapping-leader", Run: (*Input).findFlappingLeaders,
		Doc: "Several consecutive leaders commit nothing, or are quickly deposed."}
	NeedlessElection = &Check{Name: "needless-election", Run: (*Input).findNeedlessElections,
		Doc: "A follower campaigns just after a valid heartbeat."}
	RefusedProposals = &Check{Name: "refused-proposals", Run: eachLane((*Input).findRefusedProposals),
		Doc: "A node repeatedly rejects proposals."}
	LostForwards = &Check{Name: "lost-forwards", Run: eachLane((*Input).findLostForwards),
		Doc: "Proposals that a follower forwards do not arrive."}
	ApplyStall = &Check{Name: "apply-stall", Run: eachLane((*Input).findApplyStall),
		Doc: "The applied index lags behind the commit index."}
	WaitingClient = &Check{Name: "waiting-client", Run: eachLane((*Input).findWaitingClient),
		Doc: "A client gets no reply for an entry that is applied."}
	EndlessRejections = &Check{Name: "endless-rejections", Run: (*Input).findEndlessRejections,
		Doc: "A follower rejects the same entry until the log ends."}
	ApplyFailures = &Check{Name: "apply-failures", Run: eachLane((*Input).findApplyFailures),
		Doc: "A state machine fails to apply consecutive entries."}
	UnappendedProposals = &Check{Name: "unappended-proposals", Run: (*Input).findUnappendedProposals,
		Doc: "A leader receives many more forwarded proposals than it appends entries."}
	UntoldClients = &Check{Name: "untold-clients", Run: (*Input).findUntoldClients,
		Doc: "A leader applies entries, but its clients keep timing out."}
	CommitLag = &Check{Name: "commit-lag", Run: (*Input).findCommitLags,
		Doc: "Followers store committed entries but never commit them."}
	AbsentMajority = &Check{Name: "absent-majority", Run: (*Input).findAbsentMajority,
		Doc: "No majority responds to the leader, whether or not an entry is pending."}
	QuorumDown = &Check{Name: "quorum-down", Run: (*Input).findQuorumDown,
		Doc: "So many voters are down that nothing can commit."}
)

// Faults of a single node, which usually block no write.
var (
	SnapshotLoop = &Check{Name: "snapshot-loop", Run: (*Input).findSnapshotLoops,
		Doc: "A follower repeatedly receives snapshots."}
	DownNode = &Check{Name: "down-node", Run: eachNode((*Input).findDownNode),
		Doc: "A node is down while a quorum commits."}
	ReturnedNode = &Check{Name: "returned-node", Run: eachNode((*Input).findReturnedNode),
		Doc: "A node refused connections, restarted and caught up."}
	UnknownVoter = &Check{Name: "unknown-voter", Run: eachNode((*Input).findUnknownVoter),
		Doc: "A node considers itself a voter, but is not in the leader's configuration."}
	IgnoredNode = &Check{Name: "ignored-node", Run: eachNode((*Input).findIgnoredNode),
		Doc: "A node has started, but the leader never sends it a message."}
	LaggingVoter = &Check{Name: "lagging-voter", Run: eachNode((*Input).findLaggingVoter),
		Doc: "A voter lags behind while a quorum commits."}
	IsolatedNode = &Check{Name: "isolated-node", Run: eachNode((*Input).findIsolatedNode),
		Doc: "A node repeatedly campaigns alone."}
	StorageTrouble = &Check{Name: "storage-trouble", Run: eachLane((*Input).findStorageTrouble),
		Doc: "A node's storage fails or is slow."}
	Overload = &Check{Name: "overload", Run: eachLane((*Input).findOverload),
		Doc: "A node repeatedly reports that it is running late."}
	Pause = &Check{Name: "pause", Run: eachLane((*Input).findPause),
		Doc: "A log pauses, then resumes without a restart."}
	AbsentMember = &Check{Name: "absent-member", Run: eachNode((*Input).findAbsentMember),
		Doc: "A member does not respond to the leader for longer than an election timeout."}
	RestartAfterPanic = &Check{Name: "restart-after-panic", Run: eachLane((*Input).findRestartAfterPanic),
		Doc: "A process panicked and was restarted."}
)

// Mistakes in the use of a Raft library. They explain the results of other checks.
var (
	FailedSnapshot = &Check{Name: "failed-snapshot", Run: ofLibraries((*Input).findFailedSnapshots),
		Doc: "A node cannot take, store or open a snapshot."}
	StuckSnapshot = &Check{Name: "stuck-snapshot", Run: ofLibraries(eachLane((*Input).findStuckSnapshot)),
		Doc: "The snapshot that a follower needs stops at some stage."}
	ExtraBootstrap = &Check{Name: "extra-bootstrap", Run: ofLibraries((*Input).findExtraBootstraps),
		Doc: "A node bootstraps, and is then added to another node's cluster."}
	MisaddedMember = &Check{Name: "misadded-member", Run: ofLibraries((*Input).findMisaddedMembers),
		Doc: "A node is added without a vote, or under a wrong ID or address."}
)

// Evidence that proves no failure point, but rules out a healthy verdict.
var (
	RepeatedWarnings = &Check{Name: "repeated-warnings", Run: (*Input).findRepeatedWarnings, Fallback: true,
		Doc: "Logs with warnings only show rejected proposals or failing links."}
	EarlyStall = &Check{Name: "early-stall", Run: (*Input).findEarlyStall, Fallback: true,
		Doc: "An entry is pending when the log ends, too briefly to count as stuck."}
	Uncommitted = &Check{Name: "uncommitted", Run: (*Input).findUncommitted,
		Doc: "A log shows proposals or appends, but no commit for them."}
	UnservedClients = &Check{Name: "unserved-clients", Run: (*Input).findUnservedClients,
		Doc: "Client requests are rejected or time out, in logs that omit the Raft state."}
	Death = &Check{Name: "death", Run: eachLane((*Input).findDeath),
		Doc: "A log ends in a panic."}
	AppliedAgain = &Check{Name: "applied-again", Run: eachLane((*Input).findAppliedAgain), Fallback: true,
		Doc: "The applied index decreases or repeats."}
	OscillatingNext = &Check{Name: "oscillating-next", Run: eachFollower((*Input).findOscillatingNext), Fallback: true,
		Doc: "A follower's next index repeatedly falls back to the same value."}
	RejectBelowMatch = &Check{Name: "reject-below-match", Run: eachFollower((*Input).findRejectBelowMatch), Fallback: true,
		Doc: "A follower's last response rejects an entry at or below its match index."}
	TooLittleRead = &Check{Name: "too-little-read", Run: (*Input).findTooLittleRead, Fallback: true,
		Doc: "Logs are parsed heuristically, and nothing in them shows a commit."}
)
