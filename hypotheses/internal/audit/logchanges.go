package audit

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// These invariants compare the log that a handler leaves with the one that figure 2 prescribes. They need a trace of each change.

const logChanges = exchanges | stage.LogEnds

// wrongLog is broken where a log changes in a way that no request prescribes:
//
//	received type=MsgApp index=1 entries=2
//	log      last=2
//	sent     type=MsgAppResp reject=false
var wrongLog = &invariant{
	Rule: &rule.Rule{
		Name: "wrong-log", Part: rules.AppendPart, IsMust: true,
		Title: "change the log only as the request prescribes",
		Step: "Delete entries only from the first conflict on, append those that are missing, " +
			"and keep the indexes intact when compacting",
		Paper: "figure 2, AppendEntries, and figure 13",
	},
	Needs: logChanges,
	Says:  "{node} left a log that {got}, where the correct log {want}",
}

// entriesDuplicated is broken where a follower puts the entries of a resent append behind its log.
var entriesDuplicated = &invariant{
	Rule: &rule.Rule{
		Name: "entries-duplicated", Part: rules.AppendPart, IsMust: true,
		Title: "append only entries that are not in the log",
		Step:  "Skip the entries of a request that are already in the log, because requests are resent",
		Paper: "figure 2, AppendEntries",
	},
	Needs: logChanges,
	Says:  "{node} appended entries that it already had: its log {got}, where the correct log {want}",
}

// entriesDropped is broken where a follower accepts new entries, and its log stays as it is.
var entriesDropped = &invariant{
	Rule: &rule.Rule{
		Name: "entries-not-appended", Part: rules.AppendPart, IsMust: true,
		Title: "append the entries that are acknowledged",
		Step:  "Report success only after replacing conflicting entries and appending the new ones",
		Paper: "figure 2, AppendEntries",
	},
	Needs: logChanges,
	Says:  "{node} acknowledged entry {index}, but its unchanged log {got}",
}

// logBeyondLeader is broken where a follower has an entry of a term at an index that the leader of that term never reaches. It needs no
// count of the entries in an append.
var logBeyondLeader = &invariant{
	Rule: &rule.Rule{
		Name: "log-beyond-leader", Part: rules.AppendPart, IsMust: true,
		Title: "store each entry at the leader's index",
		Step:  "Store the entries directly after prevLogIndex, and skip those that the log already has",
		Paper: "figure 2, AppendEntries",
	},
	Needs: stage.LogEnds,
	Says:  "{node} left a log that {got}, although the log of its leader {want}",
}

// needlessTruncation is broken where a follower removes entries that match its leader's:
//
//	log      last=5 log_term=1
//	received type=MsgApp term=1 index=2 entries=1
//	log      last=3 log_term=1
var needlessTruncation = &invariant{
	Rule: &rule.Rule{
		Name: "needless-truncation", Part: rules.AppendPart, IsMust: true,
		Title: "truncate only at a conflict",
		Step:  "Truncate only at an entry whose term conflicts: a delayed request may end before the log does",
		Paper: "figure 2, AppendEntries",
	},
	Needs: logChanges,
	Says:  "{node} truncated its log from index {from} to {to} without a conflict",
}

