package replay

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// A commitRun is a range of entries of one term that were first committed in one term.
type commitRun struct {
	span
	term   term
	during term
	at     line // the commit of the last of them
}

// entryFacts holds what the trace states about one index, independently of the model.
type entryFacts struct {
	proposedIn  term
	committed   term // 0 if no line has stated it
	committedAt line
	hash        uint64 // of the applied command
	appliedAt   line
}

func (r *replay) highestCommit() index {
	if len(r.commits) == 0 {
		return 0
	}
	return r.commits[len(r.commits)-1].last
}

// commitsFrom returns the runs that reach i or lie beyond it.
func (r *replay) commitsFrom(i index) []commitRun {
	return r.commits[sort.Search(len(r.commits), func(k int) bool { return r.commits[k].last >= i }):]
}

// firstCommit returns the run that contains i, or nil.
func (r *replay) firstCommit(i index) *commitRun {
	if runs := r.commitsFrom(i); len(runs) > 0 && runs[0].contains(i) {
		return &runs[0]
	}
	return nil
}

// missingFrom returns the first of the run's entries within s that a log lacks, or 0.
func (c *commitRun) missingFrom(log termLog, s span) index {
	s = span{max(s.first, c.first), min(s.last, c.last)}
	committed := termLog{[]entry{{1, c.term}}, c.last}
	if i := committed.firstMissing(log, s); i <= s.last {
		return i
	}
	return 0
}

// acknowledgers returns the leader and the followers that have acknowledged the index i to it.
func (r *replay) acknowledgers(l *leadership, i index) nodeSet {
	return r.nodesWhere(func(n *node) bool { return l.follower(n).stored >= i }).with(l.node)
}

// holders returns the nodes that may have an entry, acknowledged or not.
func (r *replay) holders(e entry) nodeSet {
	return r.nodesWhere(func(n *node) bool {
		// A running handler may have stored the entry already, and an untraced node may have anything.
		isStoring := slices.ContainsFunc(n.inbox, func(q *request) bool { return q.changesLog() && q.end >= e.index && n.log.holds(q.prev) })
		return !n.isTraced || n.log.holds(e) || isStoring
	})
}

// awaitCommit obliges a leader to commit index i if a majority has it and it is from the current term.
func (r *replay) awaitCommit(n *node, i index, response *message) {
	// A leader must not commit an entry of an earlier term by counting its copies (section 5.4.2).
	if i <= n.commit || n.log.at(i).term != n.term {
		return
	}

	matched := r.nodesWhere(func(peer *node) bool { return n.leads.follower(peer).matched >= i }).with(n)
	if !r.isMajority(n, matched) {
		return
	}

	n.confirmedCommit = max(n.confirmedCommit, i)
	if d := r.owe(n, rules.NoCommit, nil, r.patience()); d != nil {
		d.also = cmp.Or(partIf(response.flaw != nil, rules.AppendPart), rules.ProgressPart)
		d.because = n.commitAt
		d.want = n.log.at(i)
		d.count = matched.size()
		d.total = r.countVoters(n)

		// The first break leads: a follower that acknowledges what it lacks is not part of a majority.
		if first := response.request.falseAccept; first != nil && !first.seemsHarmless {
			d.cause = first
		}
	}
}

