package rules

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The AppendEntries handler.

// NoResponse is broken where a follower receives appends, and does not reply:
//
//	received message peer=1 type=AppendEntries entries=1
//	received message peer=1 type=AppendEntries entries=1
var NoResponse = &Rule{
	Rule: rule.Rule{
		Name: "request-unanswered", Part: LockPart, Cause: causes.LoopStalled,
		Title: "respond to each request",
		Says:  "{Node} received {request} from {sender} and sent no response{elapsed}",
		Step:  "Look for a return without an unlock, a second lock, or a channel send or RPC while the lock is held",
		Paper: "figure 2, rules for followers",
	},
	Stalls: NoLeader | UnstableLeaders | StuckWrite, Point: catalogue.NoResponse,
	InLogs: &LogTest{Explains: Answered, Needs: stage.Sends | stage.Receipts, Find: forEachLink(findUnansweredAppends),
		Says:   "{Node} received AppendEntries{which} from {sender} again and again, and sent no response",
		Step:   "In the AppendEntries handler, look for a return or an exception before the reply, and for a wait on a lock, a channel or a save",
		Covers: []string{causes.AnswerNotSent, causes.StepError}},
}

func findUnansweredAppends(k *link) *Finding {
	all := k.own.Since(k.since).Received(model.MsgApp)
	replies := k.own.Since(k.since).Sent(model.MsgAppResp)
	unanswered := k.received.Until(k.End - k.Grace/2).Where(func(l *recent.Line) bool {
		return l.Reply == nil && !l.HasGuessedReply && l.Entries != 0
	})
	if len(replies) == 0 {
		unanswered = k.received.Until(k.End - k.Grace/2)
	}

	// The replies that cannot be paired may be theirs.
	if len(unanswered) < repeated || 5*(len(all)-len(replies)) < 4*len(unanswered) {
		return nil
	}
	if k.mayIgnoreHeartbeats(unanswered) {
		return nil
	}
	if len(k.leader.Since(unanswered[0].At+k.Grace/2).Received(model.MsgAppResp)) > len(replies) {
		return nil
	}

	// While entries commit, some node sends replies, so a log that shows none omits them.
	unsent := k.ProveAbsence(k.follower, timeline.SendLine(model.MsgAppResp), len(unanswered), unanswered[0], nil)
	if !k.IsDown && len(k.All.Sent(model.MsgAppResp)) == 0 {
		return nil
	}

	values := say.Values{"sender": say.Node(k, k.Reign.Leader), "which": say.Words("")}
	if len(replies) > 0 && unanswered.Any((*recent.Line).HasEntries) { // it responds to heartbeats
		values["which"] = say.Words(" with entries")
	}
	return blame(unanswered[0], len(unanswered), values, mark(unanswered[0], "no reply follows"), mark(unanswered.Last(), "nor here")).
		in(AppendPart, HangPart).given(unsent)
}

// mayIgnoreHeartbeats reports whether some unanswered appends may all be heartbeats, which the follower did not answer while writes
// committed either.
func (k *link) mayIgnoreHeartbeats(unanswered recent.Lines) bool {
	before := k.own.Until(k.since)
	ignored := len(before.Received(model.MsgApp)) - len(before.Sent(model.MsgAppResp))
	return ignored >= repeated && !unanswered.Any((*recent.Line).HasEntries) && !k.appends.Any((*recent.Line).HasEntries)
}

// slowResponse is broken if each reply leaves after the leader has given up the call:
//
//	10:00:01.0 node2.log  received message type=AppendEntries entries=1
//	10:00:02.2 node1.log  send failed      peer=2 error=timeout
//	10:00:02.4 node2.log  sending message  type=AppendEntriesReply
var slowResponse = &Rule{
	Rule: rule.Rule{
		Name: "slow-response", Part: PersistPart,
		Title: "respond before the caller gives up",
		Says:  "{Node} took {delay} to reply to AppendEntries, and the leader's calls timed out first",
		Step:  "Time the save and the lock in the AppendEntries handler. If the disk is that slow, raise the timeout of the call",
		Paper: "section 5.6",
	},
	InLogs: &LogTest{Explains: Delivered | Answered | Counted, Needs: stage.Sends | stage.Receipts, Find: forEachLink(findSlowResponses)},
}

