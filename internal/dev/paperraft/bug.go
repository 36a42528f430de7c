package paperraft

import (
	"slices"
	"time"
)

// A Rule is the name of a rule of Raft, as reports spell it. Each has a bug that breaks it.
type Rule string

// Each of these is tested at the place in the program where an author would make the mistake.
const (
	doubleVote   Rule = "double-vote"
	staleLogVote Rule = "stale-log-vote"
	voteRefused  Rule = "vote-refused"

	noNewTerm             Rule = "no-new-term"
	wrongLastEntry        Rule = "wrong-last-entry"
	leaderWithoutMajority Rule = "leader-without-majority"
	noVoteRequest         Rule = "no-vote-request"
	winUnused             Rule = "win-unused"

	oldTermKept      Rule = "old-term-kept"
	termIgnored      Rule = "term-ignored"
	needlessStepDown Rule = "needless-step-down"

	noCampaign        Rule = "no-campaign"
	needlessElection  Rule = "needless-election"
	leaderCampaigns   Rule = "leader-campaigns"
	hastyCampaign     Rule = "hasty-campaign"
	repeatedSplitVote Rule = "repeated-split-vote"

	wrongIndex     Rule = "wrong-index"
	wrongEntryTerm Rule = "wrong-entry-term"
	commandRefused Rule = "command-refused"
	proposalStuck  Rule = "proposal-stuck"

	prevIsNext        Rule = "prev-is-next"
	wrongRequestTerm  Rule = "wrong-request-term"
	wrongPrevTerm     Rule = "wrong-prev-term"
	sentBeyondLog     Rule = "sent-beyond-log"
	wrongLeaderCommit Rule = "wrong-leader-commit"
	noHeartbeat       Rule = "no-heartbeat"
	lateHeartbeat     Rule = "late-heartbeat"
	entriesWithheld   Rule = "entries-withheld"

	messageChanged Rule = "message-changed"
	unsendable     Rule = "message-unsendable"

	requestUnanswered Rule = "request-unanswered"
	matchRejected     Rule = "match-rejected"
	commitNotLearned  Rule = "commit-not-learned"

	ackNotCounted   Rule = "ack-not-counted"
	nextNotAdvanced Rule = "next-not-advanced"
	noBackOff       Rule = "no-back-off"
	slowBackOff     Rule = "slow-back-off"

	noCommit              Rule = "no-commit"
	commitWithoutMajority Rule = "commit-without-majority"
	commitUnacknowledged  Rule = "commit-unacknowledged"

	noApply       Rule = "no-apply"
	applyAgain    Rule = "apply-again"
	clientNotTold Rule = "client-not-told"

	snapshotNotInstalled Rule = "snapshot-not-installed"
	snapshotRepeated     Rule = "snapshot-repeated"

	confNotApplied Rule = "conf-not-applied"

	slowResponse  Rule = "slow-response"
	logLost       Rule = "log-lost"
	voteForgotten Rule = "vote-forgotten"

	loopBlocked      Rule = "loop-blocked"
	waitsWhileLocked Rule = "waits-while-locked"
	panics           Rule = "panic"
)

// A Bug is one mistake in the program. All nodes have it, from [Config.BugFrom] on.
type Bug struct {
	Rule     Rule
	Part     string   // of the program, as reports spell it
	Scenario Scenario // in which it does harm

	needs func(*Config) // makes the program or its load one in which it does harm; nil if any will do

	Mistake string
}

// Bugs lists the bugs.
func Bugs() []Bug { return slices.Clone(bugs) }