// setCommit handles a line that shows commitIndex, with the term of that entry if it is known.
func (r *replay) setCommit(n *node, e entry) {
	log, confirmed, isHandling := n.afterPendingRequests()
	// A node may commit an offered snapshot before any line shows it in the log.
	if snapshot, ok := n.snapshotAt(e.index); ok && !log.holds(snapshot.tip()) {
		log = snapshot
	}

	fresh := span{min(n.commit+1, e.index), e.index}
	first := r.firstCommit(e.index)
	isKnown := e.index <= n.inheritedLast || first != nil && log.holds(entry{e.index, first.term})
	switch {
	case e.index < n.commit:
		part := cmp.Or(partIf(n.wasOffered(e.index), rules.SnapshotPart), partIf(n.leads != nil, rules.CommitPart))
		r.deviate(n, rules.CommitLowered, deviation{part: part, got: e, want: entry{index: n.commit}, because: n.commitAt, seemsHarmless: true})
	case isKnown:
		// Any node may commit what is already committed, as it does again after a restart.
	case n.leads != nil && !isHandling:
		r.checkLeaderCommit(n, fresh)
	case n.campaign != nil && r.countVoters(n) == 1: // the only voter leads without sending a message
	case e.index > confirmed:
		d := deviation{part: rules.CommitPart, also: rules.AppendPart, got: e, want: entry{index: confirmed}, damage: fresh}
		if isHandling {
			d.part = rules.AppendPart
			d.request = n.inbox[len(n.inbox)-1]
		}
		r.deviate(n, rules.CommitUnconfirmed, d)
	}

	if e.index <= log.last && !log.holds(e) {
		r.deviate(n, rules.ConflictKept, deviation{got: e, want: log.at(e.index), because: n.logAt, damage: fresh})
		log = log.endingAt(e)
	}
	if e.index > 0 {
		r.checkAgreement(n, e, log, fresh)
		r.extendCommits(n, log, min(e.index, log.last))
	}

	if e.index > n.commit {
		n.commit, n.commitAt = e.index, r.line
		r.settle(n, rules.NoCommit, nil)
		n.endStreak(rules.CommitNotLearned, nil)
	}
	r.awaitApply(n)
}

// afterPendingRequests returns the log and the confirmed index once the running handlers are done.
// A handler may commit before it saves or responds.
func (n *node) afterPendingRequests() (log termLog, confirmed index, isHandling bool) {
	log, confirmed = n.log, n.confirmedCommit
	for _, q := range n.inbox {
		if q.changesLog() && q.term >= q.receiverTerm {
			isHandling = true
			if log.holds(q.prev) {
				log = log.merged(q)
				confirmed = max(confirmed, q.confirms())
			}
		}
	}
	return log, confirmed, isHandling
}

// checkLeaderCommit is the last rule for leaders: commit N if a majority has it and its term is currentTerm.
func (r *replay) checkLeaderCommit(n *node, fresh span) {
	l := n.leads
	e := n.log.at(fresh.last)
	acknowledged := r.acknowledgers(l, e.index)
	if !r.mayBeMajority(n, acknowledged) {
		r.reportEarlyCommit(n, fresh, acknowledged)
		return
	}

	// If commits are traced entry by entry, entries of earlier terms legally come first.
	if !mayEqual(e.term, n.term) && !r.mayBeMajority(n, r.acknowledgers(l, l.firstOwnIndex())) {
		isEverywhere := acknowledged.size() >= r.countVoters(n) // which section 5.4.2 calls safe
		heard := r.nodesWhere(func(o *node) bool { return l.follower(o).matched >= e.index }).with(n)
		r.deviate(n, rules.OldTermCommitted, deviation{got: e, because: l.at, damage: fresh, leader: l,
			isUnchecked: heard.size() < r.countVoters(n),
			violation:   provenIfComplete.onlyIf(!isEverywhere)})
	}
}

// reportEarlyCommit takes the entries that the leader n has committed, although only a minority has acknowledged the last one.
func (r *replay) reportEarlyCommit(n *node, fresh span, acknowledged nodeSet) {
	e := n.log.at(fresh.last)
	d := deviation{also: rules.ProgressPart, got: e, total: r.countVoters(n), because: n.logAt, damage: fresh, leader: n.leads}
	for _, f := range n.leads.followers {
		if f.stored >= e.index {
			d.because = f.storedAt
		}
	}

	// The commit rule may be right, and only count a matchIndex that is wrong.
	if at := r.findOverstatedMatch(n, e.index); at.OK() {
		d.part, d.also = rules.ProgressPart, rules.CommitPart
		d.site = at
		d.step = matchStep
	}

	// The leader could not know that a majority had the entry, but it may have had it, so this proves no violation.
	copies := r.holders(e) | acknowledged
	if r.mayBeMajority(n, copies) {
		d.count = acknowledged.size()
		r.deviate(n, rules.CommitUnacknowledged, d)
		return
	}

	d.count = copies.size()
	d.violation = provenIfComplete
	r.deviate(n, rules.CommitWithoutMajority, d)
}