func findSlowResponses(k *link) *Finding {
	const newest = 20

	// Requests and replies are paired by their order, which holds if each is answered in the end.
	run := k.Run(k.follower).With(k.Reign.Leader)
	requests, replies := run.Received(model.MsgApp), run.Sent(model.MsgAppResp)
	failures := k.leader.Of(model.SendFailed)

	// After requests that are never answered, each later reply would seem late. The leader would then hear those.
	before := run.Until(k.since - k.Grace/2)
	wasBehind := len(before.Received(model.MsgApp))-len(before.Sent(model.MsgAppResp)) > 1
	isHeard := 2*len(k.leader.Since(k.since).Received(model.MsgAppResp)) >= len(replies.Since(k.since))
	if len(replies) > len(requests) || wasBehind || isHeard {
		return nil
	}

	var all, slow recent.Lines
	var found *Finding
	for i := max(0, len(replies)-newest); i < len(replies); i++ {
		request, reply := requests[i], replies[i]
		if request.At < k.since || request.Entries == 0 {
			continue
		}
		all = append(all, request)

		if failure := failures.Since(request.At + handling).Until(reply.At).Last(); failure != nil {
			slow = append(slow, request)
			delay := say.Elapsed(request.Proof, reply.Proof, (reply.At - request.At).Round(100*time.Millisecond))
			found = blame(reply, len(slow), say.Values{"delay": delay},
				mark(request, ""), mark(failure, "the leader gives up"), mark(reply, "too late")).in(PersistPart, AppendPart)
		}
	}

	if !isMost(slow, all) {
		return nil
	}
	return found
}

// OldTermAccepted requires a node to reject a request of an earlier term.
var OldTermAccepted = &Rule{
	Rule: rule.Rule{
		Name: "old-term-accepted", Part: AppendPart, Cause: causes.TermMismatch, IsMust: true,
		Title: "reject a request of an earlier term",
		Says:  "{Node} accepted {request} of term {request.term} after seeing term {want.term}",
		Step:  "Reject a request whose term is below currentTerm before changing any state",
		Paper: "section 5.1",
	},
	Proof:  "the higher term",
	Stalls: StuckWrite,
}

// WrongReplyTerm is broken where a follower accepts with an older term, which a correct leader ignores:
//
//	received message type=AppendEntries term=1 entries=1
//	sending message  type=AppendEntriesReply term=0 success=true
var WrongReplyTerm = &Rule{
	Rule: rule.Rule{
		Name: "wrong-reply-term", Part: AppendPart,
		Title: "respond with the current term",
		Says:  "{Node} responded to {request} with term {got.term} after seeing term {want.term}",
		Step:  "Set the response's term to currentTerm on every return path",
		Paper: "figure 2, AppendEntries and RequestVote",
	},
	Proof:  "the current term",
	Stalls: NoLeader | StuckWrite,
	InLogs: &LogTest{Explains: Counted, Needs: stage.AppendOutcomes, Find: forEachLink(findWrongReplyTerm)},
}

func findWrongReplyTerm(k *link) *Finding {
	isOld := func(l *recent.Line) bool {
		return l.IsAccepted() && recent.IsLogged(l.Reply.Term) && l.Reply.Term < l.Term
	}
	accepted := k.appends.Where((*recent.Line).IsAccepted)
	wrong := accepted.Where(isOld)
	if !isMost(wrong, accepted) {
		return nil
	}

	// Many leaders do not compare that term. One that has moved on after such a reply is among them.
	since := k.leader.After(k.leader.Where(isOld)[0].Reply)
	rows, appends := since.Of(model.ProgressRow), since.Sent(model.MsgApp)
	hasCounted := len(rows) > 0 && rows.Last().Match > rows[0].Match
	hasAdvanced := len(rows) == 0 && len(appends) > 0 && appends.Highest(recent.IndexOf) > appends[0].Index
	if hasCounted || hasAdvanced || k.countsMajorityAt(k.CommitAt(k.End)+1) {
		return nil
	}

	last := wrong.Last()
	return &Finding{Nodes: []model.NodeID{k.follower}, Count: len(wrong), Parts: []Part{AppendPart, ProgressPart},
		Values: say.Values{"request": say.Type(last.Type), "got.term": termOf(last.Reply), "want.term": termOf(last)},
		Lines:  []Mark{mark(last, ""), expect(last.Reply, "term should be {}", termOf(last))}}
}

