package audit

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// WriteLost is broken where another entry takes the index of a write that has succeeded:
//
//	node1.log  proposal done index=11     in term 1
//	node2.log  proposed      index=11 term=3
//	node2.log  committed     commit=11
var WriteLost = &invariant{
	Rule: &rule.Rule{
		Name: causes.WriteLost, Part: rules.PersistPart, Cause: causes.WriteLost, IsMust: true, IsUnsafe: true,
		Title: "keep each acknowledged write",
		Step:  "Check that a write is answered only after a majority has stored it, and the log comparison before a vote",
		Paper: "figure 3, Leader Completeness",
	},
	IsHarm: true, Needs: stage.NewEntries | stage.ResultIndexes,
	Severity: Unsafe, Violation: causes.WriteLost, CausedBy: append([]*invariant{EarlyAnswer, indexReused, replacedAnswer}, lossCauses...),
	Says: "{lost}: {replaced}",
}

// leaderIncomplete is broken where a leader lacks an entry that an earlier term has committed:
//
//	node1.log  committed commit=13     in term 1
//	node3.log  proposed  index=7 term=5
var leaderIncomplete = &invariant{
	Rule: &rule.Rule{
		Name: causes.LeaderIncomplete, Part: rules.VotePart, Cause: causes.LeaderIncomplete, IsMust: true, IsUnsafe: true,
		Title: "lead only with every committed entry",
		Step:  "Check the log comparison before a vote, the commit rule, and what a node stores before it responds",
		Paper: "figure 3, Leader Completeness",
	},
	IsHarm: true, Needs: stage.Sends | stage.VoteLogs | stage.AppendIndexes | stage.AppendCommits,
	Severity: Unsafe, Violation: causes.LeaderIncomplete,
	CausedBy: lossCauses,
	Says:     "{node} led term {term} without {entries}, which term {earlier} had committed",
}

// lossCauses are the breaches that let a committed entry be replaced.
var lossCauses = []*invariant{twoLeaders, minorityLeader, unelectedLeader, staleLogVote, LogLost, termForgotten, minorityCommit,
	matchOverstated, oldTermCommitted, oldTermAccepted, mismatchAccepted, acceptRetracted, committedTruncated, messageChanged,
	needlessTruncation, entriesDuplicated, entriesDropped, logBeyondLeader, wrongLog, logNotSaved}

// committedConflict is broken where an index is committed with two terms:
//
//	node1.log  applied index=7 entry_term=2
//	node2.log  applied index=7 entry_term=3
var committedConflict = &invariant{
	Rule: &rule.Rule{
		Name: causes.CommittedConflict, Part: rules.CommitPart, Cause: causes.CommittedConflict, IsMust: true, IsUnsafe: true,
		Title: "commit the same entry everywhere",
		Step:  "Check the leader's commit rule, the follower's consistency check and its handling of conflicts",
		Paper: "figure 3, State Machine Safety",
	},
	IsHarm: true, Needs: stage.AppliedTerms,
	Severity: Unsafe, Violation: causes.CommittedConflict, SuitsAnyLog: true,
	CausedBy: append([]*invariant{logAltered, conflictKept, commitUnconfirmed, applyUncommitted}, lossCauses...),
	Says:     "entry {index} is committed with term {earlier} on {first} and with term {term} on {second}",
}

// commandsDiffer is broken where different commands are applied at one index:
//
//	node1.log  applied index=7 hash=5c1e
//	node2.log  applied index=7 hash=90ab
var commandsDiffer = &invariant{
	Rule: &rule.Rule{
		Name: "commands-differ", Part: rules.ApplyPart, Cause: causes.CommittedConflict, IsMust: true, IsUnsafe: true,
		Title: "apply the same command everywhere",
		Step:  "Check that conflicting entries are replaced, which entry is read for an index, and that requests copy their entries",
		Paper: "figure 3, State Machine Safety",
	},
	IsHarm: true, Needs: stage.AppliedHashes,
	Severity: Unsafe, Violation: causes.CommittedConflict,
	CausedBy: append([]*invariant{indexReused, followerAppends, entryMisplaced, wrongSnapshot}, committedConflict.CausedBy...),
	Says:     "{node} applied different commands at index {index}",
}