var bugs = []Bug{
	{doubleVote, "vote", RivalsCampaign, nil, "a voter does not record its vote"},
	{staleLogVote, "vote", StaleFollowerReturns, nil, "a voter does not compare the candidate's log with its own"},
	{voteRefused, "vote", LeaderKilled, nil, "the vote is not cleared in a new term"},

	{noNewTerm, "campaign", VotesSplit, nil, "only a follower raises its term, so a candidate tries again in the same one"},
	{wrongLastEntry, "campaign", LeaderKilled, nil, "a vote request's last index and term are never filled in"},
	{leaderWithoutMajority, "campaign", RivalsCampaign, nil, "a candidate counts each reply as a vote"},
	{noVoteRequest, "campaign", LeaderKilled, nil, "votes are requested only while no leader is known, and none is ever forgotten"},
	{winUnused, "campaign", BareMajority, nil, "a candidate does not count its own vote"},

	{oldTermKept, "step-down", FollowerMissesElection, nil, "a node that follows already does not adopt the term of an append"},
	{termIgnored, "step-down", FollowerCannotDial, nil, "the term of a reply is not looked at"},
	{needlessStepDown, "step-down", Steady, checkQuorum, "the quorum check reads a time of contact that no reply updates"},

	{noCampaign, "timer", LeaderKilled, nil, "a message from the leader stops the election timer, and does not start it again"},
	{needlessElection, "timer", Steady, nil, "a message from the leader does not reset the election timer"},
	{leaderCampaigns, "timer", Steady, nil, "the election timer also fires on a leader"},
	{hastyCampaign, "timer", Steady, spanRegions, "a candidate waits for the heartbeat interval, and not for the election timeout"},
	{repeatedSplitVote, "timer", Steady, nil, "the election timeout is not random"},

	{wrongIndex, "propose", Steady, nil, "a write's index comes from a last index that is cached at the election"},
	{wrongEntryTerm, "propose", Steady, nil, "a new entry gets the next term"},
	{commandRefused, "propose", Steady, nil, "a write is taken if the known leader is this node, which a winner does not record"},
	{proposalStuck, "propose", Steady, nil, "writes block on a queue that the leader's loop never drains"},

	{prevIsNext, "send", Steady, nil, "an append has the next index as its previous index"},
	{wrongRequestTerm, "send", Steady, nil, "an append has the term from before the election"},
	{wrongPrevTerm, "send", Steady, nil, "an append's previous term is never filled in"},
	{sentBeyondLog, "send", Steady, nil, "entries are appended to a slice that was made with their count as its length"},
	{wrongLeaderCommit, "send", Steady, nil, "the commit index of appends and heartbeats is never filled in"},
	{noHeartbeat, "send", Steady, sendOnTicks, "the heartbeat loop ends one peer early"},
	{lateHeartbeat, "send", Steady, sendOnTicks, "the heartbeat interval is above the election timeout"},
	{entriesWithheld, "send", Steady, overlapCalls, "entries are copied into a slice of length 0"},

	{messageChanged, "transport", Steady, nil, "an append's previous term is in a field that the encoder skips"},
	{unsendable, "transport", Steady, nil, "the type of commands is not registered with the encoder"},

	{requestUnanswered, "append", Steady, nil, "the handler returns without a reply after it has stored entries"},
	{matchRejected, "append", Steady, nil, "the bounds check of the previous index excludes the last entry"},
	{commitNotLearned, "append", Steady, nil, "a follower does not look at the leader's commit index"},

	{ackNotCounted, "progress", Steady, writeOneAtATime, "the match index is one too low"},
	{nextNotAdvanced, "progress", Steady, limitAppends, "an acknowledgement raises only the match index"},
	{noBackOff, "progress", FollowerMissesElection, nil, "a rejection lowers a copy of the next index"},
	{slowBackOff, "progress", FollowerFarBehind, retryOnTicks, "a rejection lowers the next index by one, whatever its hint"},

	{noCommit, "commit", Steady, nil, "the commit rule compares an entry's term with the term before the election"},
	{commitWithoutMajority, "commit", LeaderIsolated, nil, "the commit rule takes the highest match index, and not the median"},
	{commitUnacknowledged, "progress", LeaderIsolated, sendOnTicks, "each successful reply raises the match index, even to a heartbeat"},

	{noApply, "apply", Steady, nil, "only the follower's handlers wake the applier"},
	{applyAgain, "apply", Steady, nil, "the applier raises a copy of the applied index, and so takes the first batch each time"},
	{clientNotTold, "client", Steady, nil, "the applier does not wake the client that waits for an entry"},

	{snapshotNotInstalled, "snapshot", FollowerMissesCompaction, nil, "a follower acknowledges a snapshot and keeps its old log"},
	{snapshotRepeated, "snapshot", FollowerMissesCompaction, nil, "the reply to a snapshot moves neither the match nor the next index"},

	{confNotApplied, "membership", AllRestart, nil, "the configuration is set at the bootstrap, and not restored at a later start"},

	{slowResponse, "persist", Steady, abandonCalls, "a follower rewrites its whole log for an append, which outlasts the leader's call"},
	{logLost, "persist", FollowerRestarts, nil, "the log is not saved"},
	{voteForgotten, "persist", VotersRestart, nil, "the vote is not saved"},

	{loopBlocked, "hang", LeaderChallenged, nil, "a leader that steps down takes the lock that it holds already"},
	{waitsWhileLocked, "lock", FollowerKilled, waitLongForCalls, "the leader holds its lock while it connects to a peer"},
	{panics, "panic", FollowerMissesElection, nil, "a follower reads the previous entry without a bounds check"},
}

