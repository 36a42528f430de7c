package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A follower can only use the append that continues its log. Until that one gets through, it rightly rejects each later one:
//
//	node1.log  sent MsgApp index=10 entries=1      lost
//	node1.log  sent MsgApp index=11 entries=0
//	node2.log  sent MsgAppResp index=11 reject     an echo of the loss
//	node1.log  sent MsgApp index=10 entries=1      lost again
//
// Those later appends and their rejections pass every gate, and say nothing of where the entry stops.

// skipEchoes drops the messages that only follow from an earlier break.
func (v *voterView) skipEchoes() {
	isOpaque := func(i int32) bool {
		r := v.l.rec(int(i))
		return r.mtype == raftdiag.MsgSnap || !r.has(raftdiag.HasIndex)
	}
	if !v.s.Open || slices.ContainsFunc(v.sends, isOpaque) {
		return
	}

	if len(v.sends) == 0 {
		v.skipEchoesOfUnlogged()
		return
	}

	if lost := v.findLostRetries(); lost != nil {
		v.setSends(lost)
		v.p.HeadLast = lastIndexCarried(v.l.rec(int(lost[0])))
		v.receipts = nil
		v.replies = nil
		return
	}

	if v.sendsOnlyEmpty() {
		v.keepUpTo(v.s.Index - 1)
		return
	}

	lowest := v.l.rec(int(v.sends[0])).index()
	for _, i := range v.sends {
		lowest = min(lowest, v.l.rec(int(i)).index())
	}
	lowest = max(lowest, v.p.Match)

	usable := upTo(v.l, v.sends, lowest)
	if v.areRejectionsEchoes(usable, lowest) {
		v.keepUpTo(lowest)
		return
	}

	// Later entries that arrive still deserve a response, but an empty append is not the entry.
	lacksFirstSend := v.p.Match > 0 && lowest > v.p.Match && len(withoutEmpty(v.l, v.sends)) > 0 // as in a sampled log
	if (v.l.rec(int(usable[0])).carriesEntries() || lacksFirstSend) && len(v.p.Rejects) == 0 {
		v.setSends(withoutEmpty(v.l, v.sends))
		v.receipts = withoutEmpty(v.f, v.receipts)
	}
}

// findLostRetries returns the appends beyond the voter's log, if an earlier one has arrived and many of these do not. Each would have
// brought another response, so a missing response to the earlier one is not the break: etcd drops all but the last of a Ready.
func (v *voterView) findLostRetries() []int32 {
	if len(v.receipts) == 0 || !v.f.IsOfCalls() {
		return nil
	}

	last, _ := v.f.LastAt(v.f.hi)
	beyond := func(l *Lane, positions []int32) []int32 {
		return slices.DeleteFunc(slices.Clone(positions), func(i int32) bool { return lastIndexCarried(l.rec(int(i))) <= last })
	}

	sends := beyond(v.l, v.sends)
	many := healedFactor * v.pat.Rounds
	if len(sends) <= many || len(beyond(v.f, v.receipts)) > 0 || v.l.rec(int(sends[many])).time+int64(minOverdue) > v.f.rec(v.f.hi-1).time {
		return nil
	}
	return sends
}

// skipEchoesOfUnlogged is skipEchoes without the leader's appends. Only a rejection at an index that the voter is known to have
// is then more than an echo.
func (v *voterView) skipEchoesOfUnlogged() {
	has := v.p.Match
	if v.l == nil {
		has = v.s.Index - 1
	}

	if rejections := v.rejections(); has > 0 && rejectOnlyAbove(rejections, has) && !v.ignoresRejections(rejections) {
		v.keepUpTo(has)
	}
	v.receipts = withoutEmpty(v.f, v.receipts)
}

// ignoresRejections reports whether the leader goes on with later entries after many rejections, instead of probing.
func (v *voterView) ignoresRejections(rejections []Proof) bool {
	if len(rejections) < v.pat.Rounds {
		return false
	}
	if v.p.Row.OK() {
		return len(v.p.Rejects) > 0 && v.p.Row.Event().Progress.State == raftdiag.Replicate
	}

	usable := upTo(v.f, v.receipts, v.s.Index-1)
	return v.l == nil && len(usable) > 0 && int(usable[len(usable)-1]) < rejections[0].I
}

// rejections returns those that the leader received, or else those that the voter sent.
func (v *voterView) rejections() (list []Proof) {
	if len(v.p.Rejects) > 0 {
		return v.p.Rejects
	}

	for _, i := range v.replies {
		if len(v.receipts) > 0 && i > v.receipts[0] && v.f.rec(int(i)).isReject() {
			list = append(list, Proof{v.f, int(i)})
		}
	}
	return list
}