// adviseOnUnexplainedHarms gives a harm without a cause the measurement that narrows it down. That is a field with which a cause could be
// tested, if one is missing: a program that omits a check of the protocol often lacks its fields too.
func (r *run) adviseOnUnexplainedHarms() {
	if !r.IsOfProgram {
		return
	}

	// A program with heartbeats of their own may announce its commit index only in those.
	facts := r.Facts
	if r.logs(timeline.Out, model.MsgHeartbeat) {
		facts |= stage.AppendCommits
	}

	for _, b := range r.Breaches {
		if !b.IsHarm || b.step != "" {
			continue
		}

		i := slices.IndexFunc(b.CausedBy, func(v *invariant) bool { return !facts.Has(v.Needs) && !v.NeedsTracer() })
		values := say.Values{"index": say.Field(b.At, model.HasIndex)}
		if at := lineAt(b.At); i >= 0 && !r.IsOnLibrary {
			b.Measurement = "To name the bug, also log " + phrase.List((b.CausedBy[i].Needs &^ facts).List()) + ", and run it again."
		} else if at.index() > 0 && at.Unshift(at.Index) > 0 { // the flag cannot select entry 0
			b.Measurement, _ = values.Fill("Compare how each node got entry {index}: pass the same logs to raftdiag timeline --index {index}.")
		} else {
			b.Measurement = "Read the elections before the quoted lines: pass the same logs to raftdiag timeline."
		}
	}
}

// checkSuccession compares the log of each leader with what the earlier ones have committed and acknowledged.
func (r *run) checkSuccession() {
	var committer, acknowledger *tenure // those that got furthest
	earlier := 0
	tenures := generic.Filter(r.tenures, func(g *tenure) bool { return !g.isOutOfOrder })
	for k, g := range tenures {
		for ; tenures[earlier].term < g.term; earlier++ {
			if old := tenures[earlier]; committer == nil || old.commit.value > committer.commit.value {
				committer = old
			}
		}

		if committer != nil {
			r.checkComplete(g, committer)
		}
		if acknowledger != nil && !r.hasLostWrites {
			r.checkWritesKept(g, acknowledger, tenures[:k])
		}
		if g.acknowledged.at.OK() && (acknowledger == nil || g.acknowledged.value > acknowledger.acknowledged.value) {
			acknowledger = g
		}
		r.checkLateAnswer(g, tenures[k+1:])
		r.checkOverlaps(g)
		r.checkEarlySend(g)
		r.checkOlderEntries(g)
		r.noteCommitsOf(g)
	}
}

// replacesFrom is [tenure.firstOwn], unless the leader's own campaign says that its log was longer. The index of the write is then wrong,
// if no append confirms it.
func (g *tenure) replacesFrom() sighting {
	first := g.firstOwn()
	isWithinLog := g.inherited.at.OK() && first.value <= g.inherited.index || g.campaign != nil && first.value < g.campaign.index
	if isWithinLog && !g.overwrites {
		return sighting{value: unbounded}
	}
	return first
}

func (r *run) checkComplete(g, committer *tenure) {
	first, commit := g.replacesFrom(), committer.commit
	if !commit.at.OK() || first.value > commit.value || first.value > commit.value-r.commitSlack() {
		return
	}

	if areOfOneCluster(g.Lane, committer.Lane) {
		values := say.Values{"term": say.Term(first.at, g.term), "earlier": say.Term(commit.at, committer.term), "commit": commit.asIndex(),
			"entries": sayEntries(first, sighting{commit.value - r.commitSlack(), commit.at})}
		r.blame(leaderIncomplete, first.at, g.term, values,
			mark(commit.at, "in term {earlier}"), mark(first.at, "its log should reach index {commit}"), mark(g.firstSend, "it leads"))
	}
}

// checkWritesKept checks that a leader gives no entry of its own the index of a write that has succeeded in an earlier tenure.
func (r *run) checkWritesKept(g, acknowledger *tenure, earlier []*tenure) {
	first := g.replacesFrom()
	if first.value > acknowledger.acknowledged.value || !areOfOneCluster(g.Lane, acknowledger.Lane) {
		return
	}

	// Until the later entry commits, a third leader may still bring the first one back.
	isReplaced := g.term > acknowledger.term && g.commit.value-r.commitSlack() >= first.value
	if !isReplaced {
		r.checkSharedIndex(acknowledger, g)
		return
	}

	lost, lowest := 0, sighting{value: unbounded}
	for _, old := range earlier {
		count, from := old.countWrites(first.value)
		if old.term < g.term && areOfOneCluster(g.Lane, old.Lane) {
			lost += count
			if from.value < lowest.value {
				lowest = from
			}
		}
	}

	r.hasLostWrites = true
	replaced := say.Clause("{} was replaced", sayEntries(lowest, lowest))
	if highest := acknowledger.acknowledged; highest.value > lowest.value {
		replaced = say.Clause("{} were replaced", sayEntries(lowest, highest))
	}

	values := say.Values{"lost": sayLost(lost), "replaced": replaced, "term": say.Term(first.at, g.term), "first": first.asIndex()}
	r.blame(WriteLost, first.at, g.term, values,
		mark(lowest.at, "acknowledged"), mark(first.at, hasOtherEntries), mark(g.commit.at, "and commits them"))
}

