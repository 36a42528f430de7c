package contract

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// Work is merely in flight until a few heartbeats have passed. Those are counted in ticks, because a simulation takes
// no real time, and in time, because the ticks may have stopped.
const (
	overdueTicks = 3
	overdueTime  = time.Second / 2
)

// An obligation is work that is open since a mark.
type obligation struct {
	mark
	kind      model.ObligationKind
	missing   []shows.MissingCall // the call that would meet it, for each of its nodes
	wording   say.Wording         // without its nodes, and without the age for {took}
	age       time.Duration
	ticks     int
	isOverdue bool
}

// sayAge prefers ticks in a simulation, where they take no time.
func (o *obligation) sayAge() say.Value {
	if o.age < time.Duration(o.ticks)*time.Millisecond {
		return say.TicksSince(o.call, o.ticks)
	}
	return say.SinceCall(o.call, o.Time+model.Stamp(o.age))
}

// describe returns o for the nodes on which its call is proven to be missing, and false if there are none.
func (o *obligation) describe(namer model.Namer, library model.System, lives []*timeline.Timeline,
	text lineText) (owed check.Owed, isOwed bool) {
	var basis model.Basis
	for _, m := range o.missing {
		if proof := m.Prove(lives); proof.OK() {
			owed.Touched, basis = append(owed.Touched, m.Node), proof.Basis()
		}
	}

	w := say.Wording{Template: o.wording.Template, Library: library, Nodes: say.NodeNames(namer, owed.Touched...),
		Values: values{"took": o.sayAge()}}
	maps.Copy(w.Values, o.wording.Values)

	owed.Since, owed.IsOverdue = o.Time, o.isOverdue
	owed.Obligation = model.Obligation{Kind: o.kind, Nodes: w.Nodes, Age: o.age.Seconds(), Summary: w.Sentence(),
		Proof: quoteCalls(namer, []*call{o.call}, text), Basis: basis}
	return owed, len(owed.Touched) > 0
}

// A ledger collects the obligations that are open at one time.
type ledger struct {
	at    model.Stamp
	clock int
	open  []obligation
}

// add records an obligation of n. Nodes that owe the same share one, with the age of the youngest.
func (l *ledger) add(n *node, kind model.ObligationKind, since mark, says string, v values) {
	// A node owes nothing before it is created.
	missing := n.lacks(since.call, l.at)
	if n.Creation != nil && since.Time < n.Creation.Time {
		missing.Due = n.Creation
	}

	o := obligation{mark: since, kind: kind, missing: []shows.MissingCall{missing}, wording: say.Wording{Template: says, Values: v}}
	o.age = max(time.Duration(l.at-since.Time), 0)
	o.ticks = l.clock - since.clock
	o.isOverdue = o.age >= overdueTime || o.ticks >= overdueTicks

	i := slices.IndexFunc(l.open, func(other obligation) bool { return other.wording.IsLike(o.wording) })
	if i < 0 {
		l.open = append(l.open, o)
		return
	}

	o.missing = append(l.open[i].missing, missing)
	if o.age < l.open[i].age {
		l.open[i] = o
	}
	l.open[i].missing = o.missing
}

// listOwed returns the obligations of the running nodes, the oldest first. leader may be nil.
func (g *cluster) listOwed(running []*node, leader *node, conf calltrace.Conf, at model.Stamp) []obligation {
	l := &ledger{at: at, clock: g.clock}
	for _, n := range running {
		// A node that was removed, or has not been added, owes the cluster nothing.
		isOutsider := len(conf.Voters) > 0 && !slices.Contains(conf.Members(), n.ID)
		mayBeJoiner := len(conf.Voters) == 0 && n.mayJoinAnother()
		if isOutsider || mayBeJoiner {
			continue
		}
		if g.progress.Leader == 0 {
			l.add(n, model.PendingElection, g.lastLed, "{Node} {has|have} had no leader for {took}.", nil)
		}
		n.addRequests(l)
		n.addLoopWork(l)
		n.addUndelivered(l)
	}
	if leader != nil {
		leader.addUncommitted(l)
	}

	slices.SortStableFunc(l.open, func(a, b obligation) int { return cmp.Compare(b.age, a.age) })
	return l.open
}

