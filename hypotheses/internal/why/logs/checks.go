package logs

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// A messageCheck examines one life of one group. gateSteps in judge.go has the order of the checks, and the rules by which
// their results affect each other.
type messageCheck = check.Check[*input, *result]

// Impossible states. One counts only if no restart can have occurred between the lines that show it.
var (
	brokenInvariant = &messageCheck{Name: "broken-invariant", Run: (*input).listViolatedInvariants,
		Doc: "The audit has found a breach that is worse than a risk."}
	oneNodeGroups = &messageCheck{Name: causes.OneNodeGroups, Run: (*input).findOneNodeGroups,
		Doc: "Two nodes lead the same term, and neither knows of the other."}
	shrunkLeaderLog = &messageCheck{Name: "shrunk-leader-log", Run: eachLane((*input).findShrunkLeaderLog),
		Doc: "A leader's last index decreases within its term."}
	nextBelowMatch = &messageCheck{Name: "next-below-match", Run: eachLane((*input).findNextBelowMatch),
		Doc: "A Progress row has next at or below match."}
	brokenLogRow = &messageCheck{Name: "broken-log-row", Run: eachLane((*input).findBrokenLogRows),
		Doc: "A leader's log ends below a peer's match index."}
	ownMatchBehind = &messageCheck{Name: "own-match-behind", Run: eachLane((*input).findOwnMatchBehind),
		Doc: "A leader's own match index lags behind what it has persisted."}
	strayMessage = &messageCheck{Name: "stray-message", Run: eachLane((*input).findStrayMessages),
		Doc: "A node receives a message addressed to another node, or sent from its own ID."}
	hardStateLost = &messageCheck{Name: "hardstate-lost", Run: eachLane((*input).findLostHardState),
		Doc: "A node restarts with its log but without its term."}
	reportedViolation = &messageCheck{Name: "reported-violation", Run: eachLane((*input).findReportedViolations),
		Doc: "The program's own check reports a violated invariant."}
	nextZero = &messageCheck{Name: "next-zero", Run: eachLane((*input).findNextZero),
		Doc: "A leader sets a follower's next index to 0."}
	staleMatch = &messageCheck{Name: causes.StaleMatch, Run: eachLane((*input).findStaleMatch),
		Doc: "A leader updates a match index from a response of an earlier term."}
)

