package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// selectExchanges sets the exchanges that concern the entry, and their lines.
func (v *linkView) selectExchanges() {
	has := max(v.lowerBound(), v.matchByHeartbeat())
	list := keep(v.all, func(x *exchange) bool { return x.sent != absent && v.mayReachAbove(x, has) })
	list = v.keepPendingSnapshot(v.dropAnsweredBefore(list))

	v.p.HeadLast = v.s.Index
	if len(list) > 0 && hasLastIndex(list[0].request) {
		v.p.HeadLast = max(lastIndexCarried(list[0].request), has+1)
	}
	rejectsEchoes := v.rejectsOnlyEchoes()
	list = append(list, keep(v.all, func(x *exchange) bool {
		return x.sent == absent && v.coversHead(x) && !(rejectsEchoes && x.request == nil && x.reply.isReject())
	})...)

	v.countWithEntries(list)

	if v.s.Open {
		list = v.dropEchoes(v.dropSettled(v.keepLostRetries(v.dropHeartbeats(list))), has)
	} else {
		list = v.dropPastEchoes(list)
	}
	if len(list) == 0 && v.s.Open {
		list = v.dropSettled(v.listRejectedProbes(has))
	}
	v.counted = list
	v.listLines()
}

// dropHeartbeats drops the empty appends that end before the entry and are not rejected, if another append carries it. They reach above
// a match index that their responses have not raised, but those responses say nothing of the entry.
func (v *linkView) dropHeartbeats(list []exchange) []exchange {
	carriesEntry := func(x exchange) bool { return x.isFull() && reachesAbove(x.request, v.s.Index-1) }
	if !slices.ContainsFunc(list, carriesEntry) {
		return list
	}

	return keep(list, func(x *exchange) bool {
		isHeartbeat := x.request != nil && x.request.isEmptyAppend() && !reachesAbove(x.request, v.s.Index-1)
		return !isHeartbeat || x.outcome() == rejected
	})
}

// matchByHeartbeat returns the commit index of the leader's last heartbeat to the voter. A library caps it at the voter's match index,
// so it shows that index where the accepts are missing from the log.
func (v *linkView) matchByHeartbeat() model.Index {
	if v.l == nil || !v.pat.HasHeartbeatType || !v.s.Open {
		return 0
	}

	beats := positionsIn(v.l.Sends(Channel{v.leader, v.p.Node, model.MsgHeartbeat}), v.lo, v.hi)
	if len(beats) == 0 || !v.losesLines(v.lo) {
		return 0
	}
	return min(model.Index(v.l.rec(int(beats[len(beats)-1])).c), v.s.Index-1)
}

// dropAnsweredBefore drops the first appends if they precede the entry, and were answered without a flag before the leader went on to
// it. Their responses may not show a match index, but they are not those to the entry.
func (v *linkView) dropAnsweredBefore(list []exchange) []exchange {
	first := slices.IndexFunc(list, func(x exchange) bool { return reachesAbove(x.request, v.s.Index-1) })
	if first <= 0 || !v.s.Open {
		return list
	}

	mayBeStuck := func(x exchange) bool { return int(x.sent) >= v.s.From || x.heard.outcome != unknownOutcome }
	if slices.ContainsFunc(list[:first], mayBeStuck) {
		return list
	}
	return list[first:]
}

// listRejectedProbes returns the appends of the stall, if the voter has accepted none since it rejected one that
// continues its log. A leader need not send the stuck entry until the two logs match.
func (v *linkView) listRejectedProbes(has model.Index) []exchange {
	refused := slices.IndexFunc(v.all, func(x exchange) bool {
		return x.sent != absent && x.request.has(model.HasIndex) && x.request.index() <= has && x.outcome() == rejected
	})
	if refused < 0 || slices.ContainsFunc(v.all[refused:], func(x exchange) bool { return x.outcome() == accepted }) {
		return nil
	}

	probes := keep(v.all[refused:], func(x *exchange) bool { return int(x.sent) >= v.s.From })
	if len(keep(probes, func(x *exchange) bool { return x.outcome() == rejected })) < v.pat.Rounds {
		return nil
	}
	return probes
}

// rejectsOnlyEchoes reports whether each append that the voter may have rejected, by its own log, is beyond the entry. A rejection in
// the leader's log whose append is not logged is then one of those.
func (v *linkView) rejectsOnlyEchoes() bool {
	refused := keep(v.all, func(x *exchange) bool {
		if x.received == absent {
			return false
		}
		return x.answer.outcome == rejected || v.f.Prints(Out, model.MsgAppResp) == 0 && reachesAbove(x.request, v.s.Index-1)
	})
	refused = refused[len(refused)/2:] // the first may precede the stall
	return len(refused) > 0 && !slices.ContainsFunc(refused, func(x exchange) bool { return x.start() < int64(v.s.Index) })
}