// checkSharedIndex looks for an index at which writes of two tenures have succeeded.
func (r *run) checkSharedIndex(a, b *tenure) {
	_, second := b.countWrites(a.firstOwn().value)
	if !second.at.OK() || r.comparedTenures >= mostRivals {
		return
	}

	r.comparedTenures++
	if _, first := a.countWrites(second.value); first.value == second.value {
		r.hasLostWrites = true
		values := say.Values{"index": second.asIndex(), "first": a.describeAt(r, first.at), "second": b.describeAt(r, second.at)}
		r.blameAs("two writes succeeded at index {index}, and the log can keep only one", WriteLost, second.at, b.term, values,
			mark(first.at, "on {first}"), mark(second.at, "on {second}"))
	}
}

// countWrites returns at how many indexes from the given one on a write has succeeded, and the lowest of them.
func (g *tenure) countWrites(from int64) (count int, lowest sighting) {
	lowest.value = unbounded
	indexes := map[int64]bool{} // a retry succeeds at the same index
	var l line
	for _, i := range g.successes {
		l.read(g.Lane.Proof(int(i)))
		if index := l.index(); index >= from {
			indexes[index] = true
			if index < lowest.value {
				lowest = sighting{index, l.at}
			}
		}
	}
	return len(indexes), lowest
}

// describeAt names a tenure by one of its lines.
func (g *tenure) describeAt(namer model.Namer, at timeline.Proof) say.Value {
	return say.Clause("leader {} of term {}", say.ID(namer, g.Leader), say.Term(at, g.term))
}

func sayLost(writes int) say.Value {
	if writes == 1 {
		return say.Words("1 acknowledged write was lost")
	}
	return say.Clause("{} acknowledged writes were lost", say.Count(writes))
}

func sayEntries(first, last sighting) say.Value {
	if first.value == last.value {
		return say.Clause("entry {}", first.asIndex())
	}
	return say.Clause("entries {} to {}", first.asIndex(), last.asIndex())
}

// A committedRange is the lowest and the highest index that is committed with one term. Terms never fall along a log, so all entries
// between them have that term.
type committedRange struct{ low, high sighting }

func (r *run) noteCommittedEntry(e entry) {
	if e.term <= 0 || e.index <= 0 || e.at.Lane.Adrift { // 0 is a placeholder
		return
	}

	seen := sighting{e.index, e.at}
	known := r.committedTerms[e.term]
	switch {
	case known == nil:
		put(&r.committedTerms, e.term, &committedRange{seen, seen})
	case e.index < known.low.value:
		known.low = seen
	case e.index > known.high.value:
		known.high = seen
	}
}

// noteCommitsOf notes the terms of the entries that a leader has committed: its own, and the last one from before its term.
func (r *run) noteCommitsOf(g *tenure) {
	if !r.IsOfProgram || len(r.tenures) == 1 {
		return
	}

	commit := g.commit.value - r.commitSlack()
	if first := g.replacesFrom(); first == g.firstWrite && first.value <= commit {
		r.noteCommittedEntry(entry{g.term, first.value, first.at})
		r.noteCommittedEntry(entry{g.term, min(commit, g.lastWrite.value), g.commit.at})
	}
	if old := g.inherited; old.at.OK() && old.index <= commit && old.term < g.term {
		r.noteCommittedEntry(old)
	}
}

// checkCommittedTerms checks that the committed entries of each term lie above those of all earlier terms.
func (r *run) checkCommittedTerms() {
	if len(r.committedTerms) < 2 || r.hasReusedTerms {
		return
	}

	var highest entry
	for _, term := range slices.Sorted(maps.Keys(r.committedTerms)) {
		now := r.committedTerms[term]
		if now.low.value <= highest.index {
			r.reportConflict(highest, entry{term, now.low.value, now.low.at})
		}
		if now.high.value > highest.index {
			highest = entry{term, now.high.value, now.high.at}
		}
	}
}

