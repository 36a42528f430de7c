package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A follower can only use the append that continues its log. Until that one gets through, it rightly
// rejects each later one:
//
//	node1.log  sent MsgApp index=10 entries=1      lost
//	node1.log  sent MsgApp index=11 entries=0
//	node2.log  sent MsgAppResp index=11 reject     an echo of the loss
//	node1.log  sent MsgApp index=10 entries=1      lost again
//
// Those later appends and their rejections pass every stage, and say nothing of where the entry stops. Neither do heartbeats.

// dropEchoes drops the exchanges that only follow from an earlier break. has is the voter's lower bound.
func (v *linkView) dropEchoes(list []exchange, has model.Index) []exchange {
	full := keep(list, (*exchange).isFull)
	hasEntries := func(x *exchange) bool { return x.isFull() || x.request == nil || len(full) == 0 && !x.isEmpty() }
	withEntries := keep(list, hasEntries)

	// A new leader, and that of a new member, does not know the voter's log. Its empty appends are then probes.
	if len(withEntries) == 0 {
		if v.isProbing(list) {
			return list
		}
		v.noteDropped(list)
		return nil
	}

	lowest := int64(has)
	if sent := keep(list, func(x *exchange) bool { return x.sent != absent }); len(sent) > 0 {
		first := slices.MinFunc(sent, func(a, b exchange) int { return cmp.Compare(a.start(), b.start()) })
		lowest = first.start()
		if v.match.Index > 0 {
			lowest = max(lowest, int64(has))
		}
		if v.match.Index > 0 && v.losesLines(v.s.From) { // the usable appends may be among the missing lines
			lowest = int64(has)
		}
	}

	list = v.dropRetriedRejections(list, lowest)
	usable := keep(list, func(x *exchange) bool { return x.start() <= lowest })
	rejections := keep(list, func(x *exchange) bool { return x.outcome() == rejected || x.outcome() == unknownOutcome })

	// The rejection of an empty append does not count beside entries from the same index.
	hasFull := slices.ContainsFunc(usable, func(x exchange) bool { return x.isFull() })
	isRefusal := func(x exchange) bool { return x.start() <= lowest && (!x.isEmpty() || !hasFull) }

	switch {
	case len(rejections) == 0 && v.match.Index == 0 && len(usable) > 0 && usable[0].isEmpty(): // the leader waits for its probe
		return list
	case len(rejections) == 0: // later entries that arrive still deserve a response
		return withEntries
	case slices.ContainsFunc(rejections, isRefusal):
		return keep(list, func(x *exchange) bool { return hasEntries(x) || x.outcome() == rejected || v.match.Index == 0 })
	case v.ignoresRejections(usable, withEntries, rejections):
		return list
	}

	v.noteDropped(rejections)
	return keep(usable, func(x *exchange) bool { return !hasFull || hasEntries(x) })
}

// dropRetriedRejections drops the rejected appends from index lowest if they are fewer than the patience, and the leader has sent
// those entries again. A network may reorder appends, so only the retry shows whether the voter can use them.
func (v *linkView) dropRetriedRejections(list []exchange, lowest int64) []exchange {
	isRefused := func(x *exchange) bool { return x.start() <= lowest && x.outcome() == rejected }
	refused := keep(list, isRefused)
	if len(refused) == 0 || len(refused) >= v.pat.Rounds {
		return list
	}

	last := refused[len(refused)-1]
	isRetry := func(x exchange) bool { return x.isFull() && x.start() <= lowest && x.sent > last.line(Heard) }
	if last.line(Heard) == absent || !slices.ContainsFunc(list, isRetry) {
		return list
	}
	return keep(list, func(x *exchange) bool { return !isRefused(x) })
}

// dropPastEchoes is dropEchoes for an entry that has committed since. If no send of the entry itself is logged, the later appends
// stand in for it.
func (v *linkView) dropPastEchoes(list []exchange) []exchange {
	kept := keep(list, func(x *exchange) bool { return !v.isPastEcho(x) && (!x.isEmpty() || x.outcome() != noResponse) })
	if slices.ContainsFunc(kept, func(x exchange) bool { return x.sent != absent }) {
		return kept
	}
	return keep(list, func(x *exchange) bool { return !v.isPastEcho(x) || x.outcome() == noResponse })
}

