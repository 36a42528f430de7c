package timeline

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// markHeard looks for the voter's response in the leader's lane.
func (v *voterView) markHeard() {
	p := v.p
	if v.l == nil {
		v.setUnknown(Heard, fmt.Sprintf("node %s's log", v.leader), "the leader's log was not provided")
		return
	}

	for k := len(v.heard) - 1; k >= 0; k-- {
		i := int(v.heard[k])
		r := v.l.rec(i)
		if r.accepts(p.HeadLast) {
			v.setMark(Heard, Yes, Proof{v.l, i}, "its acknowledgement of index %d arrived", r.b)
			return
		}
	}

	if k := len(p.Rejects); k > 0 && (len(v.sends) == 0 || p.Rejects[k-1].I > int(v.sends[0])) {
		v.setMark(Heard, Yes, p.Rejects[k-1], "its rejection arrived")
		return
	}

	// Responses may keep arriving after the head was sent without acknowledging anything new.
	n := v.staleResponses()
	repeatsStale := len(n) >= v.pat.Rounds && (!v.acceptsHead() || v.areAltered(n))
	if repeatsStale && v.patienceExpired(v.l, n[0].I, n[len(n)-1].I+1) {
		v.setMark(Heard, Yes, n[len(n)-1], "%d responses arrived, none of which covers it", len(n))
		return
	}

	if v.markIncompleteResponses() {
		return
	}

	coverage := v.l.Coverage(In, raftdiag.MsgAppResp, v.pat)
	switch {
	case coverage == NotLogged:
		v.setUnknown(Heard, fmt.Sprintf("lines of node %s that show received MsgAppResp", v.leader),
			"node %s's log shows no received MsgAppResp at all", v.leader)
	case !v.leaderPatienceExpired():
		v.setUnknown(Heard, fmt.Sprintf("more of node %s's log", v.leader), "the leader's log ends too soon after the append")
	case v.markIfLogLoss(Heard, v.l, v.s.From, v.hi, v.countExpectedResponses(), "that the response may be among them"):
	default:
		v.setMark(Heard, No, Proof{}, "no response to it from node %s arrived", p.Node)
		v.noteAssumption(Heard, coverage, AssumesMessage(In, raftdiag.MsgAppResp))
	}
}

// markIncompleteResponses handles responses that keep arriving in lines without an index or an outcome. They are those for the
// head if about as many arrive as the voter sent. It reports false if there are too few.
func (v *voterView) markIncompleteResponses() bool {
	if len(v.sends) == 0 {
		return false
	}

	arrived := slices.DeleteFunc(slices.Clone(v.heard), func(i int32) bool {
		r := v.l.rec(int(i))
		return i < v.sends[0] || r.has(raftdiag.HasIndex) && r.has(raftdiag.HasReject)
	})
	if len(arrived) < v.pat.Rounds || 2*len(arrived) < len(v.sends) { // earlier appends may still be answered
		return false
	}

	if len(v.receipts) > 0 && len(arrived)+v.pat.Rounds >= len(positionsIn(v.replies, int(v.receipts[0]), v.f.hi)) {
		v.setMark(Heard, Yes, Proof{v.l, int(arrived[len(arrived)-1])}, "%d responses arrived", len(arrived))
	} else {
		v.setUnknown(Heard, "the index and the outcome of each received MsgAppResp", "responses arrive, and may be those to other appends")
	}
	return true
}

// countExpectedResponses counts the voter's responses that the leader's log should show: those for
// the head in the voter's log or, without them, the appends.
func (v *voterView) countExpectedResponses() int {
	n := 0
	for _, i := range v.replies {
		if (len(v.receipts) == 0 || i > v.receipts[0]) && v.f.rec(int(i)).mayRespondTo(v.p.HeadLast) {
			n++
		}
	}
	return max(n, len(v.sends), 1)
}

