package replay

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

const mostLeaderships = 2048

// A leadership is one node acting as the leader of one term.
type leadership struct {
	candidacy
	at             line // its first action
	since          time.Duration
	until          time.Duration // when it last had responses from a majority
	bootedAt       time.Duration
	log            termLog
	followers      []*follower // by number
	lastProposed   index       // the latest index that it returned to a client
	lastAtProposal index       // the end of its log at that time
	highestSent    index       // the last entry that any request has carried
}

// A follower is a leader's progress with one peer. A safety rule counts the acknowledgements
// that were sent, and an obligation those that arrived, so doubt favours the program.
type follower struct {
	stored, matched index
	storedAt        line
	overstatedAt    line // where the leader last set its matchIndex beyond what it had acknowledged
	hasResponded    bool
	respondedAt     time.Duration
	lowestRejected  index // the lowest prevLogIndex that it has rejected since it last made progress
	hasRetracted    bool  // since then, it has rejected an index that it had acknowledged
}

func (l *leadership) follower(n *node) *follower {
	for len(l.followers) <= n.number {
		l.followers = append(l.followers, &follower{lowestRejected: mostIndex})
	}
	return l.followers[n.number]
}

func (f *follower) store(i index, at line) {
	if i > f.stored {
		f.stored, f.storedAt = i, at
	}
}

// lead notes that n acts as the leader of the term t. It returns nil if that term is over for n.
func (r *replay) lead(n *node, t term, action rules.Part) *leadership {
	if t < n.term {
		if n.termRaised.handler != "" && r.now-n.termRaised.time > minTimeout { // until then, the request may predate the new term
			r.deviate(n, rules.OldTermKept, deviation{also: n.termRaised.handler, got: entry{term: t}, want: entry{term: n.term},
				because: n.termRaised.at, site: n.termRaised.at, seemsHarmless: n.shownState.term > t})
		}
		return nil
	}

	if n.leads == nil || n.leads.term != t {
		r.becomeLeader(n, t, action)
	}

	n.leads.log = n.log
	// A request that was built before the higher term arrived may still leave.
	r.checkNewerTerm(n, t, minTimeout)
	for _, peer := range r.nodes {
		if peer != n && r.isVoter(n, peer) {
			r.awaitHeartbeat(n, peer, nil)
		}
	}
	return n.leads
}

func (r *replay) awaitHeartbeat(n, peer *node, previous *message) {
	if d := r.owe(n, rules.NoHeartbeat, peer, r.patience()); d != nil {
		d.also, d.call = rules.TimerPart, previous
	}
}

func (r *replay) becomeLeader(n *node, t term, action rules.Part) {
	l := r.election(t).winner
	if l == nil || l.node != n || l.bootedAt != n.bootedAt { // otherwise it continues after a role line
		cause := cmp.Or(r.checkElected(n, t, action), n.forgot(t))
		if l != nil && l.node != n {
			r.deviate(n, rules.TwoLeaders, deviation{also: rules.VotePart, rival: l.node, got: entry{term: t}, because: l.at, cause: cause,
				violation: proven})
		}
		l = &leadership{candidacy: candidacy{t, n}, at: r.line, since: r.now, until: r.now, bootedAt: n.bootedAt}
		r.election(t).winner = l
		r.leaderships = appendRecent(r.leaderships, l, mostLeaderships)
	}

	r.raiseTerm(n, t, rules.CampaignPart, r.line)
	// Winning ends these duties without blame, however late: a majority suffices, and a leader has no election timer.
	n.obligations = slices.DeleteFunc(n.obligations, func(d deviation) bool {
		return d.rule == rules.NoCampaign || d.rule == rules.NoVoteRequest || d.rule == rules.WinUnused
	})
	n.leads, n.lastLeadership = l, l
}

func (r *replay) checkElected(n *node, t term, action rules.Part) *deviation {
	votes := r.election(t).granted[n].with(n)
	if r.mayBeMajority(n, votes) {
		return nil
	}

	d := deviation{also: action, got: entry{term: t}, count: votes.size(), total: r.countVoters(n),
		because: n.termRaised.at, elects: candidacy{t, n}}
	switch {
	case n.campaignsIn(t):
		if n.handler == rules.CampaignPart {
			d.site = n.receivedAt
		}
		return r.deviate(n, rules.MinorityLeader, d)
	case n.lastLeadership != nil:
		d.also = cmp.Or(n.termRaised.handler, action)
	default:
		d.part, d.also = action, rules.CampaignPart
	}
	return r.deviate(n, rules.UnelectedLeader, d)
}

func (r *replay) stopLeading(n *node) {
	if n.leads != nil {
		r.settleAll(n, rules.NoHeartbeat, rules.NoCommit)
		n.leads = nil
		r.resetTimer(n, nil)
	}
}

// isEstablishedLeader reports whether n leads and has no reason to step down. Losing contact with the majority is one.
func (r *replay) isEstablishedLeader(n *node) bool {
	if n.leads == nil || n.newerTerm.term > n.term || !r.isVoter(n, n) {
		return false
	}
	return r.now-n.leads.until < r.patience()
}