// checkResultingLog reads the reply to a single append. A handler may change the log in steps, so only its result is judged.
func (n *node) checkResultingLog(reply *line, o *openAppends) {
	q, before := &o.first, o.first.log
	if !before.at.OK() || n.owesReply() || !n.isCertain(reply.at) {
		return
	}

	after := cmp.Or(n.findDeferredSave(reply), n.stored)
	if n.options.Hidden.Has(stage.AppendIndexes) {
		n.checkBeyondLeader(q, after)
		return
	}

	// A mismatch is reported as such, and a rejected append prescribes no entries.
	want := before
	if reply.succeeds() {
		if q.previous > before.index || n.compareWithLeader(before, q.term, q.previous) == timeline.No {
			return
		}

		hasAll := n.compareWithLeader(before, q.term, o.mostEnd)
		if o.mostEnd > before.index || hasAll == timeline.No || hasAll != timeline.Yes && after.index == o.mostEnd {
			want = entry{n.lineage.termOnLeader(q.term, o.mostEnd), o.mostEnd, q.at}
		}
		if first := q.previous + 1; q.hasEntries && n.compareWithLeader(before, q.term, min(before.index, o.mostEnd)) == timeline.No {
			n.replaced, n.replacedAt = indexRange{first, before.index}, after.at
		}
	}

	isPrefix := after.index < before.index && mayEqual(after.term, n.lineage.termAt(before, after.index))
	switch {
	case after.index == want.index && mayEqual(after.term, want.term):
	case after != before && n.wasOffered(after.index): // another goroutine has installed a snapshot
	case isPrefix && want == before && (reply.Reject || after.index >= o.mostEnd):
		// Conflicting entries may be deleted before their replacements arrive.
		if n.compareWithLeader(before, q.term, after.index+1) == timeline.Yes {
			n.blameTruncation(before, after, q.at)
		}
	case after == before && !n.options.Traced.Has(stage.Assignments):
		n.hasUnsaved = true
	case after.index == before.index && after.term == before.term:
		n.blameLog(entriesDropped, reply.at, q.at, after, want)
	case o.isAppendedAtEnd(after):
		n.blameLog(entriesDuplicated, after.at, q.at, after, want)
	default:
		n.blameLog(wrongLog, after.at, q.at, after, want)
	}
}

// blameReplacement explains a command that differs from another node's, if its node had to replace an entry there. Lines show only the
// end of a log, so it may have kept the old one.
func (r *run) blameReplacement(c command) {
	if !c.replacedAt.OK() {
		return
	}

	applied := lineAt(c.at)
	b := newBreach(conflictKept, c.replacedAt, unknown, say.Values{"index": applied.field(model.HasIndex)},
		mark(c.replacedAt, "it has to replace entry {index}"), mark(c.at, "another command"))
	b.Basis, b.damage = model.InferredBasis, indexRange{applied.index(), applied.index()}
	r.report(b.saying("{node} had to replace its entry {index}, and then applied another command there than its peer"))
}

// isAppendedAtEnd reports whether all entries of the first open append follow a log that already had the first of them.
func (o *openAppends) isAppendedAtEnd(after entry) bool {
	q := &o.first
	return q.hasEntries && q.log.index > q.previous && after.index == q.log.index+o.mostEnd-q.previous
}

// checkOpenHandlers judges an append whose handler has not returned when a process dies. No step towards the right log is that long.
func (n *node) checkOpenHandlers() {
	for _, k := range n.links {
		if o := &k.appends; o.count == 1 && o.total == 1 && o.first.log.at.OK() && o.isAppendedAtEnd(n.stored) {
			want := entry{unknown, max(o.first.log.index, o.mostEnd), o.first.at}
			n.blameLog(entriesDuplicated, n.stored.at, o.first.at, n.stored, want)
		}
	}
}

// checkInstalled reads the reply to a snapshot. That may be installed later or be ignored, but cannot leave a log that ends elsewhere.
func (n *node) checkInstalled(q *request) {
	if after := n.stored; q.log.at.OK() && after.index < q.log.index && !n.wasOffered(after.index) && !n.owesReply() {
		b := newLogBreach(wrongLog, after.at, q.at, after, q.log)
		b.Term, b.Advice = model.Term(n.term.value), logChangedAlone
		n.report(b)
	}
}

// compareWithLeader reports whether the log that ends with an entry equals that of a term's leader at an index.
func (n *node) compareWithLeader(last entry, term, index int64) (isEqual timeline.Answer) {
	switch own, leaders := n.lineage.termAt(last, index), n.lineage.termOnLeader(term, index); {
	case own == unknown || leaders == unknown:
		return isEqual
	case own == leaders:
		return timeline.Yes
	}
	return timeline.No
}

// findDeferredSave returns the end of the log by a save that directly follows a reply, as where a handler defers it.
func (n *node) findDeferredSave(reply *line) entry {
	const mostLines = 8
	for i := reply.at.I + 1; i < min(n.End, reply.at.I+mostLines) && !n.options.Traced.Has(stage.Assignments); i++ {
		switch next := lineAt(n.lane.Proof(i)); {
		case next.Kind == model.Received, next.Kind == model.Proposing, elapsed(n.lane, reply.at.I, i) > lateLine:
			return entry{}
		case next.Kind == model.Appended:
			return next.lastEntry()
		}
	}
	return entry{}
}