// countWithEntries sets the counts of the stages.
func (v *linkView) countWithEntries(list []exchange) {
	for _, x := range keep(list, (*exchange).isFull) {
		for g := Sent; g <= Heard; g++ {
			if x.line(g) != absent {
				v.counts[g]++
			}
		}
		v.ledger.isAmbiguous[Answered] = v.ledger.isAmbiguous[Answered] || x.answer.isAmbiguous
		v.ledger.isAmbiguous[Heard] = v.ledger.isAmbiguous[Heard] || x.heard.isAmbiguous
	}
}

func keep(list []exchange, fits func(*exchange) bool) (kept []exchange) {
	for k := range list {
		if fits(&list[k]) {
			kept = append(kept, list[k])
		}
	}
	return kept
}

// lowerBound returns the index up to which the leader need not send the voter anything.
func (v *linkView) lowerBound() model.Index {
	switch {
	case v.l == nil, !v.s.Open:
		return v.s.Index - 1
	case v.match.By.OK():
		return min(v.match.Index, v.s.Index-1)
	case v.l.Prints(In, model.MsgAppResp) > 0 && len(positionsIn(v.l.Receives(v.back()), v.lo, v.hi)) == 0:
		return 0 // the voter never responded, so the leader still waits for its first append
	}

	// A leader that catches the voter up with committed entries waits for its accept before it sends more.
	responses := positionsIn(v.l.Receives(v.back()), v.l.lo, v.hi)
	awaitsAccept := len(responses) == 0 || v.l.rec(int(responses[len(responses)-1])).isReject()
	if sends := positionsIn(v.l.Sends(v.there()), v.lo, v.hi); len(sends) > 0 && awaitsAccept {
		at := int(sends[len(sends)-1])
		commit, _ := v.l.CommitAt(at + 1)
		if r := v.l.rec(at); r.carriesEntries() && r.has(model.HasIndex) && lastIndexCarried(r) <= commit {
			return r.index()
		}
	}
	return v.s.Commit
}

// mayReachAbove reports whether a sent append may end above an index. If its fields do not tell, any that follows the entry may,
// and so may one whose response the leader still waits for.
func (v *linkView) mayReachAbove(x *exchange, index model.Index) bool {
	r := x.request
	switch {
	case reachesAbove(r, index):
		return true
	case r.isEmptyAppend(), hasLastIndex(r) && !r.isUncounted():
		return false
	}

	isAwaited := r.carriesEntries() && v.l.Prints(In, model.MsgAppResp)+v.l.Prints(In, model.MsgVoteResp) > 0 &&
		len(positionsIn(v.l.Receives(v.back()), int(x.sent), v.hi)) == 0
	return int(x.sent) >= v.s.From || r.mtype == model.MsgSnap || isAwaited
}

// coversHead reports whether an exchange without a logged send is known to reach as far as the first append that counts.
func (v *linkView) coversHead(x *exchange) bool {
	if x.request != nil {
		return reachesAbove(x.request, v.p.HeadLast-1)
	}

	if x.reply.isReject() {
		return x.heard.outcome == rejected && int(x.heard.at) > v.s.From
	}
	return x.reply.accepts(v.p.HeadLast) && x.reply.mayHaveTerm(v.term)
}

// keepPendingSnapshot keeps only the snapshots if the voter's Progress is in StateSnapshot, in which the leader sends no appends.
func (v *linkView) keepPendingSnapshot(list []exchange) []exchange {
	isPending := v.p.Row.OK() && v.p.Row.Event().Progress.State == model.Snapshot
	if !isPending || len(v.l.Sends(Channel{v.leader, v.p.Node, model.MsgSnap})) == 0 {
		return list
	}
	return keep(list, func(x *exchange) bool { return x.request.mtype == model.MsgSnap })
}

// dropSettled drops the exchanges up to the last response that does not acknowledge the entry, if that is long past. The
// leader has gone on since, and only the later exchanges can explain the stall: one early rejection among thirty unanswered
// appends is no rejection of the entry.
func (v *linkView) dropSettled(list []exchange) []exchange {
	last, at := -1, -1
	for k := range list {
		if x := &list[k]; v.isSettled(x) {
			last, at = k, max(at, int(x.sent), int(x.line(Heard))) // responses to equal appends are paired newest first
		}
	}
	if last < 0 || list[last].sent == absent {
		return list
	}

	settled := list[last]
	later := keep(list[last+1:], func(x *exchange) bool {
		if x.sent == absent {
			return settled.received != absent && x.received > settled.received
		}
		return int(x.sent) > at || x.start() < settled.start() // it backs off with the first rejection of a burst
	})

	// A leader may take an election timeout to retry. Several retries without a response need no such wait.
	hasTimedOut := countBetween(v.l.rounds[beatRound], at, v.hi) >= timeoutFactor*v.pat.Rounds || v.isDeposedAfter(at)
	isUnprocessed := v.p.Row.OK() && v.p.Row.Event().Paused // the leader still waits for that response
	isAbandoned := settled.outcome() == rejected && settled.heard.isCertain() && hasTimedOut && !isUnprocessed
	isRetried := len(later) >= v.pat.Rounds && later[0].sent != absent && v.l.Passed(v.pat, 2, int(later[0].sent), v.until)

	// A short silence after a long series of responses is a burst that is still in flight, or the teardown.
	isRetried = isRetried && 2*v.l.elapsed(at, v.until) >= v.l.elapsed(int(list[0].sent), at)
	if isAbandoned || isRetried {
		return later
	}
	return list
}