// Blocked or delayed writes.
var (
	stuckEntry = &messageCheck{Name: "stalled-entry", Run: (*input).findStalls,
		Doc: "A leader's entry does not commit in time."}
	orphanEntry = &messageCheck{Name: "orphan-entry", Run: (*input).findOrphanStalls,
		Doc: "Followers hold an entry that does not commit, and the leader's log is missing."}
	frozenLoop = &messageCheck{Name: "frozen-loop", Run: (*input).findFrozenLoops,
		Doc: "A leader's Raft loop is idle while proposals arrive."}
	droppedProposals = &messageCheck{Name: "dropped-proposals", Run: (*input).findDroppedProposals,
		Doc: "A leader accepts proposals, and they become no entries."}
	endlessVotes = &messageCheck{Name: "endless-votes", Run: (*input).findEndlessVotes, Fallback: true,
		Doc: "Vote requests arrive in term after term, with no message from a leader."}
	risingTerms = &messageCheck{Name: "rising-terms", Run: (*input).findRisingTerms, Fallback: true,
		Doc: "The term keeps rising after that of the last leader, or the last node that logs campaigns."}
	leaderlessEnd = &messageCheck{Name: "leaderless-end", Run: (*input).findLeaderlessEnd,
		Doc: "So many logs end without a leader that there may be none."}
	idleVoters = &messageCheck{Name: "idle-voters", Run: (*input).findIdleVoters,
		Doc: "No node has campaigned since it started."}
	longElection = &messageCheck{Name: "long-election", Run: (*input).findLongElections,
		Doc: "A quorum campaigned many times before a leader was elected."}
	disruptiveNode = &messageCheck{Name: causes.DisruptiveNode, Run: (*input).findDisruptiveNodes,
		Doc: "A node repeatedly deposes leaders but never becomes leader."}
	flappingLeader = &messageCheck{Name: "flapping-leader", Run: (*input).findFlappingLeaders,
		Doc: "Several consecutive leaders commit nothing, or are quickly deposed."}
	needlessElections = &messageCheck{Name: causes.NeedlessElection, Run: (*input).findNeedlessElections,
		Doc: "A follower campaigns just after a valid heartbeat."}
	refusedProposals = &messageCheck{Name: "refused-proposals", Run: eachLane((*input).findRefusedProposals),
		Doc: "A node repeatedly rejects proposals."}
	lostForwards = &messageCheck{Name: "lost-forwards", Run: eachLane((*input).findLostForwards),
		Doc: "Proposals that a follower forwards do not arrive."}
	applyStall = &messageCheck{Name: "apply-stall", Run: eachLane((*input).findApplyStall),
		Doc: "The applied index lags behind the commit index."}
	waitingClient = &messageCheck{Name: "waiting-client", Run: eachLane((*input).findWaitingClient),
		Doc: "A client gets no reply for an entry that is applied."}
	endlessRejections = &messageCheck{Name: "endless-rejections", Run: (*input).findEndlessRejections,
		Doc: "A follower rejects the same entry until the log ends."}
	applyFailures = &messageCheck{Name: "apply-failures", Run: eachLane((*input).findApplyFailures),
		Doc: "A state machine fails to apply consecutive entries."}
	unappendedProposals = &messageCheck{Name: "unappended-proposals", Run: (*input).findUnappendedProposals,
		Doc: "A leader receives many more forwarded proposals than it appends entries."}
	unnotifiedClients = &messageCheck{Name: "untold-clients", Run: (*input).findUnnotifiedClients,
		Doc: "A leader applies entries, but its clients keep timing out."}
	commitLag = &messageCheck{Name: "commit-lag", Run: (*input).findCommitLags,
		Doc: "Followers store committed entries but never commit them."}
	absentMajority = &messageCheck{Name: "absent-majority", Run: (*input).findAbsentMajority,
		Doc: "No majority responds to the leader, whether or not an entry is pending."}
	quorumDown = &messageCheck{Name: "quorum-down", Run: (*input).findQuorumDown,
		Doc: "So many voters are down that nothing can commit."}
)

// Faults of a single node, which usually block no write.
var (
	snapshotLoop = &messageCheck{Name: causes.SnapshotLoop, Run: (*input).findSnapshotLoops,
		Doc: "A follower repeatedly receives snapshots."}
	downNode = &messageCheck{Name: "down-node", Run: eachNode((*input).findDownNode),
		Doc: "A node is down while a quorum commits."}
	returnedNode = &messageCheck{Name: "returned-node", Run: eachNode((*input).findReturnedNode),
		Doc: "A node refused connections, restarted and caught up."}
	unknownVoter = &messageCheck{Name: "unknown-voter", Run: eachNode((*input).findUnknownVoter),
		Doc: "A node considers itself a voter, but is not in the leader's configuration."}
	ignoredNode = &messageCheck{Name: "ignored-node", Run: eachNode((*input).findIgnoredNode),
		Doc: "A node has started, but the leader never sends it a message."}
	laggingVoter = &messageCheck{Name: "lagging-voter", Run: eachNode((*input).findLaggingVoter),
		Doc: "A voter lags behind while a quorum commits."}
	isolatedNode = &messageCheck{Name: "isolated-node", Run: eachNode((*input).findIsolatedNode),
		Doc: "A node repeatedly campaigns alone."}
	storageFault = &messageCheck{Name: "storage-trouble", Run: eachLane((*input).findStorageFault),
		Doc: "A node's storage fails or is slow."}
	overload = &messageCheck{Name: "overload", Run: eachLane((*input).findOverload),
		Doc: "A node repeatedly reports that it is running late."}
	processPause = &messageCheck{Name: "pause", Run: eachLane((*input).findPause),
		Doc: "A log pauses, then resumes without a restart."}
	absentMember = &messageCheck{Name: "absent-member", Run: eachNode((*input).findAbsentMember),
		Doc: "A member does not respond to the leader for longer than an election timeout."}
	restartAfterPanic = &messageCheck{Name: "restart-after-panic", Run: eachLane((*input).findRestartAfterPanic),
		Doc: "A process panicked and was restarted."}
)

