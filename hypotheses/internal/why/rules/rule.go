// Package rules is the catalogue of the rules of Raft that a program can break. Each is one value, in the file of its step: its name, its
// words, what a trace and a log must show, and the test on logs. Package replay has the test on traces, which follows each node's state.
//
// To add a rule that logs can show, write its value and its Find function, and put it into [InOrderOfCause].
package rules

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A Part is a handler or a loop that every Raft has.
type Part = rule.Part

// The parts.
const (
	VotePart       Part = "vote"
	CampaignPart   Part = "campaign"
	StepDownPart   Part = "step-down"
	TimerPart      Part = "timer"
	ProposePart    Part = "propose"
	SendPart       Part = "send"
	TransportPart  Part = "transport"
	LockPart       Part = "lock"
	HangPart       Part = "hang"
	AppendPart     Part = "append"
	ProgressPart   Part = "progress"
	CommitPart     Part = "commit"
	ApplyPart      Part = "apply"
	ClientPart     Part = "client"
	SnapshotPart   Part = "snapshot"
	MembershipPart Part = "membership"
	PersistPart    Part = "persist"
	PanicPart      Part = "panic"
)

// A Rule is a requirement, with what each judge must know to check and rank it.
type Rule struct {
	rule.Rule

	// These are for traces.
	Proof      string                // what the second line of a deviation shows
	Needs      Coverage              // without which the rule is silent
	Violation  string                // the name under which a proven deviation is listed as a violation
	Stalls     Stall                 // that breaking it can cause
	Point      *catalogue.Hypothesis // where a write then stops; may be nil
	IsRacy     bool                  // a correct program may break it once, when a timer fires as a message arrives
	IsOmission bool                  // no code acted, so the location is the loop or handler that should have

	InLogs *LogTest // nil if logs cannot show it
}

// A Coverage is what a trace records completely.
type Coverage uint16

// The parts of a coverage.
const (
	CoversTerm Coverage = 1 << iota
	CoversVote
	CoversLog // the exact end of each log
	CoversCommit
	CoversApply
	CoversSaves
	CoversProposals
	CoversMessages
	CoversElections // RequestVote, from the first term on
	CoversClock
	CoversEntries // how many entries each AppendEntries has
)

// A Stall is a set of the ways in which a traced cluster makes no progress.
type Stall uint8

// The stalls.
const (
	NoLeader Stall = 1 << iota
	UnstableLeaders
	StuckWrite
)

// A LogTest finds a rule's deviation in logs whose lines an author has placed. It runs only to explain a symptom.
type LogTest struct {
	Explains Steps       // at which the deviation can stop writes
	Needs    stage.Facts // without which a missing line would prove nothing
	Find     func(*Symptom) *Finding

	// Requires are the rules that give the blamed node its inputs. Each comes earlier in [InOrderOfCause].
	Requires []*Rule

	NeedsLaterWork bool // the node is blamed for what it did not do with a message, as a hung one would be
	NeedsReturn    bool // the node is blamed for what its handler did not do, as it would be if that had returned an error
	ExplainsPast   bool // its lines also show why an incident that is over took so long
	IsOfWiring     bool // only a program that drives a library's Ready loop can break it

	// PrecedesCrash is set if the deviation can make correct code crash. Otherwise a crash is the cause, and the deviation its effect.
	PrecedesCrash bool

	// These replace those of the rule, where a trace shows more than a log.
	Part       Part
	Says, Step string

	// OnLibrary is the step for a program on a library. Without it, the library keeps the rule itself.
	OnLibrary string

	// Replaces is the cause that other logs get as a guess for the same symptom. Logs in which the rule is tested do not get it.
	Replaces string

	// Covers are further causes of package logs that blame the same code. They are kept if the premises of this rule hold.
	Covers []string
}

// Suits reports whether the rule is about the program's own code.
func (t *LogTest) Suits(s *Symptom) bool {
	if t.IsOfWiring {
		return s.HasReadyLoop
	}
	return !s.IsOnLibrary || t.OnLibrary != ""
}

