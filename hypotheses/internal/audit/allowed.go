package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
)

// A follower also breaks [commitUnconfirmed] if its commit index rises further than the requests that it has accepted allow:
//
//	received message type=AppendEntries prev_log_index=5 entries=1 commit=6
//	committed        commit=3
//	sending message  type=AppendEntriesReply success=false

// An allowance is how far a follower may commit.
type allowance struct {
	allowed     int64    // by the messages that it has not rejected, and by its earlier processes
	excess      sighting // a commit above that, which an open append may still allow
	unannounced int      // commits above all that it has received

	justified int64 // the highest index that an accepted request both reaches and announces as committed
}

// inheritAllowance lets a process commit what its predecessor may have stored as its commit index.
func (n *node) inheritAllowance(old *process) {
	n.allowed = max(old.allowed, old.told.value, old.committed.value)
	if old.mayBeTold {
		n.allowed = max(n.allowed, n.startLast)
	}
}

// noteExcess reads a commit. One outside of any handler accuses nobody, since its message may have no line.
func (n *node) noteExcess(l *line, commit int64) {
	switch {
	case commit <= n.allowed, n.excess.at.OK():
	case l.Kind == model.Committed && !l.leads() && n.owesReply():
		n.excess = sighting{commit, l.at}
	default:
		n.allowed = commit
	}
}

func (n *node) owesReply() bool {
	return slices.ContainsFunc(n.links, func(k *link) bool { return k.appends.count > 0 })
}

// checkExcess reads a reply to an append. It judges a commit once each append that may have allowed it has its reply.
func (n *node) checkExcess(reply *line, o *openAppends) {
	// A follower that enters a later term while it stores entries rejects an append that has passed its check.
	o.mayHavePassed = o.mayHavePassed || !reply.Reject || reply.term() > o.leastTerm
	if o.mayHavePassed {
		n.allowed = max(n.allowed, o.announced.value)
		n.justified = max(n.justified, o.carried.mostCommit)
	}

	excess := n.excess
	if !excess.at.OK() || n.owesReply() {
		return
	}

	isAllowed := excess.value <= n.allowed
	n.excess, n.allowed = sighting{}, max(n.allowed, excess.value)
	if isAllowed || excess.at.I < o.first.at.I || !n.showsEachAllowance(excess, reply) {
		return
	}

	noAllowance := n.proveComplete(n.Begin, reply.at)
	if !noAllowance.OK() {
		return
	}

	// If the entry is known to match, the rejection is an error of the store, and the commit is right.
	isMatched := n.held.term == o.mostTerm && excess.value-n.commitSlack() <= n.held.index
	values := say.Values{"index": excess.asIndex()}
	switch {
	case excess.value > n.told.value:
		// The reply to a read has no line, and may arrive while an append is handled.
		n.unannounced++
		if n.unannounced >= repeated {
			b := newBreach(commitUnconfirmed, excess.at, n.term.value, values,
				mark(o.first.at, "its commit index is lower"), mark(excess.at, "too high"))
			n.report(b.saying("{node} committed entry {index}, which no request had announced as committed").given(noAllowance))
		}
	case excess.value <= o.announced.value && !isMatched:
		b := newBreach(commitUnconfirmed, excess.at, n.term.value, values,
			mark(o.announced.at, ""), mark(excess.at, "before its log matches"), mark(reply.at, "it rejects that request"))
		n.report(b.saying("{node} committed entry {index} on an append that it rejected").given(noAllowance))
	}
}

// showsEachAllowance reports whether only the appends before a reply can have allowed a commit. A library commits on
// other messages too, and a snapshot without a line would be above the log.
func (n *node) showsEachAllowance(commit sighting, reply *line) bool {
	if n.mayBeTold || !n.start.OK() || n.mayUseLibrary() {
		return false
	}
	isInLog := commit.value-n.commitSlack() <= n.mostLast
	return isInLog && n.showsEachCommit() && n.accuses(reply.at) && n.isPaired(reply.at)
}

// checkJustified reads a follower's commit where its log is known. A request justifies only the entries that it reaches. Later ones may
// be left from an earlier leader, and committing those is harmless only if they happen to be the present leader's too.
func (n *node) checkJustified(l *line, commit int64) {
	log, justified := n.lastEntry(), max(n.justified, n.snapshot)
	if !log.at.OK() || l.leads() || !n.leader.at.OK() || n.mayBeTold {
		n.justified = max(justified, commit)
		return
	}

	for _, k := range n.links {
		if o := &k.appends; o.count > 0 && (o.total > 1 || n.mayMatch(o)) {
			justified = max(justified, k.appends.carried.mostCommit)
		}
	}
	isOfLeader := commit <= log.index && mayEqual(n.lineage.termAt(log, commit), n.lineage.termOnLeader(n.leader.term, commit))
	if commit <= justified || commit <= n.told.value && isOfLeader {
		return
	}

	if noRequest := n.proveComplete(n.Begin, l.at); noRequest.OK() {
		values := say.Values{"index": say.Index(l.at, commit), "confirmed": say.Index(l.at, justified)}
		n.report(newBreach(commitUnconfirmed, l.at, n.term.value, values, mark(l.at, "should be at most {confirmed}")).given(noRequest))
	}
}