func (n *node) checkBeyondLeader(q *request, after entry) {
	if b := n.lineage[q.term]; b != nil && b.last.at.OK() && after.term == q.term && after.index > b.last.index && after != q.log {
		n.blameLog(logBeyondLeader, after.at, q.at, after, b.last)
	}
}

// checkUnprompted reads a change of the log outside any handler. Only a leader's own entries and a snapshot explain one.
func (n *node) checkUnprompted(before entry) {
	after := n.stored
	if !before.at.OK() || after.index >= before.index || n.owesReply() || n.wasOffered(after.index) {
		return
	}

	// The save that a handler has deferred is judged with its reply.
	isDeferred := !n.options.Traced.Has(stage.Assignments) && elapsed(n.lane, n.lastMessage, after.at.I) <= lateLine
	switch {
	case isDeferred && n.tenure == nil, !n.isComplete(n.Begin, after.at):
	case after.index > 0 && mayEqual(after.term, n.lineage.termAt(before, after.index)):
		n.blameTruncation(before, after, timeline.Proof{})
	default:
		b := newLogBreach(wrongLog, after.at, before.at, after, before)
		b.Term, b.Advice = model.Term(n.term.value), logChangedAlone
		n.report(b)
	}
}

// logChangedAlone is the advice for a [wrongLog] outside the handler of appends, where a log is compacted.
var logChangedAlone = &invariant{Rule: wrongLog.Rule, OtherPart: rules.SnapshotPart}

func (n *node) blameTruncation(before, after entry, request timeline.Proof) {
	b := newBreach(needlessTruncation, after.at, n.term.value, say.Values{"from": before.asIndex(), "to": after.asIndex()},
		mark(before.at, "its log ends at index {from}"), mark(request, ""), mark(after.at, "then at index {to}"))
	b.damage = indexRange{after.index + 1, before.index}
	n.report(b)

	if len(n.truncations) < mostGaps {
		n.truncations = append(n.truncations, truncation{before, after})
	}
}

// A truncation is the ends of a log before and after a [needlessTruncation].
type truncation struct{ before, after entry }

// checkTruncations finds those that remove an entry which another node has committed. Only one file orders the two lines.
func (r *run) checkTruncations() {
	for _, x := range r.truncations {
		index := x.after.index + 1
		known := r.committedTerms[r.lineage.termAt(x.before, index)]
		if known == nil || index < known.low.value || index > known.high.value {
			continue
		}

		lane := known.low.at.Lane
		commit := lane.CommitBetween(known.low.at.I-1, lane.End().I+1, model.Index(index))
		if cut := x.after.at.Position(); commit.OK() && commit.Position().Source == cut.Source && commit.Position().Line < cut.Line {
			r.blameCommittedTruncation(x.before, x.after, unknown, mark(commit, "{committer} commits entry {index}"))
		}
	}
}

func (n *node) blameLog(broken *invariant, at, request timeline.Proof, got, want entry) {
	b := newLogBreach(broken, at, request, got, want)
	b.Term = model.Term(n.term.value)
	n.report(b)
}

func newLogBreach(broken *invariant, at, earlier timeline.Proof, got, want entry) Breach {
	b := newBreach(broken, at, unknown, say.Values{"got": got.asEnd(), "want": want.asEnd(), "index": want.asIndex()},
		mark(earlier, ""), mark(got.at, "its log {got}"), mark(at, ""))

	b.damage = indexRange{min(got.index, want.index), max(got.index, want.index) + 1}
	if request := lineAt(earlier); request.Type == model.MsgApp {
		b.damage.first = min(b.damage.first, request.index()+1)
	}
	return b
}

// asEnd returns the predicate for a log with that last entry.
func (e entry) asEnd() say.Value {
	switch {
	case e.index == 0:
		return say.Words("is empty")
	case e.term == unknown:
		return say.Clause("ends at index {}", e.asIndex())
	}
	return say.Clause("ends at index {} with term {}", e.asIndex(), e.asTerm())
}