func (r *run) reportConflict(old, later entry) {
	a, b := old.at.Lane, later.at.Lane
	if r.isLoose && !areOfOneCluster(a, b) {
		return
	}

	conflict := Breach{invariant: committedConflict, Nodes: slices.Compact([]model.NodeID{a.Node, b.Node}), At: later.at,
		index: later.index, firstTerm: model.Term(old.term),
		values: say.Values{"first": say.Node(r, a.Node), "reach": old.asIndex(), "earlier": old.asTerm(),
			"second": say.Node(r, b.Node), "index": later.asIndex(), "term": later.asTerm()},
		Lines: []MarkedLine{mark(old.at, "term {earlier} reaches entry {reach}"), mark(later.at, "committed with term {term}")}}
	if later.index < r.committedTerms[old.term].low.value {
		conflict.wording = "{first} committed entry {reach} of term {earlier}, " +
			"but {second} committed the earlier entry {index} with the later term {term}"
	}

	r.checkLateCommit(old, later)
	r.report(conflict)
}

// A command is the first that was applied at an index.
type command struct {
	hash uint64
	at   timeline.Proof

	isInitial  bool           // the node had it before the first election
	replacedAt timeline.Proof // where a trace shows that its node had to replace that entry
}

// compareApplied compares an applied entry with those of the other nodes, and of this node before a restart.
func (n *node) compareApplied(l *line) {
	index := l.index()
	n.noteCommittedEntry(entry{l.entryTerm(), index, l.at})

	// The writes of one entry may have a line each, and a cut log may begin among them.
	isFirstOfEntry := n.applied.value != index && (n.applied.at.OK() || n.start.OK())
	if l.Trace.Hash == 0 || !isFirstOfEntry || n.lane.Adrift {
		return
	}

	isInitial := l.entryTerm() == 0 && index <= n.countInitialEntries() // term 0 alone may be a placeholder
	isInitial = isInitial || n.isBootstrapping(index)
	own := command{hash: l.Trace.Hash, at: l.at, isInitial: isInitial}
	if n.replaced.has(index) {
		own.replacedAt = n.replacedAt
	}

	first, isKnown := n.commands[index]
	switch {
	case !isKnown:
		put(&n.commands, index, own)
	case first.hash != l.Trace.Hash && (!n.showsMessages || areOfOneCluster(first.at.Lane, n.lane)):
		nodes := slices.Compact([]model.NodeID{first.at.Lane.Node, n.id})
		b := Breach{invariant: commandsDiffer, Nodes: nodes, At: l.at, index: index, values: say.Values{"index": l.field(model.HasIndex)},
			Lines: []MarkedLine{mark(first.at, ""), mark(l.at, "another command")}}
		if other := lineAt(first.at); other.entryTerm() > 0 && l.entryTerm() > 0 {
			b.firstTerm = model.Term(min(other.entryTerm(), l.entryTerm()))
			b.lastTerm = model.Term(max(other.entryTerm(), l.entryTerm()))
		}
		if first.isInitial && isInitial {
			b.wording = commandsDiffer.Says + ", which each had in its log before the first election"
			b.precedesElections, b.step = true, stepForBootstrap
		}
		n.report(b)
		n.blameReplacement(first)
		n.blameReplacement(own)
	}
}

const stepForBootstrap = "Bootstrap every node with the same first entries, such as the same members in the same order, " +
	"or bootstrap one node and add the others."

// isBootstrapping reports whether a library has written an index itself. It does so for each member, before a new node's first message.
func (n *node) isBootstrapping(index int64) bool {
	isNew := n.start.OK() && new(lineAt(n.start)).term() == 0
	return n.IsOnLibrary && isNew && n.lastMessage <= n.Begin && index <= int64(len(n.timeline.Nodes))
}

// countInitialEntries returns the last index with which the node's first process started in term 0, or 0.
func (n *node) countInitialEntries() int64 {
	_, hi := n.lane.Bounds()
	at, hasStart := n.lane.First(model.Booted, n.lane.Incarnations[0].Begin, hi)
	if !hasStart {
		return 0
	}
	if start := lineAt(at); start.term() == 0 {
		return max(0, start.last())
	}
	return 0
}