// matchStep is the next step for a commit that rests on a wrong matchIndex.
const matchStep = "Set matchIndex only after a successful response of the current term, to prevLogIndex plus the entries of its request " +
	"(Raft figure 2, rules for leaders)."

// setProgress handles a line that shows the nextIndex and the matchIndex of a peer.
func (r *replay) setProgress(n, peer *node, e *model.Event) {
	l := n.link(peer)
	setsFollowerMatch := n.leads != nil && peer != n && e.Match != l.match
	if setsFollowerMatch && e.Match > n.leads.follower(peer).stored && e.Trace.Site != nil {
		n.leads.follower(peer).overstatedAt = r.line
	}
	l.next, l.match = e.Next, e.Match
}

// findOverstatedMatch returns where the leader n recorded that a follower has entry i, which that has not acknowledged.
func (r *replay) findOverstatedMatch(n *node, i index) line {
	for _, peer := range r.nodes {
		if f := n.leads.follower(peer); f.overstatedAt.OK() && n.link(peer).match >= i && f.stored < i {
			return f.overstatedAt
		}
	}
	return line{}
}

// firstOwnIndex returns where the entries of the leader's term begin, or will begin.
func (l *leadership) firstOwnIndex() index {
	if l.log.last > 0 && mayEqual(l.log.tip().term, l.term) {
		return l.log.runs[len(l.log.runs)-1].index
	}
	return l.log.last + 1
}

// checkAgreement is State Machine Safety for terms: all nodes commit the same entry at an index.
func (r *replay) checkAgreement(n *node, e entry, log termLog, fresh span) {
	conflict := func(got entry, want term, at line, c certainty) {
		r.deviate(n, rules.CommittedConflict, deviation{also: rules.AppendPart, got: got, want: entry{got.index, want},
			rival: r.node(at.Lane.Node), because: at, violation: c})
	}

	if facts := r.entries.at(uint64(e.index)); e.term != unknownTerm && facts.committed == 0 {
		facts.committed, facts.committedAt = e.term, r.line
	} else if !mayEqual(e.term, facts.committed) {
		conflict(e, facts.committed, facts.committedAt, proven)
		return
	}

	fresh.last = min(fresh.last, log.last)
	for _, c := range r.commitsFrom(fresh.first) {
		if c.first > fresh.last {
			return
		}
		if i := c.missingFrom(log, fresh); i > 0 && r.covers(rules.CoversLog) {
			conflict(log.at(i), c.term, c.at, provenIfComplete)
			return
		}
	}
}

// extendCommits records the entries up to last that n is the first to commit.
func (r *replay) extendCommits(n *node, log termLog, last index) {
	for i := r.highestCommit() + 1; i <= last; i = r.highestCommit() + 1 {
		t, end := log.runAt(i)
		run := commitRun{span{i, min(end, last)}, t, n.term, r.line}
		if k := len(r.commits) - 1; k >= 0 && r.commits[k].term == t && r.commits[k].during == n.term {
			run.first = r.commits[k].first
			r.commits = r.commits[:k]
		}
		r.commits = appendRecent(r.commits, run, mostRuns)
	}
}

// checkCommittedKept reports a new log that lacks a committed entry of the old one.
func (r *replay) checkCommittedKept(n *node, log termLog, by *deviation) {
	lost := n.log.at(n.log.fork(log))
	c := r.firstCommit(lost.index)
	if c == nil || c.term != lost.term || c.term == unknownTerm {
		return
	}

	// The model's log also has entries that were only acknowledged. A node cannot remove what it never stored.
	wasStored := n.shownLog.holds(lost) || !r.tracesLogChanges()
	mayOverwrite := n.term < c.during // as the leader of an earlier term may (figure 8)
	if !wasStored || mayOverwrite {
		return
	}

	d := deviation{got: lost, because: c.at, cause: by, violation: provenIfComplete.onlyIf(log.at(lost.index).term != 0)}
	if by != nil {
		d.at, d.request = by.at, by.request
	}

	// Two lines of the node itself prove it without the model.
	if by != nil && log.last < n.commit && n.commitAt.Event().Kind == model.EntryCommitted {
		d.because = n.commitAt
		d.violation = proven
	}
	r.deviate(n, rules.CommittedTruncated, d)
}