// BreaksSafety reports whether the rule protects safety, so that a run may be unsafe before any harm is done.
func (b Bug) BreaksSafety() bool {
	return slices.Contains([]Rule{
		doubleVote, staleLogVote, noNewTerm, leaderWithoutMajority, oldTermKept, wrongIndex, wrongEntryTerm, sentBeyondLog,
		commitWithoutMajority, commitUnacknowledged, applyAgain, logLost, voteForgotten,
	}, b.Rule)
}

// Adapt gives c the program and the load that the bug needs. It turns on neither the bug nor its scenario.
func (b Bug) Adapt(c *Config) {
	c.HasService = true
	if b.needs != nil {
		b.needs(c)
	}
}

// Setting names the bug's scenario and needs. Bugs with the same setting have the same run when they are off.
func (b Bug) Setting() string {
	if b.needs != nil {
		return b.Scenario.String() + "-for-" + string(b.Rule)
	}
	return b.Scenario.String()
}

// has reports whether the program has the bug that breaks a rule.
func (n *node) has(bug Rule) bool { return n.sim.Bug == bug && n.sim.now >= n.sim.BugFrom }

func checkQuorum(c *Config) { c.Dialect.ChecksQuorum = true }

// sendOnTicks keeps writes from standing in for heartbeats.
func sendOnTicks(c *Config) { c.Dialect.SendsAtOnce = false }

// overlapCalls keeps a leader with unsent entries from calling again at the speed of the network.
func overlapCalls(c *Config) { c.Dialect.OneInFlight = false }

// retryOnTicks allows one attempt in a heartbeat interval.
func retryOnTicks(c *Config) {
	c.Dialect.SendsAtOnce, c.Dialect.RetriesAtOnce, c.Dialect.AdvancesOnSend = false, false, false
}

// limitAppends keeps an append that starts too early from reaching the end of the log.
func limitAppends(c *Config) { c.Dialect.MaxEntries, c.Dialect.AdvancesOnSend = 4, false }

func abandonCalls(c *Config) { c.Dialect.RPC, c.Dialect.DropsLateReplies = true, true }

// waitLongForCalls lets the followers time out during one call. If each write made another, no handler would get the lock again.
func waitLongForCalls(c *Config) {
	sendOnTicks(c)
	c.Dialect.RPC, c.Dialect.CallTimeout = true, c.LongestElection()*5/4
}

// spanRegions makes a round trip longer than the heartbeat interval.
func spanRegions(c *Config) {
	c.Phases = slices.Clone(c.Phases)
	for i := range c.Phases {
		p := &c.Phases[i]
		p.Latency = max(p.Latency, c.Heartbeat*3/5)
		c.Dialect.CallTimeout = max(c.Dialect.CallTimeout, 3*(p.Latency+p.Jitter+p.Disk))
	}
}

// writeOneAtATime leaves the writes of a client that waits for each, so that none is committed by the one after it in time.
func writeOneAtATime(c *Config) {
	var writes []time.Duration
	for _, at := range c.Writes {
		if len(writes) == 0 || at > writes[len(writes)-1]+c.LongestElection() {
			writes = append(writes, at)
		}
	}
	c.Writes = writes
}