// MismatchAccepted requires a node to reject an append that does not match the log.
var MismatchAccepted = &Rule{
	Rule: rule.Rule{
		Name: "mismatch-accepted", Part: AppendPart, IsMust: true,
		Title: "reject an append that does not match the log",
		Says:  "{Node} accepted prevLogIndex {got.index} with prevLogTerm {got.term}, which {its|their} log lacks: it {want.ends}",
		Step:  "Reject AppendEntries, heartbeats included, unless the log has an entry at prevLogIndex with prevLogTerm",
		Paper: "figure 2, AppendEntries",
	},
	Proof: "the follower's log", Needs: CoversLog,
	Stalls: StuckWrite,
}

// MatchRejected is broken where a follower rejects the end of its own log:
//
//	received message type=AppendEntries prev_log_index=0 prev_log_term=0 entries=1
//	sending message  type=AppendEntriesReply success=false
var MatchRejected = &Rule{
	Rule: rule.Rule{
		Name: "match-rejected", Part: AppendPart, Cause: causes.Rejected,
		Title: "accept an append that matches the log",
		Says:  "{Node} rejected prevLogIndex {got.index} with prevLogTerm {got.term}, which matches {its|their} log",
		Step:  "Check the bounds of the consistency check at both ends of the log, and that success is set",
		Paper: "figure 2, AppendEntries",
	},
	Proof: "the follower's log", Needs: CoversLog,
	Stalls: StuckWrite, Point: catalogue.NoQuorum,
	InLogs: &LogTest{Explains: Sent | Counted, Needs: stage.AppendIndexes | stage.AppendOutcomes, Find: forEachLink(findRejectedMatch),
		Requires: []*Rule{WrongPrevTerm, SentBeyondLog},
		Says:     "{Node} rejected prevLogIndex {got.index}, which {its|their} log has"},
}

func findRejectedMatch(k *link) *Finding {
	rejected := k.listRejected()
	if len(rejected) < repeated || k.hasRecovered(rejected) {
		return nil
	}

	held, ack := recent.Held(k.own.Until(rejected.Last().At))
	if earlier, earlierAck := k.HeldBefore(k.follower, k.Reign.Term); earlier > held {
		held, ack = earlier, earlierAck
	}
	wrong := rejected.Where(func(l *recent.Line) bool { return l.Index != recent.Unknown && l.Index <= max(held, k.Empty) })
	if len(wrong) < repeated {
		return nil
	}

	last := wrong.Last()
	if last.Index <= k.Empty {
		ack = nil
	}
	f := blame(last.Reply, len(wrong), say.Values{"got.index": indexOf(last)},
		mark(ack, "it has the entries up to {}", indexAt(ack, held)), mark(last, ""), expect(last.Reply, "success should be true"))
	f.Nodes[0] = k.follower

	// The same check has passed before the restart, so what it reads has changed.
	if start := k.Run(k.follower)[0]; ack != nil && start.Kind == model.Booted && ack.Proof.I < start.Proof.I {
		f.Lines = slices.Insert(f.Lines, 1, mark(start, "it restarts"))
		f.Says = "{Node} rejected prevLogIndex {got.index}, which {it|they} had accepted before a restart"
		f.Step = "Check what a node loads at startup: its log, and the index and term of its last snapshot"
		return f.in(PersistPart, SnapshotPart)
	}

	isOfEmptyLog := last.LogTerm == 0 && last.Index <= k.Empty
	isTermKnown := k.listEntryTerms()[last.Index] != nil && last.LogTerm != recent.Unknown
	if !isOfEmptyLog && !isTermKnown {
		return f.in(AppendPart, SendPart)
	}
	return f
}