// sendsOnlyEmpty reports whether the leader's appends presume that the voter has the entry, although none has carried it.
func (v *voterView) sendsOnlyEmpty() bool {
	if len(withoutEmpty(v.l, v.sends)) > 0 || len(upTo(v.l, v.sends, v.s.Index-1)) > 0 {
		return false
	}

	// A new leader, and that of a new member, does not know the voter's log. Its empty appends are probes.
	own := v.t.OwnTerm(v.s.Tenure)
	isRejected := len(v.p.Rejects) > 0 || len(v.replies) > 0 && v.f.rec(int(v.replies[len(v.replies)-1])).isReject()
	rejectsOwnEntry := own != 0 && v.s.Index >= own && isRejected
	if v.p.Match == 0 && !rejectsOwnEntry {
		return false
	}

	c := Channel{v.leader, v.p.Node, raftdiag.MsgApp}
	has := cmp.Or(v.p.Match, v.s.Index-1)
	carriesIt := func(l *Lane, positions []int32) bool {
		return slices.ContainsFunc(withoutEmpty(l, v.ofTerm(l, positions)), func(i int32) bool { return lastIndexCarried(l.rec(int(i))) > has })
	}
	return !carriesIt(v.l, v.l.Sends(c)) && !carriesIt(v.f, v.receipts) && !v.acceptsHead()
}

// areRejectionsEchoes reports whether the voter rejects only appends that start above lowest, while the usable ones are overdue.
func (v *voterView) areRejectionsEchoes(usable []int32, lowest raftdiag.Index) bool {
	rejections := v.rejections()
	if !rejectOnlyAbove(rejections, lowest) {
		return false
	}

	// Some programs put their own last index into a rejection. There are then far more than appends that start there.
	later := max(len(v.sends)-len(usable), len(v.receipts)-len(upTo(v.f, v.receipts, lowest)))
	namesOtherIndex := len(rejections) > 2*later

	// A network may lose an append once. A leader that does not send it again after many rejections is at fault itself.
	last := int(usable[len(usable)-1])
	isNeverRetried := len(v.p.Rejects) >= v.pat.Rounds && last < v.p.Rejects[0].I && v.l.handOver(last, v.pat) != No

	isLeadersFault := isNeverRetried && !v.receivesOnlyEmpty()
	return !namesOtherIndex && !isLeadersFault && v.patienceExpired(v.l, int(usable[0]), v.hi)
}

// receivesOnlyEmpty reports whether the voter keeps missing all appends with entries, so that it would miss a retry too.
func (v *voterView) receivesOnlyEmpty() bool {
	return len(v.receipts) > 0 && len(withoutEmpty(v.f, v.receipts)) == 0 && len(withoutEmpty(v.l, v.sends)) >= v.pat.Rounds
}

// rejectOnlyAbove reports whether there are rejections, and each is known to be of an append that starts above an index.
func rejectOnlyAbove(rejections []Proof, index raftdiag.Index) bool {
	return len(rejections) > 0 && !slices.ContainsFunc(rejections, func(q Proof) bool { return q.Lane.rec(q.I).index() <= index })
}

// keepUpTo drops the appends that start above an index, and all rejections.
func (v *voterView) keepUpTo(index raftdiag.Index) {
	v.setSends(upTo(v.l, v.sends, index))
	v.receipts = upTo(v.f, v.receipts, index)
	v.replies = slices.DeleteFunc(slices.Clone(v.replies), func(i int32) bool { return v.f.rec(int(i)).isReject() })
	v.p.Rejects = nil
}

// setSends makes the first of some appends the head.
func (v *voterView) setSends(sends []int32) {
	v.sends = sends
	v.p.Attempts = len(sends)
	v.p.Head = Proof{}
	if len(sends) > 0 {
		v.p.Head = Proof{v.l, int(sends[0])}
	}
}

// upTo returns the appends whose previous index is at most index.
func upTo(l *Lane, appends []int32, index raftdiag.Index) []int32 {
	return slices.DeleteFunc(slices.Clone(appends), func(i int32) bool { return l.rec(int(i)).index() > index })
}

// withoutEmpty returns the appends that are not known to be empty.
func withoutEmpty(l *Lane, appends []int32) []int32 {
	return slices.DeleteFunc(slices.Clone(appends), func(i int32) bool {
		r := l.rec(int(i))
		return r.mtype == raftdiag.MsgApp && r.has(raftdiag.HasEntries) && !r.carriesEntries()
	})
}