// ForLogs returns the words for a finding in logs.
func (r *Rule) ForLogs(s *Symptom, f *Finding) rule.Rule {
	worded := rule.Rule{Name: r.Name, Cause: cmp.Or(f.Cause, r.Cause), Paper: r.Paper}
	worded.Says = cmp.Or(f.Says, r.InLogs.Says, r.Says)
	worded.Step = cmp.Or(f.Step, r.InLogs.Step, r.Step)

	if s.IsOnLibrary {
		worded.Step, worded.Paper = cmp.Or(f.OnLibrary, r.InLogs.OnLibrary), ""
	}
	if f.Asks != 0 {
		worded.Step += ". To tell which fails, log " + phrase.List(f.Asks.List())
	}
	return worded
}

// ForAuthors returns a rule that logs can show as the list for a hand-written Raft has it.
func (r *Rule) ForAuthors() *rule.Rule {
	return &rule.Rule{Name: r.Name, Part: cmp.Or(r.InLogs.Part, r.Part), Title: r.Title, IsMust: r.IsMust, IsUnsafe: r.IsUnsafe,
		Step: cmp.Or(r.InLogs.Step, r.Step), Paper: r.Paper}
}

// NextStep returns the step for a hand-written Raft.
func (r *Rule) NextStep() string { return r.Rule.NextStep(model.UnknownSystem) }

// Traced lists the rules that a trace of a hand-written Raft is checked against, by part.
var Traced = []*Rule{
	DoubleVote, StaleLogVote, VoteRefused,
	NoNewTerm, WrongLastEntry, MinorityLeader, TwoLeaders, NoVoteRequest, WinUnused,
	TermLowered, OldTermKept, UnelectedLeader, TermIgnored, NeedlessStepDown,
	NoCampaign, NeedlessElection, LeaderCampaigns, HastyCampaign, SplitVotes,
	WrongIndex, CommandRefused,
	WrongPrevTerm, SentBeyondLog, WrongLeaderCommit, NoHeartbeat, SilentLeader, EntriesWithheld, CommitWithheld,
	NoResponse,
	OldTermAccepted, WrongReplyTerm, MismatchAccepted, MatchRejected, WrongLog, EntriesDuplicated, EntriesDropped, ConflictKept,
	LogBeyondLeader,
	NeedlessTruncation, CommittedTruncated, CommitUnconfirmed, CommitLowered, CommitNotLearned,
	NoBackOff, SlowBackOff,
	CommitWithoutMajority, CommitUnacknowledged, OldTermCommitted, CommittedConflict, NoCommit,
	ApplyUncommitted, ApplyGap, ApplyOutOfOrder, ApplyAgain, CommandsDiffer, NoApply,
	SnapshotBackwards, WrongSnapshot, NoInstall,
	TermNotSaved, VoteNotSaved, LogNotSaved, TermForgotten, VoteForgotten, LogLost,
	Panic,
}

// InOrderOfCause lists the rules that logs can show. A deviation comes before those that follow from it: a node is blamed only once what
// it was given has been checked.
var InOrderOfCause = []*Rule{
	// What happened to a node, or to its messages, may break any later rule.
	LogLost, Panic, waitsWhileLocked, LoopBlocked, MessageChanged, messageUnsendable, wrongRequestTerm, OldTermKept, TermIgnored,
	CommitUnacknowledged,

	// The path of a write.
	waitsForAll, NoHeartbeat, WrongIndex, wrongEntryTerm, CommandRefused, proposalStuck,
	snapshotRepeated, NoInstall,
	matchTooHigh, prevIsNext, WrongPrevTerm, SentBeyondLog, WrongLastEntry, requestFails,
	WrongReplyTerm, slowResponse, NoResponse, MatchRejected, NoBackOff, SlowBackOff,
	EntriesWithheld, AckNotCounted, nextNotAdvanced, NoCommit,
	WrongLeaderCommit, CommitNotLearned,
	ApplyAgain, NoApply, clientNotTold,

	// Followers that cannot use a leader's appends also campaign against it, so the elections come last.
	ConfNotApplied, NoVoters, NoAdvance, NoTick, NeverStepped,
	NoVoteRequest, voteCallExpires, HastyCampaign, WinUnused, VoteRefused, NoNewTerm, NoCampaign,
	NeedlessStepDown, LeaderCampaigns, NeedlessElection, SilentLeader, SplitVotes,
}