// addRequests adds the proposals and reads that n was given.
func (n *node) addRequests(l *ledger) {
	if len(n.forwarded) > 0 {
		// The client has probably retried those that were forwarded before the last write.
		i := slices.IndexFunc(n.forwarded, func(p openEntry) bool { return p.Time > n.cluster.lastWrite })
		l.add(n, model.PendingProposal, n.forwarded[max(i, 0)].mark,
			"{Node} forwarded a proposal that no leader has appended for {took}.", nil)
	}
	if n.openRead.call != nil {
		l.add(n, model.PendingResponse, n.openRead, "{Node} {has|have} had no read state for {took} after {read_index()}.", nil)
	}
}

// addLoopWork adds the calls that the program owes the library.
func (n *node) addLoopWork(l *ledger) {
	since := func(m moment) mark { return mark{m.call, l.clock - n.ticksSince(m)} }

	switch {
	case n.holdsReady():
		l.add(n, model.PendingReady, n.readyTaken,
			"{Node} {has|have} held Ready {number} for {took} without calling {advance()}.", values{"number": n.lastReady.sayNumber()})
	case n.pendingWork.call != nil:
		l.add(n, model.PendingReady, since(n.pendingWork), "{Node} {has|have} had work for {took} without calling {ready()}.", nil)
	}
	if len(n.unpersisted) > 0 {
		m := n.unpersisted[0]
		l.add(n, model.PendingReady, since(m),
			"{Node} {has|have} not reported Ready {number} as persisted for {took}.", values{"number": m.sayNumber()})
	}

	for _, method := range generic.SortedKeys(n.openCallbacks) {
		if method == calltrace.Persist { // it runs beside the FSM, so no write or apply waits for it
			continue
		}

		kind := model.PendingApply
		if method == calltrace.StoreLogs {
			kind = model.PendingCommit
		}
		entered := n.openCallbacks[method]
		l.add(n, kind, entered, "{Node} {has|have} not returned from {method} for {took}.", values{"method": sayMethod(entered.call)})
	}
}

// addUndelivered adds the first committed entry that has not reached the program on n.
func (n *node) addUndelivered(l *ledger) {
	g := n.cluster
	if n.lastDelivered >= g.newestCommit.Index {
		return
	}

	missing := openEntry{g.commits.Get(n.lastDelivered + 1), calltrace.Entry{Index: n.lastDelivered + 1}}
	if missing.call == nil { // it is forgotten, or was committed together with a later one
		missing = g.newestCommit
	}
	// A node that has just started cannot have had the entry for longer.
	if missing.Time < n.Start {
		missing.mark = mark{n.Creation, l.clock - n.ticks}
	}
	l.add(n, model.PendingApply, missing.mark,
		"{Node} {has|have} been waiting for committed entry {index} for {took}.", values{"index": say.Recorded(missing.call, missing.Index)})
}

// addUncommitted adds the first entry of the leader n that is not committed.
func (n *node) addUncommitted(l *ledger) {
	first := n.state.Commit + 1
	i := generic.LastIndex(n.appended, func(e openEntry) bool { return e.Index <= first })
	if i < 0 && len(n.appended) > 0 { // earlier entries are from earlier terms
		i = 0
		first = n.appended[0].Index
	}
	if i < 0 || n.appended[i].Term != n.state.Term {
		return
	}

	last := n.state.Last
	entries := n.appended[len(n.appended)-1].Entries
	if n.IsHashicorp() {
		last = entries[len(entries)-1].Index
	}
	if first <= last {
		l.add(n, model.PendingCommit, n.appended[i].mark,
			"{Node}, the leader, has not committed entry {index} for {took}.", values{"index": say.Recorded(n.appended[i].call, first)})
	}
}