// hasRecovered reports whether the follower accepts entries among or after the last of some rejections.
func (k *link) hasRecovered(rejected recent.Lines) bool {
	from := rejected.Newest(repeated)[0]
	before, _ := recent.Held(k.own.Until(from.At))
	return slices.Concat(k.received, k.appends).Any(func(l *recent.Line) bool {
		return l.At > from.At && l.IsAccepted() && l.HasEntries() && l.End() > before
	})
}

// WrongLog requires a node to change the log only as the request prescribes.
var WrongLog = &Rule{
	Rule: rule.Rule{
		Name: "wrong-log", Part: AppendPart, IsMust: true,
		Title: "change the log only as the request prescribes",
		Says:  "{Node} left a log that {got.ends}, where the correct log {want.ends}",
		Step: "Delete entries only from the first conflict on, append those that are missing, " +
			"and keep the indexes intact when compacting",
		Paper: "figure 2, AppendEntries, and figure 13",
	},
	Needs:  CoversLog,
	Stalls: StuckWrite,
}

// LogBeyondLeader requires a node to store each entry at the leader's index.
var LogBeyondLeader = &Rule{
	Rule: rule.Rule{
		Name: "log-beyond-leader", Part: AppendPart, IsMust: true,
		Title: "store each entry at the leader's index",
		Says:  "{Node} left a log that {got.ends}, although the log of its leader {want.ends}",
		Step:  "Store the entries directly after prevLogIndex, and skip those that the log already has",
		Paper: "figure 2, AppendEntries",
	},
	Stalls: StuckWrite,
}

// EntriesDuplicated requires a node to append only entries that are not in the log.
var EntriesDuplicated = &Rule{
	Rule: rule.Rule{
		Name: "entries-duplicated", Part: AppendPart, IsMust: true,
		Title: "append only entries that are not in the log",
		Says: "{Node} appended entries that {it|they} already had: after accepting prevLogIndex {request.prev} with {entries}, " +
			"{its|their} log ends at {got.index}, not {want.index}",
		Step:  "Skip the entries of a request that are already in the log, because requests are resent",
		Paper: "figure 2, AppendEntries",
	},
	Needs:  CoversLog,
	Stalls: StuckWrite,
}

// EntriesDropped requires a node to append the entries that are acknowledged.
var EntriesDropped = &Rule{
	Rule: rule.Rule{
		Name: "entries-not-appended", Part: AppendPart, IsMust: true,
		Title: "append the entries that are acknowledged",
		Says:  "{Node} acknowledged entry {want.index} of term {want.term}, but {its|their} unchanged log {got.ends}",
		Step:  "Report success only after replacing conflicting entries and appending the new ones",
		Paper: "figure 2, AppendEntries",
	},
	Needs:  CoversLog,
	Stalls: StuckWrite,
}

// ConflictKept requires a node to replace conflicting entries.
var ConflictKept = &Rule{
	Rule: rule.Rule{
		Name: "conflict-kept", Part: AppendPart, IsMust: true,
		Title: "replace conflicting entries",
		Says:  "{Node} committed entry {got.index} with term {got.term}, where the leader had sent term {want.term}",
		Step:  "If an entry has the same index as a new one and another term, delete it and all that follow",
		Paper: "figure 2, AppendEntries",
	},
	Proof: "the follower's log", Needs: CoversLog | CoversCommit,
	Stalls: StuckWrite,
}

// NeedlessTruncation requires a node to truncate only at a conflict.
var NeedlessTruncation = &Rule{
	Rule: rule.Rule{
		Name: "needless-truncation", Part: AppendPart, IsMust: true,
		Title: "truncate only at a conflict",
		Says:  "{Node} truncated {its|their} log from index {want.index} to {got.index} without a conflict",
		Step:  "Truncate only at an entry whose term conflicts: a delayed request may end before the log does",
		Paper: "figure 2, AppendEntries",
	},
	Needs: CoversLog,
}