// Mistakes in the use of a Raft library. They explain the results of other checks.
var (
	failedSnapshot = &messageCheck{Name: "failed-snapshot", Run: ofLibraries((*input).findFailedSnapshots),
		Doc: "A node cannot take, store or open a snapshot."}
	stuckSnapshot = &messageCheck{Name: "stuck-snapshot", Run: ofLibraries(eachLane((*input).findStuckSnapshot)),
		Doc: "The snapshot that a follower needs stops at some stage."}
	extraBootstrap = &messageCheck{Name: "extra-bootstrap", Run: ofLibraries((*input).findExtraBootstraps),
		Doc: "A node bootstraps, and is then added to another node's cluster."}
	misaddedMember = &messageCheck{Name: "misadded-member", Run: ofLibraries((*input).findMisaddedMembers),
		Doc: "A node is added without a vote, or under a wrong ID or address."}
)

// Evidence that proves no failure point, but rules out a healthy verdict.
var (
	repeatedWarnings = &messageCheck{Name: "repeated-warnings", Run: (*input).findRepeatedWarnings, Fallback: true,
		Doc: "Logs with warnings only show rejected proposals or failing links."}
	earlyStall = &messageCheck{Name: "early-stall", Run: (*input).findEarlyStall, Fallback: true,
		Doc: "An entry is pending when the log ends, too briefly to count as stuck."}
	uncommitted = &messageCheck{Name: "uncommitted", Run: (*input).findUncommitted,
		Doc: "A log shows proposals or appends, but no commit for them."}
	unservedClients = &messageCheck{Name: "unserved-clients", Run: (*input).findUnservedClients,
		Doc: "Client requests are rejected or time out, in logs that omit the Raft state."}
	finalPanic = &messageCheck{Name: "death", Run: eachLane((*input).findFinalPanic),
		Doc: "A log ends in a panic."}
	appliedAgain = &messageCheck{Name: "applied-again", Run: eachLane((*input).findAppliedAgain), Fallback: true,
		Doc: "The applied index decreases or repeats."}
	oscillatingNext = &messageCheck{Name: "oscillating-next", Run: eachFollower((*input).findOscillatingNext), Fallback: true,
		Doc: "A follower's next index repeatedly falls back to the same value."}
	rejectBelowMatch = &messageCheck{Name: "reject-below-match", Run: eachFollower((*input).findRejectBelowMatch), Fallback: true,
		Doc: "A follower's last response rejects an entry at or below its match index."}
	commitBeyondLog = &messageCheck{Name: "commit-beyond-log", Run: eachLane((*input).findCommitBeyondLog), Fallback: true,
		Doc: "One line has a commit index above the last index."}
	voterlessNode = &messageCheck{Name: "voterless-node", Run: eachLane((*input).findVoterlessNode), Fallback: true,
		Doc: "A node reports that its configuration has no voters, and then stays idle."}
	tooLittleRead = &messageCheck{Name: "too-little-read", Run: (*input).findTooLittleRead, Fallback: true,
		Doc: "Logs are parsed heuristically, and nothing in them shows a commit."}
	troubledEnding = &messageCheck{Name: "troubled-ending", Run: (*input).findTroubledEnding, Fallback: true,
		Doc: "A node's debug prints end with many rejections or campaigns, and no commit."}
	outlastedEntry = &messageCheck{Name: "outlasted-entry", Run: (*input).findOutlastedEntry, Fallback: true,
		Doc: "A proposed entry does not commit, while lines that are not recognised go on."}
	idleChange = &messageCheck{Name: "idle-change", Run: (*input).findIdleChange, Fallback: true,
		Doc: "A membership change commits, and the leader tracks the same peers as before."}
)