// leaderLogCoversResponse reports whether the leader's log lasts long enough to show the voter's first response. It does if a later
// message from the voter arrived, if the voter kept receiving the leader's logged messages for the patience, or if the
// response promptly followed an append sent at least that long ago.
func (v *voterView) leaderLogCoversResponse() bool {
	if v.pat.Complete || v.pat.Whole {
		return true
	}

	n := v.p.Node
	first := v.p.Reply.I
	for _, i := range v.replies {
		if len(v.receipts) > 0 && i > v.receipts[0] && v.f.rec(int(i)).mayRespondTo(v.p.HeadLast) {
			first = int(i)
			break
		}
	}

	later := 0 // messages that the voter received after its response
	for _, c := range v.f.sends.channels {
		if c.From != n || c.To != v.leader {
			continue
		}
		p := v.t.Pair(c)
		for k := len(p.Sends) - 1; k >= 0 && int(p.Sends[k]) > first; k-- {
			if p.ReceiveOf[k] >= 0 {
				return true
			}
		}
	}

	for _, c := range v.f.receives.channels {
		if c.From == v.leader && c.To == n {
			later += len(positionsIn(v.f.Receives(c), first+1, v.f.hi))
		}
	}

	if later >= v.pat.Rounds && v.f.Rounds(first, v.f.hi) >= v.pat.Rounds {
		return v.sentLater(first)
	}
	if len(v.receipts) == 0 || v.patienceExpired(v.f, int(v.receipts[0]), first) {
		return false
	}

	p := v.t.Pair(Channel{v.leader, n, raftdiag.MsgApp})
	j, ok := slices.BinarySearch(p.Receives, v.receipts[0])
	if !ok || p.SendOf[j] < 0 {
		return false
	}

	send := int(p.Sends[p.SendOf[j]])
	if p.Vague(int(p.SendOf[j])) {
		// The send is one of several identical ones. Assume the latest that leaves a send for each later receipt.
		k := len(p.Sends) - (len(p.Receives) - j)
		send = int(p.Sends[max(k, 0)])
	}
	return v.patienceExpired(v.l, send, v.hi)
}

// sentLater reports whether the voter received at least Patience.Rounds of the leader's logged messages after the given
// position.
func (v *voterView) sentLater(position int) bool {
	found := 0
	for _, c := range v.l.sends.channels {
		if c.From != v.leader || c.To != v.p.Node {
			continue
		}
		p := v.t.Pair(c)
		for k := len(p.Sends) - 1; k >= 0; k-- {
			if j := p.ReceiveOf[k]; j >= 0 && int(p.Receives[j]) > position {
				found++
			}
		}
	}
	return found >= v.pat.Rounds
}

// acceptsHead reports whether the voter logged an accept that covers the head. If so, the lower accepts that the leader
// receives belong to older appends.
func (v *voterView) acceptsHead() bool {
	for _, i := range v.replies {
		if v.f.rec(int(i)).accepts(v.p.HeadLast) && v.f.handOver(int(i), v.pat) != No {
			return true
		}
	}
	return false
}

// areAltered reports whether the leader received an index in far more responses than the voter sent it in. Duplicates would
// arrive with their original, and not throughout the stall.
func (v *voterView) areAltered(received []Proof) bool {
	index := v.l.rec(received[0].I).index()
	sent := slices.DeleteFunc(slices.Clone(v.replies), func(i int32) bool { return v.f.rec(int(i)).index() != index })

	// In a window they may be a backlog from before it, unless they are nearly all that arrive.
	areOfWindow := v.f.IsOfCalls() && len(received)+v.pat.Rounds >= len(v.heard)
	return (v.f.BeginsWithBoot() || areOfWindow) && len(received) >= 2*len(sent)+v.pat.Rounds
}

// acksHeartbeat reports whether an accept of index responds to the empty appends that an implementation without MsgHeartbeat
// uses as heartbeats.
func (v *voterView) acksHeartbeat(index raftdiag.Index) bool {
	if v.l == nil || len(v.sends) == 0 || v.l.Prints(Out, raftdiag.MsgHeartbeat) > 0 {
		return false
	}

	if v.beats == nil {
		v.beats = map[raftdiag.Index]int{}
		for _, i := range positionsIn(v.l.Sends(Channel{v.leader, v.p.Node, raftdiag.MsgApp}), int(v.sends[0]), v.hi) {
			if r := v.l.rec(int(i)); r.has(raftdiag.HasEntries) && uint32(r.d) == 0 {
				v.beats[r.index()]++
			}
		}
	}
	return v.beats[index] > 0
}

// staleResponses returns the accepts, received after the head was sent, that fall short of it or have an older term. It
// restarts whenever their index rises, since in-flight responses to older appends have rising indexes.
func (v *voterView) staleResponses() []Proof {
	var out []Proof
	if len(v.sends) == 0 {
		return nil
	}

	var top raftdiag.Index
	for _, i := range positionsIn(v.l.Receives(Channel{v.p.Node, v.leader, raftdiag.MsgAppResp}), int(v.sends[0]), v.hi) {
		r := v.l.rec(int(i))
		if !r.isAccept() || v.acksHeartbeat(r.index()) {
			continue
		}
		if idx := r.index(); idx > top {
			top, out = idx, out[:0]
		}
		if r.index() < v.p.HeadLast || r.has(raftdiag.HasTerm) && r.term() < v.term {
			out = append(out, Proof{v.l, int(i)})
		}
	}
	return out
}