// propose is the second rule for leaders: append the client's command to the log.
func (r *replay) propose(n *node, e *model.Event) {
	mayBeForwarded := e.Term == 0 && n.leads == nil && !r.tracesMemory() // by a follower
	if !e.Has(model.HasIndex) || mayBeForwarded {
		return
	}

	// A misplaced trace call must not prove two leaders.
	if n.leads == nil && !n.campaignsIn(e.Term) && r.countVoters(n) > 1 {
		r.checkElected(n, e.Term, rules.ProposePart)
		return
	}

	l := r.lead(n, cmp.Or(e.Term, n.term), rules.ProposePart)
	if l == nil {
		return
	}

	returned := entry{e.Index, l.term}
	r.entries.at(uint64(e.Index)).proposedIn = l.term

	// The line may come before or after the one that shows the entry.
	hasUnclaimedEntry := r.tracesLogChanges() && l.lastAtProposal != n.log.last && n.log.tip().term == l.term
	switch {
	case !r.tracesLogChanges() && e.Index > n.log.last:
		r.setLog(n, n.log.endingAt(returned), nil)
	case e.Index == n.log.last+1 && (!hasUnclaimedEntry || n.logsSoon(r.logKind(), nil)):
		r.setLog(n, n.log.extended(returned), nil)
		r.checkLogSaved(n, rules.ProposePart)
	case !n.log.holds(returned) || e.Index == 0 || e.Index == l.lastProposed:
		r.deviate(n, rules.WrongIndex, deviation{got: returned, want: n.log.tip(), because: n.logAt, damage: span{e.Index, n.log.last + 1}})
	case r.tracesMemory():
		r.checkLogSaved(n, rules.ProposePart)
	}

	l.lastProposed = e.Index
	l.lastAtProposal = n.log.last
}

func (r *replay) refuseCommand(n *node, e *model.Event) {
	// A running handler may have made it a follower before any line shows that.
	mayStepDown := len(n.inbox) > 0 || e.Term > n.term
	// A command may be refused at the very moment of the election, before the role is set.
	if !mayStepDown && r.isEstablishedLeader(n) && r.now > n.leads.since {
		r.deviate(n, rules.CommandRefused, deviation{also: rules.StepDownPart, because: n.leads.at})
	}
}

// replicate checks an AppendEntries or InstallSnapshot against its sender's state.
func (r *replay) replicate(n, peer *node, m *message) {
	l := r.lead(n, m.term, rules.SendPart)
	m.senderCommit = n.commit

	// A request of a past term was built from the log of that leadership.
	if l == nil {
		if n.lastLeadership != nil && n.lastLeadership.term == m.term {
			m.leader = n.lastLeadership
			m.log = n.lastLeadership.log
		}
		return
	}

	r.settle(n, rules.NoHeartbeat, peer)
	if r.isVoter(n, peer) {
		r.awaitHeartbeat(n, peer, m)
	}

	if m.end > m.prev.index || m.kind == model.MsgSnap {
		l.highestSent = max(l.highestSent, m.end)
	}

	m.leader = l
	m.log = r.findSourceLog(n, m)
	r.checkRequest(n, peer, m)
}

// findSourceLog returns the log from which the leader n built m. That may be ahead of what the trace has shown.
func (r *replay) findSourceLog(n *node, m *message) termLog {
	switch {
	case m.end <= n.log.last, m.end > mostIndex:
	case !r.tracesLogChanges():
		// Without lines about the log, the request is the only sign of its new entries.
		r.setLog(n, n.log.upTo(m.end), nil)
	case n.logsSoon(r.logKind(), func(e model.Event) bool { return e.Last >= m.end }): // a leader may send while it saves
		return n.log.extended(entry{m.end, m.term})
	}
	return n.log
}

// checkRequest compares the fields of m with the log and the commit index of the leader n.
func (r *replay) checkRequest(n, peer *node, m *message) {
	d := deviation{also: rules.ProgressPart, peer: peer, because: n.logAt, damage: span{m.prev.index, m.end}}
	switch {
	case m.end > m.log.last:
		d.got = entry{index: m.end}
		d.want = n.log.tip()
		m.flaw = r.deviate(n, rules.SentBeyondLog, d)

	case !m.log.holds(m.prev):
		d.got = m.prev
		d.want = m.log.at(m.prev.index)
		d.seemsHarmless = true
		m.flaw = r.deviate(n, rules.WrongPrevTerm, d)

	case m.commit > max(n.commit, r.highestCommit(), n.restoredSnapshot) && !r.mayBeCommitted(n, m.commit):
		r.deviate(n, rules.WrongLeaderCommit, deviation{also: rules.CommitPart, got: entry{index: m.commit}, want: entry{index: n.commit},
			because: n.commitAt, damage: span{n.commit + 1, m.commit}})
	}
}

