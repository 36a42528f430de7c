package replay

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// stuckAcks is how often a follower must acknowledge one index, across terms, before its leaders are blamed.
const stuckAcks = 10

// A progress observes a replay, to learn what a failed test was waiting for and how far that got.
type progress struct {
	r           *replay
	awaited     command
	proposedAt  window[time.Duration] // by index
	nodes       [mostNodes]nodeProgress
	lacksHashes bool // some applied command is not identified
}

// A command is the last one that the test proposed, however often.
type command struct {
	hash uint64

	// Of its latest proposal.
	entry      entry
	proposer   *node
	proposedAt line
	time       time.Duration

	applied   application
	stored    *deviation // a majority has acknowledged it, and no commit index has moved since it was proposed
	hasCommit bool
}

type nodeProgress struct {
	receivedAt, sentAt time.Duration
	newestProposedAt   time.Duration // when the newest command that it applied was proposed
	lastWrite          string        // the function that last changed its state
	backedOffAt        line          // where it last lowered a nextIndex after a response
	next               map[model.NodeID]index

	// As a follower.
	request      line          // the last one that a leader sent to it
	requestedAt  time.Duration // when that was
	longestPause time.Duration // the longest between two requests of that leader
	acks         deviation     // its latest acknowledgements of one index
}

func (p *progress) observe(n *node) {
	if !n.isUp {
		return
	}

	e := &n.head
	own := &p.nodes[n.number]
	switch e.Kind {
	case model.Proposed:
		p.observeProposal(n, e)
	case model.Applied:
		p.observeApply(n, e)
	case model.Sent:
		own.sentAt = p.r.now
		if isValid(e) && (e.Type == model.MsgApp || e.Type == model.MsgSnap) {
			p.observeRequest(n, p.r.node(e.To))
			p.observeEntries(p.r.node(e.To), e)
		}
	case model.Received:
		own.receivedAt = p.r.now
		isAccept := e.Type == model.MsgAppResp && !e.Reject
		if isAccept && isValid(e) && n.leads != nil {
			p.acknowledge(n, p.r.node(e.From), e.Index)
		}
	case model.EntryCommitted:
		p.awaited.hasCommit = true
		p.awaited.stored = nil
	case model.ProgressRow:
		p.observeNext(n, e)
	}

	writes := []model.Kind{model.State, model.RoleChanged, model.LogRow, model.ProgressRow, model.EntryCommitted}
	if e.Trace.Site != nil && slices.Contains(writes, e.Kind) {
		own.lastWrite = e.Trace.Site.Function
	}
}

func (p *progress) observeProposal(n *node, e *model.Event) {
	isRetry := e.Trace.Hash != 0 && e.Trace.Hash == p.awaited.hash
	if !isRetry {
		p.awaited = command{hash: e.Trace.Hash}
	}

	c := &p.awaited
	c.entry = entry{e.Index, n.term}
	c.proposer = n
	c.proposedAt = p.r.line
	c.time = p.r.now
	*p.proposedAt.at(uint64(e.Index)) = p.r.now
}

func (p *progress) observeApply(n *node, e *model.Event) {
	own := &p.nodes[n.number]
	own.newestProposedAt = max(own.newestProposedAt, *p.proposedAt.at(uint64(e.Index)))

	if e.Trace.Hash == 0 && !e.Has(model.HasSnapshot) {
		p.lacksHashes = true
	}
	if c := &p.awaited; c.hash != 0 && c.hash == e.Trace.Hash && c.applied.node == nil {
		c.applied = application{n, e.Index, p.r.now}
	}
}

// observeRequest measures the pauses between the requests of one leadership to a follower.
func (p *progress) observeRequest(sender, follower *node) {
	to := &p.nodes[follower.number]
	if sender.leads != nil && to.request.step >= sender.leads.at.step {
		to.longestPause = max(to.longestPause, p.r.now-to.requestedAt)
	} else {
		to.longestPause = 0
	}

	to.request = p.r.line
	to.requestedAt = p.r.now
}

// observeEntries ends the count of a follower's acknowledgements once an append carries the entry that it lacks.
func (p *progress) observeEntries(follower *node, e *model.Event) {
	d := &p.nodes[follower.number].acks
	if e.Type == model.MsgApp && e.Index < d.want.index && d.want.index <= e.Index+index(e.Entries) {
		*d = deviation{}
	}
}

// observeNext finds the line at which a leader backs off.
func (p *progress) observeNext(n *node, e *model.Event) {
	own := &p.nodes[n.number]
	if own.next == nil {
		own.next = map[model.NodeID]index{}
	}

	if e.Next < own.next[e.Peer] && n.handler == rules.ProgressPart && e.Trace.Site != nil {
		own.backedOffAt = p.r.line
	}
	own.next[e.Peer] = e.Next
}