// CommittedTruncated forbids a node to remove a committed entry.
var CommittedTruncated = &Rule{
	Rule: rule.Rule{
		Name: causes.CommittedTruncated, Part: AppendPart, Cause: causes.CommittedTruncated, IsMust: true, IsUnsafe: true,
		Title: "never remove a committed entry",
		Says:  "{Node} removed the committed entry {got.index} from {its|their} log",
		Step:  "Truncate only at an entry whose term conflicts, and check how a leader without this entry was elected",
		Paper: "figure 2, AppendEntries",
	},
	Proof: "it is committed", Needs: CoversLog | CoversCommit, Violation: causes.CommittedTruncated,
}

// CommitUnconfirmed requires a node to commit at most what the leader confirmed.
var CommitUnconfirmed = &Rule{
	Rule: rule.Rule{
		Name: "commit-unconfirmed", Part: AppendPart, IsMust: true,
		Title: "commit at most what the leader confirmed",
		Says:  "{Node} committed entry {got.index}, but a leader had confirmed {its|their} log only up to {want.index}",
		Step: "On a follower, set commitIndex to min(leaderCommit, index of the last new entry), " +
			"and only after the consistency check passes",
		Paper: "figure 2, AppendEntries",
	},
	Needs: CoversCommit | CoversLog,
}

// CommitLowered forbids a node to lower the commit index.
var CommitLowered = &Rule{
	Rule: rule.Rule{
		Name: "commit-lowered", Part: AppendPart, Cause: causes.CommitRegressed, IsMust: true,
		Title: "never lower the commit index",
		Says:  "{Node} lowered {its|their} commit index from {want.index} to {got.index}",
		Step:  "Assign commitIndex only if the new value is greater",
		Paper: "figure 2, volatile state",
	},
	Proof: "the higher index", Needs: CoversCommit,
}

// CommitNotLearned is broken where a follower accepts appends with a rising commit index, and its own stays:
//
//	received message type=AppendEntries prev_log_index=17 commit=17
//	sending message  type=AppendEntriesReply success=true
var CommitNotLearned = &Rule{
	Rule: rule.Rule{
		Name: "commit-not-learned", Part: AppendPart, Cause: causes.FollowerLagging,
		Title: "learn the commit index from the leader",
		Says:  "{Node} kept commit index {got.index} through {count} requests after the leader had committed {want.index}",
		Step:  "If leaderCommit > commitIndex, set commitIndex to min(leaderCommit, index of the last new entry), on heartbeats too",
		Paper: "figure 2, AppendEntries",
	},
	Proof: "the latest response", Needs: CoversCommit,
	Stalls: StuckWrite, Point: catalogue.ApplyStalled, IsOmission: true,
	InLogs: &LogTest{Explains: Learned, Needs: stage.AppendCommits | stage.Commits | stage.AppendOutcomes,
		Find: forEachLink(findUnlearnedCommit), Requires: []*Rule{WrongLeaderCommit},
		Says: "{Node} accepted appends with leaderCommit {want.index} and did not commit that entry"},
}

func findUnlearnedCommit(k *link) *Finding {
	own, by := recent.Committed(k.Run(k.follower))
	told := k.own.Until(k.End - k.Grace/2).Received(model.MsgApp).Where(func(l *recent.Line) bool {
		return l.IsAccepted() && min(l.Commit, l.End()) > max(own, k.Empty, 0)
	})
	if len(told) < repeated || !k.Runs(k.follower) {
		return nil
	}

	last := told.Last()
	f := blame(last, len(told), say.Values{"want.index": field(last, model.HasCommit)}, mark(by, "its last commit"),
		expect(last, "should commit {}", indexAt(last, min(last.Commit, last.End()))),
		mark(last.Reply, ""))
	return f.in(AppendPart, CommitPart).given(k.ProveAbsence(k.follower, timeline.LineOf(model.Committed), len(told), told[0], nil))
}