// mayBeCommitted allows a leaderCommit whose commit predates the trace, or is traced late or not at all.
func (r *replay) mayBeCommitted(n *node, i index) bool {
	return i <= n.inheritedLast || r.mayBeMajority(n, r.acknowledgers(n.leads, i)) || n.logsSoon(model.EntryCommitted, nil)
}

// trackProgress is the third rule for leaders: on success update nextIndex and matchIndex, otherwise back off and retry.
func (r *replay) trackProgress(n, peer *node, h header, m *message) {
	q := r.receiveResponse(n, h, m, rules.ProgressPart)
	l := n.leads
	if l == nil {
		return
	}

	f := l.follower(peer)
	// An acknowledgement without a known request still counts, or a legal commit would seem to lack its majority.
	isUnpaired := m.request == nil || !m.request.sent.at.OK()
	isInDoubt := isUnpaired || q != nil && q.isGuessed
	if isInDoubt && !m.isRejection {
		f.store(h.end, r.line)
	}
	if q == nil || isUnpaired {
		return
	}

	f.hasResponded, f.respondedAt = true, r.now
	responsive := r.nodesWhere(func(o *node) bool {
		return l.follower(o).hasResponded && r.now-l.follower(o).respondedAt < r.patience()
	})
	if r.isMajority(n, responsive.with(n)) {
		l.until = r.now
	}
	if h.isRejection {
		r.checkBackOff(n, peer, q)
		return
	}

	r.checkCatchUp(n, peer, q)
	f.matched = max(f.matched, q.end)
	r.awaitCommit(n, min(q.end, n.log.last), m)
}

func (r *replay) checkBackOff(n, peer *node, q *request) {
	f := n.leads.follower(peer)

	// The first break leads: a follower must reject a heartbeat that follows an entry which the leader has sent to nobody.
	isUnsent := q.prev.term == n.term && q.prev.index > n.leads.highestSent
	if isUnsent && q.prev.index >= f.lowestRejected {
		r.repeat(n, rules.EntriesWithheld, deviation{also: rules.ProgressPart, peer: peer, request: q, site: q.sent.at, want: q.prev})
		return
	}

	n.endStreak(rules.EntriesWithheld, peer)

	// Backing off further than an acknowledged index would not help, and only the logs could show which node is wrong.
	f.hasRetracted = f.hasRetracted || q.prev.index <= f.matched
	if f.hasRetracted && !r.covers(rules.CoversLog) && q.prev.index >= f.lowestRejected {
		n.endStreak(rules.NoBackOff, peer)
		return
	}

	// A leader rightly continues after a snapshot that the follower has acknowledged.
	if q.prev.index <= f.matched && peer.wasOffered(q.prev.index) && peer.log.last < q.prev.index && r.covers(rules.CoversLog) {
		n.endStreak(rules.NoBackOff, peer)
		r.repeat(peer, rules.NoInstall, deviation{peer: n, request: q, want: q.prev, because: peer.logAt})
		return
	}
	d := deviation{also: rules.AppendPart, peer: peer, request: q, got: q.prev}

	// Backing off by one entry at a time is legal (section 5.3). It matters only if it outlasts the patience.
	if q.prev.index < f.lowestRejected {
		f.lowestRejected = q.prev.index
		n.endStreak(rules.NoBackOff, peer)
		r.repeat(n, rules.SlowBackOff, d)
		return
	}

	if q.entries() == 0 && q.end < q.source().last {
		d.also = rules.SendPart
	}

	// A heartbeat may probe the last index for as long as nothing new is proposed.
	d.seemsHarmless = q.entries() == 0 && q.end >= q.source().last && q.prev.term != n.term
	r.repeat(n, rules.NoBackOff, d)
}

func (r *replay) checkCatchUp(n, peer *node, q *request) {
	f := n.leads.follower(peer)
	// A heartbeat to a follower that has the whole log has nothing to carry.
	advances := q.end > f.matched || q.end >= q.source().last
	if advances {
		f.lowestRejected = mostIndex
		f.hasRetracted = false
		n.endStreak(rules.NoBackOff, peer)
		n.endStreak(rules.SlowBackOff, peer)
	}

	if !advances && f.matched < n.log.last {
		d := deviation{also: cmp.Or(partIf(q.kind == model.MsgSnap, rules.SnapshotPart), rules.ProgressPart),
			peer: peer, request: q, site: q.sent.at, want: entry{index: f.matched + 1}, cause: r.unappended(n)}
		if next := n.link(peer).next; next > 0 && next <= f.matched { // the handler of the response did not advance it
			d.also, d.site = rules.ProgressPart, r.line
		}
		r.repeat(n, rules.EntriesWithheld, d)
	} else {
		n.endStreak(rules.EntriesWithheld, peer)
	}

	// A follower can be told to commit only as far as its log is known to match (figure 2).
	if max(peer.commit, q.confirms()) < min(q.sent.senderCommit, f.matched) {
		r.repeat(n, rules.CommitWithheld, deviation{peer: peer, request: q, site: q.sent.at, want: entry{index: q.sent.senderCommit}})
	} else {
		n.endStreak(rules.CommitWithheld, peer)
	}
}