// acknowledge notes that a leader has received a peer's acknowledgement of the index i.
func (p *progress) acknowledge(leader, peer *node, i index) {
	r := p.r
	follower := &p.nodes[peer.number]

	// Count the acknowledgements of one index. A follower that has the leader's whole log rightly repeats one.
	d := &follower.acks
	if d.want.index != i+1 || leader.log.last <= i {
		*d = deviation{rule: rules.EntriesWithheld, also: rules.ProgressPart, peer: peer, want: entry{index: i + 1}, at: r.line, time: r.now}
	}
	d.node = leader
	d.term = leader.term
	d.count++
	d.until = r.now
	d.because = r.line
	d.site = follower.request

	// Note when a majority first has the awaited command.
	c := &p.awaited
	if c.hasCommit || c.stored != nil || c.entry.term != leader.term {
		return
	}
	copies := r.nodesWhere(func(n *node) bool { return leader.leads.follower(n).matched >= c.entry.index }).with(leader)
	if r.isMajority(leader, copies) {
		c.stored = &deviation{rule: rules.NoCommit, also: rules.ProgressPart, node: leader, term: leader.term, at: r.line, time: r.now,
			want: c.entry, count: copies.size(), total: r.countVoters(leader)}
	}
}

// laggards returns the reachable nodes that lack the awaited command, if another node has applied it.
func (p *progress) laggards() nodeSet {
	a := p.awaited.applied
	return p.r.nodesWhere(func(n *node) bool {
		return a.node != nil && p.nodes[n.number].receivedAt > a.time && !n.isDisconnected && n.highestApplied < a.index
	})
}

// conclude records where the awaited command stopped, if the rules have not, and moves each back-off to where it is decided.
func (p *progress) conclude() {
	r := p.r
	for _, d := range slices.Concat(r.found[rules.NoBackOff], r.found[rules.SlowBackOff]) {
		if at := p.nodes[d.node.number].backedOffAt; at.step > d.at.step {
			d.site = at
		}
	}

	if kind, _ := testfail.Classify(r.options.Failure); kind != testfail.NoAgreement {
		return
	}

	for _, n := range generic.Filter(r.nodes, p.laggards().has) {
		d := &p.nodes[n.number].acks
		isStuck := d.count >= stuckAcks && d.want.index <= p.awaited.applied.index && r.now-d.until < r.patience()
		if isStuck && len(r.found[rules.EntriesWithheld]) == 0 {
			r.record(d)
		}
	}

	d := p.awaited.stored
	isCommitOverdue := d != nil && d.node.term == d.term && r.now-d.time > r.patience()
	if isCommitOverdue && len(r.found[rules.NoCommit]) == 0 {
		d.until = r.now
		r.measure(d)
		// That commitIndex did not move holds under either meaning of it.
		if r.record(d) == nil && r.follows(exclusiveCommit) && !r.isStateUnknown {
			r.keep(d)
		}
	}
}

// isOvercome reports whether the cluster has shown that it makes progress in spite of d.
func (p *progress) isOvercome(d *deviation) bool {
	// A final silence that is no longer than this leader's earlier pauses may be its heartbeat interval.
	if d.rule == rules.NoHeartbeat && d.isCutOff {
		return d.elapsed <= p.nodes[d.peer.number].longestPause
	}
	// Once every node has applied a command that was proposed after d, the test cannot still be waiting because of d.
	return !slices.ContainsFunc(p.r.nodes, func(n *node) bool { return p.nodes[n.number].newestProposedAt <= d.until })
}

// explainWait returns those of the deviations in fit that kept the test waiting.
func (p *progress) explainWait(kind testfail.Kind, fit []*deviation) failure {
	r := p.r
	laggards := p.laggards()
	fit = slices.DeleteFunc(fit, p.isOvercome)
	if kind != testfail.NoAgreement || laggards == 0 {
		return r.explain(fit)
	}

	// If a laggard keeps responding to leaders that make progress, elections are not the obstacle.
	isServed := slices.ContainsFunc(fit, func(d *deviation) bool { return d.rule == rules.EntriesWithheld && d.count >= stuckAcks })
	fit = generic.Filter(fit, func(d *deviation) bool {
		involves := func(n *node) bool { return n != nil && laggards.has(n) }
		isInvolved := slices.ContainsFunc([]*node{d.node, d.peer, d.rival}, involves) || d.request != nil && involves(d.request.from)
		return (isInvolved || d.elects.node != nil) && !(isServed && d.rule.Part == rules.TimerPart)
	})

	f := r.explain(fit)
	if len(f.path) == 0 { // damage to a log lasts, however old it is
		f.path = generic.Filter(fit, func(d *deviation) bool {
			return d.rule.IsMust && !p.r.isIdle(d) && laggards.has(d.node) && p.nodes[d.node.number].newestProposedAt <= d.time
		})
	}
	return f
}

// confirmsHolder reports whether a node fell silent after it changed its state, presumably with the lock held, in a function
// on the stack of the suspected holder.
func (p *progress) confirmsHolder(d *model.Deviation) bool {
	inside := d.Callers
	switch {
	case d.Location == nil, d.Rule == testfail.DataRace.Name:
		return false
	case d.Rule == testfail.SendsLocked.Name, d.Rule == testfail.WaitsLocked.Name:
		inside = append(slices.Clip(inside), *d.Location)
	}

	return slices.ContainsFunc(p.r.nodes, func(n *node) bool {
		own := &p.nodes[n.number]
		isSilent := n.isUp && p.r.now-own.sentAt > longestWait
		return isSilent && slices.ContainsFunc(inside, func(l model.Location) bool { return l.Function == own.lastWrite })
	})
}