// isPastEcho reports whether an exchange only followed from the absence of an entry that has committed since.
func (v *linkView) isPastEcho(x *exchange) bool {
	switch {
	case x.outcome() == accepted:
		return false
	case x.outcome() == rejected && x.heard.isCertain() && v.l.rec(int(x.heard.at)).hintCovers(v.s.Index):
		return false
	}
	return x.start() >= int64(v.s.Index)
}

// isProbing reports whether the leader's empty appends search for the end of the voter's log. Otherwise they presume that the
// voter has the entry, although none has carried it.
func (v *linkView) isProbing(empty []exchange) bool {
	// A probe stays where it is until it is answered.
	if n := len(empty); n >= v.pat.Rounds && empty[0].sent != absent && empty[n-1].sent != absent && empty[n-1].start() > empty[0].start() {
		return false
	}
	if slices.ContainsFunc(empty, func(x exchange) bool { return x.sent != absent && x.start() < int64(v.s.Index) }) {
		return true
	}

	own := v.t.OwnTerm(v.s.Tenure)
	isRejected := func(x exchange) bool { return x.outcome() == rejected && x.start() >= int64(v.s.Index) }
	rejectsOwnEntry := own != 0 && v.s.Index >= own && slices.ContainsFunc(v.all, isRejected)
	return v.l != nil && len(v.l.Sends(v.there())) > 0 && v.match.Index == 0 && !rejectsOwnEntry
}

// ignoresRejections reports whether the leader goes on with later entries after many rejections. A network may lose an append
// once, and a leader that does not send it again is at fault itself.
func (v *linkView) ignoresRejections(usable, full, rejections []exchange) bool {
	if len(rejections) < v.pat.Rounds {
		return false
	}

	// A voter that misses or ignores all appends with entries would not respond to a retry either.
	hasResponse := func(x exchange) bool { return x.outcome() != noResponse }
	missesAll := len(full) >= v.pat.Rounds && !slices.ContainsFunc(full, hasResponse)

	heard := keep(rejections, func(x *exchange) bool { return x.heard.isCertain() })
	sent := keep(usable, func(x *exchange) bool { return x.sent != absent })
	switch {
	case v.l == nil:
		return len(usable) > 0 && usable[len(usable)-1].received < rejections[0].received && !missesAll
	case len(sent) == 0:
		keepsReplicating := len(heard) > 0 && v.p.Row.OK() && v.p.Row.Event().Progress.State == model.Replicate
		return keepsReplicating && !v.mayIgnoreEntries(len(heard))
	}

	last := sent[len(sent)-1].sent
	return len(heard) >= v.pat.Rounds && last < heard[0].heard.at && v.l.handOver(int(last), v.pat) != No && !missesAll
}

// mayIgnoreEntries reports whether some rejections may all be those of empty appends, although many with entries arrive.
func (v *linkView) mayIgnoreEntries(rejections int) bool {
	arrived := keep(v.all, func(x *exchange) bool { return x.received != absent && x.start() >= int64(v.s.Index)-1 })
	full := len(keep(arrived, (*exchange).isFull))
	return v.losesLines(v.s.From) || full >= v.pat.Rounds && rejections <= len(arrived)-full
}

// losesLines reports whether the leader's log is known to lack lines from a position to the end of the stall.
func (v *linkView) losesLines(from int) bool {
	return v.l != nil && !v.l.IsOfCalls() && v.t.leastBeyondLoss(v.l, from, v.hi) > 1
}

// noteDropped records whether the leader received a response of unknown outcome in exchanges that do not count.
func (v *linkView) noteDropped(list []exchange) {
	v.mayHideAccept = slices.ContainsFunc(list, func(x exchange) bool { return x.heard.isCertain() && x.outcome() == unknownOutcome })
}