// keepLostRetries keeps only the appends beyond the voter's log, if an earlier one has arrived and many of these do not. Each
// would have brought another response, so a missing response to the earlier one is not the break: etcd drops all but the last of
// a Ready. Only a trace of calls shows the end of the voter's log reliably.
func (v *linkView) keepLostRetries(list []exchange) []exchange {
	hasArrived := func(x exchange) bool { return x.received != absent }
	if !slices.ContainsFunc(list, hasArrived) || !v.f.IsOfCalls() {
		return list
	}

	last, _ := v.f.LastAt(v.f.hi)
	beyond := keep(list, func(x *exchange) bool { return x.request != nil && reachesAbove(x.request, last) })
	many := healedFactor * v.pat.Rounds
	if len(beyond) <= many || slices.ContainsFunc(beyond, hasArrived) || beyond[many].request.time+int64(minOverdue) > v.f.rec(v.f.hi-1).time {
		return list
	}

	v.p.HeadLast = lastIndexCarried(beyond[0].request)
	return beyond
}

// isSettled reports whether an exchange has a response that leaves the entry still to be sent. Without indexes, an accept may be
// one of earlier entries.
func (v *linkView) isSettled(x *exchange) bool {
	switch x.outcome() {
	case rejected:
		return true
	case accepted, unknownOutcome:
		return x.heard.isCertain() && x.request != nil && !hasLastIndex(x.request) && v.match.At < 0 && !v.s.Unlogged
	}
	return false
}

// listLines sets the lines of the counted exchanges, and the rejections among them.
func (v *linkView) listLines() {
	short := [NumGates][]int32{}
	for k := range v.counted {
		x := &v.counted[k]
		for g := Sent; g <= Heard; g++ {
			switch at := x.line(g); {
			case at == absent:
			case g == Answered && x.answer.outcome == fallsShort, g == Heard && x.heard.outcome == fallsShort:
				short[g] = append(short[g], at)
			default:
				v.lines[g] = append(v.lines[g], at)
			}
		}

		if x.heard.isCertain() && x.heard.outcome == rejected && int(x.heard.at) > v.s.From {
			v.p.Rejects = append(v.p.Rejects, Proof{v.l, int(x.heard.at)})
		}
	}

	// The leader knows of the voter's accepts that cover the head, whichever append they belong to.
	for k := range v.all {
		x := &v.all[k]
		for _, g := range [...]Gate{Answered, Heard} {
			isFirst := len(v.lines[g]) == 0 || g == Answered && x.line(g) < v.lines[g][0]
			if isFirst && x.sent != absent && v.acceptsHead(x, g) && !slices.Contains(v.lines[g], x.line(g)) {
				v.lines[g] = slices.Insert(v.lines[g], 0, x.line(g))
			}
		}
	}

	for _, g := range [...]Gate{Answered, Heard} {
		if len(v.lines[g]) == 0 && v.keepsFallingShort(g, short[g]) {
			v.lines[g] = short[g]
		}
	}

	for g := Sent; g <= Heard; g++ {
		slices.Sort(v.lines[g])
	}
	slices.SortFunc(v.p.Rejects, func(a, b Proof) int { return a.I - b.I })
}

// acceptsHead reports whether the response of x at a stage states an index that covers the first append that counts.
func (v *linkView) acceptsHead(x *exchange, g Gate) bool {
	r := x.responseAt(g)
	return r.isCertain() && r.outcome == accepted && v.laneAt(g).rec(int(r.at)).accepts(v.p.HeadLast)
}

// keepsFallingShort reports whether accepts with too low an index are the responses to the counted appends. A few may belong to
// earlier appends that were still in flight, and their indexes rise.
func (v *linkView) keepsFallingShort(g Gate, short []int32) bool {
	if len(short) < v.pat.Rounds {
		return false
	}

	slices.Sort(short)
	l := v.laneAt(g)
	last := l.rec(int(short[len(short)-1])).index()
	same := slices.DeleteFunc(slices.Clone(short), func(i int32) bool { return l.rec(int(i)).index() != last })
	return len(same) >= v.pat.Rounds && (g == Answered || v.isOverdue(l, int(same[0]), int(same[len(same)-1])+1))
}

// laneAt returns the lane that logs a stage.
func (v *linkView) laneAt(g Gate) *Lane {
	if g == Received || g == Answered {
		return v.f
	}
	return v.l
}
